package snapshot

import (
	"strings"

	"mycompany.io/application-operator/controllers/childplan"
)

// WaitingEntrances names the Service and the route whose new exposure waits for a release, or returns "". A child that cannot be
// planned does not count.
func (s *State) WaitingEntrances() string {
	if s.App.Spec.Expose == "" { // a route requires expose too
		return ""
	}
	var planned []childplan.Child
	for _, child := range s.Children {
		if action, err := child.Action(); err == nil {
			planned = append(planned, action.Child())
		}
	}
	waiting, _ := childplan.WaitingEntrances(s.App, planned)

	var names []string
	for _, row := range waiting {
		names = append(names, row.Kind.Kind+" "+row.Name(s.App))
	}
	return strings.Join(names, " and ")
}

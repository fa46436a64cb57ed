package snapshot

import (
	"strings"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/reported"
	"mycompany.io/application-operator/controllers/childplan"
)

// WaitingEntrances names the Service and the route whose new exposure waits for a release, or returns "". A child that cannot be
// planned does not count.
func (s *State) WaitingEntrances() string {
	if s.App.Spec.Expose == "" { // a route requires expose too
		return ""
	}

	// Once the operator has applied the spec, a remaining difference comes from admission.
	isPending := s.App.Spec.Paused || !reported.IsApplied(s.App)
	var planned []childplan.Child
	for _, child := range s.Children {
		action, err := child.Action()
		if err != nil {
			continue
		}
		// No plan shows that a pause, a policy or a stopped operator holds the release back, so any pending apply counts.
		c := action.Child()
		if isPending && child.Object == appobject.Deployment && len(c.Steps) > 0 {
			c.Stuck = true
		}
		planned = append(planned, c)
	}
	waiting, _ := childplan.WaitingEntrances(s.App, planned)

	var names []string
	for _, row := range waiting {
		names = append(names, row.Kind.Kind+" "+row.Name(s.App))
	}
	return strings.Join(names, " and ")
}

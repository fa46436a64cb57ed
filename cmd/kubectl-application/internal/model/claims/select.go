package claims

import (
	"fmt"
	"slices"
	"strings"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// knownManager refuses the name of a manager that owns nothing: to find nothing of its own would look like success.
func knownManager(s *state.State, name string) error {
	if name == "" {
		return nil
	}
	contested, err := conflicts.Of(s)
	if err != nil {
		return err
	}
	var known []string
	for i := range contested {
		for _, owner := range contested[i].Owners {
			known = append(known, owner.Manager) // of a wiped record, or of the status
		}
	}
	for _, child := range s.Children {
		if child.Live == nil {
			continue
		}
		for _, entry := range record(child) {
			if isOther(entry.Manager) {
				known = append(known, entry.Name)
			}
		}
	}
	if slices.Contains(known, name) {
		return nil
	}
	slices.Sort(known)
	names := make([]string, 0, len(known))
	for _, other := range slices.Compact(known) {
		names = append(names, fmt.Sprintf("%q", other))
	}
	if len(names) == 0 {
		names = []string{"none"}
	}
	return refuse("no manager %q owns anything of the objects of Application %s: the other managers there are %s%s", name, s.App.Name, strings.Join(names, ", "), words.DidYouMean(name, known))
}

// knownFields refuses fields that are neither there nor wanted.
func knownFields(s *state.State, selection *children.Selection) error {
	for object, fields := range selection.Fields {
		if !object.IsChild() {
			continue
		}
		child, err := s.Child(object)
		if err != nil {
			return err
		}
		if _, err := begin(child); err != nil {
			return err
		}
		for _, text := range fields {
			path, err := field(child, text)
			if err != nil {
				return err
			}
			if child.LiveAt(path) == nil && child.WantedAt(path) == nil {
				return refuse("%s has no field %s, and the Application wants none%s", child.Reference(), words.Path(path), words.DidYouMean(path.String(), leaves(known(child))))
			}
		}
	}
	return nil
}

// known returns the fields that the Application wants or that somebody owns.
func known(child *children.Child) *fieldpath.Set {
	fields := child.Intent.Fields()
	for _, entry := range record(child) {
		fields = fields.Union(entry.Fields)
	}
	return fields
}

// leaves returns the paths of fields that can be named: the keys of list items cannot.
func leaves(fields *fieldpath.Set) []string {
	var paths []string
	fields.Leaves().Iterate(func(path fieldpath.Path) {
		if !ownership.IsKey(path) && path[len(path)-1].Key == nil {
			paths = append(paths, path.String())
		}
	})
	return paths
}

// isNamed reports whether a field of the Application's own status is one of those named, or in it.
func isNamed(selection *children.Selection, c *conflicts.Conflict) bool {
	status := appobject.Status
	return len(selection.Fields[status]) == 0 || slices.ContainsFunc(selection.Fields[status], func(text string) bool {
		path, err := appobject.ParsePath(status, text)
		return err == nil && children.Within(c.Path, path)
	})
}

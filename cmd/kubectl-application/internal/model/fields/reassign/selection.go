package reassign

import (
	"cmp"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/owners"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// CheckManager validates the value of --manager. A manager that owns no field causes only a warning, because "import
// --adopt", "keep" or an earlier run may have taken its fields already. It causes an error if the name looks misspelt
// or a conflict remains, because success would hide the problem.
func CheckManager(s *snapshot.State, selection *children.Selection) (warning string, err error) {
	name := selection.Manager
	if name == "" {
		return "", nil
	}
	conflicting, err := conflicts.Of(s)
	if err != nil {
		return "", err
	}
	known := otherManagers(s, conflicting)
	if slices.Contains(known, name) {
		return "", nil
	}
	message := fmt.Sprintf("manager %q owns no field in the objects of Application %s: their other managers are %s",
		name, s.App.Name, owners.QuoteAll(known))
	suggestion := words.DidYouMean(name, known)
	looksMisspelt := suggestion != "" && !isDroppedByPlugin(name)
	if len(conflicting) > 0 || looksMisspelt {
		return "", refuse("%s%s", message, suggestion)
	}
	return message, nil
}

// isDroppedByPlugin reports whether "keep" and "rollback" drop the named manager's claims automatically.
func isDroppedByPlugin(name string) bool {
	manager := managedfields.Manager{Name: name, Operation: metav1.ManagedFieldsOperationUpdate}
	return manager.IsOneTime() || name == v1alpha1.FieldManagerKept
}

// otherManagers returns the sorted names of the managers of an Application's objects, without the operator.
func otherManagers(s *snapshot.State, conflicting []conflicts.Conflict) (names []string) {
	for i := range conflicting {
		for _, owner := range conflicting[i].Owners {
			names = append(names, owner.Manager) // may have no entry in a child: managedFields were cleared, or it wrote the status
		}
	}
	for _, child := range s.Children {
		if child.Live == nil {
			continue
		}
		for _, entry := range entriesOf(child) {
			if isOther(entry.Manager) {
				names = append(names, entry.Name)
			}
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// CheckFields returns an error for a selected field that is neither in the live object nor desired.
func CheckFields(s *snapshot.State, selection *children.Selection) error {
	for object, fields := range selection.Fields {
		if !object.IsChild() {
			continue
		}
		child, err := s.Child(object)
		if err != nil {
			return err
		}
		if _, err := BeginRewrite(child); err != nil {
			return err
		}
		for _, text := range fields {
			path, err := parseField(child, text)
			if err != nil {
				return err
			}
			if child.LiveAt(path) == nil && child.DesiredAt(path) == nil && !child.IsOfOtherVersion(path) {
				return refuse("%s has no field %s, and the spec does not set it%s",
					child.Reference(), words.Path(path), words.DidYouMean(path.String(), leaves(knownFields(child))))
			}
		}
	}
	return nil
}

// knownFields returns the fields of a child that are desired or have an owner.
func knownFields(child *children.Child) *fieldpath.Set {
	fields := child.Intent.Fields()
	for _, entry := range entriesOf(child) {
		fields = fields.Union(entry.Fields)
	}
	return fields
}

// leaves returns the paths that a user can pass to --field: the leaves of a set, without list items and their keys.
func leaves(fields *fieldpath.Set) []string {
	var paths []string
	fields.Leaves().Iterate(func(path fieldpath.Path) {
		if !ownership.IsKey(path) && path[len(path)-1].Key == nil {
			paths = append(paths, path.String())
		}
	})
	return paths
}

// selectsStatusField reports whether the selection's paths include a conflicting field of the Application's status. A
// selection without status paths includes all of them.
func selectsStatusField(selection *children.Selection, c *conflicts.Conflict) bool {
	status := appobject.Status
	return len(selection.Fields[status]) == 0 || slices.ContainsFunc(selection.Fields[status], func(text string) bool {
		path, err := appobject.ParsePath(status, text)
		return err == nil && managedfields.IsWithin(c.Path, path)
	})
}

// ManagerSearch validates the value of --manager for several Applications, of which only one needs to have that manager.
type ManagerSearch struct {
	Selection *children.Selection

	isFound bool
	// finding describes one Application without the manager, preferably one with a conflict or a similar name.
	finding string
}

// Check looks for the manager in one Application.
func (m *ManagerSearch) Check(s *snapshot.State) {
	if m.isFound {
		return
	}
	warning, err := CheckManager(s, m.Selection)
	if err != nil {
		m.finding = err.Error()
		return
	}
	m.isFound = warning == ""
	m.finding = cmp.Or(m.finding, warning)
}

// Warning returns "" if some Application has the manager. Its absence is no error, because an earlier run may have taken its fields.
func (m *ManagerSearch) Warning() string {
	if m.isFound {
		return ""
	}
	return m.finding
}

package conflicts

import (
	"strings"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// reported returns the conflicts from the Application's status that the plugin cannot compute. These are fields of
// children that could not be read, and fields of the Application itself, usually of its status, that the reported
// manager still owns. They have no desired value, because the plugin cannot compute the desired status.
func reported(s *state.State) []Conflict {
	managed, _ := managedfields.Parse(s.Application.GetManagedFields()) // an entry that cannot be parsed owns no field
	var found []Conflict
	for i := range s.App.Status.Conflicts {
		reported := &s.App.Status.Conflicts[i]
		owner := ownership.Conflict{
			Field: reported.Field, Manager: reported.Manager, Operation: reported.Operation,
			Subresource: reported.Subresource, APIVersion: reported.APIVersion,
		}
		object := appobject.Status
		if reported.Kind != v1alpha1.Kind {
			object = appobject.ID(strings.ToLower(reported.Kind))
		}
		path, err := appobject.ParsePath(object, reported.Field)
		if err != nil {
			continue
		}
		isComputed := object.IsChild() && s.Unreadable[object] == nil
		isResolved := !object.IsChild() && !managed.Fields(owner.Owner()).Has(path)
		if isComputed || isResolved {
			continue
		}
		conflict := Conflict{
			Namespace: s.App.Namespace, Application: s.App.Name, Policy: words.Policy(s.App), Kind: reported.Kind, Name: object.Name(s.App),
			Field: reported.Field, Owners: []Owner{newOwner(owner, timeOf(managed, owner))}, Object: object, Path: path,
		}
		if !object.IsChild() {
			conflict.Live = ownership.ValueAt(s.Application.Object, path)
		}
		found = append(found, conflict)
	}
	return found
}

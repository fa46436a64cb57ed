package conflicts

import (
	"strings"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// fromStatus returns the conflicts from the Application's status that the plugin cannot compute. These are fields of
// children that could not be read, and fields of the Application itself, usually of its status, that the reported
// manager still owns. They have no desired value, because the plugin cannot compute the desired status.
func fromStatus(s *snapshot.State) []Conflict {
	managed, _ := managedfields.Parse(s.Application.GetManagedFields()) // an entry that cannot be parsed owns no field
	var found []Conflict
	for _, entry := range s.App.Status.Conflicts {
		owner := ownership.Conflict{
			Field: entry.Field, Manager: entry.Manager, Operation: entry.Operation,
			Subresource: entry.Subresource, APIVersion: entry.APIVersion,
		}
		object := appobject.Status
		if entry.Kind != v1alpha1.Kind {
			object = appobject.ID(strings.ToLower(entry.Kind))
		}
		path, err := appobject.ParsePath(object, entry.Field)
		if err != nil {
			continue
		}
		isComputed := object.IsChild() && s.Unreadable[object] == nil
		isResolved := !object.IsChild() && !managed.Fields(owner.Owner()).Has(path)
		if isComputed || isResolved {
			continue
		}
		conflict := Conflict{
			Namespace: s.App.Namespace, Application: s.App.Name, Policy: words.Policy(s.App), Kind: entry.Kind, Name: object.Name(s.App),
			Field: entry.Field, Owners: []Owner{newOwner(owner, timeOf(managed, owner))}, Object: object, Path: path,
		}
		if !object.IsChild() {
			conflict.Live = ownership.ValueAt(s.Application.Object, path)
		}
		found = append(found, conflict)
	}
	return found
}

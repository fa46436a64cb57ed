package desired

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Shared returns the conflicts that the next change of the spec can cause: the fields of a child that the operator owns
// together with another manager. It omits the fields that cannot change, and the defaults that give way to other
// managers. It reads only the managedFields of the child.
func (s *Sources) Shared(kind string, live metav1.Object) []ownership.Conflict {
	if !fieldmanager.HasOtherWriters(live) {
		return nil
	}
	managed := managedfields.Recorded(live)
	own := managed.Fields(fieldmanager.Operator).Leaves()
	var shared []ownership.Conflict
	for _, entry := range managed {
		if entry.Manager == fieldmanager.Operator || entry.Manager == fieldmanager.Handover {
			continue
		}
		if entry.IsStandardKubectl() && s.app.Spec.HotfixPolicy == v1alpha1.HotfixAbsorb {
			continue // the operator drops this claim before its next apply
		}
		entry.Fields.Intersection(own).Iterate(func(path fieldpath.Path) {
			if source, exists := s.Of(kind, path); exists && source.Held && !s.isReserved(kind, path) {
				shared = append(shared, ownership.NewConflict(path, entry))
			}
		})
	}
	return ownership.SortConflicts(shared)
}

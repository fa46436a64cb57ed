// Package fieldmanager has the field managers of the operator, and classifies those of other clients.
package fieldmanager

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
)

// The operator's field managers.
var (
	// Operator applies the children.
	Operator = managedfields.Applier(v1alpha1.FieldManager)
	// Handover temporarily owns a field of a child that the operator no longer applies, until another manager takes it.
	Handover = managedfields.Applier(v1alpha1.FieldManagerHandover)
	// Finalizer applies the finalizer of an Application.
	Finalizer = managedfields.Applier(v1alpha1.FieldManagerFinalizer)
	// Kept owns a hotfix in the spec until it is in Git. It is an Update manager, so that a later hotfix replaces the
	// value without a conflict.
	Kept = managedfields.Manager{Name: v1alpha1.FieldManagerKept, Operation: metav1.ManagedFieldsOperationUpdate}
	// Status applies the status of an Application.
	Status = managedfields.Manager{
		Name:        v1alpha1.FieldManagerStatus,
		Operation:   metav1.ManagedFieldsOperationApply,
		Subresource: "status",
	}
)

// IsOneTime reports whether m is an Update manager with one of the given names, which come from
// --one-time-field-managers. [Kept] is never a one-time manager.
func IsOneTime(m managedfields.Manager, names []string) bool {
	return m.Operation == metav1.ManagedFieldsOperationUpdate && m.Name != Kept.Name && slices.Contains(names, m.Name)
}

// MayKeepWriting reports whether a manager might be a controller that writes a field again after it was taken away.
func MayKeepWriting(m managedfields.Manager) bool {
	return !m.IsHotfix() && m != Kept && !m.IsHorizontalPodAutoscaler() && m.Name != managedfields.BeforeFirstApply
}

// HasOtherWriters reports whether a manager other than the operator has written a child outside its status. It does not
// decode the field sets.
func HasOtherWriters(live metav1.Object) bool {
	return slices.ContainsFunc(live.GetManagedFields(), func(entry metav1.ManagedFieldsEntry) bool {
		manager := managedfields.ManagerOf(&entry)
		return manager != Operator && manager != Handover && manager.Subresource != Status.Subresource
	})
}

// HasInteractiveWriter reports whether an interactive client, such as kubectl edit, has written an object. It does not decode the field sets.
func HasInteractiveWriter(live metav1.Object) bool {
	return slices.ContainsFunc(live.GetManagedFields(), func(entry metav1.ManagedFieldsEntry) bool { return managedfields.ManagerOf(&entry).IsOneTime() })
}

// MayBeApplied reports whether the operator has written an object. It also returns true for an object without
// managedFields, such as a stub or metadata from the cache, because its writers are unknown.
func MayBeApplied(live metav1.Object) bool {
	entries := live.GetManagedFields()
	return len(entries) == 0 || slices.ContainsFunc(entries, func(entry metav1.ManagedFieldsEntry) bool { return entry.Manager == Operator.Name })
}

// Former returns the legacy managers whose Update entries the operator merges into its own. The given
// names, from --legacy-field-managers, are always included if they have such an entry: the flag declares that they no
// longer write.
//
// The operator's own name is included without the flag, but only until the operator's first apply. A later update under
// that name counts as another manager's, because an operator that writes by Update cannot be distinguished from a person who uses
// the name.
func Former(live metav1.Object, names []string) sets.Set[string] {
	former, applied := sets.New[string](), false
	for _, entry := range live.GetManagedFields() {
		manager := managedfields.ManagerOf(&entry)
		applied = applied || manager == Operator
		if manager.Operation != metav1.ManagedFieldsOperationUpdate || manager.Subresource != "" {
			continue
		}
		if manager.Name == v1alpha1.FieldManager || slices.Contains(names, manager.Name) {
			former.Insert(manager.Name)
		}
	}
	if applied && !slices.Contains(names, v1alpha1.FieldManager) {
		former.Delete(v1alpha1.FieldManager)
	}
	return former
}

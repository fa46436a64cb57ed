package record

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
)

// The operator's field managers.
var (
	// Operator applies the children.
	Operator = managedfields.Applier(v1alpha1.FieldManager)
	// Handover holds a field of a child between two owners.
	Handover = managedfields.Applier(v1alpha1.FieldManagerHandover)
	// Finalizer applies the finalizer of an Application.
	Finalizer = managedfields.Applier(v1alpha1.FieldManagerFinalizer)
	// Kept holds a hotfix until it is in Git. It is an Update entry, so that a later hotfix replaces it without a conflict.
	Kept = managedfields.Manager{Name: v1alpha1.FieldManagerKept, Operation: metav1.ManagedFieldsOperationUpdate}
	// Status applies the status of an Application.
	Status = managedfields.Manager{
		Name:        v1alpha1.FieldManagerStatus,
		Operation:   metav1.ManagedFieldsOperationApply,
		Subresource: "status",
	}
)

// IsOneTime reports whether a manager's entry is an Update entry of one of the names in --one-time-field-managers.
func IsOneTime(m managedfields.Manager, names []string) bool {
	return m.Operation == metav1.ManagedFieldsOperationUpdate && m.Name != Kept.Name && slices.Contains(names, m.Name)
}

// MayKeepWriting reports whether a manager may be a controller, so that only its users know whether taking a field from it lasts.
func MayKeepWriting(m managedfields.Manager) bool {
	return !m.IsOneTime() && m != Kept && m != managedfields.ScaledToZero && m != managedfields.Autoscaler && m.Name != managedfields.BeforeFirstApply
}

// HasOtherWriters reports whether another manager has written more of a child than its status. It decodes no fields.
func HasOtherWriters(live metav1.Object) bool {
	return slices.ContainsFunc(live.GetManagedFields(), func(entry metav1.ManagedFieldsEntry) bool {
		manager := managedfields.ManagerOf(&entry)
		return manager != Operator && manager != Handover && manager.Subresource != Status.Subresource
	})
}

// MayBeApplied reports whether the operator has written an object, or may have: a cache's metadata and stubs have no managedFields.
func MayBeApplied(live metav1.Object) bool {
	entries := live.GetManagedFields()
	return len(entries) == 0 || slices.ContainsFunc(entries, func(entry metav1.ManagedFieldsEntry) bool { return entry.Manager == Operator.Name })
}

// Of returns what can be read of the managedFields of an object, or nil for no object: an entry that cannot be read names
// nobody.
func Of(live metav1.Object) managedfields.Entries {
	if live == nil {
		return nil
	}
	parsed, _ := managedfields.Parse(live.GetManagedFields())
	return parsed
}

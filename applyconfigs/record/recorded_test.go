package record

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/test/support/fixture"
)

// TestStatusOwnershipIsReadFromManagedFields checks IsWiped, HasAppliedStatus and HasStatusAlone for an Application
// that has a status.
func TestStatusOwnershipIsReadFromManagedFields(t *testing.T) {
	const phase, image = `{"f:status":{"f:phase":{}}}`, `{"f:spec":{"f:image":{}}}`
	own := fixture.StatusHeldBy(v1alpha1.FieldManagerStatus, phase)
	own.Operation = metav1.ManagedFieldsOperationApply
	older := own
	older.APIVersion = "application.mycompany.io/v1alpha0"
	author := fixture.OwnedFields("kubectl", metav1.ManagedFieldsOperationApply, image)
	unreadable := metav1.ManagedFieldsEntry{Manager: "odd"}
	wiped := fixture.OwnedFields(managedfields.BeforeFirstApply, metav1.ManagedFieldsOperationUpdate, phase)
	wiped.Subresource = "status"
	for _, c := range []struct {
		name                  string
		entries               []metav1.ManagedFieldsEntry
		wiped, applied, alone bool
	}{
		{"only the operator owns the status", []metav1.ManagedFieldsEntry{author, own}, false, true, true},
		{"the operator applied the status at an older API version", []metav1.ManagedFieldsEntry{older}, false, false, true},
		{"another manager also owns the status", []metav1.ManagedFieldsEntry{own, fixture.StatusHeldBy("other", phase)}, false, true, false},
		{"another manager's entry has no fields to inspect", []metav1.ManagedFieldsEntry{own, unreadable}, false, true, false},
		{"managedFields are empty", nil, true, false, false},
		{"only the spec has an owner after a wipe", []metav1.ManagedFieldsEntry{author}, true, false, true},
		{"before-first-apply also owns the status", []metav1.ManagedFieldsEntry{own, wiped}, true, true, false},
	} {
		app := &v1alpha1.Application{ObjectMeta: metav1.ObjectMeta{ManagedFields: c.entries}, Status: v1alpha1.ApplicationStatus{ObservedGeneration: 1}}
		if got := IsWiped(app); got != c.wiped {
			t.Errorf("%s: wiped %t", c.name, got)
		}
		if got := HasAppliedStatus(app); got != c.applied {
			t.Errorf("%s: applied %t", c.name, got)
		}
		if got := HasStatusAlone(app); got != c.alone {
			t.Errorf("%s: alone %t", c.name, got)
		}
	}
	for _, generation := range []int64{-1, 0} {
		if IsWiped(&v1alpha1.Application{Status: v1alpha1.ApplicationStatus{ObservedGeneration: generation}}) {
			t.Errorf("generation %d: IsWiped is true, although no status was ever written", generation)
		}
	}
}

func TestFinalizerAddedByPatchIsRecognized(t *testing.T) {
	const held = `{"f:metadata":{"f:finalizers":{"v:\"` + v1alpha1.Finalizer + `\"":{}}}}`
	const update, apply = metav1.ManagedFieldsOperationUpdate, metav1.ManagedFieldsOperationApply
	for _, c := range []struct {
		name       string
		finalizers []string
		entry      metav1.ManagedFieldsEntry
		want       bool
	}{
		{"added by a patch", []string{v1alpha1.Finalizer}, fixture.OwnedFields(v1alpha1.FieldManagerFinalizer, update, held), true},
		{"owned by before-first-apply", []string{v1alpha1.Finalizer}, fixture.OwnedFields(managedfields.BeforeFirstApply, update, held), true},
		{"added by an apply", []string{v1alpha1.Finalizer}, fixture.OwnedFields(v1alpha1.FieldManagerFinalizer, apply, held), false},
		{"added by another manager", []string{v1alpha1.Finalizer}, fixture.OwnedFields("kubectl", update, held), false},
		{"the entry has only other fields", []string{v1alpha1.Finalizer}, fixture.OwnedFields(v1alpha1.FieldManagerFinalizer, update, `{"f:metadata":{}}`), false},
		{"the entry has no fields", []string{v1alpha1.Finalizer}, metav1.ManagedFieldsEntry{Manager: v1alpha1.FieldManagerFinalizer, Operation: update}, false},
		{"the finalizer was removed", nil, fixture.OwnedFields(v1alpha1.FieldManagerFinalizer, update, held), false},
	} {
		app := &v1alpha1.Application{ObjectMeta: metav1.ObjectMeta{Finalizers: c.finalizers, ManagedFields: []metav1.ManagedFieldsEntry{c.entry}}}
		if got := HasPatchedFinalizer(app); got != c.want {
			t.Errorf("%s: %t", c.name, got)
		}
	}
}

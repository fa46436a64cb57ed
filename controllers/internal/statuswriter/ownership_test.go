package statuswriter

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/test/support/fixture"
)

// TestStatusOwnershipIsReadFromManagedFields checks isWiped, hasAppliedStatus and hasStatusAlone for an Application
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
		app := &v1alpha1.Application{ManagedFields: c.entries, Status: v1alpha1.ApplicationStatus{ObservedGeneration: 1}}
		if got := isWiped(app); got != c.wiped {
			t.Errorf("%s: wiped %t", c.name, got)
		}
		if got := hasAppliedStatus(app); got != c.applied {
			t.Errorf("%s: applied %t", c.name, got)
		}
		if got := hasStatusAlone(app); got != c.alone {
			t.Errorf("%s: alone %t", c.name, got)
		}
	}
	for _, generation := range []int64{-1, 0} {
		if isWiped(&v1alpha1.Application{Status: v1alpha1.ApplicationStatus{ObservedGeneration: generation}}) {
			t.Errorf("generation %d: isWiped is true, although no status was ever written", generation)
		}
	}
}

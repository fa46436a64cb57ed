package application

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/test/support/fixture"
)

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
		app := &v1alpha1.Application{Finalizers: c.finalizers, ManagedFields: []metav1.ManagedFieldsEntry{c.entry}}
		if got := hasPatchedFinalizer(app); got != c.want {
			t.Errorf("%s: %t", c.name, got)
		}
	}
}

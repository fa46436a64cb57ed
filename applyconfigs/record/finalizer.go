package record

import (
	"bytes"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
)

// AddFinalizer returns the JSON patch that adds the operator's finalizer to an Application that has no finalizers. The
// patch is valid only for the resourceVersion of app.
func AddFinalizer(app *v1alpha1.Application) ([]byte, error) {
	return patch(app, operation{"op": "add", "path": "/metadata/finalizers", "value": []string{v1alpha1.Finalizer}})
}

// HasPatchedFinalizer reports whether an Update entry owns the operator's finalizer, because [AddFinalizer] added it or
// a client cleared managedFields. An apply without the finalizer does not remove it then; use [DropFinalizer].
func HasPatchedFinalizer(app *v1alpha1.Application) bool {
	return slices.Contains(app.Finalizers, v1alpha1.Finalizer) && slices.ContainsFunc(app.ManagedFields, func(e metav1.ManagedFieldsEntry) bool {
		mayBeOperator := e.Manager == Finalizer.Name || e.Manager == managedfields.BeforeFirstApply
		return mayBeOperator && e.Operation == metav1.ManagedFieldsOperationUpdate &&
			e.FieldsV1 != nil && bytes.Contains(e.FieldsV1.GetRawBytes(), []byte(v1alpha1.Finalizer))
	})
}

// DropFinalizer returns the JSON patch that removes the operator's finalizer, which the Application must have. The
// patch is valid only for the resourceVersion of app.
func DropFinalizer(app *v1alpha1.Application) ([]byte, error) {
	path := fmt.Sprintf("/metadata/finalizers/%d", slices.Index(app.Finalizers, v1alpha1.Finalizer))
	return patch(app, operation{"op": "test", "path": path, "value": v1alpha1.Finalizer}, operation{"op": "remove", "path": path})
}

package application

import (
	"bytes"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ssa/takeover"
)

// addFinalizer returns the JSON patch that adds the operator's finalizer to an Application that has no finalizers. The
// patch is valid only for the resourceVersion of app.
func addFinalizer(app *v1alpha1.Application) ([]byte, error) {
	return takeover.LockedPatch(app, takeover.Operation{"op": "add", "path": "/metadata/finalizers", "value": []string{v1alpha1.Finalizer}})
}

// hasPatchedFinalizer reports whether an Update entry owns the operator's finalizer, because [addFinalizer] added it or
// a client cleared managedFields. An apply without the finalizer does not remove it then; use [dropFinalizer].
func hasPatchedFinalizer(app *v1alpha1.Application) bool {
	return slices.Contains(app.Finalizers, v1alpha1.Finalizer) && slices.ContainsFunc(app.ManagedFields, func(e metav1.ManagedFieldsEntry) bool {
		mayBeOperator := e.Manager == fieldmanager.Finalizer.Name || e.Manager == managedfields.BeforeFirstApply
		return mayBeOperator && e.Operation == metav1.ManagedFieldsOperationUpdate &&
			e.FieldsV1 != nil && bytes.Contains(e.FieldsV1.GetRawBytes(), []byte(v1alpha1.Finalizer))
	})
}

// dropFinalizer returns the JSON patch that removes the operator's finalizer, which the Application must have. The
// patch is valid only for the resourceVersion of app.
func dropFinalizer(app *v1alpha1.Application) ([]byte, error) {
	path := fmt.Sprintf("/metadata/finalizers/%d", slices.Index(app.Finalizers, v1alpha1.Finalizer))
	return takeover.LockedPatch(app, takeover.Operation{"op": "test", "path": path, "value": v1alpha1.Finalizer}, takeover.Operation{"op": "remove", "path": path})
}

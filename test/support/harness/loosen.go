package harness

import (
	"context"
	"fmt"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// loosened lists the fields that accept any value after LoosenCRD, as paths in the schema.
var loosened = []string{
	"spec/properties/future",
	"spec/properties/tolerations/items/properties/future",
	"spec/properties/minReadySeconds",
	"spec/properties/deletionPolicy",
	"status/properties/future",
	"status/properties/conflictCount",
}

// LoosenCRD makes the API server store Applications that the operator and the plugin cannot read whole. The spec, its tolerations
// and the status get the field "future", as in a later release. That field, spec.minReadySeconds, spec.deletionPolicy and
// status.conflictCount accept any value. The result restores the CRD. Both wait until the API server uses the new schema.
//
// Restart the operator afterwards: for some seconds, the API server prunes the new fields from the events of open watches.
func (e *Environment) LoosenCRD(ctx context.Context) (restore func(context.Context) error, err error) {
	crd := &unstructured.Unstructured{}
	crd.SetGroupVersionKind(schema.GroupVersionKind{Group: "apiextensions.k8s.io", Version: "v1", Kind: "CustomResourceDefinition"})
	if err := e.Client.Get(ctx, client.ObjectKey{Name: v1alpha1.Resource + "." + v1alpha1.GroupName}, crd); err != nil {
		return nil, err
	}
	original := crd.DeepCopy()
	// A validation rule cannot refer to a field without a type.
	operations := []string{`{"op": "remove", "path": "/spec/versions/0/schema/openAPIV3Schema/properties/spec/x-kubernetes-validations"}`}
	for _, path := range loosened {
		operations = append(operations, fmt.Sprintf(
			`{"op": "add", "path": "/spec/versions/0/schema/openAPIV3Schema/properties/%s", "value": {"x-kubernetes-preserve-unknown-fields": true}}`, path))
	}
	if err := e.Client.Patch(ctx, crd, client.RawPatch(types.JSONPatchType, []byte("["+strings.Join(operations, ",")+"]"))); err != nil {
		return nil, err
	}
	return func(ctx context.Context) error {
		restored := crd.DeepCopy()
		restored.Object["spec"] = original.Object["spec"]
		if err := e.Client.Patch(ctx, restored, client.MergeFrom(crd)); err != nil {
			return err
		}
		return e.awaitSchema(ctx, false)
	}, e.awaitSchema(ctx, true)
}

func (e *Environment) awaitSchema(ctx context.Context, isLoose bool) error {
	const manifest = "{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: loose}, spec: {image: a, future: 1}}"
	return wait.PollUntilContextTimeout(ctx, 50*time.Millisecond, time.Minute, true, func(ctx context.Context) (bool, error) {
		return (e.ApplyYAML(ctx, "test", "default", manifest, client.DryRunAll) == nil) == isLoose, nil
	})
}

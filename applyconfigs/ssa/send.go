package ssa

import (
	"context"
	"fmt"
	"reflect"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/internal/planner"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/wire"
)

// send applies one intent to one version of an object, or creates the object if live is nil. Every apply goes through
// it: under the intent's field manager, and never with force.
func (a *Applier) send(ctx context.Context, plan *Plan, intent *ownership.Intent, live client.Object, dryRun bool) (client.Object, error) {
	object := intent.Object()
	if live != nil {
		object.SetUID(live.GetUID())
		object.SetResourceVersion(live.GetResourceVersion())
	} else {
		// The API server ignores the resourceVersion when it creates the object. If the object does exist, its resourceVersion
		// is later than 1, so the apply fails instead of changing it.
		object.SetResourceVersion("1")
	}
	response := a.newResponse(plan)
	config, owner, options := wire.NewConfiguration(object, response), client.FieldOwner(intent.Manager().Name), client.ApplyOptions{}
	if dryRun {
		// A dry run has no resourceVersion that a cache could wait for.
		options.ApplyOptions([]client.ApplyOption{client.DryRunAll, client.DisableReadYourWritesConsistency})
	}
	var err error
	switch {
	case dryRun && planner.MayBeFake(plan), !a.Client.Scheme().Recognizes(intent.GroupVersionKind()):
		err = a.sendAsPatch(ctx, config, owner, &options)
	case a.Subresource != "":
		err = a.Client.SubResource(a.Subresource).Apply(ctx, config, owner, &client.SubResourceApplyOptions{ApplyOptions: options})
	default:
		err = a.Client.Apply(ctx, config, owner, &options)
	}
	if err != nil || response.GetName() != "" {
		return response, err
	}
	// sendAsPatch and the fake client leave the response in the configuration.
	if content, isUnstructured := response.(runtime.Unstructured); isUnstructured {
		content.SetUnstructuredContent(config.Object().Object)
	} else if err := runtime.DefaultUnstructuredConverter.FromUnstructured(config.Object().Object, response); err != nil {
		return response, fmt.Errorf("decoding the response into %T: %w", response, err)
	}
	return response, nil
}

// sendAsPatch sends the same request as Client.Apply, in the two cases in which that method fails: it cannot encode its options for a
// kind that the client's scheme does not know, and the fake client's version ignores a dry run and writes.
// client.ApplyConfigurationFromUnstructured would bypass the escaping of package wire.
//
//nolint:forbidigo // the patch is an apply
func (a *Applier) sendAsPatch(ctx context.Context, config *wire.Configuration, owner client.FieldOwner, o *client.ApplyOptions) error {
	response := config.Object()
	body, err := config.MarshalJSON()
	if err != nil {
		return fmt.Errorf("encoding the apply configuration: %w", err)
	}
	patch, options := client.RawPatch(types.ApplyPatchType, body), client.PatchOptions{DryRun: o.DryRun}
	options.DisableReadYourWritesConsistency = o.DisableReadYourWritesConsistency
	if a.Subresource != "" {
		return a.Client.SubResource(a.Subresource).Patch(ctx, response, patch, owner, &client.SubResourcePatchOptions{PatchOptions: options})
	}
	return a.Client.Patch(ctx, response, patch, owner, &options)
}

// newResponse returns an empty object of the type that the caller passed as the live object, or else of the type that the client's scheme knows.
func (a *Applier) newResponse(plan *Plan) client.Object {
	if given := planner.GivenObject(plan); given != nil {
		return reflect.New(reflect.TypeOf(given).Elem()).Interface().(client.Object)
	}
	registered, _ := a.Client.Scheme().New(plan.Steps[0].GroupVersionKind())
	if typed, isObject := registered.(client.Object); isObject {
		return typed
	}
	return &unstructured.Unstructured{}
}

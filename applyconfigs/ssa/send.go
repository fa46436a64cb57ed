package ssa

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/applybody"
)

// send applies one intent to one version of an object, or creates the object if live is nil. Every apply goes through
// it: under the intent's field manager, and never with force.
func (a *Applier) send(ctx context.Context, plan *Plan, intent *ownership.Intent, live client.Object, dryRun bool) (client.Object, error) {
	response := a.newResponse(plan)
	config := applybody.New(withPreconditions(intent, live), response)
	owner := client.FieldOwner(intent.Manager().Name)
	options := applyOptions(dryRun)

	var err error
	switch {
	case a.needsPatch(plan, intent, dryRun):
		err = a.sendAsPatch(ctx, config, owner, options)
	case a.Subresource != "":
		err = a.Client.SubResource(a.Subresource).Apply(ctx, config, owner, &client.SubResourceApplyOptions{ApplyOptions: *options})
	default:
		err = a.Client.Apply(ctx, config, owner, options)
	}
	return decodeResponse(config, response, err)
}

// withPreconditions returns the object of an intent, so that it applies only to the version of live, which may be nil.
func withPreconditions(intent *ownership.Intent, live client.Object) *unstructured.Unstructured {
	object := intent.Object()
	if live == nil {
		// The API server ignores the resourceVersion when it creates the object. If the object does exist, its resourceVersion
		// is later than 1, so the apply fails instead of changing it.
		object.SetResourceVersion("1")
		return object
	}
	object.SetUID(live.GetUID())
	object.SetResourceVersion(live.GetResourceVersion())
	return object
}

func applyOptions(dryRun bool) *client.ApplyOptions {
	options := &client.ApplyOptions{}
	if dryRun {
		// A dry run has no resourceVersion that a cache could wait for.
		options.ApplyOptions([]client.ApplyOption{client.DryRunAll, client.DisableReadYourWritesConsistency})
	}
	return options
}

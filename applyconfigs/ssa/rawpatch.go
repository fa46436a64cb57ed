package ssa

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/applybody"
	"mycompany.io/application-operator/applyconfigs/ssa/planner"
)

// needsPatch reports whether Client.Apply cannot send a request.
func (a *Applier) needsPatch(plan *Plan, intent *ownership.Intent, dryRun bool) bool {
	if dryRun && planner.MayBeFake(plan) {
		return true // the fake client's Apply ignores a dry run, and writes
	}
	// Client.Apply cannot encode its options for a kind that the client's scheme does not know.
	return !a.Client.Scheme().Recognizes(intent.GroupVersionKind())
}

// sendAsPatch sends the same request as Client.Apply, as a raw patch.
// client.ApplyConfigurationFromUnstructured would bypass the escaping of package applybody.
//
//nolint:forbidigo // the patch is an apply
func (a *Applier) sendAsPatch(ctx context.Context, config *applybody.Configuration, owner client.FieldOwner, o *client.ApplyOptions) error {
	response := config.Object()
	body, err := config.MarshalJSON()
	if err != nil {
		return fmt.Errorf("encoding the apply configuration: %w", err)
	}
	patch := client.RawPatch(types.ApplyPatchType, body)
	options := client.PatchOptions{DryRun: o.DryRun}
	options.DisableReadYourWritesConsistency = o.DisableReadYourWritesConsistency
	if a.Subresource != "" {
		return a.Client.SubResource(a.Subresource).Patch(ctx, response, patch, owner, &client.SubResourcePatchOptions{PatchOptions: options})
	}
	return a.Client.Patch(ctx, response, patch, owner, &options)
}

package ssa

import (
	"context"
	"fmt"
	"reflect"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/planner"
	"mycompany.io/application-operator/applyconfigs/ssa/takeover"
)

// dryRunClientType is the unexported type of the wrapper that client.NewDryRunClient and client.Options.DryRun create.
var dryRunClientType = reflect.TypeOf(client.NewDryRunClient(nil))

// isDryRun reports whether a call stores nothing. The response to a dry run has the old resourceVersion, so a change would
// otherwise pass for a no-op.
func (a *Applier) isDryRun(o Options) bool {
	return o.DryRun || reflect.TypeOf(a.Client) == dryRunClientType
}

// preview is the dry run of a plan for an object whose migration is not stored. An apply would still conflict with the former managers, so
// the API server validates the locally merged object instead, as the dry run of a patch.
//
//nolint:forbidigo // the patch is a dry run
func (a *Applier) preview(ctx context.Context, plan *Plan, o Options) (Result, error) {
	failed := Result{Object: plan.Live, Conflicts: plan.Conflicts}
	merged, err := mergeLocally(plan, o)
	if err != nil {
		return failed, fmt.Errorf("predicting the apply after the migration: %w", err)
	}
	body, err := takeover.LockedPatch(plan.Live, takeover.Operation{"op": "replace", "path": "", "value": merged.Object})
	if err != nil {
		return failed, err
	}
	response := plan.Live.DeepCopyObject().(client.Object)
	patch := client.RawPatch(types.JSONPatchType, body)
	options := client.PatchOptions{FieldManager: a.FieldManager, DryRun: []string{metav1.DryRunAll}, DisableReadYourWritesConsistency: true}
	if err := a.withHooks(ctx, plan.Target.GroupVersionKind(), plan.Live, Configured, o, func() error {
		if a.Subresource != "" {
			return a.Client.SubResource(a.Subresource).Patch(ctx, response, patch, &client.SubResourcePatchOptions{PatchOptions: options})
		}
		return a.Client.Patch(ctx, response, patch, &options)
	}); err != nil {
		return failed, err
	}
	response.SetManagedFields(plan.Live.GetManagedFields()) // the response records the patch, which a real run does not send
	return Result{Action: Configured, Object: response, Conflicts: plan.Conflicts, Remaining: ownership.UpToDate()}, nil
}

// mergeLocally returns the object that the steps of a plan produce, with the preserved fields at their live values.
func mergeLocally(plan *Plan, o Options) (_ *unstructured.Unstructured, err error) {
	target := plan.Target
	if o.Preserve != nil {
		target, err = target.WithLive(plan.Live, o.Preserve)
		if err != nil {
			return nil, err
		}
	}
	earlier := slices.DeleteFunc(slices.Clone(plan.Steps), func(step *ownership.Intent) bool { return step == plan.Target })
	merged, conflicts, err := planner.Merge(plan.Live, append(earlier, target))
	if len(conflicts) > 0 {
		err = fmt.Errorf("unexpected conflict on %s", conflicts[0])
	}
	return merged, err
}

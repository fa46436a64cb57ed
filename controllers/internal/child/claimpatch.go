package child

import (
	"context"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/record"
	"mycompany.io/application-operator/applyconfigs/ssa"
	"mycompany.io/application-operator/applyconfigs/together"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/pace"
)

// A patch of managedFields passes admission like any other write. A policy that is newer than the child can deny the patch, or
// mutate the pod template. Such a patch is withheld until the child's next apply, which passes the same admission anyway.

// claimPatch replaces the managedFields of a child.
type claimPatch struct {
	entries []metav1.ManagedFieldsEntry
	// legacy are the managers whose entries it folds into the operator's.
	legacy sets.Set[string]
	// content and spec are the digests of the child and of the spec that it was planned for. Only a withheld patch has them.
	content, spec Digest
	// blocksApply is set once the patch was denied although the apply conflicts without it.
	blocksApply bool
}

// sendOrWithhold sends a patch, unless admission denies it or would replace the pods.
func (s *Set) sendOrWithhold(ctx context.Context, c *child, patch *claimPatch) error {
	if err := s.admit(pace.Required, c); err != nil {
		return err
	}
	isStored, err := s.sendIfHarmless(ctx, c, patch)
	if err != nil && !isRejected(err) {
		return err
	}
	if !isStored {
		patch.content = s.Applier.Digest(c.live)
		patch.spec = s.want.spec
		c.mem.withheld = patch
		c.isPatchWithheld = true
		c.sent = false
	}
	return nil
}

// sendIfHarmless sends a patch, unless its dry run changes the pod template.
func (s *Set) sendIfHarmless(ctx context.Context, c *child, patch *claimPatch) (isStored bool, err error) {
	if c.ID == desired.DeploymentID {
		// A dry run has no resourceVersion that a cache could wait for.
		tried, err := s.patchEntries(ctx, c, patch.entries, client.DryRunAll, client.DisableReadYourWritesConsistency)
		if err != nil || replacesPods(c.live, tried) {
			return false, err
		}
	}
	err = s.sendClaimPatch(ctx, c, patch)
	return err == nil, err
}

func isRejected(err error) bool {
	class := outcome.Classify(err)
	return class == outcome.FailureForbidden || class == outcome.FailureInvalid
}

// sendWithheld sends the withheld patch that a child's plan assumes. If that is denied, it plans the apply again with the live
// claims. It fails only if those claims conflict.
func (s *Set) sendWithheld(ctx context.Context, c *child) error {
	// The patch may replace the pods, so it is not sent for an apply that would be rejected. The dry run meets the live claims, so it
	// yields to them. A 400 comes from a webhook that does not support dry runs.
	yielding, err := s.Applier.Plan(c.plan.Desired, c.live, ssa.Yield)
	if err != nil {
		return err
	}
	options := s.options(ctx, c, tryAdmission)
	options.OnConflict = ssa.Yield
	_, err = s.Applier.Execute(ctx, yielding, options)
	if err != nil && !apierrors.IsConflict(err) && !apierrors.IsBadRequest(err) {
		return err
	}

	denial := s.sendClaimPatch(ctx, c, c.mem.withheld)
	if denial == nil {
		c.plan.Live = c.live
		return nil
	}
	if !isRejected(denial) {
		return denial
	}

	// together.Plan takes over no claims for a paused Application.
	input := s.inputFor(c, c.plan.Desired, c.live)
	input.App = s.app.DeepCopy()
	input.App.Spec.Paused = true
	planned, err := together.Plan(input)
	if err != nil {
		return err
	}
	if len(planned.Apply.Conflicts) > len(c.plan.Conflicts) {
		c.mem.withheld.blocksApply = true
		return denial
	}
	c.setPlan(planned.Apply)
	return nil
}

// withheldOwners returns a version of a child as it would be after its withheld patch, if it has one.
func (c *child) withheldOwners(live client.Object) client.Object {
	if !c.isPatchWithheld || live == nil {
		return live
	}
	patched := live.DeepCopyObject().(client.Object)
	patched.SetManagedFields(c.mem.withheld.entries)
	return patched
}

// legacyManagers includes those of a withheld patch. After the operator's first apply, only a list makes its own name a legacy one.
func (s *Set) legacyManagers(c *child) []string {
	if c.mem.withheld == nil {
		return s.LegacyManagers
	}
	return slices.Concat(s.LegacyManagers, sets.List(c.mem.withheld.legacy))
}

// sendClaimPatch sends a patch, and records its effects. The caller has charged the write budget.
func (s *Set) sendClaimPatch(ctx context.Context, c *child, patch *claimPatch) error {
	patched, err := s.patchEntries(ctx, c, patch.entries)
	if err != nil {
		return err
	}

	// A claim on a default ends too, but only the fields that the operator now owns have had their values in the spec.
	owned := managedfields.Recorded(patched).Fields(record.Operator)
	for _, lost := range s.lostOneTimeClaims(c.live, patched, patch.legacy) {
		lost.Fields = lost.Fields.Leaves().Intersection(owned)
		if !lost.Fields.Empty() {
			c.result.Dropped = append(c.result.Dropped, lost)
		}
	}
	if patch.legacy.Len() > 0 {
		s.Metrics.Deprecated.Migrations.WithLabelValues(c.Kind.Kind).Inc()
		log.FromContext(ctx).Info("Folded the field managers of an older operator", outcome.KeyChild, c.Kind.Kind,
			outcome.KeyOutcome, outcome.Migrated, outcome.KeyManagers, sets.List(patch.legacy))
	}
	s.observe(c, patched)
	c.mem.withheld = nil
	c.isPatchWithheld = false
	return nil
}

func (s *Set) patchEntries(
	ctx context.Context, c *child, entries []metav1.ManagedFieldsEntry, options ...client.PatchOption,
) (client.Object, error) {
	patch, err := record.Replace(c.live, entries)
	if err != nil {
		return nil, err
	}
	return s.patchOwnership(ctx, c, patch, options...)
}

// patchOwnership sends a JSON patch that changes the ownership of a child, and returns the response.
func (s *Set) patchOwnership(ctx context.Context, c *child, patch []byte, options ...client.PatchOption) (client.Object, error) {
	patched := c.live.DeepCopyObject().(client.Object)
	options = append(options, client.FieldOwner(v1alpha1.FieldManager))
	//nolint:forbidigo // an apply cannot change managedFields
	return patched, s.Client.Patch(ctx, patched, client.RawPatch(types.JSONPatchType, patch), options...)
}

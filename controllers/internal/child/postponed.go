package child

import (
	"context"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ssa"
	"mycompany.io/application-operator/applyconfigs/together"
	"mycompany.io/application-operator/controllers/internal/child/admission"
	"mycompany.io/application-operator/controllers/internal/child/planning"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/pace"
)

// A patch of managedFields passes admission like any other write. A policy that is newer than the child can deny the patch, or
// mutate the pod template. Such a patch is postponed until the child's next apply, which passes the same admission anyway.

// postponedPatch is a patch that admission has denied, or that would have replaced the pods.
type postponedPatch struct {
	claimPatch
	// content and spec are the digests of the child and of the spec that it was planned for.
	content, spec Digest
	// blocksApply is set once the patch was denied although the apply conflicts without it.
	blocksApply bool
}

// postponedMemory has the last postponed patch of a child, or nil. Its legacy managers still count after the child has changed.
type postponedMemory struct{ last *postponedPatch }

// loadPostponedPatch gives a child its last postponed patch, if that belongs to the live content.
func (s *Set) loadPostponedPatch(c *child) {
	patch := c.mem.postponed.last
	if patch != nil && patch.content != s.Applier.Digest(c.live) {
		patch = nil
	}
	c.postponed = patch
}

// forgetPostponedPatch records that a child needs no patch any more.
func (c *child) forgetPostponedPatch() {
	c.postponed = nil
	c.mem.postponed.last = nil
}

// sendOrPostpone sends a patch, unless admission denies it or would replace the pods.
func (s *Set) sendOrPostpone(ctx context.Context, c *child, patch claimPatch) error {
	if err := s.chargeWrite(pace.Required, c); err != nil {
		return err
	}
	isStored, err := s.sendIfHarmless(ctx, c, patch)
	if err != nil && !outcome.IsRejected(err) {
		return err
	}
	if !isStored {
		c.postponed = &postponedPatch{claimPatch: patch, content: s.Applier.Digest(c.live), spec: s.want.spec}
		c.mem.postponed.last = c.postponed
	}
	return nil
}

// sendIfHarmless sends a patch, unless its dry run changes the pod template.
func (s *Set) sendIfHarmless(ctx context.Context, c *child, patch claimPatch) (isStored bool, err error) {
	if c.ID == desired.DeploymentID {
		// A dry run has no resourceVersion that a cache could wait for.
		tried, err := s.patchEntries(ctx, c, patch.entries, client.DryRunAll, client.DisableReadYourWritesConsistency)
		if err != nil || admission.ReplacesPods(c.live, tried) {
			return false, err
		}
	}
	err = s.sendClaimPatch(ctx, c, patch)
	return err == nil, err
}

// sendPostponedPatch sends the patch that the steps of a plan assume, and returns the plan for the patched child. If the patch is
// denied, it returns a plan for the live claims, and fails only if those claims conflict.
func (s *Set) sendPostponedPatch(ctx context.Context, c *child, plan planning.Plan) (planning.Plan, error) {
	if c.postponed == nil || len(plan.Steps) == 0 {
		return plan, nil
	}

	// The patch may replace the pods, so it is not sent if a dry run shows that the apply would be rejected. That misses a mistake
	// in a claimed field.
	if err := s.tryWithLiveClaims(ctx, c, plan); err != nil {
		return plan, err
	}
	denial := s.sendClaimPatch(ctx, c, c.postponed.claimPatch)
	if denial == nil {
		plan.Plan = new(*plan.Plan)
		plan.Live = c.live
		return plan, nil
	}
	if !outcome.IsRejected(denial) {
		return plan, denial
	}

	// Do without the patch.
	input := s.inputFor(c, plan.Desired, c.live)
	input.KeepClaims = true
	planned, err := together.Plan(input)
	if err != nil {
		return plan, err
	}
	if len(planned.Apply.Conflicts) > len(plan.Conflicts) {
		c.postponed.blocksApply = true
		return plan, denial
	}
	plan.Plan = planned.Apply
	return plan, nil
}

// tryWithLiveClaims sends a dry run of the fields that the live claims allow. With the other fields, the API server would report a
// conflict before it validates anything, or reject a combination of fields that the patch prevents.
func (s *Set) tryWithLiveClaims(ctx context.Context, c *child, plan planning.Plan) error {
	yielding, err := s.Applier.Plan(plan.Desired, c.live, ssa.Yield)
	if err != nil {
		return err
	}
	options := s.options(ctx, c, tryAdmission)
	options.OnConflict = ssa.Yield
	_, err = s.Applier.Execute(ctx, yielding, options)
	if apierrors.IsConflict(err) || apierrors.IsBadRequest(err) {
		return nil // the patch loses the same race, and a 400 comes from a webhook that does not support dry runs
	}
	isMixed := len(yielding.Conflicts) > len(plan.Conflicts)
	if err != nil && isMixed && outcome.Classify(err) == outcome.FailureForbidden {
		return nil // a policy may deny the claimed values beside the new ones, and still accept the whole release
	}
	return err
}

// afterPostponedPatch returns a version of a child as it would be after its postponed patch, if it has one.
func (c *child) afterPostponedPatch(live client.Object) client.Object {
	if c.postponed == nil || live == nil {
		return live
	}
	patched := live.DeepCopyObject().(client.Object)
	patched.SetManagedFields(c.postponed.entries)
	return patched
}

// legacyManagers includes those of a postponed patch. After the operator's first apply, only a list makes its own name a legacy one.
func (s *Set) legacyManagers(c *child) []string {
	if c.mem.postponed.last == nil {
		return s.LegacyManagers
	}
	return slices.Concat(s.LegacyManagers, sets.List(c.mem.postponed.last.legacy))
}

package claims

import (
	"context"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ssa/takeover"
	"mycompany.io/application-operator/controllers/childplan"
	"mycompany.io/application-operator/controllers/internal/child/object"
)

// The claims of a hotfix that spec.replacesHotfix names are not stale: they still protect values that the spec lacks. So they end
// only when nothing else can stop the apply. A fix that is blocked, rejected or reverted leaves the hotfix protected.

// Replaced returns the claims that spec.replacesHotfix has ended in this reconcile.
func (t *Tracker) Replaced() managedfields.Entries { return t.replaced }

// postponeReplacement leaves the patch that an action assumes to [Tracker.SendPostponed]. The Memory does not get that patch, because the
// next spec may lack the consent.
func (t *Tracker) postponeReplacement(action *childplan.Action) {
	patch := claimPatch{entries: action.AfterPatch.GetManagedFields(), legacy: t.legacyOwners(), purpose: object.EndOneTimeClaims}
	t.postponed = &postponedPatch{claimPatch: patch, replaced: action.Replaced}
	action.Apply.Live = t.Object.Live() // the status must show the real owners
}

// replaceHotfix ends the claims of a hotfix, and returns the plan for the patched child.
func (t *Tracker) replaceHotfix(ctx context.Context, applier *object.Writer, plan childplan.SpecApply) (childplan.SpecApply, error) {
	patch := t.postponed

	// A dry run of the apply would conflict with the claims, so the API server checks the result of that apply instead.
	assumed := *plan.Plan
	assumed.Live = takeover.WithEntries(plan.Live, patch.entries)
	merged, err := (&childplan.Action{Apply: &assumed}).Merged()
	if err != nil {
		return plan, err
	}
	if err := applier.DryRunContent(ctx, merged); err != nil {
		return plan, err
	}

	// This writer confirms that the current spec still has the consent.
	writer, err := t.Object.BeginWrite(ctx, patch.purpose)
	if err != nil {
		return plan, err
	}
	if err := writer.SetManagedFields(ctx, patch.entries); err != nil {
		patch.blocksApply = true
		return plan, err
	}
	t.replaced = patch.replaced
	t.forgetPostponedPatch()
	return t.onPatchedChild(plan), nil
}

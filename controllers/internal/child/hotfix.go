package child

import (
	"context"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/record"
)

// absorbHotfixes implements hotfixPolicy Absorb. It stores the managedFields that together.Plan assumes, so the operator
// matches the predictions of the plugin and the webhook. The other migrations have to precede it, because that plan assumes them too.
func (s *Set) absorbHotfixes(ctx context.Context, c *child) error {
	isOneTime := func(entry metav1.ManagedFieldsEntry) bool { return managedfields.ManagerOf(&entry).IsOneTime() }
	if s.app.Spec.HotfixPolicy != v1alpha1.HotfixAbsorb || !slices.ContainsFunc(c.live.GetManagedFields(), isOneTime) {
		return nil
	}
	intents, err := s.want.intents()
	if err != nil {
		return err
	}
	planned, err := s.planFor(c, intents[c.ID], c.live)
	if err != nil || planned.Apply == nil {
		return err
	}
	absorbed := planned.Apply.Live
	dropped := lostOneTimeClaims(c.live, absorbed)
	if len(dropped) == 0 {
		return nil
	}

	// With a stale Application, the operator could drop the claim on a hotfix that the current spec does not contain.
	if err := s.checkCurrent(ctx, s.APIReader); err != nil {
		return err
	}
	patch, err := record.Replace(c.live, absorbed.GetManagedFields())
	if err != nil {
		return err
	}
	patched, err := s.patchOwnership(ctx, c, patch)
	if err != nil {
		return err
	}
	s.observe(c, patched)
	c.result.Dropped = append(c.result.Dropped, dropped...)
	return nil
}

// lostOneTimeClaims returns the claims of one-time managers that only the first version of an object has.
func lostOneTimeClaims(before, after metav1.Object) (lost managedfields.Entries) {
	if before == after {
		return nil
	}
	remaining := managedfields.Recorded(after)
	for _, entry := range managedfields.Recorded(before) {
		entry.Fields = entry.Fields.Difference(remaining.Fields(entry.Manager))
		if entry.IsOneTime() && !entry.Fields.Empty() {
			lost = append(lost, entry)
		}
	}
	return lost
}

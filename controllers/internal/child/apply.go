package child

import (
	"context"
	"errors"
	"slices"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/controllers/internal/apiwarning"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/pace"
)

var errUndecided = errors.New("the operator has planned neither an apply nor a deletion, which is a bug: please report it")

// apply sends the writes for one child, or records why it sends none.
func (s *Set) apply(ctx context.Context, c *child) error {
	if c.shouldDelete {
		return s.prune(ctx, c)
	}
	if !c.hasPlan() {
		return errUndecided
	}

	// Adapt the plan to the running pods: a Service keeps reaching them, and the values that admission has chosen stay.
	plan, err := s.planInterimService(c, c.plan)
	if err != nil {
		return err
	}
	plan, err = c.mem.mutated.Keep(s.want.specWithoutReplicas.short(), s.planner(c, c.live), plan)
	if err != nil {
		return err
	}
	c.setPlan(plan)

	// Decide whether its steps are sent now.
	switch {
	case len(plan.Steps) == 0:
		// Execute sends nothing, and fills the memo.
	case plan.IsOnlyMutated:
		plan, err = s.recheckMutations(ctx, c, plan)
	case s.app.Spec.Paused:
		c.result.Outcome = outcome.Paused
	case s.keepsBeingReordered(c):
		c.result.Outcome = outcome.Unordered
	default:
		err = s.prepareWrite(ctx, c)
	}
	if err != nil || c.decided() {
		return err
	}

	// Store the managedFields that the plan assumes, and apply.
	plan, err = s.sendPostponedPatch(ctx, c, plan)
	if err != nil {
		return err
	}
	c.setPlan(plan)
	ctx = apiwarning.Collect(ctx, &c.result.Warnings)
	result, err := s.Applier.Execute(ctx, c.plan.Plan, s.options(ctx, c, applySpec))
	return s.recordApply(c, result, err)
}

// prepareWrite charges the write of a child. If the child has to wait for another one, it sets the outcome instead.
func (s *Set) prepareWrite(ctx context.Context, c *child) error {
	// Check the other children without a request. One whose retry is not due counts as failed.
	v, err := s.check(c)
	if err != nil {
		return err
	}
	v, err = s.tryLaterChildren(c, v, s.isDue)
	if err != nil {
		return err
	}
	if v.wait != "" {
		c.setWaiting(v.wait)
		return nil
	}

	// Charge the write budget, and make sure that the cached spec is current.
	if err := s.chargeWrite(pace.Required, c, v.toDryRun...); err != nil {
		return s.keepDiagnosis(c, err)
	}
	if err := s.confirmSpecIsCurrent(ctx, c); err != nil {
		return err
	}

	// Send dry runs for the later children, so that an invalid spec changes nothing.
	v, err = s.tryLaterChildren(c, v, func(later *child) bool { return s.passesDryRun(ctx, later) })
	if err != nil {
		return err
	}
	if v.wait != "" {
		c.setWaiting(v.wait)
	}
	return nil
}

// keepDiagnosis keeps reporting the conflicts that only a rejected request can reveal, while the write budget does not
// allow repeating that request.
func (s *Set) keepDiagnosis(c *child, err error) error {
	var throttled *pace.ThrottledError
	last, _ := s.recall(c)
	if !errors.As(err, &throttled) || last.Action == "" ||
		!slices.ContainsFunc(last.Conflicts, func(c ownership.Conflict) bool { return c.Refused }) {
		return err
	}
	c.waitsUntil(s.Clock.Now().Add(throttled.Wait))
	return s.conclude(c, last)
}

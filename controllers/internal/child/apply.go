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

// apply sends the writes for one child, or records why it sends none.
func (s *Set) apply(ctx context.Context, c *child) error {
	if c.plan == nil {
		return s.prune(ctx, c)
	}
	if err := s.bridge(c); err != nil {
		return err
	}
	proceed, err := s.checkPlan(ctx, c)
	if err != nil || !proceed {
		return err
	}
	if c.isPatchWithheld && len(c.plan.Steps) > 0 {
		if err := s.sendWithheld(ctx, c); err != nil {
			return err
		}
	}

	ctx = apiwarning.Collect(ctx, &c.result.Warnings)
	result, err := s.Applier.Execute(ctx, c.plan, s.options(ctx, c, applySpec))
	return s.recordApply(c, result, err)
}

// checkPlan reports whether the plan of a child may be executed now. If not, the child has its outcome, or there is an error.
func (s *Set) checkPlan(ctx context.Context, c *child) (proceed bool, err error) {
	if len(c.plan.Steps) == 0 {
		return true, nil // Execute sends nothing, and fills the memo
	}

	// Keep the values that a mutating webhook has chosen, so that the apply does not replace the pods for them.
	preserve, onlyMutated, err := s.matchMutations(c)
	if err != nil {
		return false, err
	}
	c.preserve = preserve

	switch {
	case onlyMutated:
		return s.recheckMutations(ctx, c)
	case s.app.Spec.Paused:
		c.skip(outcome.Paused)
		return false, nil
	case s.keepsBeingReordered(c):
		c.skip(outcome.Unordered)
		return false, nil
	}
	return s.admitTogether(ctx, c)
}

// admitTogether reports whether a child may be written without waiting for another one, and charges the write.
func (s *Set) admitTogether(ctx context.Context, c *child) (proceed bool, err error) {
	// Check the other children without a request. One whose retry is not due counts as failed.
	v, err := s.check(c)
	if err != nil {
		return false, err
	}
	v, err = s.tryLaterChildren(c, v, s.isDue)
	if err != nil {
		return false, err
	}
	if v.wait != "" {
		c.setWaiting(v.wait)
		return false, nil
	}

	// Charge the write budget, and make sure that the cached spec is current.
	if err := s.admit(pace.Required, c, v.toDryRun...); err != nil {
		return false, s.keepDiagnosis(c, err)
	}
	if err := s.confirm(ctx, c); err != nil {
		return false, err
	}

	// Send dry runs for the later children, so that an invalid spec changes nothing.
	v, err = s.tryLaterChildren(c, v, func(later *child) bool { return s.passesDryRun(ctx, later) })
	if err != nil {
		return false, err
	}
	if v.wait != "" {
		c.setWaiting(v.wait)
		return false, nil
	}
	return true, nil
}

func (c *child) skip(why outcome.Action) {
	c.result.Outcome = why
	c.sent = false
}

// keepDiagnosis keeps reporting the conflicts that only a rejected request can reveal, while the write budget does not
// allow repeating that request.
func (s *Set) keepDiagnosis(c *child, err error) error {
	var throttled *pace.ThrottledError
	last, _ := s.Applier.Recall(&c.mem.memo, s.want.key(), c.live)
	if !errors.As(err, &throttled) || last.Action == "" ||
		!slices.ContainsFunc(last.Conflicts, func(c ownership.Conflict) bool { return c.Refused }) {
		return err
	}
	c.recheckAt = s.Clock.Now().Add(throttled.Wait)
	return s.conclude(c, last)
}

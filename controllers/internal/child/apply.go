package child

import (
	"context"
	"errors"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/reach"
	"mycompany.io/application-operator/applyconfigs/record"
	"mycompany.io/application-operator/applyconfigs/ssa"
	"mycompany.io/application-operator/controllers/internal/apiwarning"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/pace"
)

// Apply is the last stage. It executes the plan of each child that need not wait for another child, and returns the results.
func (s *Set) Apply(ctx context.Context) []*outcome.Result {
	results := make([]*outcome.Result, len(s.children))
	for i, c := range s.children {
		isAdoption := c.live != nil && !metav1.IsControlledBy(c.live, s.app)
		if !c.decided() {
			if err := s.despiteStatusWrites(ctx, c, func() error { return s.apply(ctx, c) }); err != nil {
				c.result.Fail(err)
			}
		}

		// One-time managers keep their claims until an adoption has succeeded, and those on defaults while fields leave the spec.
		hasPostponedClaims := isAdoption || !c.result.Difference.Extra.Empty()
		if hasPostponedClaims && c.result.InSync() {
			s.migrate(ctx, c)
		}
		if err := s.followRollout(ctx, c); err != nil {
			c.result.Fail(err)
		}
		if deployment, isDeployment := c.result.Live.(*appsv1.Deployment); isDeployment {
			c.result.OldPods = reach.OldPods(deployment, s.mem.serving)
		}
		s.finish(ctx, c)
		results[i] = c.result
	}
	return results
}

// apply sends the writes for one child, or records why it sends none.
func (s *Set) apply(ctx context.Context, c *child) error {
	if c.plan == nil {
		return s.prune(ctx, c)
	}
	if err := s.bridge(c); err != nil {
		return err
	}
	options := ssa.Options{OnConflict: s.policy(), Memo: &c.mem.memo, Key: s.want.key()}
	if c.result.Bridged {
		options.Key = "" // do not memoize a result that is valid only during the rollout
	}
	if len(c.plan.Steps) == 0 {
		return s.execute(ctx, c, options)
	}

	// Keep the values that a mutating webhook has chosen, so that the apply does not replace the pods for them.
	preserve, onlyMutated, err := s.matchMutations(c)
	if err != nil {
		return err
	}
	options.Preserve = preserve
	switch {
	case onlyMutated:
		return s.applyIfUnmutated(ctx, c, options)
	case s.app.Spec.Paused:
		return c.skip(outcome.Paused)
	case s.keepsBeingReordered(c):
		return c.skip(outcome.Unordered)
	}
	return s.applyTogether(ctx, c, options)
}

// applyTogether executes the plan of a child unless the child has to wait for another one.
func (s *Set) applyTogether(ctx context.Context, c *child, options ssa.Options) error {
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
	if err := s.admit(pace.Required, c, v.toDryRun...); err != nil {
		return s.keepDiagnosis(c, err)
	}
	if err := s.confirm(ctx, c); err != nil {
		return err
	}

	// Send dry runs for the later children, so that an invalid spec changes nothing.
	v, err = s.tryLaterChildren(c, v, func(later *child) bool { return s.passesDryRun(ctx, later) })
	if err != nil {
		return err
	}
	if v.wait != "" {
		c.setWaiting(v.wait)
		return nil
	}
	return s.execute(ctx, c, options)
}

func (c *child) skip(why outcome.Action) error {
	c.result.Outcome, c.sent = why, false
	return nil
}

// execute sends the requests in the plan of a child. The caller has already charged the first request to the write budget.
func (s *Set) execute(ctx context.Context, c *child, options ssa.Options) error {
	before := c.live
	paid := true
	options.BeforeWrite = func(context.Context) error {
		if paid {
			paid = false
			return nil
		}
		return s.mem.Budget.Spend(pace.Required, s.Clock.Now())
	}
	options.AfterWrite = func(step *ownership.Intent, action ssa.Action, err error) {
		s.Metrics.Applies.WithLabelValues(c.Kind.Kind, string(outcome.OfApply(string(action), err))).Inc()
		if err == nil && before != nil {
			s.countHandover(c, step)
		}
	}
	result, err := s.Applier.Execute(apiwarning.Collect(ctx, &c.result.Warnings), c.plan, options)
	c.recordRemoved(before, result.Object)
	if err == nil {
		return s.conclude(c, result)
	}

	// Earlier steps of the plan may have been stored, and the failed one too.
	s.observe(c, result.Object)
	c.result.Conflicts = result.Conflicts
	s.suspectIfUnanswered(c, err)
	if c.live == nil && apierrors.IsConflict(err) { // the object exists, but the caches are stale
		c.mem.exists, c.mem.confirmed = true, 0
	}
	return err
}

// recordRemoved adds the values of other managers that have left with a list item to the result of a child.
func (c *child) recordRemoved(before, after client.Object) {
	if before == nil || after == nil || c.plan.Difference.Extra.Empty() {
		return
	}
	removed, _ := record.Removed(before, after) // the typed objects of children always convert
	c.result.Removed = append(c.result.Removed, removed...)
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

// explainFailure adds conflicts and advice to a failed result, so that the status is the same whether the request was
// just sent or is waiting for its retry.
func (s *Set) explainFailure(c *child) {
	if c.plan == nil {
		return
	}
	last, _ := s.Applier.Recall(&c.mem.memo, s.want.key(), c.live)
	wasRejected := last.Action == ""
	if c.backedOff && wasRejected && len(last.Conflicts) > 0 {
		c.result.Conflicts = last.Conflicts
	}

	if _, isDenied := outcome.Denial(c.result.Err); isDenied && c.isAtOwnershipStep() {
		c.result.Message = "If the denial is about " + c.result.Describe() + " as it is now, " +
			"first correct the violation in an edit of the spec that changes nothing else"
	}
}

// isAtOwnershipStep reports whether the next of several steps changes only ownership. A denial of that step concerns the live object.
func (c *child) isAtOwnershipStep() bool {
	if c.live == nil || c.live != c.plan.Live || len(c.plan.Steps) <= 1 {
		return false
	}
	difference, err := c.plan.Steps[0].Compare(c.live)
	return err == nil && difference.Changed.Empty()
}

// finish schedules the retry of a decided child, and logs and counts its outcome.
func (s *Set) finish(ctx context.Context, c *child) {
	var state Digest
	if c.result.Err != nil {
		state = s.stateOf(c.live, c.result.Err)
		s.explainFailure(c)
		if outcome.IsStaleVersion(c.result.Err) {
			c.mem.suspect = suspectVersion{version: c.cached}
		}
	} else {
		s.scheduleRecheck(c)
		s.detectDrift(c)
	}
	c.result.Schedule(s.Pacer, &c.mem.retry, state, s.Clock.Now())
	if !c.recheckAt.IsZero() {
		c.mem.retry.Postpone(c.recheckAt)
	}
	if c.exact && c.result.Difference.Extra.Empty() {
		c.result.Intent = nil // the status need not compare the intent with the live object again
	}
	s.log(ctx, c)
}

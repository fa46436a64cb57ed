package child

import (
	"context"
	"errors"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/reach"
	"mycompany.io/application-operator/applyconfigs/ssa"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/pace"
)

// Apply is the last stage. It sends the plan of each child that is safe beside the others, and returns the results.
func (s *Set) Apply(ctx context.Context) []*outcome.Result {
	results := make([]*outcome.Result, len(s.children))
	for i, c := range s.children {
		if !c.decided() {
			c.result.Fail(s.apply(ctx, c))
		}
		s.finish(ctx, c)
		results[i] = c.result
	}
	return results
}

func (s *Set) apply(ctx context.Context, c *child) error {
	if c.plan == nil {
		return s.prune(ctx, c)
	}
	options := ssa.Options{OnConflict: s.policy(), Memo: &c.mem.memo, Key: s.want.key()}
	if len(c.plan.Steps) == 0 {
		return s.execute(ctx, c, options)
	}
	preserve, onlyMutated, err := s.matchMutations(c)
	options.Preserve = preserve
	switch {
	case err != nil:
		return err
	case onlyMutated:
		return s.applyIfUnmutated(ctx, c, options)
	case s.app.Spec.Paused:
		return c.skip(outcome.Paused)
	case s.isOrderContested(c):
		return c.skip(outcome.Unordered)
	}

	// The follower is the Service if it has to follow this write, so that the write depends on a dry run of the Service.
	var follower *child
	switch verdict, err := reach.Check(c.ID, s.forReach()); {
	case err != nil:
		return err
	case verdict == reach.Wait:
		return c.skip(outcome.Waiting)
	case verdict == reach.ProceedWithService:
		follower = s.byID(desired.ServiceID)
		if _, err := s.backOff(follower); err != nil {
			follower.result.Fail(err)
			return c.skip(outcome.Waiting)
		}
	}
	if err := s.admit(pace.Required, c, follower); err != nil {
		return s.keepDiagnosis(c, err)
	}
	if err := s.confirm(ctx, c); err != nil {
		return err
	}
	if follower != nil && !s.passesDryRun(ctx, follower) {
		return c.skip(outcome.Waiting)
	}
	return s.execute(ctx, c, options)
}

func (c *child) skip(why outcome.Action) error {
	c.result.Outcome, c.sent = why, false
	return nil
}

// forReach returns the children as they are now: with their results if they are decided, and otherwise with their plans.
func (s *Set) forReach() map[desired.ID]*reach.Child {
	children := make(map[desired.ID]*reach.Child, len(s.children))
	for _, c := range s.children {
		r := c.result
		child := &reach.Child{Live: r.Live, ReadFailed: r.ReadFailed, Desired: r.Intent, Stuck: c.decided() && !r.InSync(), Yielded: r.Yielded()}
		if !c.decided() && c.plan != nil {
			child.Steps, child.Difference = c.plan.Steps, c.plan.Difference
		}
		children[c.ID] = child
	}
	return children
}

// passesDryRun reports whether the API server would accept the plan of a child. If not, the response decides the child's outcome.
func (s *Set) passesDryRun(ctx context.Context, c *child) bool {
	result, err := s.Applier.Execute(ctx, c.plan, ssa.Options{OnConflict: s.policy(), Memo: &c.mem.memo, Key: s.want.key(), DryRun: true})
	switch {
	case apierrors.IsBadRequest(err) && outcome.Classify(err) == outcome.FailureInvalid: // a webhook that does not support dry runs
		return true
	case err != nil:
		c.result.Conflicts = result.Conflicts
	case result.Action == ssa.Blocked:
		err = s.conclude(c, result)
	default:
		return true
	}
	c.sent = true
	c.result.Fail(err)
	return false
}

// execute sends the plan of a child. The caller has paid the budget for the first request.
func (s *Set) execute(ctx context.Context, c *child, options ssa.Options) error {
	before, paid := c.live, true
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
	result, err := s.Applier.Execute(ctx, c.plan, options)
	if err == nil {
		return s.conclude(c, result)
	}
	s.observe(c, result.Object)
	c.result.Conflicts = result.Conflicts
	if c.live == nil && apierrors.IsConflict(err) { // the object exists, and the caches are behind
		c.mem.exists, c.mem.confirmed = true, 0
	}
	return err
}

// keepDiagnosis keeps reporting conflicts that only the API server can find, while the budget does not allow asking it again.
func (s *Set) keepDiagnosis(c *child, err error) error {
	var throttled *pace.ThrottledError
	last, _ := s.Applier.Recall(&c.mem.memo, s.want.key(), c.live)
	if !errors.As(err, &throttled) || last.Action == "" || !slices.ContainsFunc(last.Conflicts, func(c ownership.Conflict) bool { return c.Refused }) {
		return err
	}
	c.recheckAt = s.Clock.Now().Add(throttled.Wait)
	return s.conclude(c, last)
}

// explainFailure gives a failed plan the same conflicts and advice whether its request was sent now, or is waiting for its retry.
func (s *Set) explainFailure(c *child) {
	if c.plan == nil {
		return
	}
	if last, _ := s.Applier.Recall(&c.mem.memo, s.want.key(), c.live); c.backedOff && last.Action == "" && len(last.Conflicts) > 0 {
		c.result.Conflicts = last.Conflicts
	}
	if _, denied := outcome.Denial(c.result.Err); denied && c.live != nil && c.live == c.plan.Live && len(c.plan.Steps) > 1 {
		// The first of several steps changes only ownership.
		c.result.Message = "If the denial is about " + c.result.Describe() + " as it is now, correct that first, in an edit of the spec that changes nothing else"
	}
}

// finish schedules the retry of a decided child, and logs and counts its outcome.
func (s *Set) finish(ctx context.Context, c *child) {
	var state Digest
	if c.result.Err != nil {
		state = s.stateOf(c.live, c.result.Err)
		s.explainFailure(c)
	} else {
		s.scheduleRecheck(c)
		s.detectDrift(c)
	}
	c.result.Schedule(s.Pacer, &c.mem.retry, state, s.Clock.Now())
	if !c.recheckAt.IsZero() {
		c.mem.retry.Postpone(c.recheckAt)
	}
	if c.exact && c.result.Difference.Extra.Empty() {
		c.result.Intent = nil // the status need not compare it again
	}
	s.log(ctx, c)
}

package child

import (
	"context"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/reach"
	"mycompany.io/application-operator/applyconfigs/ssa"
	"mycompany.io/application-operator/applyconfigs/together"
	"mycompany.io/application-operator/controllers/internal/outcome"
)

// verdict is the result of together.Check for the pending write of a child.
type verdict struct {
	// wait is the reason why the child has to wait, or empty.
	wait string
	// followers are the later children that have yet to pass a dry run before the write.
	followers []*child
}

// check returns the verdict for a child, given the results so far.
func (s *Set) check(c *child) (verdict, error) {
	children := make([]together.Child, len(s.children))
	for i, other := range s.children {
		children[i] = s.snapshot(other)
	}
	wait, followers, err := together.Check(s.app, c.ID, children)
	v := verdict{wait: wait}
	for _, id := range followers {
		if follower := s.byID(id); !follower.passed {
			v.followers = append(v.followers, follower)
		}
	}
	return v, err
}

// snapshot returns the input to together.Check for a child: its result so far and, unless it is in sync, its plan.
func (s *Set) snapshot(c *child) together.Child {
	r := c.result
	snapshot := together.Child{
		Row: c.Child,
		Child: reach.Child{
			Live: r.Live, Desired: r.Intent, Stuck: c.decided() && !r.InSync(), Yielded: r.Yielded(),
			ReadFailed: r.ReadFailed && !outcome.IsKindMissing(r.Err),
		},
		Invalid: r.Err != nil && (outcome.NeedsNewSpec(r.Err) || r.Deferred() && c.plan != nil),
		Existed: c.ID == desired.DeploymentID && s.mem.replicas != nil,
	}
	if r.Live == nil && c.live != nil {
		snapshot.Foreign = c.live
	}
	if c.plan != nil && !r.InSync() {
		snapshot.Steps, snapshot.Difference, snapshot.Conflicts = c.plan.Steps, c.plan.Difference, c.plan.Conflicts
	}
	return snapshot
}

// tryFollowers calls passes for each follower of a child, and returns the updated verdict. When passes fails, it has
// set the outcome of that follower.
func (s *Set) tryFollowers(c *child, v verdict, passes func(*child) bool) (_ verdict, err error) {
	for _, follower := range v.followers {
		if slices.Contains(v.followers, follower) && !passes(follower) { // a new verdict may have fewer followers
			if v, err = s.check(c); err != nil {
				break
			}
		}
	}
	return v, err
}

// isDue reports whether a request for a child may be sent now. If not, it sets the child's outcome from its last error.
func (s *Set) isDue(c *child) bool {
	_, err := s.backOff(c)
	c.result.Fail(err)
	return err == nil
}

// waits reports whether a verdict makes the child wait, and if so sets the outcome Waiting.
func (c *child) waits(v verdict) bool {
	if v.wait != "" {
		c.result.Outcome, c.result.Message, c.sent = outcome.Waiting, c.result.Describe()+" "+v.wait, false
	}
	return v.wait != ""
}

// passesDryRun reports whether the API server would accept the plan of a child. If not, the response decides the child's outcome.
func (s *Set) passesDryRun(ctx context.Context, c *child) bool {
	var result ssa.Result
	err := s.despiteStatusWrites(ctx, c, func() (err error) {
		result, err = s.Applier.Execute(ctx, c.plan, ssa.Options{OnConflict: s.policy(), Memo: &c.mem.memo, Key: s.want.key(), DryRun: true})
		return err
	})
	switch {
	case apierrors.IsBadRequest(err) && outcome.Classify(err) == outcome.FailureInvalid: // a webhook that does not support dry runs
		c.passed = true
		return true
	case err != nil:
		c.result.Conflicts = result.Conflicts
	case result.Action == ssa.Blocked:
		err = s.conclude(c, result)
	default:
		c.passed = true
		return true
	}
	c.sent = true
	c.result.Fail(err)
	return false
}

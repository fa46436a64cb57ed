package child

import (
	"context"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/reach"
	"mycompany.io/application-operator/applyconfigs/ssa"
	"mycompany.io/application-operator/controllers/internal/outcome"
)

// follower is a later child whose update is checked by a dry run before an earlier child is written.
type follower struct {
	*child

	// required is set if the earlier write is safe only together with this one. Otherwise only an invalid follower holds it back.
	required bool
}

// checkTogether checks the pending write of a child against the other children. Unless the child has to wait, it returns its followers.
func (s *Set) checkTogether(c *child) (followers []follower, wait bool, err error) {
	if s.waitsForNeeded(c) || s.waitsForEntrance(c) {
		return nil, true, nil
	}
	planned := s.forReach()
	verdict, err := reach.Check(c.ID, planned)
	if err != nil {
		return nil, false, err
	}
	if verdict == reach.Wait {
		return nil, c.wait(planned[c.ID].Reason), nil
	}
	for _, later := range s.children[slices.Index(s.children, c)+1:] {
		f := follower{child: later, required: verdict == reach.ProceedWithService && later.ID == desired.ServiceID}
		if !f.required && (c.live == nil || later.decided() || later.passed || later.live == nil || later.plan == nil || len(later.plan.Steps) == 0) {
			continue
		}
		if _, err := s.backOff(later); err == nil {
			followers = append(followers, f)
		} else if later.result.Fail(err); f.required {
			return nil, c.wait(reach.ServiceCannotFollow), nil
		}
	}
	return followers, s.waitsForValidSpec(c), nil
}

// tryFollowers sends the dry runs of the followers, and reports whether the child has to wait.
func (s *Set) tryFollowers(ctx context.Context, c *child, followers []follower) (wait bool) {
	for _, f := range followers {
		if f.passed = s.passesDryRun(ctx, f.child); !f.passed && f.required {
			return c.wait(reach.ServiceCannotFollow)
		}
	}
	return s.waitsForValidSpec(c)
}

// waitsForValidSpec holds back an update or deletion while the API server rejects another child, or has yet to accept it, so that an invalid
// spec changes nothing. A creation loses nothing, and goes ahead.
func (s *Set) waitsForValidSpec(c *child) bool {
	mayBeInvalid := func(other *child) bool {
		return other.result.Err != nil && (outcome.NeedsNewSpec(other.result.Err) || other.result.Deferred() && other.plan != nil)
	}
	return c.live != nil && slices.ContainsFunc(s.children, mayBeInvalid) && c.wait("is not changed until the spec is valid")
}

// wait decides that the child waits for another one, and returns true. The reason continues a sentence that begins with the child.
func (c *child) wait(reason string) bool {
	c.result.Outcome, c.result.Message, c.sent = outcome.Waiting, c.result.Describe()+" "+reason, false
	return true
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

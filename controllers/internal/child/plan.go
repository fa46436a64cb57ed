package child

import (
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/adoption"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/reach"
	"mycompany.io/application-operator/applyconfigs/ssa"
	"mycompany.io/application-operator/applyconfigs/together"
	"mycompany.io/application-operator/controllers/internal/outcome"
)

// planAll computes the requests that each child needs, without sending any.
func (s *Set) planAll() {
	for _, c := range s.children {
		if c.decided() {
			continue
		}
		if err := s.plan(c); err != nil {
			c.result.Fail(err)
		}
	}
}

// plan sets the plan of one child or, if no request is needed or allowed, its outcome.
func (s *Set) plan(c *child) error {
	if !c.Wanted(s.app) && c.result.Live == nil {
		c.result.Outcome = outcome.Unwanted
		return nil
	}
	// A current memo implies that the Application may still write the object, because its metadata is unchanged.
	known, current := s.recall(c)
	if current && known.Exact {
		return s.conclude(c, known)
	}
	intents, err := s.want.intents()
	if err != nil {
		return err
	}
	if current && !s.isRecheckDue(c, known) {
		c.result.Intent, c.result.Live = intents[c.ID], c.live
		return s.conclude(c, known)
	}

	if wait, until := together.RestoreWait(s.app, s.Clock.Now()); wait != "" && c.live == nil {
		c.result.Outcome = outcome.Restoring
		c.result.Message = "A missing child " + wait // the status has this message only once
		c.recheckAt = until
		return nil
	}

	planned := c.planned
	if planned == nil {
		planned, err = s.planFor(c, intents[c.ID], c.live)
		if err != nil {
			return err
		}
	}
	switch {
	case planned.Prune:
		return nil // apply deletes a child that has neither a plan nor an outcome
	case !c.Wanted(s.app): // it is already being deleted
		c.result.Outcome, c.result.Live = outcome.Unwanted, nil
		return nil
	case planned.Apply == nil:
		c.result.Outcome = outcome.NameTaken
		c.result.Message = c.result.Describe() + " " + planned.Verdict.Reason
		if planned.Verdict.Decision == adoption.Wait {
			c.result.Outcome = outcome.Terminating
		}
		return nil
	case c.ID == desired.DeploymentID && c.live == nil:
		// A missing Deployment waits only while a restore is in progress. It gets the same outcome as the restored
		// child, NameTaken, even while the Application is paused.
		v, err := s.check(c)
		if err != nil {
			c.result.Outcome = outcome.NameTaken
			return err
		}
		if v.wait != "" {
			c.setWaiting(v.wait)
			c.result.Outcome = outcome.NameTaken
			return nil
		}
	case c.ID == desired.ServiceID && planned.Verdict.Decision == adoption.Adopt:
		// Beside a foreign Deployment, the Service waits and reports no conflict.
		v, err := s.checkAs(together.Child{Row: c.Child, Child: reach.Child{Live: c.live}})
		if err != nil {
			return err
		}
		if v.wait != "" {
			c.setWaiting(v.wait)
			return nil
		}
	}

	c.result.Intent = intents[c.ID]
	c.result.Live = c.live
	c.setPlan(planned.Apply)
	return nil
}

func (c *child) setPlan(plan *ssa.Plan) {
	c.plan = plan
	c.result.Conflicts = plan.Conflicts
	c.result.Difference = plan.Difference
}

// recalled is the memo's result for one version of a child.
type recalled struct {
	of        client.Object
	result    ssa.Result
	isCurrent bool
}

// recall returns the memo's result for the live child. It computes the child's digest only once.
func (s *Set) recall(c *child) (result ssa.Result, isCurrent bool) {
	if c.live == nil || c.recalled.of != c.live {
		c.recalled.result, c.recalled.isCurrent = s.Applier.Recall(&c.mem.memo, s.want.key(), c.live)
		c.recalled.of = c.live
	}
	return c.recalled.result, c.recalled.isCurrent
}

// planFor plans the apply to one version of a child. The plan assumes that a withheld patch precedes the apply.
func (s *Set) planFor(c *child, intent *ownership.Intent, live client.Object) (*together.Planned, error) {
	planned, err := together.Plan(s.inputFor(c, intent, c.withheldOwners(live)))
	if err == nil && planned.Apply != nil && c.isPatchWithheld {
		planned.Apply.Live = live // the status must show the real owners
	}
	return planned, err
}

// inputFor adds the settings and the memory of the operator to the input of together.Plan.
func (s *Set) inputFor(c *child, intent *ownership.Intent, live client.Object) together.Input {
	return together.Input{
		App: s.app, Row: c.Child, Types: s.Applier.Types, Intent: intent, Live: live,
		LegacyManagers: s.legacyManagers(c), OneTimeManagers: s.OneTimeManagers,
		RetiredScaler: slices.ContainsFunc(s.children, s.isRetiredScaler), Replicas: s.mem.replicas,
	}
}

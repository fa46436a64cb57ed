package child

import (
	"context"

	appsv1 "k8s.io/api/apps/v1"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/reach"
	"mycompany.io/application-operator/applyconfigs/ssa"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/pace"
)

// bridge replaces the plan of the Service by one that keeps its endpoints during the rollout of the Deployment.
func (s *Set) bridge(c *child) error {
	if c.ID != desired.ServiceID || len(c.plan.Steps) == 0 || s.app.Spec.Paused {
		return nil
	}
	interim, err := s.interim(c, c.plan.Target)
	if err != nil || interim == c.plan.Target {
		return err
	}
	plan, err := s.Applier.Plan(interim, c.live, s.policy())
	if err != nil {
		return err
	}
	plan.Conflicts = append(plan.Conflicts, c.plan.Conflicts...)
	c.final = c.plan.Target
	c.plan = plan
	c.result.Difference = plan.Difference
	c.result.Bridged = true
	return nil
}

func (s *Set) interim(service *child, target *ownership.Intent) (*ownership.Intent, error) {
	deployment, _ := s.byID(desired.DeploymentID).result.Live.(*appsv1.Deployment)
	return reach.Bridge(s.Applier.Types, target, service.result.Live, deployment, s.mem.serving)
}

// followRollout updates the targets of the Service to match the pods while the current spec cannot be applied to the
// Service. The rollout removes the old pods regardless, so the Service would otherwise lose its endpoints.
func (s *Set) followRollout(ctx context.Context, c *child) error {
	if c.result.InSync() {
		c.mem.final = c.final
		return nil
	}
	final, err := s.fallback(c)
	if err != nil || final == nil {
		return err
	}

	// Leave out the conflicting fields first. The interim state would repeat their live values, and the operator would then
	// share them as if a spec had set them.
	yielded, err := s.Applier.Plan(final, c.live, ssa.Yield)
	if err != nil {
		return err
	}
	interim, err := s.interim(c, yielded.Target)
	if err != nil {
		return err
	}
	plan, err := s.Applier.Plan(interim, c.live, ssa.Yield)
	if err != nil || len(plan.Steps) == 0 {
		return err
	}
	if err := s.mem.Budget.Spend(pace.Required, s.Clock.Now()); err != nil { // skip admit: the back-off belongs to the rejected apply
		return err
	}
	result, err := s.Applier.Execute(ctx, plan, s.options(ctx, c, followPods))
	s.suspectIfUnanswered(c, err)
	s.observe(c, result.Object)
	if err == nil && interim == yielded.Target {
		c.mem.final = nil
	}
	return err
}

// fallback returns the intent to apply to the Service when its desired state cannot be applied, or nil. If the
// Deployment has already been updated, that is the live Service with the new targets. Otherwise it is the final state
// of an earlier spec whose rollout is still in progress.
func (s *Set) fallback(c *child) (*ownership.Intent, error) {
	if c.ID != desired.ServiceID || c.result.Live == nil || s.app.Spec.Paused {
		return nil, nil
	}
	pods := s.byID(desired.DeploymentID).result
	err := c.result.Err
	deployment, exists := pods.Live.(*appsv1.Deployment)
	switch {
	case c.result.Outcome == outcome.Waiting, err != nil && outcome.IsLocal(err):
		return c.mem.final, nil
	case err != nil && outcome.Classify(err) == outcome.FailureInvalid && c.result.Intent != nil && exists && pods.InSync():
		return reach.Retarget(s.Applier.Types, c.result.Intent, c.result.Live, deployment)
	default:
		return nil, nil
	}
}

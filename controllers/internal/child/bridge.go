package child

import (
	"cmp"
	"context"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/reach"
	"mycompany.io/application-operator/applyconfigs/ssa"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/pace"
)

// bridgeMemory outlasts a spec, because the rollout of that spec goes on even if the next spec cannot be applied.
type bridgeMemory struct {
	// released is the Service of the last spec that has reached the Deployment. It is nil if the Service has nothing to follow.
	released *ownership.Intent
}

// bridge returns a plan with which the Service keeps its endpoints during the rollout of the Deployment.
func (s *Set) bridge(c *child, plan childPlan) (childPlan, error) {
	if c.ID != desired.ServiceID || len(plan.Steps) == 0 || s.app.Spec.Paused {
		return plan, nil
	}
	interim, err := s.interim(c, plan.Target)
	if err != nil || interim == plan.Target {
		return plan, err
	}
	bridged, err := s.Applier.Plan(interim, c.live, s.policy())
	if err != nil {
		return plan, err
	}
	bridged.Conflicts = append(bridged.Conflicts, plan.Conflicts...)
	return childPlan{Plan: bridged, isBridged: true}, nil
}

func (s *Set) interim(service *child, target *ownership.Intent) (*ownership.Intent, error) {
	deployment, _ := s.byID(desired.DeploymentID).result.Live.(*appsv1.Deployment)
	return reach.Bridge(s.Applier.Types, target, service.result.Live, deployment, s.mem.serving)
}

// followRollout updates the targets of the Service to match the pods while the current spec cannot be applied to the
// Service. The rollout removes the old pods regardless, so the Service would otherwise lose its endpoints.
func (s *Set) followRollout(ctx context.Context, c *child) error {
	deployment, exists := s.byID(desired.DeploymentID).result.Live.(*appsv1.Deployment)
	if c.ID != desired.ServiceID || !exists {
		return nil
	}
	s.rememberRelease(c, deployment)
	final, err := s.fallback(c, deployment)
	if err != nil || final == nil {
		return err
	}

	// Leave out the conflicting fields first. The interim state would repeat their live values, and the operator would then
	// share them as if a spec had set them.
	yielded, err := s.Applier.Plan(final, c.live, ssa.Yield)
	if err != nil {
		return err
	}
	if isRedirected(c, yielded.Target, deployment) {
		return nil
	}
	interim, err := s.interim(c, yielded.Target)
	if err != nil {
		return err
	}
	plan, err := s.Applier.Plan(interim, c.live, ssa.Yield)
	if err != nil {
		return err
	}
	if len(plan.Steps) == 0 || plan.Difference.Changed.Empty() {
		return nil // an apply that moves no target could only give up claims
	}
	if err := s.mem.Budget.Spend(pace.Required, s.Clock.Now()); err != nil { // skip chargeWrite: the back-off belongs to the rejected apply
		return err
	}
	result, err := s.Applier.Execute(ctx, plan, s.options(ctx, c, followPods))
	s.observe(c, result.Object)
	if err != nil {
		c.mem.cache.writeFailedAt(c.cached, s.want, err)
		return err
	}
	if interim == yielded.Target {
		c.mem.bridge.released = nil
	}
	return nil
}

// isRedirected reports whether a Service keeps a selector of another manager that misses the Deployment's pods. Its targets then
// belong to the pods that it does select.
func isRedirected(service *child, yielded *ownership.Intent, deployment *appsv1.Deployment) bool {
	if _, setsSelector := yielded.Value(fieldpath.MakePathOrDie("spec", "selector")); setsSelector {
		return false
	}
	selector := service.live.(*corev1.Service).Spec.Selector
	return !labels.SelectorFromSet(selector).Matches(labels.Set(deployment.Spec.Template.Labels))
}

// rememberRelease records which spec a Service has to follow if it is held back.
func (s *Set) rememberRelease(c *child, deployment *appsv1.Deployment) {
	mem := &c.mem.bridge
	hasRestartedDuringRollout := s.mem.serving == nil && deployment.Status.ReadyReplicas > 0
	switch {
	case c.result.InSync() && !c.result.Bridged:
		mem.released = nil
	case s.byID(desired.DeploymentID).result.InSync():
		mem.released = cmp.Or(c.result.Intent, mem.released) // a Service that could not be read has no intent
	case hasRestartedDuringRollout:
		mem.released = cmp.Or(mem.released, c.result.Intent) // the current spec is the best guess for that of the rollout
	}
}

// fallback returns the intent for a held-back Service, or nil. That is the live Service with those targets of the last released
// spec that the pods declare. The current spec may never reach the pods, and a hotfix may have undone the released one.
func (s *Set) fallback(c *child, deployment *appsv1.Deployment) (*ownership.Intent, error) {
	released := c.mem.bridge.released
	isControlled := c.live != nil && metav1.IsControlledBy(c.live, s.app)
	if released == nil || !isControlled || s.app.Spec.Paused || !isHeldBack(c.result) {
		return nil, nil
	}
	if deployment.Status.ReadyReplicas == 0 {
		return nil, nil // there is no pod to follow, and the Service may still reach those of another workload
	}
	return reach.Retarget(s.Applier.Types, released, c.live, deployment)
}

// isHeldBack reports whether a child stays as it is until somebody acts. After any other failure, the retry applies the whole spec.
func isHeldBack(result *outcome.Result) bool {
	if result.Err != nil {
		return outcome.IsLocal(result.Err) || isRejected(result.Err)
	}
	return result.Outcome == outcome.Conflict || result.Outcome == outcome.Waiting
}

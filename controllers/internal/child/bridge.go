package child

import (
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
	// final is childPlan.final from the last reconcile in which the Service was in sync.
	final *ownership.Intent
}

func (m *bridgeMemory) applied(plan childPlan) { m.final = plan.final }

func (m *bridgeMemory) reachedFinalTargets() { m.final = nil }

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
	return childPlan{Plan: bridged, final: plan.Target}, nil
}

func (s *Set) interim(service *child, target *ownership.Intent) (*ownership.Intent, error) {
	deployment, _ := s.byID(desired.DeploymentID).result.Live.(*appsv1.Deployment)
	return reach.Bridge(s.Applier.Types, target, service.result.Live, deployment, s.mem.serving)
}

// followRollout updates the targets of the Service to match the pods while the current spec cannot be applied to the
// Service. The rollout removes the old pods regardless, so the Service would otherwise lose its endpoints.
func (s *Set) followRollout(ctx context.Context, c *child) error {
	if c.result.InSync() {
		c.mem.bridge.applied(c.plan)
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
	if s.isRedirected(c, yielded.Target) {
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
		c.mem.bridge.reachedFinalTargets()
	}
	return nil
}

// isRedirected reports whether a Service keeps a selector of another manager that misses the Deployment's pods. Its targets then
// belong to the pods that it does select.
func (s *Set) isRedirected(service *child, yielded *ownership.Intent) bool {
	if _, setsSelector := yielded.Value(fieldpath.MakePathOrDie("spec", "selector")); setsSelector {
		return false
	}
	selector := service.live.(*corev1.Service).Spec.Selector
	pods := s.byID(desired.DeploymentID).result.Live.(*appsv1.Deployment).Spec.Template
	return !labels.SelectorFromSet(selector).Matches(labels.Set(pods.Labels))
}

// fallback returns the intent to apply to a Service whose desired state cannot be applied, or nil. That is the live Service with
// targets that reach the Deployment's pods. It comes from the cluster alone wherever possible, so that a restart changes nothing.
func (s *Set) fallback(c *child) (*ownership.Intent, error) {
	if c.ID != desired.ServiceID || s.app.Spec.Paused || !isHeldBack(c.result) {
		return nil, nil
	}
	deployment, exists := s.byID(desired.DeploymentID).result.Live.(*appsv1.Deployment)
	if !exists || c.live == nil || !metav1.IsControlledBy(c.live, s.app) {
		return nil, nil
	}
	if c.result.Intent == nil { // the spec cannot be built
		return c.mem.bridge.final, nil
	}
	retargeted, err := reach.Retarget(s.Applier.Types, c.result.Intent, c.live, deployment)
	if err != nil || retargeted != nil || c.mem.bridge.final == nil {
		return retargeted, err
	}

	// The pods may belong to an earlier spec, whose rollout is still in progress.
	if c.result.Outcome == outcome.Waiting {
		return c.mem.bridge.final, nil
	}
	return reach.Retarget(s.Applier.Types, c.mem.bridge.final, c.live, deployment)
}

// isHeldBack reports whether a child stays as it is until somebody acts. After any other failure, the retry applies the whole spec.
func isHeldBack(result *outcome.Result) bool {
	if result.Err != nil {
		return outcome.IsLocal(result.Err) || isRejected(result.Err)
	}
	return result.Outcome == outcome.Conflict || result.Outcome == outcome.Waiting
}

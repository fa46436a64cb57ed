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

// A Service is held back if its apply conflicts, has to wait or is rejected. The Deployment may roll out regardless, and the
// Service would lose its endpoints with the last old pod. So the operator still moves its targets and its selector, and changes nothing else.
//
// For example, a spec moves the container port and the targetPort from 8080 to 9090. During that rollout, the next spec sets
// the type LoadBalancer, which a quota rejects. followRollout then derives three versions of the Service from the first two:
//
//	                   type           targetPort
//	live               ClusterIP      8080
//	serviceOfRollout   LoadBalancer   9090
//	retargeted         ClusterIP      9090
//	withoutConflicts   ClusterIP      9090, or none if another manager owns it
//	interim            ClusterIP      8080 until a new pod is available, then 9090
//
// Only the last one is applied.

// rolloutMemory outlasts a spec, because the rollout of that spec goes on even if the next spec cannot be applied.
type rolloutMemory struct {
	// serviceOfRollout is the Service of the last spec that has reached the Deployment. It is nil if there is nothing to follow.
	serviceOfRollout *ownership.Intent
}

// followRollout updates the targets and the selector of a held-back Service to match the pods. It ignores other children.
func (s *Set) followRollout(ctx context.Context, c *child) error {
	deployment, exists := s.byID(desired.DeploymentID).result.Live.(*appsv1.Deployment)
	if c.ID != desired.ServiceID || !exists {
		return nil
	}
	s.rememberServiceOfRollout(c, deployment)
	if !s.mustFollowPods(c, deployment) {
		return nil
	}

	// Take only the targets that the pods declare. The current spec may never reach the pods, and a hotfix may have undone
	// the spec of the rollout.
	retargeted, err := reach.Retarget(s.Applier.Types, c.mem.rollout.serviceOfRollout, c.live, deployment)
	if err != nil {
		return err
	}
	if retargeted == nil {
		return nil // no target has to move
	}

	// Leave out the conflicting fields first. The interim state would repeat their live values, and the operator would then
	// share them as if a spec had set them.
	yielding, err := s.Applier.Plan(retargeted, c.live, ssa.Yield)
	if err != nil {
		return err
	}
	withoutConflicts := yielding.Target
	if isRedirected(c, withoutConflicts, deployment) {
		return nil
	}

	// Keep reaching the old pods for as long as they are needed.
	interim, err := s.interimService(c, withoutConflicts)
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

	// Spend the budget directly. chargeWrite would wait for the back-off, which belongs to the rejected apply.
	if err := s.mem.Budget.Spend(pace.Required, s.Clock.Now()); err != nil {
		return err
	}
	result, err := s.Applier.Execute(ctx, plan, s.options(ctx, c, followPods))
	s.observe(c, result.Object)
	if err != nil {
		c.mem.cache.writeFailedAt(c.cached, s.want, err)
		return err
	}
	if interim == withoutConflicts {
		c.mem.rollout.serviceOfRollout = nil // the targets are final
	}
	return nil
}

// isRedirected reports whether a Service keeps a selector of another manager that misses the Deployment's pods. Its targets then
// belong to the pods that it does select.
func isRedirected(service *child, withoutConflicts *ownership.Intent, deployment *appsv1.Deployment) bool {
	if _, setsSelector := withoutConflicts.Value(fieldpath.MakePathOrDie("spec", "selector")); setsSelector {
		return false
	}
	selector := service.live.(*corev1.Service).Spec.Selector
	return !labels.SelectorFromSet(selector).Matches(labels.Set(deployment.Spec.Template.Labels))
}

// rememberServiceOfRollout records which spec a Service has to follow if it is held back.
func (s *Set) rememberServiceOfRollout(c *child, deployment *appsv1.Deployment) {
	mem := &c.mem.rollout
	hasRestartedDuringRollout := s.mem.serving == nil && deployment.Status.ReadyReplicas > 0
	switch {
	case c.result.InSync() && !c.result.Bridged:
		mem.serviceOfRollout = nil
	case s.byID(desired.DeploymentID).result.InSync():
		mem.serviceOfRollout = cmp.Or(c.result.Intent, mem.serviceOfRollout) // a Service that could not be read has no intent
	case hasRestartedDuringRollout:
		mem.serviceOfRollout = cmp.Or(mem.serviceOfRollout, c.result.Intent) // the current spec is the best guess for that of the rollout
	}
}

// mustFollowPods reports whether a Service is held back, may be written, and has pods to follow.
func (s *Set) mustFollowPods(c *child, deployment *appsv1.Deployment) bool {
	if c.mem.rollout.serviceOfRollout == nil {
		return false
	}
	isControlled := c.live != nil && metav1.IsControlledBy(c.live, s.app)
	if !isControlled || s.app.Spec.Paused {
		return false
	}

	// Without a ready pod, the Service may still reach the pods of another workload.
	return isHeldBack(c.result) && deployment.Status.ReadyReplicas != 0
}

// isHeldBack reports whether a child stays as it is until somebody acts. After any other failure, the retry applies the whole spec.
func isHeldBack(result *outcome.Result) bool {
	if result.Err != nil {
		return outcome.IsLocal(result.Err) || outcome.IsRejected(result.Err)
	}
	return result.Outcome == outcome.Conflict || result.Outcome == outcome.Waiting
}

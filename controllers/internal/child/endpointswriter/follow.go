package endpointswriter

import (
	"cmp"
	"context"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa"
	"mycompany.io/application-operator/controllers/childplan/endpoints"
	"mycompany.io/application-operator/controllers/internal/child/object"
	"mycompany.io/application-operator/controllers/internal/outcome"
)

// A Service is held back if its apply conflicts, has to wait or is rejected. The Deployment may roll out regardless, and the
// Service would lose its endpoints with the last old pod. So the operator still moves its targets and its selector, and changes nothing else.
//
// For example, a spec moves the container port and the targetPort from 8080 to 9090. During that rollout, the next spec sets
// the type LoadBalancer, which a quota rejects. Follow then derives three versions of the Service from the first two:
//
//	                   type           targetPort
//	live               ClusterIP      8080
//	serviceOfRollout   LoadBalancer   9090
//	retargeted         ClusterIP      9090
//	withoutConflicts   ClusterIP      9090, or none if another manager owns it
//	interim            ClusterIP      8080 until a new pod is available, then 9090
//
// Only the last one is applied.

// Follow updates the targets and the selector of a held-back Service to match the pods. Call it after the apply of the spec.
func (s Service) Follow(ctx context.Context) error {
	if s.Deployment == nil {
		return nil
	}
	s.rememberServiceOfRollout()
	if !isHeldBack(s.Result) || !s.canFollowPods() {
		return nil
	}

	// Take only the targets that the pods declare. The current spec may never reach the pods, and a hotfix may have undone
	// the spec of the rollout.
	retargeted, err := endpoints.Retarget(s.Types, s.Memory.serviceOfRollout, s.Object.Live(), s.Deployment)
	if err != nil {
		return err
	}
	if retargeted == nil {
		return nil // no target has to move
	}

	// Leave out the conflicting fields first. The interim state would repeat their live values, and the operator would then
	// share them as if a spec had set them.
	yielding, err := s.Object.Compare(retargeted, ssa.Yield)
	if err != nil {
		return err
	}
	withoutConflicts := yielding.Target
	if isRedirected(s.Object.Live(), withoutConflicts, s.Deployment) {
		return nil
	}

	// Keep reaching the old pods for as long as they are needed.
	interim, isFinal, err := s.interim(withoutConflicts)
	if err != nil {
		return err
	}
	plan, err := s.Object.Compare(interim, ssa.Yield)
	if err != nil {
		return err
	}
	if len(plan.Steps) == 0 || plan.Difference.Changed.Empty() {
		return nil // an apply that moves no target could only give up claims
	}

	writer, err := s.Object.BeginWrite(ctx, object.FollowPods)
	if err != nil {
		return err
	}
	if err := writer.ApplyExtra(ctx, plan, ssa.Yield); err != nil {
		return err
	}
	if isFinal {
		s.Memory.serviceOfRollout = nil
	}
	return nil
}

// isRedirected reports whether a Service keeps a selector of another manager that misses the Deployment's pods. Its targets then
// belong to the pods that it does select.
func isRedirected(service client.Object, withoutConflicts *ownership.Intent, deployment *appsv1.Deployment) bool {
	if _, setsSelector := withoutConflicts.Value(fieldpath.MakePathOrDie("spec", "selector")); setsSelector {
		return false
	}
	selector := service.(*corev1.Service).Spec.Selector
	return !labels.SelectorFromSet(selector).Matches(labels.Set(deployment.Spec.Template.Labels))
}

// rememberServiceOfRollout records which spec a Service has to follow if it is held back.
func (s Service) rememberServiceOfRollout() {
	mem := s.Memory
	result := s.Result
	hasRestartedDuringRollout := s.Serving == nil && s.Deployment.Status.ReadyReplicas > 0
	switch {
	case result.InSync() && !result.Bridged:
		mem.serviceOfRollout = nil
	case s.IsDeploymentInSync:
		mem.serviceOfRollout = cmp.Or(result.Intent, mem.serviceOfRollout) // a Service that could not be read has no intent
	case hasRestartedDuringRollout:
		mem.serviceOfRollout = cmp.Or(mem.serviceOfRollout, result.Intent) // the current spec is the best guess for that of the rollout
	}
}

// canFollowPods reports whether a Service may be written, and has pods to follow.
func (s Service) canFollowPods() bool {
	if s.Memory.serviceOfRollout == nil {
		return false
	}
	if !s.Object.IsControlled() || s.IsPaused {
		return false
	}

	// Without a ready pod, the Service may still reach the pods of another workload.
	return s.Deployment.Status.ReadyReplicas != 0
}

// isHeldBack reports whether a child stays as it is until somebody acts. After any other failure, the retry applies the whole spec.
func isHeldBack(result *outcome.Result) bool {
	if result.Err != nil {
		return desired.IsInvalid(result.Err) || outcome.IsRejected(result.Err)
	}
	return result.Outcome == outcome.Conflict || result.Outcome == outcome.Waiting
}

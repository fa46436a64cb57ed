package wait

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/reported"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/revision"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/controllers/podhealth"
)

// isApplied reports whether the Deployment is known and has the current generation's spec.
func isApplied(s *snapshot.State) bool {
	return s.Deployment != nil && reported.IsApplied(s.App)
}

// newPods returns the pods of the current generation.
func newPods(s *snapshot.State) (pods []*corev1.Pod) {
	if !isApplied(s) {
		return nil
	}
	current := revision.Current(s.Deployment, s.ReplicaSets)
	isNew := func(pod *corev1.Pod) bool {
		switch {
		case current != nil:
			return metav1.IsControlledBy(pod, current)
		case podhealth.RolloutOf(s.Deployment).Complete:
			return isActive(pod)
		}
		// The user may lack the permission to list ReplicaSets.
		return len(s.ReplicaSets) == 0 && imageOf(&pod.Spec, s.App) == imageOf(&s.Deployment.Spec.Template.Spec, s.App)
	}
	for i := range s.Pods {
		if isNew(&s.Pods[i]) {
			pods = append(pods, &s.Pods[i])
		}
	}
	return pods
}

// isActive reports whether a pod counts as a replica: it has not ended, and is not being deleted.
func isActive(pod *corev1.Pod) bool {
	return pod.DeletionTimestamp == nil && !podhealth.HasEnded(pod)
}

func activeOf(pods []*corev1.Pod) []*corev1.Pod {
	return slices.DeleteFunc(slices.Clone(pods), func(pod *corev1.Pod) bool { return !isActive(pod) })
}

// IsAvailableAtStart reports whether the pods of the current generation count as available as soon as their main
// container starts. A release that crashes seconds later then replaces the old pods, and looks healthy until it does.
func IsAvailableAtStart(s *snapshot.State) bool {
	if !isApplied(s) {
		return false
	}
	spec := &s.Deployment.Spec
	return ptr.Deref(spec.Replicas, 1) > 0 && spec.MinReadySeconds == 0 &&
		slices.ContainsFunc(spec.Template.Spec.Containers, func(c corev1.Container) bool {
			return c.Name == s.App.ContainerName() && c.ReadinessProbe == nil
		})
}

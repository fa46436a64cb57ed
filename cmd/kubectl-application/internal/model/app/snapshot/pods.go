package snapshot

import (
	"cmp"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/health"
	"mycompany.io/application-operator/controllers/podhealth"
)

// ServingPods returns the templates of the ReplicaSets that have available pods and are not failing. If the ReplicaSets cannot be
// listed, the Deployment's template stands for its available pods.
func (s *State) ServingPods() (serving []*corev1.PodTemplateSpec) {
	if s.ReplicaSetsErr != nil && s.Deployment.Status.AvailableReplicas > 0 {
		return []*corev1.PodTemplateSpec{&s.Deployment.Spec.Template}
	}
	for i := range s.ReplicaSets {
		if rs := &s.ReplicaSets[i]; rs.Status.AvailableReplicas > 0 && !s.IsFailing(rs) {
			serving = append(serving, &rs.Spec.Template)
		}
	}
	return serving
}

// IsFailing reports whether a ReplicaSet has more pods with a failing container than other ready ones. Thus neither one bad pod
// among many, nor a lost or full node, counts against a revision. If its pods cannot be listed, its status decides.
func (s *State) IsFailing(rs *appsv1.ReplicaSet) bool {
	if s.PodsErr != nil {
		return rs.Status.Replicas > 0 && rs.Status.ReadyReplicas == 0
	}
	balance := 0
	for _, pod := range s.ActivePods(rs) {
		if podhealth.IsFailing(pod, s.PodsReadAt) {
			balance--
		} else if health.ReadyCondition(pod).Status == corev1.ConditionTrue {
			balance++
		}
	}
	return balance < 0
}

// ActivePods returns the pods of a ReplicaSet that have not ended, and are not being deleted.
func (s *State) ActivePods(rs *appsv1.ReplicaSet) (pods []*corev1.Pod) {
	for i := range s.Pods {
		if pod := &s.Pods[i]; metav1.IsControlledBy(pod, rs) && pod.DeletionTimestamp == nil && !podhealth.HasEnded(pod) {
			pods = append(pods, pod)
		}
	}
	return pods
}

// startGrace is how long a pod may be in a state that is part of every start, such as a probe that has not passed yet.
// The operator waits equally long before it names a cause.
const startGrace = 15 * time.Second

// PodCauses returns the causes for those of the given pods that have a problem, the most specific first. Pods that have
// ended count only if replicas are missing and no other pod explains that.
func (s *State) PodCauses(pods []*corev1.Pod, now time.Time) []health.PodCause {
	var active, ended []health.PodCause
	for _, pod := range pods {
		f := health.CauseOf(pod, now).Finding
		hasFailureReason := f.Failing && f.Reason != ""
		isCertain := hasFailureReason || f.Exit != nil
		isStuckInCreation := s.PodEvents[pod.Name] != "" && isBeingCreated(pod)
		switch {
		case podhealth.HasEnded(pod):
			if f.Summary != "" {
				ended = append(ended, health.PodCause{Finding: f, Pod: pod})
			}
		case isCertain, isStuckInCreation, f.Summary != "" && now.Sub(unreadySince(pod)) >= startGrace:
			active = append(active, health.PodCause{Finding: f, Pod: pod})
		}
	}
	if d := s.Deployment; len(active) == 0 && d != nil {
		lacksReplicas := d.Status.UnavailableReplicas > 0 || d.Status.AvailableReplicas < ptr.Deref(d.Spec.Replicas, 1)
		if lacksReplicas {
			active = ended
		}
	}
	slices.SortFunc(active, func(a, b health.PodCause) int {
		return cmp.Or(podhealth.Compare(b.Finding, a.Finding), cmp.Compare(a.Pod.Name, b.Pod.Name))
	})
	return active
}

func unreadySince(pod *corev1.Pod) time.Time {
	return cmp.Or(health.ReadyCondition(pod).LastTransitionTime, pod.CreationTimestamp).Time
}

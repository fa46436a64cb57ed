package snapshot

import (
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/applyconfigs/podhealth"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/health"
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

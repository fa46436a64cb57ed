package podstatuses

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// LoseReadiness turns the status of a pod that has never been ready into that of one which was ready until the given time.
func LoseReadiness(status *corev1.PodStatus, at time.Time) {
	for i := range status.Conditions {
		if c := &status.Conditions[i]; c.Type == corev1.PodReady || c.Type == corev1.ContainersReady {
			c.LastTransitionTime = metav1.NewTime(at)
		}
	}
}

// Evict turns the status of an unready pod into that of one which the kubelet has evicted.
func Evict(status *corev1.PodStatus) {
	status.Phase, status.Reason, status.Message = corev1.PodFailed, "Evicted", "The node was low on resource: memory."
}

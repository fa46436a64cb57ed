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

// End turns the status of a pod into that of one whose containers have exited, and have the restartPolicy Never.
func End(status *corev1.PodStatus, exitCode int32, at time.Time) {
	phase, reason := corev1.PodFailed, "Error"
	if exitCode == 0 {
		phase, reason = corev1.PodSucceeded, "Completed"
	}
	status.Phase = phase
	status.Conditions = []corev1.PodCondition{
		{Type: corev1.PodReady, Status: corev1.ConditionFalse, Reason: "PodCompleted", LastTransitionTime: metav1.NewTime(at)},
	}
	for i := range status.ContainerStatuses {
		container := &status.ContainerStatuses[i]
		container.Ready = false
		container.State = corev1.ContainerState{
			Terminated: &corev1.ContainerStateTerminated{ExitCode: exitCode, Reason: reason, FinishedAt: metav1.NewTime(at)},
		}
	}
}

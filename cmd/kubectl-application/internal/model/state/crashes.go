package state

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/applyconfigs/podhealth"
)

// longRun is the run after which the kubelet resets a container's back-off. Package podhealth has the same limit.
const longRun = 10 * time.Minute

// IsEarlyExit reports whether a container exited soon enough after its start to be in a crash loop. The findings of
// podhealth do not tell, because they also report a container that ran out of memory after days.
func IsEarlyExit(exit *corev1.ContainerStateTerminated) bool {
	return exit != nil && exit.FinishedAt.Sub(exit.StartedAt.Time) <= longRun
}

// FailsProbe reports whether a container of a pod runs, has had time to start, and is not ready. An init container that
// has yet to finish does not count.
func FailsProbe(pod *corev1.Pod, now time.Time) bool {
	return slices.ContainsFunc(podhealth.Inspect(pod, now), func(f podhealth.Finding) bool {
		return f.Failing && f.Container != nil && f.Container.State.Running != nil
	})
}

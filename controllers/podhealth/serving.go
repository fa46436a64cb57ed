package podhealth

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
)

// IsFailing reports whether a container of a pod cannot start, fails its probe or keeps exiting, whether or not the pod has
// ever been ready. A container in a crash loop also counts while it is ready between two exits.
func IsFailing(pod *corev1.Pod, now time.Time) bool {
	return !HasEnded(pod) && slices.ContainsFunc(Inspect(pod, now), func(f Finding) bool {
		if f.Container == nil {
			return false
		}
		// A ready container also has a summary if it ran out of memory after days, which is no crash loop.
		isLooping := f.Summary != "" && f.Exit != nil && f.Exit.FinishedAt.Sub(f.Exit.StartedAt.Time) <= recent
		return f.Failing || isLooping
	})
}

// UnreadySince returns when a pod that has been ready lost its readiness, by its node's clock. It returns the zero time
// if the pod is ready, has never been ready, or [IsDisrupted].
func UnreadySince(pod *corev1.Pod) time.Time {
	// The kubelet writes the first condition together with startTime, and both are rounded to seconds.
	const rounding = 2 * time.Second
	ready := ConditionOf(pod, corev1.PodReady)
	started := pod.Status.StartTime
	if ready.Status != corev1.ConditionFalse || started == nil {
		return time.Time{}
	}
	wasNeverReady := ready.LastTransitionTime.Sub(started.Time) <= rounding
	if wasNeverReady || IsDisrupted(pod) {
		return time.Time{}
	}
	return ready.LastTransitionTime.Time
}

// IsDisrupted reports whether the cluster, and not the pod's program, caused the pod's latest loss of readiness or restart:
// by a deletion, a drain, a preemption, an eviction, or a node that is lost or has rebooted.
func IsDisrupted(pod *corev1.Pod) bool {
	if pod.DeletionTimestamp != nil || HasEnded(pod) || ConditionOf(pod, corev1.DisruptionTarget).Status == corev1.ConditionTrue {
		return true
	}
	ready := ConditionOf(pod, corev1.PodReady)
	containers := containersOf(pod)
	isUnready := func(c container) bool { return !c.Ready && !c.hasCompleted() }
	// The node lifecycle controller changes only the condition Ready, and unlike the kubelet, gives no reason.
	if ready.Status == corev1.ConditionFalse && ready.Reason == "" && len(containers) > 0 && !slices.ContainsFunc(containers, isUnready) {
		return true
	}
	return slices.ContainsFunc(containers, func(c container) bool {
		exit := c.latestExit()
		if exit == nil || !isLost(exit) {
			return false
		}
		// A change of readiness long after the container has started again is no longer due to the reboot.
		running := c.State.Running
		return running == nil || ready.LastTransitionTime.Sub(running.StartedAt.Time) < startTime
	})
}

package wait

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/health"
	"mycompany.io/application-operator/controllers/podhealth"
)

// A pod's status does not say how often the pod has stopped serving, so successive reads count its outages. An example:
//
//	read   ready   restarts   outages
//	1      no      0          0
//	2      yes     1          0         a restart before the pod was ever ready is no outage
//	3      no      1          1         it has lost its readiness
//	4      yes     2          1         this restart belongs to the same outage
//	5      yes     2          2         Ready has a new transition time, so the pod was unready between the reads
//	6      yes     4          4         each further restart counts

// notObserved is the restartsBeforeReady of a pod that was not seen to become ready for the first time. It equals no count.
const notObserved = -1

// podHistory is the observed past of a pod. Its times are those of the local clock, except for transitionAt.
type podHistory struct {
	// readAt is the time of the last observation. isReady, transitionAt and restarts are the pod's condition Ready, the time of
	// that condition's last transition, and the sum of its restart counts at that observation.
	readAt       time.Time
	isReady      bool
	transitionAt time.Time
	restarts     int32

	// wasReady is set once the pod is known to have been ready. readyAt is when it last became ready.
	wasReady bool
	readyAt  time.Time
	// restartsBeforeReady is the number of restarts before the pod first became ready, or notObserved.
	restartsBeforeReady int32
	// outages counts how often the pod has lost its readiness, or has restarted after it was ready. A loss of readiness and
	// the restart that follows it count once. A disruption, such as a reboot, does not count.
	outages int32
	// unreadyAt is when the pod lost its readiness. It is zero if the pod is ready, or has restarted since.
	unreadyAt time.Time
	// hadEndedLongAgo is set if the pod had been evicted, or had exited, long before the wait.
	hadEndedLongAgo bool
}

// podHistories has the history of each pod of a Deployment. It is nil before the first observation.
type podHistories map[types.UID]podHistory

// next returns the histories after another observation of the pods.
func (all podHistories) next(pods []corev1.Pod, now time.Time) podHistories {
	isFirstRead := all == nil
	after := podHistories{}
	for i := range pods {
		pod := &pods[i]
		h, isKnown := all[pod.UID]
		switch ready := health.ReadyCondition(pod); {
		case isFirstRead:
			h = initialHistory(pod, now)
		case !isKnown: // created during the wait
			h.restartsBeforeReady = notObserved
			h.countOutages(pod, now)
		case ready.Status == corev1.ConditionTrue && !h.wasReady: // a restart before the pod was ever ready is no outage
			h.restartsBeforeReady = restartsOf(pod)
		default:
			h.countOutages(pod, now)
		}
		h.record(pod, now)
		after[pod.UID] = h
	}
	return after
}

// initialHistory returns the history of a pod at the first read, when only the node's clock can date its past.
func initialHistory(pod *corev1.Pod, now time.Time) podHistory {
	h := podHistory{restartsBeforeReady: notObserved, hadEndedLongAgo: hasEndedLongAgo(pod, now)}
	if lost := podhealth.UnreadySince(pod); !lost.IsZero() && !hasRestartedSince(pod, lost) {
		h.unreadyAt = slices.MinFunc([]time.Time{lost.Add(clockSkew), now}, time.Time.Compare)
	}
	return h
}

// hasRestartedSince reports whether a container has started again since a time of the pod's node.
func hasRestartedSince(pod *corev1.Pod, at time.Time) bool {
	return slices.ContainsFunc(containersOf(pod), func(c corev1.ContainerStatus) bool {
		return c.RestartCount > 0 && c.State.Running != nil && c.State.Running.StartedAt.Add(clockSkew).After(at)
	})
}

// countOutages adds the outages since the last observation.
func (h *podHistory) countOutages(pod *corev1.Pod, now time.Time) {
	if podhealth.IsDisrupted(pod) {
		h.unreadyAt = time.Time{}
		return
	}

	// A pod can also lose and regain its readiness between two reads, or the other way round.
	ready := health.ReadyCondition(pod)
	isReady := ready.Status == corev1.ConditionTrue
	hasNewTransition := !ready.LastTransitionTime.Time.Equal(h.transitionAt)
	var hasLostReadiness bool
	if h.isReady {
		hasLostReadiness = !isReady || hasNewTransition
	} else {
		hasLostReadiness = hasNewTransition && !podhealth.UnreadySince(pod).IsZero()
	}
	if !hasLostReadiness && !h.wasReady {
		return
	}
	if hasLostReadiness {
		h.outages++
		h.unreadyAt = now
	}

	// Each restart counts too, except for the one that follows a counted loss of readiness.
	newRestarts := restartsOf(pod) - h.restarts
	if newRestarts > 0 && h.wasReady {
		uncounted := newRestarts
		if !h.unreadyAt.IsZero() {
			uncounted--
		}
		h.outages += uncounted
	}
	if newRestarts > 0 || isReady {
		h.unreadyAt = time.Time{}
	}
}

// record stores the present state of a pod.
func (h *podHistory) record(pod *corev1.Pod, now time.Time) {
	ready := health.ReadyCondition(pod)
	isReady := ready.Status == corev1.ConditionTrue
	transitionAt := ready.LastTransitionTime.Time
	hasStayedReady := h.isReady && transitionAt.Equal(h.transitionAt)
	if isReady && !hasStayedReady {
		// A node's clock may be wrong in either direction, so the observations bound its time.
		h.readyAt = transitionAt
		switch {
		case transitionAt.IsZero(), transitionAt.After(now):
			h.readyAt = now
		case transitionAt.Before(h.readAt):
			h.readyAt = h.readAt
		}
	}
	h.wasReady = h.wasReady || isReady || !podhealth.UnreadySince(pod).IsZero()
	h.readAt = now
	h.isReady = isReady
	h.transitionAt = transitionAt
	h.restarts = restartsOf(pod)
}

func restartsOf(pod *corev1.Pod) (restarts int32) {
	for _, container := range containersOf(pod) {
		restarts += container.RestartCount
	}
	return restarts
}

// upSince returns since when a ready pod has been ready without a restart.
func (t *Tracker) upSince(pod *corev1.Pod, now time.Time) time.Time {
	since := t.histories[pod.UID].readyAt
	for _, container := range containersOf(pod) {
		if at := t.restarts[containerKey{pod.UID, container.Name}].restartTime(&container, now); at.After(since) {
			since = at
		}
	}
	return since
}

// isRecovering reports whether a container has exited, and has not been seen to recover. It has recovered once it has outlived
// its previous run, twice over if it has restarted more than once, or once it has made its pod ready for the first time.
func (t *Tracker) isRecovering(pod *corev1.Pod, container *corev1.ContainerStatus, now time.Time) bool {
	running := container.State.Running
	last := container.LastTerminationState.Terminated
	if running == nil || last == nil || t.histories[pod.UID].restartsBeforeReady == restartsOf(pod) {
		return isAboutToRestart(container)
	}
	started := running.StartedAt.Time
	lifetime := last.FinishedAt.Sub(last.StartedAt.Time)
	if seen := t.restarts[containerKey{pod.UID, container.Name}]; seen.hasRisen {
		started = seen.at
	}
	return now.Sub(started) <= lifetime*time.Duration(min(container.RestartCount, 2))
}

// hasCrashing reports whether one of the pods is failing because of an exit from which it has not recovered.
func (t *Tracker) hasCrashing(pods []*corev1.Pod, now time.Time) bool {
	return hasFailing(pods, now, func(pod *corev1.Pod, c *corev1.ContainerStatus) bool { return t.isRecovering(pod, c, now) })
}

// hasUnready reports whether one of the pods is failing with a container that has started, and is not ready.
func hasUnready(pods []*corev1.Pod, now time.Time) bool {
	return hasFailing(pods, now, func(_ *corev1.Pod, c *corev1.ContainerStatus) bool {
		hasStarted := c.State.Running != nil || c.RestartCount > 0
		return hasStarted && !c.Ready
	})
}

// hasFailing reports whether one of the pods is failing, and has a container that matches.
func hasFailing(pods []*corev1.Pod, now time.Time, matches func(*corev1.Pod, *corev1.ContainerStatus) bool) bool {
	return slices.ContainsFunc(pods, func(pod *corev1.Pod) bool {
		return podhealth.IsFailing(pod, now) && slices.ContainsFunc(containersOf(pod), func(c corev1.ContainerStatus) bool { return matches(pod, &c) })
	})
}

package rollout

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
)

// life is the observed past of a pod.
type life struct {
	// readyAt is the time, by its node's clock, at which the pod last became ready. seenAt is when that was
	// first observed.
	readyAt, seenAt time.Time
	isReady         bool
	// wasReady is set once the pod is known to have been ready.
	wasReady bool
	// restartsToReady is the number of restarts before the pod first became ready, or -1 if that was not observed.
	restartsToReady int32
}

// lives has the life of each pod of a Deployment.
type lives map[types.UID]life

// next returns the lives after another observation of the pods.
func (all lives) next(pods []corev1.Pod, now time.Time) lives {
	after := lives{}
	for n := range pods {
		pod := &pods[n]
		l, isKnown := all[pod.UID]
		var ready corev1.PodCondition
		if i := slices.IndexFunc(pod.Status.Conditions, func(c corev1.PodCondition) bool { return c.Type == corev1.PodReady }); i >= 0 {
			ready = pod.Status.Conditions[i]
		}
		isReady, changed := ready.Status == corev1.ConditionTrue, ready.LastTransitionTime.Time
		switch {
		case !isKnown:
			l.restartsToReady = -1
		case isReady && !l.wasReady:
			l.restartsToReady = restartsOf(pod)
		}
		if isReady && (!l.isReady || !changed.Equal(l.readyAt)) {
			l.readyAt, l.seenAt = changed, now
		}
		// The condition of a pod that was never ready is as old as the pod.
		hasChanged := pod.Status.StartTime != nil && changed.Sub(pod.Status.StartTime.Time) > clockSkew
		l.isReady, l.wasReady = isReady, l.wasReady || isReady || hasChanged
		after[pod.UID] = l
	}
	return after
}

func restartsOf(pod *corev1.Pod) (restarts int32) {
	for _, container := range containersOf(pod) {
		restarts += container.RestartCount
	}
	return restarts
}

// upSince returns since when a ready pod has been ready without a restart. A node's clock may be ahead, so the result
// is never later than the observation.
func (t *Tracker) upSince(pod *corev1.Pod, now time.Time) time.Time {
	l := t.lives[pod.UID]
	since := l.readyAt
	if since.IsZero() || since.After(l.seenAt) {
		since = l.seenAt
	}
	for _, container := range containersOf(pod) {
		if at := t.restarts[containerKey{pod.UID, container.Name}].restartTime(&container, now); at.After(since) {
			since = at
		}
	}
	return since
}

// isCrashing reports whether a container has exited, and has not recovered. It has recovered once it has outlived its
// previous run, twice over if it has restarted more than once, or once it has made its pod ready for the first time.
func (t *Tracker) isCrashing(pod *corev1.Pod, container *corev1.ContainerStatus, now time.Time) bool {
	running, last := container.State.Running, container.LastTerminationState.Terminated
	switch {
	case isAboutToRestart(container):
		return true
	case running == nil, !state.IsEarlyExit(last), t.lives[pod.UID].restartsToReady == restartsOf(pod):
		return false
	}
	started, lifetime := running.StartedAt.Time, last.FinishedAt.Sub(last.StartedAt.Time)
	if seen := t.restarts[containerKey{pod.UID, container.Name}]; seen.hasRisen {
		started = seen.at
	}
	return now.Sub(started) <= lifetime*time.Duration(min(container.RestartCount, 2))
}

// hasCrashing reports whether one of the pods has a container that is crashing.
func (t *Tracker) hasCrashing(pods []*corev1.Pod, now time.Time) bool {
	return slices.ContainsFunc(pods, func(pod *corev1.Pod) bool {
		return slices.ContainsFunc(containersOf(pod), func(c corev1.ContainerStatus) bool { return t.isCrashing(pod, &c, now) })
	})
}

// hasUnready reports whether one of the pods has a container that is not ready, and has restarted or had time to start.
func hasUnready(pods []*corev1.Pod, now time.Time) bool {
	return slices.ContainsFunc(pods, func(pod *corev1.Pod) bool {
		return state.FailsProbe(pod, now) ||
			slices.ContainsFunc(containersOf(pod), func(c corev1.ContainerStatus) bool { return !c.Ready && c.RestartCount > 0 })
	})
}

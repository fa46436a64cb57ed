package pods

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/controllers/podhealth"
)

// A revision has crashed if one of these holds:
//
//   - Most pods have been unready for maxUnready, after they were ready.
//   - A container has restarted twice, and its pod has lost its readiness, or is ready after a drop of the available pods.
//   - A container has restarted twice, its pod has never been ready, and most pods are unready.
//   - Most pods have lost their readiness, and the losses outnumber the replicas.
//
// sample.most defines "most". The crash counts only against a revision that has just rolled out: see history.History.Markable.

// maxUnready is how long most pods of a new revision may be unready, after they were ready, before it counts as crashed.
// Like the other limits for a crash, it is lower than that of kubectl application wait, so that the mark precedes a rollback.
const maxUnready = 30 * time.Second

// hasCrashed reports whether the pods have stopped serving, according to the current list or to the earlier ones.
func (c *crashCheck) hasCrashed(listed sample) bool {
	return listed.showsCrash(c.drops > 0) || c.flapping.isCrash(c.last.desired)
}

// showsCrash reports whether the pods have stopped serving. hasDropped is set if a pod has become unavailable since the rollout.
func (s sample) showsCrash(hasDropped bool) bool {
	if s.most(func(pod podState) bool { return pod.isLongUnready }) {
		return true
	}
	areMostUnready := s.most(func(pod podState) bool { return !pod.isReady })
	return slices.ContainsFunc(s.pods, func(pod podState) bool {
		switch {
		case !pod.hasRestartedTwice:
			return false
		case pod.isReady:
			// Unless a pod has become unavailable, the restarts of a ready pod were those of its start.
			return hasDropped
		case pod.hasLostReadiness:
			return true
		default:
			// A program may exit until its dependencies are reachable. That does no harm while the other pods serve.
			return areMostUnready
		}
	})
}

// isCrash reports whether most pods have flapped, with more losses than there are replicas.
func (f *flapping) isCrash(replicas int32) bool { return f.affectsMost && f.losses > replicas }

// hasRestartedTwice reports whether a pod is failing, and has a container that has restarted twice, or is about to.
func hasRestartedTwice(pod *corev1.Pod, now time.Time) bool {
	if !podhealth.IsFailing(pod, now) {
		return false
	}
	return slices.ContainsFunc(podhealth.Inspect(pod, now), func(f podhealth.Finding) bool {
		if f.Exit == nil {
			return false
		}
		restarts := f.Container.RestartCount
		if f.Container.State.Running == nil {
			restarts++
		}
		return restarts >= 2
	})
}

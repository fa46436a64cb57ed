package pods

import (
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"mycompany.io/application-operator/applyconfigs/podhealth"
)

// podCounts counts the listed pods of a Deployment by their health.
type podCounts struct {
	active int32
	// unready counts the pods that are not ready, and longUnready those that lost their readiness at least maxUnready ago.
	unready, longUnready int32
	// restartedTwice says among which pods there is a failing one that has restarted twice.
	restartedTwice struct{ ready, noLongerReady, neverReady bool }
	// isSample is set if the Deployment has more pods than were listed.
	isSample bool
	// pods has the readiness of each pod, unless the cluster has disrupted that pod.
	pods map[types.UID]readiness
}

// readiness describes the condition Ready of a pod.
type readiness struct {
	isReady bool
	// since is when a ready pod became ready, by its node's clock.
	since time.Time
	// wasLost is set if the pod is known to have been unready after having been ready.
	wasLost bool
}

func readinessOf(pod *corev1.Pod) readiness {
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue {
			return readiness{isReady: true, since: c.LastTransitionTime.Time}
		}
	}
	return readiness{wasLost: !podhealth.UnreadySince(pod).IsZero()}
}

func (p *podCounts) add(pods []corev1.Pod, now time.Time) {
	if p.pods == nil {
		p.pods = map[types.UID]readiness{}
	}
	for i := range pods {
		pod := &pods[i]
		p.active++
		current := readinessOf(pod)
		if !podhealth.IsDisrupted(pod) {
			p.pods[pod.UID] = current
		}
		if !current.isReady {
			p.unready++
		}
		lostAt := podhealth.UnreadySince(pod)
		if !lostAt.IsZero() && now.Sub(lostAt) >= maxUnready {
			p.longUnready++
		}

		if !hasRestartedTwice(pod, now) {
			continue
		}
		switch {
		case current.isReady:
			p.restartedTwice.ready = true
		case lostAt.IsZero():
			p.restartedTwice.neverReady = true
		default:
			p.restartedTwice.noLongerReady = true
		}
	}
}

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

// showsCrash reports whether the pods have stopped serving. hasDropped is set if a pod has become unavailable since the rollout.
func (p *podCounts) showsCrash(d *appsv1.Deployment, hasDropped bool) bool {
	// A program may exit until its dependencies are reachable. That does no harm while the other pods serve.
	if p.restartedTwice.neverReady && p.isMost(d, p.unready) {
		return true
	}
	// Unless a pod has become unavailable, the restarts of a ready pod were those of its start.
	if p.restartedTwice.ready && hasDropped {
		return true
	}
	return p.restartedTwice.noLongerReady || p.isMost(d, p.longUnready)
}

// isMost reports whether a number of the listed pods is more than half of the desired replicas, or of the sample.
func (p *podCounts) isMost(d *appsv1.Deployment, count int32) bool {
	all := ptr.Deref(d.Spec.Replicas, 1)
	if p.isSample {
		all = min(all, p.active)
	}
	return 2*count > all
}

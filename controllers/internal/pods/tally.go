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

// tally counts the listed pods of a Deployment by their health.
type tally struct {
	active int32
	// unready counts the pods that are unready after having been ready, and longUnready those that have been so for maxUnready.
	unready, longUnready int32
	// hasRestartedTwice is set if a failing pod has a container that has restarted twice, or is about to.
	hasRestartedTwice bool
	// isSample is set if the Deployment has more pods than were listed.
	isSample bool
	// pods has the readiness of each pod, unless the cluster has disrupted that pod.
	pods map[types.UID]readiness
}

// readiness describes the condition Ready of a pod.
type readiness struct {
	// since is when a ready pod became ready, by its node's clock.
	since time.Time
	// wasLost is set if the pod is known to have been unready after having been ready.
	wasLost bool
}

func readinessOf(pod *corev1.Pod) readiness {
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue {
			return readiness{since: c.LastTransitionTime.Time}
		}
	}
	return readiness{wasLost: !podhealth.UnreadySince(pod).IsZero()}
}

func (t *tally) add(pods []corev1.Pod, now time.Time) {
	if t.pods == nil {
		t.pods = map[types.UID]readiness{}
	}
	for i := range pods {
		pod := &pods[i]
		t.active++
		if !podhealth.IsDisrupted(pod) {
			t.pods[pod.UID] = readinessOf(pod)
		}
		if since := podhealth.UnreadySince(pod); !since.IsZero() {
			if t.unready++; now.Sub(since) >= maxUnready {
				t.longUnready++
			}
		}
		t.hasRestartedTwice = t.hasRestartedTwice || podhealth.IsFailing(pod, now) && slices.ContainsFunc(podhealth.Inspect(pod, now), func(f podhealth.Finding) bool {
			return f.Exit != nil && (f.Container.RestartCount > 1 || f.Container.RestartCount == 1 && f.Container.State.Running == nil)
		})
	}
}

// showsCrash reports whether the pods have stopped serving. If the falls have caused the list, it does not matter for how
// long the pods have been unready.
func (t *tally) showsCrash(d *appsv1.Deployment, isAfterFall bool) bool {
	return t.hasRestartedTwice || t.isMost(d, t.longUnready) || isAfterFall && t.isMost(d, t.unready)
}

// isMost reports whether a number of the listed pods is more than half of the desired replicas, or of the sample.
func (t *tally) isMost(d *appsv1.Deployment, count int32) bool {
	all := ptr.Deref(d.Spec.Replicas, 1)
	if t.isSample {
		all = min(all, t.active)
	}
	return 2*count > all
}

package wait

import (
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/revision"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/controllers/podhealth"
)

// The operator marks a revision as crashed at lower limits than these, so that the mark precedes the rollback.
const (
	// maxRestarts, maxOutages and maxUnready end a release with FailFast at once.
	maxRestarts = 3
	maxOutages  = 3
	maxUnready  = time.Minute
	// outagesAtTimeout, exitsAtTimeout and evictionsAtTimeout fail a release that has not been watched for its whole period.
	exitsAtTimeout     = 2
	outagesAtTimeout   = 2
	evictionsAtTimeout = 2
)

// failFast turns a verdict into a failure once the pods clearly do not keep serving.
func (t *Tracker) failFast(v Verdict, s *snapshot.State, o observation, pods []*corev1.Pod) Verdict {
	if !t.FailFast || v.Outcome == Failed || o.imageOwners != "" {
		return v
	}
	if v.Outcome == Pending && t.keepExiting(o.deployment) {
		return Verdict{Outcome: Failed, Message: t.describeExits(), isCausedByPods: true, hasStoppedServing: true}
	}
	if len(pods) == 0 {
		return v
	}
	failure := Verdict{Outcome: Failed, isCausedByPods: true}
	if v.Outcome == Pending && v.isCausedByPods {
		failure.Message = t.crashLoop(s, pods, o.now)
		if failure.Message != "" {
			return failure
		}
	}
	switch {
	case t.most(o.deployment, pods, func(h podHistory) bool { return h.outages >= maxOutages }):
		failure.Message = fmt.Sprintf("most of its pods have lost their readiness or restarted %d times", maxOutages)
	case t.most(o.deployment, pods, func(h podHistory) bool { return !h.unreadyAt.IsZero() && o.now.Sub(h.unreadyAt) >= maxUnready }):
		failure.Message = fmt.Sprintf("most of its pods were ready, and have now been unready for %s", maxUnready)
	default:
		return v
	}
	failure.hasStoppedServing = true
	return failure
}

// keepExiting reports whether a pod and its replacements have ended as often as a container may restart, at least once during
// the wait. The deployment may be nil.
func (t *Tracker) keepExiting(d *appsv1.Deployment) bool {
	if d == nil || !t.sawExit {
		return false
	}
	replicas := max(ptr.Deref(d.Spec.Replicas, 1), 1)
	return t.exited.Len() > (maxRestarts-1)*int(replicas)
}

// crashLoop describes a container that is clearly in a crash loop, or returns "". A container that has never been ready does
// no harm beside the old pods, and may be waiting for a dependency, so it keeps its time.
func (t *Tracker) crashLoop(s *snapshot.State, pods []*corev1.Pod, now time.Time) string {
	for _, pod := range pods {
		for _, c := range containersOf(pod) {
			isLooping := c.RestartCount >= maxRestarts && podhealth.IsFailing(pod, now) && t.isRecovering(pod, &c, now)
			if !isLooping {
				continue
			}
			if t.histories[pod.UID].wasReady || hasDisplacedOldPods(s) {
				return fmt.Sprintf("container %s of pod %s has restarted %d times, and is still failing", c.Name, pod.Name, c.RestartCount)
			}
		}
	}
	return ""
}

// hasDisplacedOldPods reports whether the rollout has scaled the earlier revisions down below the desired count.
func hasDisplacedOldPods(s *snapshot.State) bool {
	current := revision.Current(s.Deployment, s.ReplicaSets)
	if current == nil || len(s.ReplicaSets) == 1 {
		return false
	}
	old := int32(0)
	for i := range s.ReplicaSets {
		if rs := &s.ReplicaSets[i]; rs.UID != current.UID {
			old += ptr.Deref(rs.Spec.Replicas, rs.Status.Replicas)
		}
	}
	return old < ptr.Deref(s.Deployment.Spec.Replicas, 1)
}

// most reports whether the histories of more than half of a Deployment's desired replicas meet a condition.
func (t *Tracker) most(d *appsv1.Deployment, pods []*corev1.Pod, meets func(podHistory) bool) bool {
	count := int32(0)
	for _, pod := range pods {
		if meets(t.histories[pod.UID]) {
			count++
		}
	}
	return count > 0 && 2*count > ptr.Deref(d.Spec.Replicas, 1)
}

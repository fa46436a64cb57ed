package rollout

import (
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	"mycompany.io/application-operator/applyconfigs/podhealth"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/revision"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
)

// maxRestarts is the restart of a container at which a release with FailFast ends.
const maxRestarts = 3

// watch holds back the success of a release until the pods of its rollout have been up for StableFor. Pods that are
// added later, as by an autoscaler, neither prolong nor fail that period. The pods are the active ones of the release.
func (t *Tracker) watch(v Verdict, o observation, pods []*corev1.Pod) Verdict {
	if t.StableFor == 0 || o.podsUnknown {
		return v
	}
	isUnwatched := func(pod *corev1.Pod) bool { return !t.watched.Has(pod.UID) }
	watched := slices.DeleteFunc(slices.Clone(pods), isUnwatched)
	if len(watched) == 0 && v.Outcome == Succeeded {
		t.watched = podsOfRollout(pods, podhealth.RolloutOf(o.deployment).CompletedAt)
		watched = slices.DeleteFunc(slices.Clone(pods), isUnwatched)
	}
	lacksOnlyLaterPods := v.Outcome == Pending && v.isAboutPods && blocker(o.app) == nil && o.restart == nil && !t.hasCrashing(pods, o.now)
	if len(watched) == 0 || v.Outcome != Succeeded && !lacksOnlyLaterPods {
		return v
	}

	var since time.Time
	for _, pod := range watched {
		if !t.lives[pod.UID].isReady {
			return Verdict{Message: fmt.Sprintf("pod %s is no longer ready", pod.Name) + counts(o.deployment), isAboutPods: true}
		}
		if up := t.upSince(pod, o.now); up.After(since) {
			since = up
		}
	}
	v = success(o)
	switch due := since.Add(t.StableFor); {
	case !o.now.Before(due):
		return v
	case t.IsStableForDefault && !o.now.Before(t.Deadline()) && !t.hasCrashing(pods, o.now):
		v.Message += fmt.Sprintf("; --timeout has passed, so its pods were watched for only %s instead of %s",
			o.now.Sub(since).Truncate(time.Second), t.StableFor)
		return v
	default:
		return Verdict{Message: fmt.Sprintf("waiting until the new pods have been ready for %s", t.StableFor), Due: due, isAboutPods: true}
	}
}

// podsOfRollout returns the pods that existed when the rollout was completed, or all pods if none of those is left.
func podsOfRollout(pods []*corev1.Pod, completed time.Time) sets.Set[types.UID] {
	all, early := sets.Set[types.UID]{}, sets.Set[types.UID]{}
	for _, pod := range pods {
		if all.Insert(pod.UID); !pod.CreationTimestamp.After(completed) {
			early.Insert(pod.UID)
		}
	}
	if early.Len() > 0 {
		return early
	}
	return all
}

// failFast turns a pending verdict into a failure once a container is clearly in a crash loop. A container that has
// never been ready does no harm beside the old pods, and may be waiting for a dependency, so it keeps its time.
func (t *Tracker) failFast(v Verdict, s *state.State, pods []*corev1.Pod, now time.Time) Verdict {
	if !t.FailFast || v.Outcome != Pending || !v.isAboutPods {
		return v
	}
	for _, pod := range pods {
		for _, c := range containersOf(pod) {
			if c.RestartCount >= maxRestarts && t.isCrashing(pod, &c, now) && (t.lives[pod.UID].wasReady || hasDisplacedOldPods(s)) {
				message := fmt.Sprintf("container %s of pod %s has restarted %d times, and is still failing", c.Name, pod.Name, c.RestartCount)
				return Verdict{Outcome: Failed, Message: message, isAboutPods: true}
			}
		}
	}
	return v
}

// hasDisplacedOldPods reports whether the rollout has scaled the earlier revisions down below the desired count.
func hasDisplacedOldPods(s *state.State) bool {
	current, old := revision.Current(s.Deployment, s.ReplicaSets), int32(0)
	if current == nil || len(s.ReplicaSets) == 1 {
		return false
	}
	for i := range s.ReplicaSets {
		if rs := &s.ReplicaSets[i]; rs.UID != current.UID {
			old += ptr.Deref(rs.Spec.Replicas, rs.Status.Replicas)
		}
	}
	return old < ptr.Deref(s.Deployment.Spec.Replicas, 1)
}

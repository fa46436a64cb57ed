package wait

import (
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	"mycompany.io/application-operator/controllers/podhealth"
)

// A Deployment has rolled out as soon as its pods are available, but they may crash a moment later. So the pods of the rollout
// are watched for a period. An example with one replica and a period of a minute:
//
//	second   event                           watched   verdict
//	0        pod a is starting               none      pending
//	10       a is ready: rolled out          a         pending until second 70
//	20       a is evicted                    none      pending
//	30       its replacement b is ready      b         pending until second 90
//	40       an autoscaler adds pod c        b         pending until second 90
//	90       b is still ready, c is not yet  b         succeeded

// awaitStability holds back the success of a release until the pods of its rollout have been up for their period. Pods that are
// added later, as by an autoscaler, neither prolong nor fail that period. v is the verdict on this read alone, and the pods are
// the active ones of the release. A Verdict without an Outcome is pending.
func (t *Tracker) awaitStability(v Verdict, o observation, pods []*corev1.Pod) Verdict {
	if t.StableFor == 0 || o.podsUnknown {
		return v
	}

	// Choose the pods to watch once the release has rolled out, and again if none of them is watched any longer.
	watched := t.watchedAmong(pods)
	if len(watched) == 0 && v.Outcome == Succeeded {
		if t.awaitsReplacements(o, pods) {
			return Verdict{Message: "waiting until the missing pods are replaced", isCausedByPods: true}
		}
		t.startWatching(o, pods)
		watched = t.watchedAmong(pods)
	}
	if len(watched) == 0 {
		return v // no period runs until there are pods to watch
	}

	if v.Outcome == Succeeded || t.lacksOnlyReadyPods(v, o, pods) {
		return t.judgeWatched(o, watched, pods)
	}
	return v
}

func (t *Tracker) watchedAmong(pods []*corev1.Pod) []*corev1.Pod {
	return slices.DeleteFunc(slices.Clone(pods), func(pod *corev1.Pod) bool { return !t.watched.Has(pod.UID) })
}

// awaitsReplacements reports whether a release without watched pods has lost pods that are not replaced yet. The Deployment may
// still count them as available.
func (t *Tracker) awaitsReplacements(o observation, pods []*corev1.Pod) bool {
	hasLostPods := t.hasRolledOut || t.hasEndedPods()
	return hasLostPods && len(pods) < int(ptr.Deref(o.deployment.Spec.Replicas, 1))
}

// startWatching chooses the pods that have to stay up. countEndedPods drops that choice if a pod is evicted or exits.
func (t *Tracker) startWatching(o observation, pods []*corev1.Pod) {
	completed := podhealth.RolloutOf(o.deployment).CompletedAt
	if t.hasEndedPods() {
		completed = time.Time{} // the replacements are watched too
	}
	t.watched = podsOfRollout(pods, completed)
	t.hasRolledOut = true
}

// lacksOnlyReadyPods reports whether a verdict is pending only because some pods are not available, while none crashes. Those
// may have been added after the rollout, as by an autoscaler, so the watched pods decide.
func (t *Tracker) lacksOnlyReadyPods(v Verdict, o observation, pods []*corev1.Pod) bool {
	isWaitingForPods := v.Outcome == Pending && v.isCausedByPods && failureAfterGrace(o.app) == nil
	return isWaitingForPods && o.restart == nil && !t.hasCrashing(pods, o.now)
}

// judgeWatched returns the verdict on the watched pods, which are a part of the release's pods.
func (t *Tracker) judgeWatched(o observation, watched, pods []*corev1.Pod) Verdict {
	if i := slices.IndexFunc(watched, func(pod *corev1.Pod) bool { return !t.histories[pod.UID].isReady }); i >= 0 {
		return Verdict{Message: fmt.Sprintf("pod %s is no longer ready", watched[i].Name) + counts(o.deployment), isCausedByPods: true}
	}
	if loss := t.describeLostPods(o, pods); loss != "" {
		return Verdict{Message: loss} // a drain or a quota is no reason to roll the release back
	}

	since, _ := t.allUpSince(watched, o.now)
	p := t.period(watched)
	v := success(o)
	v.add(p.caveat)
	if o.now.Sub(since) >= p.length {
		return v // the watched pods have stayed up for the whole period
	}
	return t.duringPeriod(v, o, pods, p, since)
}

// describeLostPods returns a message if fewer than half of the rollout's pods remain or have been replaced, and otherwise "".
func (t *Tracker) describeLostPods(o observation, pods []*corev1.Pod) string {
	expected := min(t.watched.Len(), int(ptr.Deref(o.deployment.Spec.Replicas, 1)))
	ready := 0
	for _, pod := range pods {
		if t.histories[pod.UID].isReady {
			ready++
		}
	}
	if 2*ready >= expected {
		return ""
	}
	return fmt.Sprintf("waiting until the missing pods are replaced: only %d of %d are left", ready, expected)
}

// duringPeriod returns the verdict on pods that have been up since a time, but not yet for their period. The timeout cuts the
// default period and that of a rollback short with the given success, unless the pods keep failing.
func (t *Tracker) duringPeriod(success Verdict, o observation, pods []*corev1.Pod, p period, since time.Time) Verdict {
	subject, health := "new pods", ""
	if t.IsRollback {
		subject, health = "restored pods", ", and are healthy so far"
	}

	mayEndEarly := t.IsStableForDefault || t.IsRollback
	keepFailing := t.hasCrashing(pods, o.now) || t.hasRepeatedOutages(o, pods) || t.evicted.Len() >= evictionsAtTimeout
	if !mayEndEarly || keepFailing || o.now.Before(t.Deadline()) {
		message := fmt.Sprintf("waiting until the %s have been ready for %s%s", subject, p.length, p.reason)
		return Verdict{Message: message, Due: since.Add(p.length), isCausedByPods: true}
	}
	success.add(fmt.Sprintf("; --timeout has passed, so its pods were watched for only %s instead of %s%s%s",
		o.now.Sub(since).Truncate(time.Second), p.length, health, t.interruptions(pods)))
	return success
}

// allUpSince returns since when all of the pods have been ready without a restart, and without the end of another pod, if all are ready.
func (t *Tracker) allUpSince(pods []*corev1.Pod, now time.Time) (since time.Time, areReady bool) {
	since = t.endedAt
	for _, pod := range pods {
		if !t.histories[pod.UID].isReady {
			return time.Time{}, false
		}
		if up := t.upSince(pod, now); up.After(since) {
			since = up
		}
	}
	return since, true
}

// podsOfRollout returns the pods that existed when the rollout was completed, or all pods if none of those is left.
func podsOfRollout(pods []*corev1.Pod, completed time.Time) sets.Set[types.UID] {
	all, early := sets.Set[types.UID]{}, sets.Set[types.UID]{}
	for _, pod := range pods {
		all.Insert(pod.UID)
		if !pod.CreationTimestamp.After(completed) {
			early.Insert(pod.UID)
		}
	}
	if early.Len() > 0 {
		return early
	}
	return all
}

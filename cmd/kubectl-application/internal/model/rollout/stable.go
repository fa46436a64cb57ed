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
)

// awaitStability holds back the success of a release until the pods of its rollout have been up for their period. Pods that are
// added later, as by an autoscaler, neither prolong nor fail that period. The pods are the active ones of the release.
func (t *Tracker) awaitStability(v Verdict, o observation, pods []*corev1.Pod) Verdict {
	if t.StableFor == 0 || o.podsUnknown {
		return v
	}

	// Choose the pods to watch once the release has rolled out, and again if all of them are gone.
	isUnwatched := func(pod *corev1.Pod) bool { return !t.watched.Has(pod.UID) }
	watched := slices.DeleteFunc(slices.Clone(pods), isUnwatched)
	if len(watched) == 0 && v.Outcome == Succeeded {
		// The Deployment may still count pods that are gone.
		hasLostPods := t.watched != nil || t.hasEndedPods()
		if hasLostPods && len(pods) < int(ptr.Deref(o.deployment.Spec.Replicas, 1)) {
			return Verdict{Message: "waiting until the missing pods are replaced", isCausedByPods: true}
		}
		completed := podhealth.RolloutOf(o.deployment).CompletedAt
		if t.hasEndedPods() {
			completed = time.Time{} // the replacements are watched too
		}
		t.watched = podsOfRollout(pods, completed)
		watched = slices.DeleteFunc(slices.Clone(pods), isUnwatched)
	}
	if len(watched) == 0 {
		return v
	}

	// The period goes on while the release waits only for pods that were added later.
	isWaitingForPods := v.Outcome == Pending && v.isCausedByPods && failureAfterGrace(o.app) == nil
	lacksOnlyLaterPods := isWaitingForPods && o.restart == nil && !t.hasCrashing(pods, o.now)
	if v.Outcome != Succeeded && !lacksOnlyLaterPods {
		return v
	}

	if i := slices.IndexFunc(watched, func(pod *corev1.Pod) bool { return !t.histories[pod.UID].isReady }); i >= 0 {
		return Verdict{Message: fmt.Sprintf("pod %s is no longer ready", watched[i].Name) + counts(o.deployment), isCausedByPods: true}
	}
	if loss := t.describeLostPods(o, pods); loss != "" {
		return Verdict{Message: loss} // a drain or a quota is no reason to roll the release back
	}
	since, _ := t.allUpSince(watched, o.now)
	p := t.period(watched)
	v = success(o)
	v.Message += p.caveat
	if o.now.Sub(since) >= p.length {
		return v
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
	success.Message += fmt.Sprintf("; --timeout has passed, so its pods were watched for only %s instead of %s%s%s",
		o.now.Sub(since).Truncate(time.Second), p.length, health, t.interruptions(pods))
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

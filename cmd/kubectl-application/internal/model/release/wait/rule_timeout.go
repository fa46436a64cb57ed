package wait

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
)

// explainTimeout adds the outages and evictions to a verdict that is still pending at the timeout. After repeated outages,
// the pods count as its cause.
func (t *Tracker) explainTimeout(v Verdict, o observation, pods []*corev1.Pod) Verdict {
	if v.Outcome != Pending || t.StableFor == 0 || o.now.Before(t.Deadline()) {
		return v
	}
	since, areReady := t.allUpSince(pods, o.now)
	if areReady && len(pods) > 0 && o.now.Sub(since) >= t.period(pods).length { // the release waits for something else
		return v
	}
	v.add(t.interruptions(pods))
	v.hasEvictions = t.evicted.Len() >= evictionsAtTimeout
	if t.hasRepeatedOutages(o, pods) && o.imageOwners == "" {
		v.isCausedByPods, v.hasStoppedServing = true, true
	}
	return v
}

// hasRepeatedOutages reports whether the pods have had too many outages or exits to pass at the timeout.
func (t *Tracker) hasRepeatedOutages(o observation, pods []*corev1.Pod) bool {
	return t.exited.Len() >= exitsAtTimeout || t.most(o.deployment, pods, func(h podHistory) bool { return h.outages >= outagesAtTimeout })
}

// interruptions returns the clauses of a message that name the outages, the exits and the evictions of the pods, if there were any.
func (t *Tracker) interruptions(pods []*corev1.Pod) (text string) {
	outages := int32(0)
	for _, pod := range pods {
		outages += t.histories[pod.UID].outages
	}
	if outages == 1 {
		text = "; a pod has lost its readiness or restarted once"
	} else if outages > 1 {
		text = fmt.Sprintf("; its pods have lost their readiness or restarted %d times", outages)
	}
	if t.exited.Len() > 0 {
		text += "; " + t.describeExits()
	}
	if n := t.evicted.Len(); n == 1 {
		text += fmt.Sprintf("; a pod was evicted from its node (Evicted, %s)", t.lastEviction)
	} else if n > 1 {
		text += fmt.Sprintf("; %d pods were evicted from their nodes (Evicted, most recently %s)", n, t.lastEviction)
	}
	return text
}

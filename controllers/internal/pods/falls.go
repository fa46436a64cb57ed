package pods

import (
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"mycompany.io/application-operator/applyconfigs/podhealth"
)

// maxUnready is how long most pods of a new revision may be unready, after they were ready, before it counts as crashed.
// Like the other limits for a crash, it is lower than that of kubectl application wait, so that the mark precedes a rollback.
const maxUnready = 30 * time.Second

// counts are the numbers of a Deployment's pods.
type counts struct{ desired, existing, available int32 }

func countsOf(d *appsv1.Deployment) counts {
	return counts{ptr.Deref(d.Spec.Replicas, 1), d.Status.Replicas, d.Status.AvailableReplicas}
}

// isFallFrom reports whether pods have become unavailable without being removed.
func (c counts) isFallFrom(before counts) bool {
	return c.desired == before.desired && c.existing == before.existing && c.available < before.available
}

// IsFall reports whether an update of a Deployment that has no old pods is a fall of its available pods, which Memory must see.
func IsFall(before, after *appsv1.Deployment) bool {
	return countsOf(after).isFallFrom(countsOf(before)) && podhealth.RolloutOf(after).Replaced
}

// falls counts the falls of availableReplicas in a revision that has just rolled out, and schedules the lists of pods for them.
type falls struct {
	revision int64
	last     counts
	count    int
	// due is the time of the next list, or zero. listed is the time of the previous one, and interval the back-off after it.
	due, listed time.Time
	interval    time.Duration
	// lost is the sum of the falls, in pods.
	lost int32
	// pods are those of the last list. mostLostReadiness is set if most of them have lost their readiness, each at its own time.
	pods              map[types.UID]readiness
	mostLostReadiness bool
}

// observe records the counts of a Deployment. The revision is 0 if falls no longer matter.
func (f *falls) observe(d *appsv1.Deployment, revision int64, now time.Time) {
	if revision == 0 || revision != f.revision {
		if *f = (falls{revision: revision}); revision == 0 {
			return
		}
	}
	current := countsOf(d)
	isFall := current.isFallFrom(f.last)
	if isFall {
		f.lost += f.last.available - current.available
	}
	switch {
	case isFall && f.count == 0:
		f.count, f.due = 1, now.Add(maxUnready)
	case isFall:
		f.count, f.due = f.count+1, slices.MaxFunc([]time.Time{now, f.listed.Add(f.interval)}, time.Time.Compare)
	case f.count == 1 && current.available > f.last.available: // a single short fall costs no request
		f.due = time.Time{}
	}
	f.last = current
}

// takeDue reports whether a list is due, and backs off if so.
func (f *falls) takeDue(now time.Time) bool {
	if f.due.IsZero() || now.Before(f.due) {
		return false
	}
	if f.due = (time.Time{}); f.count > 1 {
		f.listed, f.interval = now, min(max(2*f.interval, grace), maxInterval)
	}
	return true
}

// compare finds the pods that have lost their readiness, including those that have regained it since the last list. It only
// tests a pod's times for equality, so the clock of its node does not matter.
func (f *falls) compare(d *appsv1.Deployment, listed *tally) {
	if f.count == 0 {
		return
	}
	count := int32(0)
	for uid, pod := range listed.pods {
		before := f.pods[uid]
		if pod.wasLost || before.wasLost || !before.since.IsZero() && !before.since.Equal(pod.since) {
			listed.pods[uid] = readiness{wasLost: true}
			count++
		}
	}
	f.pods, f.mostLostReadiness = listed.pods, listed.isMost(d, count)
}

// flapInTurn reports whether most pods have lost their readiness, and there were more losses than replicas. A rolling update
// starts its pods one after another, so most of them may never be unready at the same moment.
func (f *falls) flapInTurn() bool { return f.mostLostReadiness && f.lost > f.last.desired }

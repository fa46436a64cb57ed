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

// isDropFrom reports whether pods have become unavailable without being removed.
func (c counts) isDropFrom(before counts) bool {
	return c.desired == before.desired && c.existing == before.existing && c.available < before.available
}

// IsAvailabilityDrop reports whether an update of a Deployment that has no old pods is a drop of its available pods, which Memory must see.
func IsAvailabilityDrop(before, after *appsv1.Deployment) bool {
	return countsOf(after).isDropFrom(countsOf(before)) && podhealth.RolloutOf(after).Replaced
}

// availabilityDrops counts the drops of availableReplicas in a revision that has just rolled out, and schedules the lists of pods for them.
type availabilityDrops struct {
	revision int64
	last     counts
	count    int
	// due is the time of the next list, or zero. listed is the time of the previous one, and interval the back-off after it.
	due, listed time.Time
	interval    time.Duration
	// lost is the sum of the drops, in pods.
	lost int32
	// pods are those of the last list. mostLostReadiness is set if most of them have lost their readiness, each at its own time.
	pods              map[types.UID]readiness
	mostLostReadiness bool
	// cause is the last failure that any list of this revision's pods has shown. They may be ready again by now.
	cause string
}

// observe records the counts of a Deployment. The revision is 0 if drops no longer matter.
func (a *availabilityDrops) observe(d *appsv1.Deployment, revision int64, now time.Time) {
	if revision == 0 {
		*a = availabilityDrops{}
		return
	}
	if revision != a.revision {
		*a = availabilityDrops{revision: revision}
	}

	current := countsOf(d)
	isDrop := current.isDropFrom(a.last)
	if isDrop {
		a.lost += a.last.available - current.available
		a.count++
	}

	// The first drop causes a list only if it lasts. Later ones do so at once, within the back-off.
	switch {
	case isDrop && a.count == 1:
		a.due = now.Add(maxUnready)
	case isDrop:
		a.due = slices.MaxFunc([]time.Time{now, a.listed.Add(a.interval)}, time.Time.Compare)
	case a.count == 1 && current.available > a.last.available: // a single short drop costs no request
		a.due = time.Time{}
	}
	a.last = current
}

// takeDue reports whether a list is due, and backs off if so.
func (a *availabilityDrops) takeDue(now time.Time) bool {
	if a.due.IsZero() || now.Before(a.due) {
		return false
	}
	a.due = time.Time{}
	if a.count > 1 {
		a.listed = now
		a.interval = min(max(2*a.interval, grace), maxInterval)
	}
	return true
}

// compare finds the pods that have lost their readiness, including those that have regained it since the last list. It only
// tests a pod's times for equality, so the clock of its node does not matter.
func (a *availabilityDrops) compare(d *appsv1.Deployment, listed *podCounts) {
	if a.count == 0 {
		return
	}
	count := int32(0)
	for uid, pod := range listed.pods {
		before := a.pods[uid]
		hasChangedSinceList := !before.since.IsZero() && !before.since.Equal(pod.since)
		if pod.wasLost || before.wasLost || hasChangedSinceList {
			listed.pods[uid] = readiness{wasLost: true}
			count++
		}
	}
	a.pods = listed.pods
	a.mostLostReadiness = listed.isMost(d, count)
}

// keepFlapping reports whether most pods have lost their readiness, and there were more losses than replicas. A rolling update
// starts its pods one after another, so most of them may never be unready at the same moment.
func (a *availabilityDrops) keepFlapping() bool {
	return a.mostLostReadiness && a.lost > a.last.desired
}

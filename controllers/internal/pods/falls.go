package pods

import (
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"mycompany.io/application-operator/applyconfigs/podhealth"
)

// maxUnready is how long most pods of a new revision may be unready, after they were ready, before it counts as crashed.
// Like the other limits in this file, it is lower than that of kubectl application wait, so that the mark precedes a rollback.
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
}

// observe records the counts of a Deployment. The revision is 0 if falls no longer matter.
func (f *falls) observe(d *appsv1.Deployment, revision int64, now time.Time) {
	if revision == 0 || revision != f.revision {
		if *f = (falls{revision: revision}); revision == 0 {
			return
		}
	}
	current := countsOf(d)
	switch isFall := current.isFallFrom(f.last); {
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

// tally counts the listed pods of a Deployment by their health.
type tally struct {
	active int32
	// unready counts the pods that are unready after having been ready, and longUnready those that have been so for maxUnready.
	unready, longUnready int32
	// hasRestartedTwice is set if a failing pod has a container that has restarted twice, or is about to.
	hasRestartedTwice bool
	// isSample is set if the Deployment has more pods than were listed.
	isSample bool
}

func (t *tally) add(pods []corev1.Pod, now time.Time) {
	for i := range pods {
		pod := &pods[i]
		t.active++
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
	all := ptr.Deref(d.Spec.Replicas, 1)
	if t.isSample {
		all = min(all, t.active)
	}
	return t.hasRestartedTwice || 2*t.longUnready > all || isAfterFall && 2*t.unready > all
}

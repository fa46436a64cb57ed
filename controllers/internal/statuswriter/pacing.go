package statuswriter

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/controllers/internal/ratelimit"
	"mycompany.io/application-operator/controllers/internal/status"
)

// UntilProgress returns how long new counts have to wait for their write. Unlike the rest of Memory, it is safe for
// concurrent use.
func (m *Memory) UntilProgress(now time.Time) time.Duration {
	written := m.written.Load()
	if written == nil {
		return 0
	}
	return max(written.Add(ratelimit.ProgressInterval).Sub(now), 0)
}

// RecordOutdated makes the status wait until the given time, or until the cache has replaced an outdated version of the Application.
func (m *Memory) RecordOutdated(version string, until time.Time) { m.outdated.Record(version, until) }

// postponeProgress returns a *ratelimit.ThrottledError if a status differs from the stored one only in its progress, and the last
// write is too recent. The error schedules the reconcile that writes the latest counts. A write that restores the operator's
// ownership of the status is not postponed.
func (m *Memory) postponeProgress(app *v1alpha1.Application, derived *v1alpha1.ApplicationStatus, now time.Time) error {
	if wait := m.UntilProgress(now); wait > 0 && hasAppliedStatus(app) && status.DiffersOnlyInProgress(&app.Status, derived) {
		return &ratelimit.ThrottledError{Wait: wait}
	}
	return nil
}

// priorityOf returns Deferrable if a status differs from the live one only in counts, messages and the observedGeneration
// of a condition. Such writes leave half of the write budget to the changes of a condition.
func priorityOf(live, derived *v1alpha1.ApplicationStatus) ratelimit.Priority {
	if live.ObservedGeneration != derived.ObservedGeneration || live.Phase != derived.Phase ||
		live.ConflictCount != derived.ConflictCount || !slices.Equal(live.Conflicts, derived.Conflicts) ||
		len(live.Conditions) < len(derived.Conditions) {
		return ratelimit.Required
	}
	for i := range derived.Conditions {
		is := &derived.Conditions[i]
		was := meta.FindStatusCondition(live.Conditions, is.Type)
		if was == nil || was.Status != is.Status || was.Reason != is.Reason {
			return ratelimit.Required
		}
	}
	for i := range live.Conditions {
		was := &live.Conditions[i]
		if slices.Contains(v1alpha1.OwnConditions, was.Type) && meta.FindStatusCondition(derived.Conditions, was.Type) == nil {
			return ratelimit.Required
		}
	}
	return ratelimit.Deferrable
}

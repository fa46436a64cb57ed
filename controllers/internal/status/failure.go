package status

import (
	"fmt"
	"slices"
	"time"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/status/message/conflict"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
)

// OfFailure returns the status after a failure to set the finalizer or to orphan a child. A transient error is not reported.
func OfFailure(app *v1alpha1.Application, failed *outcome.Result, now time.Time) (v1alpha1.ApplicationStatus, bool) {
	sync := conditionState{status: falseStatus}
	switch failed.Outcome {
	case outcome.Conflict:
		sync.reason = v1alpha1.ReasonFieldConflict
		sync.stalled = true
		sync.message = conflict.OnFinalizer(app, failed.Conflicts)
	case outcome.Rejected:
		sync.reason = outcome.Classify(failed.Err).Reason()
		sync.message = consequenceOf(app, failed) + rejectionMessage(desired.SourcesOf(app), failed)
	default:
		return v1alpha1.ApplicationStatus{}, false
	}
	status := *app.Status.DeepCopy()
	// The conflicts of the children keep their last value. The conflicts on the Application itself are computed again.
	reported := countFields(status.Conflicts)
	status.Conflicts = slices.DeleteFunc(status.Conflicts, isOnApplication)
	left := countFields(status.Conflicts)
	status.ConflictCount = max(left, status.ConflictCount-(reported-left))
	addConflicts(&status, v1alpha1.Kind, app.Name, failed.Conflicts)
	status.Conditions = conditionsWithoutSync(app, sync, now)
	status.Message = printable.Line(sync.message, phrase.MaxMessage)
	if stalled, ok := stalledState(sync, rolloutState{}); ok {
		status.Conditions = append(status.Conditions, conditionOf(app, v1alpha1.ConditionStalled, stalled, now))
	}
	status.Phase = v1alpha1.PhaseFailed
	status.ObservedGeneration = app.Generation
	return status, true
}

// countFields returns the number of distinct fields in a sorted list of conflicts. A field has one item for each manager.
func countFields(sorted []v1alpha1.FieldConflict) (count int32) {
	for i := range sorted {
		if i == 0 || sorted[i].Kind != sorted[i-1].Kind || sorted[i].Field != sorted[i-1].Field {
			count++
		}
	}
	return count
}

// consequenceOf returns a sentence that describes how a failure affects the Application.
func consequenceOf(app *v1alpha1.Application, failed *outcome.Result) string {
	if app.DeletionTimestamp.IsZero() {
		return "The Application cannot be reconciled. "
	}
	step := "remove its finalizer"
	if failed.Kind != v1alpha1.Kind {
		step = "orphan " + failed.Describe()
	}
	return fmt.Sprintf("Application %s is being deleted, and waits for the operator to %s. ", app.Name, step)
}

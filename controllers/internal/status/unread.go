package status

import (
	"time"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
)

// OfUnread returns the status of an Application that cannot be read whole, for the given cause. The status of its children
// keeps its last value. It has no conflicts, because the desired fields are not known.
func OfUnread(app *v1alpha1.Application, cause string, now time.Time) v1alpha1.ApplicationStatus {
	sync := conditionState{status: falseStatus, reason: v1alpha1.ReasonInvalid, stalled: true, message: "The children are not updated, because " + cause}
	stalled, _ := stalledState(sync, rolloutState{})
	status := *app.Status.DeepCopy()
	status.Conflicts, status.ConflictCount = nil, 0
	status.Conditions = append(conditionsWithoutSync(app, sync, now), conditionOf(app, v1alpha1.ConditionStalled, stalled, now))
	status.Phase = v1alpha1.PhaseFailed
	status.ObservedGeneration = app.Generation
	status.Message = printable.Line(sync.message, phrase.MaxMessage)
	return status
}

package status

import (
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/controllers/internal/status/message/conflict"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
)

const (
	trueStatus  = metav1.ConditionTrue
	falseStatus = metav1.ConditionFalse
	unknown     = metav1.ConditionUnknown
)

// conditionState is the content of a condition. It has no timestamps, counters or resource versions, so it changes only with its cause.
type conditionState struct {
	status  metav1.ConditionStatus
	reason  string
	message string
	// command resolves a blocking conflict. It is empty without one.
	command string
	// hint has the warnings about the spec, such as a port name that no container has.
	hint string
	// outage says that the Service misses the pods, without a remedy. Only the condition Reachable can have it.
	outage string
	// stalled is set if progress requires an action of a user or another manager.
	stalled bool
}

func (s conditionState) isTrue() bool { return s.status == trueStatus }

// falseOf returns Unknown for Unknown, and False otherwise.
func falseOf(status metav1.ConditionStatus) metav1.ConditionStatus {
	if status == unknown {
		return unknown
	}
	return falseStatus
}

// conditionOf builds a condition from a state. The transition time changes only when the condition's status does.
func conditionOf(app *v1alpha1.Application, conditionType string, s conditionState, now time.Time) metav1.Condition {
	transition := metav1.NewTime(now).Rfc3339Copy()
	if previous := meta.FindStatusCondition(app.Status.Conditions, conditionType); previous != nil &&
		previous.Status == s.status && !previous.LastTransitionTime.IsZero() {
		transition = previous.LastTransitionTime
	}
	return metav1.Condition{
		Type:               conditionType,
		Status:             s.status,
		ObservedGeneration: app.Generation,
		LastTransitionTime: transition,
		Reason:             s.reason,
		Message:            conflict.Render(s.message, s.command, phrase.MaxMessage),
	}
}

// availableCondition returns the condition Available. It keeps its previous observedGeneration until the Deployment
// controller has observed the change, so that kubectl wait does not accept an outdated value.
func availableCondition(app *v1alpha1.Application, rollout rolloutState, now time.Time) metav1.Condition {
	available := conditionOf(app, v1alpha1.ConditionAvailable, rollout.available, now)
	if previous := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionAvailable); previous != nil && rollout.outdated {
		available.ObservedGeneration = previous.ObservedGeneration
	}
	return available
}

// conditionsWithoutSync returns the conditions of an Application whose children are not reconciled, because it is being
// deleted or an earlier step failed. Available and Reachable keep their last values.
func conditionsWithoutSync(app *v1alpha1.Application, s conditionState, now time.Time) []metav1.Condition {
	conditions := []metav1.Condition{conditionOf(app, v1alpha1.ConditionReady, s, now), conditionOf(app, v1alpha1.ConditionSynced, s, now)}
	for _, conditionType := range []string{v1alpha1.ConditionAvailable, v1alpha1.ConditionReachable} {
		if last := meta.FindStatusCondition(app.Status.Conditions, conditionType); last != nil {
			conditions = append(conditions, *last)
		}
	}
	return conditions
}

package status

import (
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/controllers/internal/status/message"
	"mycompany.io/application-operator/controllers/internal/status/verdict"
)

// conditions pairs each verdict with its message. Stalled is present only while it is true, and Reachable only with a Service.
func conditions(app *v1alpha1.Application, verdicts *verdict.Set, messages *message.Set, now time.Time) []metav1.Condition {
	// Available keeps its observedGeneration until the Deployment controller has observed the change, so that kubectl wait
	// does not accept an outdated value.
	available := conditionOf(app, v1alpha1.ConditionAvailable, verdicts.Available, messages.Available, now)
	previous := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionAvailable)
	if previous != nil && verdicts.Rollout.IsOutdated() {
		available.ObservedGeneration = previous.ObservedGeneration
	}

	all := []metav1.Condition{
		conditionOf(app, v1alpha1.ConditionReady, verdicts.Ready, messages.Ready, now),
		conditionOf(app, v1alpha1.ConditionSynced, verdicts.Synced, messages.Synced, now),
		available,
	}
	if verdicts.Stalled.IsTrue() {
		all = append(all, conditionOf(app, v1alpha1.ConditionStalled, verdicts.Stalled, messages.Stalled, now))
	}
	if app.Spec.Expose != "" {
		all = append(all, conditionOf(app, v1alpha1.ConditionReachable, verdicts.Reachable.Condition, messages.Reachable, now))
	}
	return all
}

// conditionOf builds a condition. The transition time changes only when the condition's status does.
func conditionOf(app *v1alpha1.Application, conditionType string, v verdict.Condition, text string, now time.Time) metav1.Condition {
	transition := metav1.NewTime(now).Rfc3339Copy()
	if previous := meta.FindStatusCondition(app.Status.Conditions, conditionType); previous != nil &&
		previous.Status == v.Status && !previous.LastTransitionTime.IsZero() {
		transition = previous.LastTransitionTime
	}
	return metav1.Condition{
		Type:               conditionType,
		Status:             v.Status,
		ObservedGeneration: app.Generation,
		LastTransitionTime: transition,
		Reason:             v.Reason,
		Message:            text,
	}
}

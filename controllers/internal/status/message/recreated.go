package message

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
)

// Recreated returns a message if the operator has created a child again that another client had deleted, and otherwise "".
func Recreated(app *v1alpha1.Application, child *outcome.Result) string {
	if child.Outcome != outcome.Created || !hasCurrentStatus(app) || !wasReported(&app.Status, child.Kind) {
		return ""
	}
	message := child.Describe() + " was deleted, so the operator created it again, without any manual changes"
	if child.Kind == desired.ServiceKind.Kind {
		return phrase.Sentences(message, "Its address and its node ports may have changed")
	}
	return message
}

// hasCurrentStatus reports whether the stored status describes the current spec in this cluster. The status from a backup
// is older than its restored Application.
func hasCurrentStatus(app *v1alpha1.Application) bool {
	isSinceCreation := func(c metav1.Condition) bool { return !c.LastTransitionTime.Before(&app.CreationTimestamp) }
	return app.Status.ObservedGeneration == app.Generation && slices.ContainsFunc(app.Status.Conditions, isSinceCreation)
}

// wasReported reports whether a status shows that the child of a kind existed.
func wasReported(status *v1alpha1.ApplicationStatus, kind string) bool {
	switch kind {
	case desired.DeploymentKind.Kind:
		return hasReasonOtherThan(status, v1alpha1.ConditionAvailable, v1alpha1.ReasonDeploymentMissing, v1alpha1.ReasonDeploymentUnknown)
	case desired.ServiceKind.Kind:
		return hasReasonOtherThan(status, v1alpha1.ConditionReachable, v1alpha1.ReasonServiceMissing, v1alpha1.ReasonReachabilityUnknown)
	default:
		return slices.Contains(status.OptionalChildren, kind)
	}
}

func hasReasonOtherThan(status *v1alpha1.ApplicationStatus, conditionType string, reasons ...string) bool {
	condition := meta.FindStatusCondition(status.Conditions, conditionType)
	return condition != nil && !slices.Contains(reasons, condition.Reason)
}

package state

import (
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/podhealth"
)

// The states of a Deployment.
const (
	Available    = "Available"
	NotAvailable = "not available"
	RollingOut   = "rolling out"
	Paused       = "rollout paused"
	Stuck        = "stuck"
	Terminating  = "Terminating"

	notSeen = "not seen by the operator yet"
)

// OfDeployment summarizes the state of a Deployment.
func OfDeployment(deployment *appsv1.Deployment) string {
	isAvailable := func(c appsv1.DeploymentCondition) bool {
		return c.Type == appsv1.DeploymentAvailable && c.Status == corev1.ConditionTrue
	}
	switch r := podhealth.RolloutOf(deployment); {
	case deployment.DeletionTimestamp != nil:
		return Terminating
	case r.Paused:
		return Paused
	case r.Reason == v1alpha1.ReasonProgressDeadlineExceeded,
		r.Rejection != nil && r.Rejection.Type == appsv1.DeploymentProgressing: // without a ReplicaSet, no deadline will expire
		return Stuck
	case !r.Replaced:
		return RollingOut
	case slices.ContainsFunc(deployment.Status.Conditions, isAvailable):
		return Available
	}
	return NotAvailable
}

// OfPod returns the current state of a pod.
func OfPod(pod *corev1.Pod) podhealth.Finding {
	return podhealth.Inspect(pod, time.Time{})[0] // the first finding does not depend on the time
}

// CurrentCondition returns a condition, or nil if the operator has not reported it for the current spec.
func CurrentCondition(app *v1alpha1.Application, conditionType string) *metav1.Condition {
	if c := meta.FindStatusCondition(app.Status.Conditions, conditionType); c != nil && c.ObservedGeneration == app.Generation {
		return c
	}
	return nil
}

// Reachable returns the condition Reachable, or nil if the operator has not reported it for the current spec.
func Reachable(app *v1alpha1.Application) *metav1.Condition {
	return CurrentCondition(app, v1alpha1.ConditionReachable)
}

// OfSynced returns the reason of the condition Synced for display. The text also says if the condition is missing or
// outdated.
func OfSynced(app *v1alpha1.Application) string {
	synced := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionSynced)
	switch {
	case app.DeletionTimestamp != nil:
		return Terminating
	case synced == nil:
		return notSeen
	case synced.ObservedGeneration != app.Generation:
		return synced.Reason + " (of an older spec)"
	}
	return synced.Reason
}

// HasRouteReason reports whether the reason of the condition Reachable, which may be nil, concerns the HTTPRoute.
func HasRouteReason(reachable *metav1.Condition) bool {
	return reachable != nil &&
		slices.Contains([]string{v1alpha1.ReasonRouteMissing, v1alpha1.ReasonRoutePending, v1alpha1.ReasonRouteRejected}, reachable.Reason)
}

// IsDeploymentBlocked reports whether the status shows a conflict that keeps the spec from reaching the Deployment.
func IsDeploymentBlocked(app *v1alpha1.Application) bool {
	synced := CurrentCondition(app, v1alpha1.ConditionSynced)
	if synced != nil && synced.Status == metav1.ConditionTrue {
		return false
	}
	return slices.ContainsFunc(app.Status.Conflicts, func(c v1alpha1.FieldConflict) bool { return c.Kind == desired.DeploymentKind.Kind })
}

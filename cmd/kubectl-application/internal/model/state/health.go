package state

import (
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"mycompany.io/application-operator/apis/application/v1alpha1"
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
	status := func(conditionType appsv1.DeploymentConditionType) corev1.ConditionStatus {
		for _, condition := range deployment.Status.Conditions {
			if condition.Type == conditionType {
				return condition.Status
			}
		}
		return corev1.ConditionUnknown
	}
	replaced := deployment.Status.UpdatedReplicas >= ptr.Deref(deployment.Spec.Replicas, 1) &&
		deployment.Status.Replicas <= deployment.Status.UpdatedReplicas
	switch {
	case deployment.DeletionTimestamp != nil:
		return Terminating
	case deployment.Spec.Paused && !replaced: // checked first, because an old failure stays in the conditions while it is paused
		return Paused
	case status(appsv1.DeploymentProgressing) == corev1.ConditionFalse:
		return Stuck
	case deployment.Status.ObservedGeneration != deployment.Generation, !replaced:
		return RollingOut
	case status(appsv1.DeploymentAvailable) == corev1.ConditionTrue:
		return Available
	}
	return NotAvailable
}

// OfPod returns the current state of a pod.
func OfPod(pod *corev1.Pod) podhealth.Finding {
	return podhealth.Inspect(pod, time.Time{})[0] // the first finding does not depend on the time
}

// Reachable returns the condition Reachable, or nil if the operator has not reported it for the current spec.
func Reachable(app *v1alpha1.Application) *metav1.Condition {
	if c := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionReachable); c != nil && c.ObservedGeneration == app.Generation {
		return c
	}
	return nil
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

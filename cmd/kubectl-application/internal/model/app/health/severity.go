package health

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/reported"
	"mycompany.io/application-operator/controllers/podhealth"
)

// Severity rates a state. The zero value is for information that needs no rating.
type Severity int

// The severities, from best to worst.
const (
	Healthy Severity = iota + 1
	// Notice is for a state that is transient or intended.
	Notice
	Failing
)

// SeverityOf rates an Application's phase, the reason of a condition, or a result of OfDeployment. An
// unknown one is Failing.
func SeverityOf(reason string) Severity {
	switch reason {
	case Available, string(v1alpha1.PhaseRunning), v1alpha1.ReasonSynced, v1alpha1.ReasonReachable:
		return Healthy
	case RollingOut, Paused, Terminating, string(v1alpha1.PhasePending), v1alpha1.ReasonPaused,
		v1alpha1.ReasonFieldsYielded, v1alpha1.ReasonFieldsMutated, v1alpha1.ReasonLoadBalancerPending, v1alpha1.ReasonRoutePending,
		v1alpha1.ReasonReachabilityUnknown, v1alpha1.ReasonStatusContested:
		return Notice
	}
	return Failing
}

// SeverityOfSynced rates the state that OfSynced describes.
func SeverityOfSynced(app *v1alpha1.Application) Severity {
	synced := reported.CurrentCondition(app, v1alpha1.ConditionSynced)
	if synced == nil || app.DeletionTimestamp != nil { // every release begins without a current condition
		return Notice
	}
	return SeverityOf(synced.Reason)
}

// SeverityOfDeployment rates the result of OfDeployment. Too few pods are available during a first rollout, a Recreate
// rollout and a scale-up too, so that is Failing only if no pod is ready after a completed rollout.
func SeverityOfDeployment(deployment *appsv1.Deployment) Severity {
	summary := OfDeployment(deployment)
	isComplete := slices.ContainsFunc(deployment.Status.Conditions, func(c appsv1.DeploymentCondition) bool {
		return c.Type == appsv1.DeploymentProgressing && c.Reason == "NewReplicaSetAvailable"
	})
	mayBeStarting := !isComplete || deployment.Status.ReadyReplicas > 0
	if summary == NotAvailable && mayBeStarting {
		return Notice
	}
	return SeverityOf(summary)
}

// SeverityOfPod rates a result of OfPod.
func SeverityOfPod(f podhealth.Finding) Severity {
	switch {
	case f.Failing:
		return Failing
	case f.Reason == string(corev1.PodRunning), f.Reason == string(corev1.PodSucceeded):
		return Healthy
	}
	return Notice
}

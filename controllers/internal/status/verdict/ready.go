package verdict

import (
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/podhealth"
)

// ready decides the condition Ready. A problem with the children takes precedence over the state of the rollout.
// Under Yield, a field that no manager will release, such as replicas scaled to zero, counts as such a problem.
// So the reason is either that of Synced, or one of those below.
func ready(synced Condition, rollout Rollout) Condition {
	switch {
	case synced.Status == metav1.ConditionUnknown:
		return isUnknown(synced.Reason)
	case synced.HasProblem():
		return isFalse(synced.Reason)
	default:
		return rollout.Condition
	}
}

func observeRollout(deployment *outcome.Result) Rollout {
	if deployment.ReadFailed {
		return Rollout{Condition: isUnknown(v1alpha1.ReasonDeploymentUnknown)}
	}
	live, _ := deployment.Live.(*appsv1.Deployment)
	return RolloutOf(live)
}

// RolloutOf returns the rollout of a Deployment, which is nil if it does not exist.
func RolloutOf(deployment *appsv1.Deployment) Rollout {
	if deployment == nil {
		return Rollout{Condition: isFalse(v1alpha1.ReasonDeploymentMissing)}
	}
	details := podhealth.RolloutOf(deployment)
	if details.Reason != v1alpha1.ReasonRolledOut { // Progressing, ReplicaFailure or ProgressDeadlineExceeded
		return Rollout{Condition: isFalse(details.Reason), Deployment: deployment, Details: details}
	}
	return Rollout{Condition: isTrue(v1alpha1.ReasonRolledOut), Deployment: deployment, Details: details}
}

// Rollout is the state of the pods, as the Deployment reports it.
type Rollout struct {
	Condition                     // True once the Deployment has rolled out
	Deployment *appsv1.Deployment // nil if it is missing or cannot be read
	Details    podhealth.Rollout
}

// HasFailed reports whether the progress deadline was exceeded.
func (r Rollout) HasFailed() bool { return r.Reason == v1alpha1.ReasonProgressDeadlineExceeded }

// IsOutdated reports whether the Deployment controller has yet to observe the current generation.
func (r Rollout) IsOutdated() bool {
	return r.Deployment != nil && r.Deployment.Status.ObservedGeneration < r.Deployment.Generation
}

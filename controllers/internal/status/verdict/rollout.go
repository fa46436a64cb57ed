package verdict

import (
	appsv1 "k8s.io/api/apps/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/controllers/podhealth"
)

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

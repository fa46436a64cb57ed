package state

import "mycompany.io/application-operator/apis/application/v1alpha1"

// Severity rates a state. The zero value is for information that needs no rating.
type Severity int

// The severities, from best to worst.
const (
	Healthy Severity = iota + 1
	// Notice is for a state that is transient or intended.
	Notice
	Failing
)

// SeverityOf rates a phase, the reason of a condition, or a result of OfDeployment or OfSynced. An unknown one is Failing.
func SeverityOf(reason string) Severity {
	switch reason {
	case Available, "Running", "Succeeded", v1alpha1.ReasonSynced, v1alpha1.ReasonReachable:
		return Healthy
	case RollingOut, Paused, Terminating, "Pending", "ContainerCreating", "PodInitializing", notSeen, v1alpha1.ReasonPaused,
		v1alpha1.ReasonFieldsYielded, v1alpha1.ReasonFieldsMutated, v1alpha1.ReasonLoadBalancerPending, v1alpha1.ReasonRoutePending:
		return Notice
	}
	return Failing
}

package state

import (
	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/podhealth"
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

// SeverityOf rates an Application's phase, the reason of a condition, or a result of OfDeployment or OfSynced. An
// unknown one is Failing.
func SeverityOf(reason string) Severity {
	switch reason {
	case Available, string(v1alpha1.PhaseRunning), v1alpha1.ReasonSynced, v1alpha1.ReasonReachable:
		return Healthy
	case RollingOut, Paused, Terminating, string(v1alpha1.PhasePending), notSeen, v1alpha1.ReasonPaused,
		v1alpha1.ReasonFieldsYielded, v1alpha1.ReasonFieldsMutated, v1alpha1.ReasonLoadBalancerPending, v1alpha1.ReasonRoutePending:
		return Notice
	}
	return Failing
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

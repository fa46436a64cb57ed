package message

import (
	"fmt"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
	"mycompany.io/application-operator/controllers/internal/status/verdict"
)

// reachableMessage returns the message of Reachable, or "" if the Application has no Service.
// The reason chooses the text, so a route must not have any reason of a Service.
func (f *facts) reachableMessage() string {
	if f.app.Spec.Expose == "" {
		return ""
	}
	r := f.verdicts.Reachable
	if r.IsUnread {
		return "A child cannot be read: the condition Synced says why"
	}
	child := r.Child.Describe()
	switch r.Reason {
	case v1alpha1.ReasonReachable:
		if r.IsScaledToZero {
			return child + " has no pod to reach, because Deployment " + f.app.Name + " is scaled to zero"
		}
		return child + " reaches the pods on each of its ports"
	case v1alpha1.ReasonServiceMissing, v1alpha1.ReasonRouteMissing:
		return child + " does not exist, or does not belong to this Application: the condition Synced says why"
	case v1alpha1.ReasonDeploymentMissing:
		return child + " reaches no pods, because this Application has no Deployment: the condition Synced says why"
	case v1alpha1.ReasonReachabilityUnknown:
		return child + " does not reach the new pods yet, and the old ones are unknown"
	case v1alpha1.ReasonLoadBalancerPending:
		return child + " has no address yet, because its load balancer is pending: the Events of the Service show the progress"
	case v1alpha1.ReasonSelectorMismatch, v1alpha1.ReasonPortWithoutTarget:
		finding, remedy := outage(r)
		return finding + remedy
	default: // a route describes its own problem
		return child + " " + r.Remark
	}
}

// outage says why a Service misses the pods. The remedy continues the finding, and may be empty.
func outage(r verdict.Reachable) (finding, remedy string) {
	service := r.Child.Describe()
	isSelector := r.Reason == v1alpha1.ReasonSelectorMismatch
	switch {
	case isSelector && r.MissesOnlyOldPods:
		return service + " reaches no pod until a new one is available, because it does not select the old pods", ""
	case isSelector:
		return service + " selects none of this Application's pods", ": correct its selector in spec.service, or undo the change to the Service"
	case r.MissesOnlyOldPods:
		return fmt.Sprintf("%s reaches no pod on port %d until a new one is available, because the old pods have no port named %s",
			service, r.Port.Port, phrase.Path(r.Port.TargetPort.StrVal)), ""
	default:
		return fmt.Sprintf("%s reaches no pod on port %d, because no container has a port named %s",
			service, r.Port.Port, phrase.Path(r.Port.TargetPort.StrVal)), ": correct its targetPort, or name the container's port"
	}
}

package status

import (
	"cmp"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/applyconfigs/reach"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
)

// reachableState returns the condition Reachable from the results of the Deployment and the Service.
func reachableState(deployment, service *outcome.Result) conditionState {
	liveDeployment, _ := deployment.Live.(*appsv1.Deployment)
	liveService, _ := service.Live.(*corev1.Service)
	is := func(reason, message string) conditionState {
		return conditionState{status: falseStatus, reason: reason, message: service.Describe() + " " + message}
	}
	switch {
	case deployment.ReadFailed || service.ReadFailed:
		return conditionState{status: unknown, reason: v1alpha1.ReasonReachabilityUnknown,
			message: "A child cannot be read: the condition Synced says why"}
	case liveService == nil:
		return is(v1alpha1.ReasonServiceMissing, isMissing)
	case liveDeployment == nil:
		return is(v1alpha1.ReasonDeploymentMissing, "reaches no pods, because this Application has no Deployment: the condition Synced says why")
	}

	// During a rollout, the Service has to reach the pods that are available, which may be only the old ones.
	if missed := missedBy(liveService, &liveDeployment.Spec.Template); missed != nil {
		if deployment.OldPods == nil && service.Bridged {
			return conditionState{status: unknown, reason: v1alpha1.ReasonReachabilityUnknown,
				message: service.Describe() + " does not reach the new pods yet, and the old ones are unknown"}
		}
		if deployment.OldPods == nil || missedBy(liveService, deployment.OldPods) != nil {
			return missed.stateOf(service)
		}
	} else if deployment.OldPods != nil {
		if missed := missedWhileOld(liveService, deployment.OldPods); missed != nil {
			return missed.stateOf(service)
		}
	}
	if addressOf(liveService) == "" {
		return is(v1alpha1.ReasonLoadBalancerPending,
			"has no address yet, because its load balancer is pending: the Events of the Service show the progress")
	}
	message := service.Describe() + " reaches the pods on each of its ports"
	if ptr.Deref(liveDeployment.Spec.Replicas, 1) == 0 {
		message = fmt.Sprintf("%s has no pod to reach, because %s is scaled to zero", service.Describe(), deployment.Describe())
	}
	return conditionState{status: trueStatus, reason: v1alpha1.ReasonReachable, message: message}
}

const isMissing = "does not exist, or does not belong to this Application: the condition Synced says why"

// outage says why a Service misses the pods. The finding is a sentence without its subject, and the remedy may be empty.
type outage struct{ reason, finding, remedy string }

func (o *outage) stateOf(service *outcome.Result) conditionState {
	finding := service.Describe() + " " + o.finding
	s := conditionState{status: falseStatus, reason: o.reason, message: finding, outage: finding}
	if o.remedy != "" {
		s.message += ": " + o.remedy
	}
	return s
}

// missedBy returns nil if a Service reaches the pods of a template.
func missedBy(service *corev1.Service, pods *corev1.PodTemplateSpec) *outage {
	if !reach.Selects(&service.Spec, pods) {
		return &outage{
			reason:  v1alpha1.ReasonSelectorMismatch,
			finding: "selects none of this Application's pods",
			remedy:  "restore its selector, in spec.service or with kubectl application take",
		}
	}
	if ports := reach.WithoutTarget(&service.Spec, pods); len(ports) > 0 {
		return &outage{
			reason: v1alpha1.ReasonPortWithoutTarget,
			finding: fmt.Sprintf("reaches no pod on port %d, because no container has a port named %s",
				ports[0].Port, phrase.Path(ports[0].TargetPort.StrVal)),
			remedy: "correct its targetPort, or name the container's port",
		}
	}
	return nil
}

// missedWhileOld is like missedBy, for a Service that matches the new pods while only the old ones are available.
func missedWhileOld(service *corev1.Service, old *corev1.PodTemplateSpec) *outage {
	if !reach.Selects(&service.Spec, old) {
		return &outage{
			reason:  v1alpha1.ReasonSelectorMismatch,
			finding: "reaches no pod until a new one is available, because it does not select the old pods",
		}
	}
	if ports := reach.WithoutTarget(&service.Spec, old); len(ports) > 0 {
		return &outage{
			reason: v1alpha1.ReasonPortWithoutTarget,
			finding: fmt.Sprintf("reaches no pod on port %d until a new one is available, because the old pods have no port named %s",
				ports[0].Port, phrase.Path(ports[0].TargetPort.StrVal)),
		}
	}
	return nil
}

// addressOf returns the address for the clients of a Service: that of its load balancer, its cluster IP or, without one, its DNS name.
func addressOf(service *corev1.Service) string {
	switch {
	case service == nil:
		return ""
	case service.Spec.Type == corev1.ServiceTypeLoadBalancer:
		for _, ingress := range service.Status.LoadBalancer.Ingress {
			if address := cmp.Or(ingress.Hostname, ingress.IP); address != "" {
				return printable.Line(address, maxReportedName)
			}
		}
		return ""
	case service.Spec.ClusterIP != "" && service.Spec.ClusterIP != corev1.ClusterIPNone:
		return service.Spec.ClusterIP
	default:
		return service.Name + "." + service.Namespace + ".svc"
	}
}

package status

import (
	"cmp"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/applyconfigs/reach"
	"mycompany.io/application-operator/controllers/internal/outcome"
)

// reachableState returns the condition Reachable from the results of the Deployment and the Service.
func reachableState(pods, ports *outcome.Result) state {
	deployment, _ := pods.Live.(*appsv1.Deployment)
	service, _ := ports.Live.(*corev1.Service)
	is := func(reason, message string) state {
		return state{status: falseStatus, reason: reason, message: ports.Describe() + " " + message}
	}
	switch {
	case pods.ReadFailed || ports.ReadFailed:
		return state{status: unknown, reason: v1alpha1.ReasonReachabilityUnknown, message: "A child cannot be read: the condition Synced says why"}
	case service == nil:
		return is(v1alpha1.ReasonServiceMissing, isMissing)
	case deployment == nil:
		return is(v1alpha1.ReasonDeploymentMissing, "reaches no pods, because this Application has no Deployment: the condition Synced says why")
	}

	// During a rollout, the Service has to reach the pods that are available, which may be only the old ones.
	if reason, message := missedBy(service, &deployment.Spec.Template); reason != "" {
		if pods.OldPods == nil && ports.Bridged {
			return state{status: unknown, reason: v1alpha1.ReasonReachabilityUnknown,
				message: ports.Describe() + " does not reach the new pods yet, and the old ones are unknown"}
		}
		if ofOld, _ := missedBy(service, cmp.Or(pods.OldPods, &deployment.Spec.Template)); ofOld != "" {
			return is(reason, message)
		}
	} else if pods.OldPods != nil {
		if reason, message := missedWhileOld(service, pods.OldPods); reason != "" {
			return is(reason, message)
		}
	}
	if addressOf(service) == "" {
		return is(v1alpha1.ReasonLoadBalancerPending,
			"has no address yet, because its load balancer is pending: the Events of the Service show the progress")
	}
	return state{status: trueStatus, reason: v1alpha1.ReasonReachable, message: ports.Describe() + " reaches the pods on each of its ports"}
}

const isMissing = "does not exist, or does not belong to this Application: the condition Synced says why"

// missedBy returns the reason and message if a Service does not reach the pods of a template, and empty strings otherwise.
func missedBy(service *corev1.Service, pods *corev1.PodTemplateSpec) (reason, message string) {
	if !reach.Selects(&service.Spec, pods) {
		return v1alpha1.ReasonSelectorMismatch, "selects none of this Application's pods: restore its selector, in spec.service or with kubectl application take"
	}
	if ports := reach.WithoutTarget(&service.Spec, pods); len(ports) > 0 {
		return v1alpha1.ReasonPortWithoutTarget,
			fmt.Sprintf("reaches no pod on port %d, because no container has a port named %s: correct its targetPort, or name the container's port",
				ports[0].Port, displayPath(ports[0].TargetPort.StrVal))
	}
	return "", ""
}

// missedWhileOld is like missedBy, for a Service that matches the new pods while only the old ones are available.
func missedWhileOld(service *corev1.Service, old *corev1.PodTemplateSpec) (reason, message string) {
	if !reach.Selects(&service.Spec, old) {
		return v1alpha1.ReasonSelectorMismatch, "reaches no pod until a new one is available, because it does not select the old pods"
	}
	if ports := reach.WithoutTarget(&service.Spec, old); len(ports) > 0 {
		return v1alpha1.ReasonPortWithoutTarget,
			fmt.Sprintf("reaches no pod on port %d until a new one is available, because the old pods have no port named %s",
				ports[0].Port, displayPath(ports[0].TargetPort.StrVal))
	}
	return "", ""
}

// resultOf returns the result of the child with a kind and a name. It is empty if there is none.
func resultOf(results []*outcome.Result, kind *desired.Kind, name string) *outcome.Result {
	for _, result := range results {
		if result.Kind == kind.Kind && result.Name == name {
			return result
		}
	}
	return &outcome.Result{Kind: kind.Kind, Name: name}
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

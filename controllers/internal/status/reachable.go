package status

import (
	"cmp"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/applyconfigs/reach"
)

// reachableState returns the condition Reachable from the live children, which are nil if the Application does not have them. A bridged
// Service leads to the old pods, which the template does not describe.
func reachableState(name string, deployment *appsv1.Deployment, service *corev1.Service, bridged bool) state {
	is := func(reason, format string, args ...any) state {
		return state{status: falseStatus, reason: reason, message: "Service " + name + " " + fmt.Sprintf(format, args...)}
	}
	switch {
	case service == nil:
		return is(v1alpha1.ReasonServiceMissing, "does not exist, or does not belong to this Application: the condition Synced says why")
	case deployment == nil:
		return is(v1alpha1.ReasonDeploymentMissing, "reaches no pods, because this Application has no Deployment: the condition Synced says why")
	case !bridged && !reach.Selects(&service.Spec, &deployment.Spec.Template):
		return is(v1alpha1.ReasonSelectorMismatch, "selects none of this Application's pods: restore its selector, in spec.service or with kubectl application take")
	}
	if ports := reach.WithoutTarget(&service.Spec, &deployment.Spec.Template); len(ports) > 0 && !bridged {
		return is(v1alpha1.ReasonPortWithoutTarget, "reaches no pod on port %d, because no container has a port named %s: correct its targetPort, or name the container's port",
			ports[0].Port, shown(ports[0].TargetPort.StrVal))
	}
	if addressOf(service) == "" {
		return is(v1alpha1.ReasonLoadBalancerPending, "has no address yet, because its load balancer is pending: the Events of the Service show the progress")
	}
	return state{status: trueStatus, reason: v1alpha1.ReasonReachable, message: "Service " + name + " leads to the pods on each of its ports"}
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

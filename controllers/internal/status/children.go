package status

import (
	"cmp"
	"reflect"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
)

// If the API server rejects a status as too large, the outdated status remains, and the spec may already use most of
// the object's size limit. So every part of the status that other clients can make longer has a bound.
const (
	// maxReported bounds each list in a child's status. maxReportedText bounds its messages, and maxReportedName its other strings, in
	// bytes.
	maxReported     = 16
	maxReportedText = 1024
	maxReportedName = 256
)

// addChildren copies the conflicts and the statuses of the children.
func addChildren(status *v1alpha1.ApplicationStatus, app *v1alpha1.Application, children []*outcome.Result) {
	for _, child := range children {
		if child.Former {
			continue
		}
		addConflicts(status, child.Kind, child.Name, child.Conflicts)
		switch live := child.Live.(type) {
		case *appsv1.Deployment:
			status.DeploymentStatus = reportedDeployment(&live.Status)
		case *corev1.Service:
			status.ServiceStatus = reportedService(&live.Status)
			status.Address = addressOf(live)
		}
		// A child that cannot be read keeps its last known status.
		switch {
		case child.ReadFailed && child.Kind == desired.DeploymentKind.Kind:
			status.DeploymentStatus = app.Status.DeploymentStatus.DeepCopy()
		case child.ReadFailed && child.Kind == desired.ServiceKind.Kind:
			status.ServiceStatus = app.Status.ServiceStatus.DeepCopy()
			status.Address = app.Status.Address
		}
	}
}

// reportedDeployment returns the bounded status of a Deployment, or nil if it is empty.
func reportedDeployment(status *appsv1.DeploymentStatus) *appsv1.DeploymentStatus {
	if reflect.ValueOf(status).Elem().IsZero() {
		return nil
	}
	reported := status.DeepCopy()
	reported.Conditions = phrase.FirstOf(reported.Conditions, maxReported)
	for i := range reported.Conditions {
		c := &reported.Conditions[i]
		c.Reason = printable.Line(c.Reason, maxReportedName)
		c.Message = printable.Line(c.Message, maxReportedText)
	}
	return reported
}

// reportedService returns the bounded status of a Service, or nil if it is empty.
func reportedService(status *corev1.ServiceStatus) *corev1.ServiceStatus {
	if len(status.Conditions)+len(status.LoadBalancer.Ingress) == 0 {
		return nil
	}
	reported := status.DeepCopy()
	reported.Conditions = phrase.FirstOf(reported.Conditions, maxReported)
	for i := range reported.Conditions {
		reported.Conditions[i].Message = printable.Line(reported.Conditions[i].Message, maxReportedText)
	}
	reported.LoadBalancer.Ingress = phrase.FirstOf(reported.LoadBalancer.Ingress, maxReported)
	for i := range reported.LoadBalancer.Ingress {
		ingress := &reported.LoadBalancer.Ingress[i]
		ingress.Ports = phrase.FirstOf(ingress.Ports, maxReported)
		ingress.Hostname = printable.Line(ingress.Hostname, maxReportedName)
	}
	return reported
}

// addressOf returns the address for the clients of a Service: that of its load balancer, its cluster IP or, without one, its DNS name.
func addressOf(service *corev1.Service) string {
	switch {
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

package status

import (
	"reflect"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
)

// If the API server rejects a status as too large, the outdated status remains, and the spec may already use most of
// the object's size limit. So every part of the status that other clients can make longer has a bound.
const (
	// maxConflictBytes bounds the total length of the paths in status.conflicts.
	maxConflictBytes = 32 << 10
	// maxReported bounds each list in a child's status. maxReportedText bounds its messages, and maxReportedName its other strings, in
	// bytes.
	maxReported     = 16
	maxReportedText = 1024
	maxReportedName = 256
)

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

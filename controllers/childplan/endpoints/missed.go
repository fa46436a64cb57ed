package endpoints

import (
	"maps"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// Selects reports whether a Service selects the pods of a template. It ignores the pod-template-hash label, which the pods
// have but the template lacks.
func Selects(service *corev1.ServiceSpec, pods *corev1.PodTemplateSpec) bool {
	selector := maps.Clone(service.Selector)
	delete(selector, appsv1.DefaultDeploymentUniqueLabelKey)
	return service.Type != corev1.ServiceTypeExternalName && len(service.Selector) > 0 &&
		labels.SelectorFromSet(selector).Matches(labels.Set(pods.Labels))
}

// WithoutTarget returns the ports of a Service that target a name which no container port has. A numeric target always
// counts as valid, because containers need not declare their ports.
func WithoutTarget(service *corev1.ServiceSpec, pods *corev1.PodTemplateSpec) (ports []corev1.ServicePort) {
	declared := declaredPorts(pods)
	for _, port := range service.Ports {
		if port.TargetPort.Type == intstr.String && !declared.Has(podPortOf(port.TargetPort, port.Protocol)) {
			ports = append(ports, port)
		}
	}
	return ports
}

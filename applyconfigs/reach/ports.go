package reach

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/sets"
)

// servicePort is the key of a port in a Service.
type servicePort struct {
	number   int32
	protocol corev1.Protocol
}

func keyOf(port corev1.ServicePort) servicePort {
	return servicePort{port.Port, cmp.Or(port.Protocol, corev1.ProtocolTCP)}
}

// reachedPorts reports for each port of a Service whether it reaches the pods of a template: at a declared port, or at a number on which
// they are assumed to listen.
func reachedPorts(service *corev1.ServiceSpec, pods *corev1.PodTemplateSpec, listens func(number int32) bool) map[servicePort]bool {
	selects := labels.SelectorFromSet(service.Selector).Matches(labels.Set(pods.Labels))
	declared, reached := declaredPorts(pods), map[servicePort]bool{}
	for _, port := range service.Ports {
		target := targetOf(port)
		reached[keyOf(port)] = selects &&
			(target.Type == intstr.Int && listens(target.IntVal) || declared.Has(podPortOf(target, port.Protocol)))
	}
	return reached
}

func anyPort(int32) bool { return true }

func count(reached map[servicePort]bool) (n int) {
	for _, reaches := range reached {
		if reaches {
			n++
		}
	}
	return n
}

// podPort is a target of a Service port: a number, or a name with its protocol.
type podPort struct {
	target   intstr.IntOrString
	protocol corev1.Protocol
}

func podPortOf(target intstr.IntOrString, protocol corev1.Protocol) podPort {
	if target.Type == intstr.Int {
		return podPort{target: target}
	}
	return podPort{target, cmp.Or(protocol, corev1.ProtocolTCP)}
}

func declaredPorts(pods *corev1.PodTemplateSpec) sets.Set[podPort] {
	declared := sets.Set[podPort]{}
	for _, container := range slices.Concat(pods.Spec.Containers, pods.Spec.InitContainers) {
		for _, port := range container.Ports {
			declared.Insert(podPortOf(intstr.FromInt32(port.ContainerPort), ""), podPortOf(intstr.FromString(port.Name), port.Protocol))
		}
	}
	return declared
}

func targetOf(port corev1.ServicePort) intstr.IntOrString {
	if port.TargetPort.Type == intstr.String {
		return port.TargetPort
	}
	return intstr.FromInt32(cmp.Or(port.TargetPort.IntVal, port.Port))
}

package endpoints

import (
	"cmp"
	"maps"

	appsv1 "k8s.io/api/apps/v1"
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
func reachedPorts(service *corev1.ServiceSpec, pods *corev1.PodTemplateSpec, listens func(podPort) bool) map[servicePort]bool {
	selects := labels.SelectorFromSet(service.Selector).Matches(labels.Set(pods.Labels))
	declared, reached := declaredPorts(pods), map[servicePort]bool{}
	for _, port := range service.Ports {
		to := podPortOf(targetOf(port), port.Protocol)
		isAssumed := to.target.Type == intstr.Int && listens(to)
		hasTarget := isAssumed || declared.Has(to)
		reached[keyOf(port)] = selects && hasTarget
	}
	return reached
}

func anyPort(podPort) bool { return true }

func count(reached map[servicePort]bool) (n int) {
	for _, reaches := range reached {
		if reaches {
			n++
		}
	}
	return n
}

// podPort is a target of a Service port: a number or a name, with its protocol.
type podPort struct {
	target   intstr.IntOrString
	protocol corev1.Protocol
}

func podPortOf(target intstr.IntOrString, protocol corev1.Protocol) podPort {
	return podPort{target, cmp.Or(protocol, corev1.ProtocolTCP)}
}

// inAnyProtocol returns the key under which a portSet has a target, whatever its protocol.
func (p podPort) inAnyProtocol() podPort { return podPort{target: p.target} }

// portSet has the names and numbers of the ports that pods declare.
type portSet = sets.Set[podPort]

func declaredPorts(pods *corev1.PodTemplateSpec) portSet { return PodsOf(pods).declared() }

func (p *Pods) declared() portSet {
	declared := portSet{}
	for _, port := range p.ports {
		number := podPortOf(intstr.FromInt32(port.ContainerPort), port.Protocol)
		declared.Insert(number, number.inAnyProtocol(), podPortOf(intstr.FromString(port.Name), port.Protocol))
	}
	return declared
}

// isDropped reports whether a target is declared before a change of the pods, but not after it. A number that is declared
// only with another protocol counts too, because manifests often omit the protocol of a UDP port.
func isDropped(target podPort, before, after portSet) bool {
	if !before.Has(target) {
		target = target.inAnyProtocol()
	}
	return before.Has(target) && !after.Has(target)
}

// LosesPods reports whether fewer ports of a Service reach the pods of one template than those of an earlier one.
func LosesPods(service *corev1.ServiceSpec, before, after *corev1.PodTemplateSpec) bool {
	stillListens := func(target podPort) bool { return !isDropped(target, declaredPorts(before), declaredPorts(after)) }
	return count(reachedPorts(service, after, stillListens)) < count(reachedPorts(service, before, anyPort))
}

func targetOf(port corev1.ServicePort) intstr.IntOrString {
	if port.TargetPort.Type == intstr.String {
		return port.TargetPort
	}
	return intstr.FromInt32(cmp.Or(port.TargetPort.IntVal, port.Port))
}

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

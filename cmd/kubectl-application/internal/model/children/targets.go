package children

import (
	"cmp"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/reach"
)

// Releases are the pod templates of a Deployment.
type Releases struct {
	Current *corev1.PodTemplateSpec
	Earlier []*corev1.PodTemplateSpec
	// IsIncomplete is set if there were other earlier templates, which are unknown.
	IsIncomplete bool
}

// StaleTargets returns a warning for each port of a desired Service that spec.service points at a number which a release
// has removed from the pods. Such a port keeps its endpoints, so Kubernetes and the condition Reachable report no fault.
//
// A program may listen on a number that it has never declared, so only a removed number counts. If the releases are
// incomplete, a number that overrides the target of one of the spec's ports is assumed to be a removed one.
func (c *Child) StaleTargets(releases Releases) (warnings []string) {
	service := &corev1.Service{}
	if c.Intent == nil || c.App.Spec.Service == nil ||
		runtime.DefaultUnstructuredConverter.FromUnstructured(c.Intent.Object().Object, service) != nil || !reach.Selects(&service.Spec, releases.Current) {
		return nil
	}
	own := c.App.Ports()
	for _, port := range service.Spec.Ports {
		number, protocol := cmp.Or(port.TargetPort.IntVal, port.Port), cmp.Or(port.Protocol, corev1.ProtocolTCP)
		n := c.SpecPort(port)
		if port.TargetPort.Type == intstr.String || n >= 0 && own[n].Port == number || len(warnings) == maxProblems {
			continue
		}
		if !releases.hasRemoved(number, protocol) && (!releases.IsIncomplete || n < 0 || declares(releases.Current, number, "")) {
			continue
		}
		remedy := "correct or remove its entry in spec.service.spec.ports"
		if n >= 0 {
			remedy = fmt.Sprintf("remove its targetPort from spec.service.spec.ports, so that it follows the container's port %d", own[n].Port)
		}
		warnings = append(warnings, fmt.Sprintf("Port %d of service/%s targets %s port %d, which the pods of this release do not declare: %s. "+
			"If the program still listens there, add the port to spec.additionalPorts", port.Port, service.Name, protocol, number, remedy))
	}
	return warnings
}

// SpecPort returns the index in c.App.Ports() of the port from which a port of the Service is generated, or -1.
func (c *Child) SpecPort(port corev1.ServicePort) int {
	return slices.IndexFunc(c.App.Ports(), func(p v1alpha1.Port) bool {
		return p.ServicePort != nil && *p.ServicePort == port.Port && p.Protocol == cmp.Or(port.Protocol, corev1.ProtocolTCP)
	})
}

// hasRemoved reports whether only earlier pods declare a port. If none declares its protocol, the number alone decides,
// because manifests often omit the protocol of a UDP port.
func (r Releases) hasRemoved(number int32, protocol corev1.Protocol) bool {
	hadPort := func(pods *corev1.PodTemplateSpec) bool { return declares(pods, number, protocol) }
	if !slices.ContainsFunc(r.Earlier, hadPort) {
		protocol = ""
	}
	return slices.ContainsFunc(r.Earlier, hadPort) && !declares(r.Current, number, protocol)
}

// declares reports whether a container has a port. An empty protocol matches every protocol.
func declares(pods *corev1.PodTemplateSpec, number int32, protocol corev1.Protocol) bool {
	for _, containers := range [][]corev1.Container{pods.Spec.Containers, pods.Spec.InitContainers} {
		for i := range containers {
			if slices.ContainsFunc(containers[i].Ports, func(p corev1.ContainerPort) bool {
				return p.ContainerPort == number && (protocol == "" || protocol == cmp.Or(p.Protocol, corev1.ProtocolTCP))
			}) {
				return true
			}
		}
	}
	return false
}

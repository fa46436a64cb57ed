package children

import (
	"cmp"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/traffic"
	"mycompany.io/application-operator/controllers/childplan/endpoints"
)

// Releases are the pod templates of a Deployment.
type Releases struct {
	Current *corev1.PodTemplateSpec
	Earlier []*corev1.PodTemplateSpec
	// IsIncomplete is set if there were earlier templates, and none of them is known.
	IsIncomplete bool
}

// Services is the result of listing the Services of a namespace. The zero value means that they were not needed.
type Services struct {
	Items []corev1.Service
	Err   error
}

// StaleReference is a warning about a reference to a container port that a release has removed.
type StaleReference struct {
	Message string
	// Service names the Service to edit. It is empty if the reference is in the Application's spec, or if IsUnchecked is set.
	Service string
	// IsUnchecked is set if the warning only says that the Services could not be listed.
	IsUnchecked bool
}

// HasRemovedPort reports whether the current pods lack the number or the name of an earlier port. Only then are the Services of the
// namespace needed.
func (r Releases) HasRemovedPort() bool {
	return slices.ContainsFunc(r.Earlier, func(pods *corev1.PodTemplateSpec) bool {
		return slices.ContainsFunc(traffic.DeclaredPorts(pods), func(p corev1.ContainerPort) bool {
			return r.hasRemoved(traffic.PortReference{Target: intstr.FromInt32(p.ContainerPort), Protocol: p.Protocol}) ||
				r.hasRemoved(traffic.PortReference{Target: intstr.FromString(p.Name), Protocol: p.Protocol})
		})
	})
}

// hasRemoved reports whether only earlier pods declare a port. A program may listen on a number that it has never declared, so
// only a removed one is known to be wrong.
func (r Releases) hasRemoved(port traffic.PortReference) bool {
	port = port.Among(r.Earlier...)
	return slices.ContainsFunc(r.Earlier, port.IsDeclaredBy) && !port.IsDeclaredBy(r.Current)
}

// StaleReferences returns a warning for each probe, hook and port of a Service that still refers to a removed container port.
// The Application's own Service may be nil. A Service keeps its endpoints for a number, so Kubernetes and the condition Reachable
// report no fault.
func (r Releases) StaleReferences(own *Child, all Services) []StaleReference {
	stale, ownName := r.staleHandlers(), ""
	if own != nil && own.Intent != nil {
		stale, ownName = append(stale, own.staleTargets(r)...), own.Object.Name(own.App)
	}
	for i := range all.Items {
		service := &all.Items[i]
		if service.Name == ownName || !endpoints.Selects(&service.Spec, r.Current) {
			continue
		}
		if own != nil && own.App.Spec.Expose == "" && metav1.IsControlledBy(service, own.App) {
			continue // the operator deletes this Service
		}
		for _, port := range service.Spec.Ports {
			if r.hasRemoved(traffic.ReferenceOf(port)) {
				stale = append(stale, staleTarget(service.Name, port, ""))
			}
		}
	}
	if more := len(stale) - maxStale; more > 0 {
		stale = stale[:maxStale]
		stale[maxStale-1].Message += fmt.Sprintf(". Further references to removed ports: %d", more)
	}
	if all.Err != nil {
		stale = append(stale, StaleReference{
			IsUnchecked: true, Message: fmt.Sprintf("A container port was removed, and other Services may still target it. They were not checked: %v", all.Err),
		})
	}
	return stale
}

// maxStale limits how many references the warnings name.
const maxStale = 10

// staleHandlers returns the probes and hooks that use a removed number. Check reports the names that a container lacks.
func (r Releases) staleHandlers() (stale []StaleReference) {
	for _, c := range slices.Concat(r.Current.Spec.Containers, r.Current.Spec.InitContainers) {
		hooks := ptr.Deref(c.Lifecycle, corev1.Lifecycle{})
		for _, handler := range []struct {
			name string
			port intstr.IntOrString
		}{
			{"startupProbe", probedPort(c.StartupProbe)}, {"readinessProbe", probedPort(c.ReadinessProbe)}, {"livenessProbe", probedPort(c.LivenessProbe)},
			{"postStart hook", hookPort(hooks.PostStart)}, {"preStop hook", hookPort(hooks.PreStop)},
		} {
			if handler.port.IntVal != 0 && r.hasRemoved(traffic.PortReference{Target: handler.port}) {
				stale = append(stale, StaleReference{Message: fmt.Sprintf("The %s of container %s uses port %d, which the pods of this release do not declare: "+
					"write the new number or, except in a gRPC probe, the port's name. %s", handler.name, c.Name, handler.port.IntVal, stillListens)})
			}
		}
	}
	return stale
}

const stillListens = "If the program still listens there, add the port to spec.additionalPorts"

// probedPort returns the port of the pod that a probe uses, or the zero value.
func probedPort(probe *corev1.Probe) intstr.IntOrString {
	switch {
	case probe == nil:
		return intstr.IntOrString{}
	case probe.GRPC != nil:
		return intstr.FromInt32(probe.GRPC.Port)
	}
	return hookPort(&corev1.LifecycleHandler{HTTPGet: probe.HTTPGet, TCPSocket: probe.TCPSocket})
}

// hookPort is like probedPort for a hook.
func hookPort(hook *corev1.LifecycleHandler) intstr.IntOrString {
	switch {
	case hook == nil:
	case hook.HTTPGet != nil:
		return hook.HTTPGet.Port
	case hook.TCPSocket != nil:
		return hook.TCPSocket.Port
	}
	return intstr.IntOrString{}
}

// staleTargets returns the ports of the Application's own Service that target a removed number. The condition Reachable covers
// the names. If the releases are incomplete, a number that overrides the target of one of the spec's ports is assumed to be a
// removed one.
func (c *Child) staleTargets(releases Releases) (stale []StaleReference) {
	mayOverrideTarget := releases.IsIncomplete && c.App.Spec.Service != nil
	if !releases.HasRemovedPort() && !mayOverrideTarget {
		return nil
	}
	desired, next, err := c.Services()
	if err != nil || !endpoints.Selects(&next.Spec, releases.Current) {
		return nil
	}
	own := c.App.Ports()
	for _, port := range next.Spec.Ports {
		target, n := traffic.ReferenceOf(port), c.SpecPort(port)
		targetsOwnPort := n >= 0 && own[n].Port == target.Target.IntVal
		if !target.IsNumber() || targetsOwnPort {
			continue
		}
		isAssumed := releases.IsIncomplete && n >= 0 && !target.Among().IsDeclaredBy(releases.Current)
		if !isAssumed && !releases.hasRemoved(target) {
			continue
		}
		remedy := "correct or remove its entry in spec.service.spec.ports"
		if !slices.ContainsFunc(desired.Spec.Ports, func(p corev1.ServicePort) bool { return p.Port == port.Port && traffic.ReferenceOf(p) == target }) {
			remedy = "" // another manager has set the target
		} else if n >= 0 {
			remedy = fmt.Sprintf("remove its targetPort from spec.service.spec.ports, so that it follows the container's port %d", own[n].Port)
		}
		stale = append(stale, staleTarget(next.Name, port, remedy))
	}
	return stale
}

// staleTarget describes a port of a Service. An empty remedy means that the Service itself must be edited.
func staleTarget(service string, port corev1.ServicePort, remedy string) (stale StaleReference) {
	if remedy == "" {
		stale.Service, remedy = service, "correct its targetPort in that Service"
	}
	target := traffic.ReferenceOf(port)
	stale.Message = fmt.Sprintf("Port %d of service/%s targets %s port %s, which the pods of this release do not declare: %s",
		port.Port, service, target.Protocol, target.Target.String(), remedy)
	if target.IsNumber() { // a renamed port keeps its number, for which the CRD allows no second entry
		stale.Message += ". " + stillListens
	}
	return stale
}

// Services returns a wanted Service as the spec describes it, and as it is once the rollout has ended, with the fields of other managers.
func (c *Child) Services() (desired, next *corev1.Service, err error) {
	merged, err := c.Merged()
	if err != nil {
		return nil, nil, err
	}
	desired, next = &corev1.Service{}, &corev1.Service{}
	converter := runtime.DefaultUnstructuredConverter
	return desired, next, cmp.Or(converter.FromUnstructured(c.Intent.Object().Object, desired), converter.FromUnstructured(merged.Object, next))
}

// SpecPort returns the index in c.App.Ports() of the port from which a port of the Service is generated, or -1.
func (c *Child) SpecPort(port corev1.ServicePort) int {
	return slices.IndexFunc(c.App.Ports(), func(p v1alpha1.Port) bool {
		return p.ServicePort != nil && *p.ServicePort == port.Port && p.Protocol == cmp.Or(port.Protocol, corev1.ProtocolTCP)
	})
}

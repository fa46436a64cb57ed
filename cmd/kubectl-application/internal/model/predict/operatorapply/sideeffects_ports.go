package operatorapply

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/traffic"
)

// ChangedPort is a port of the Service before and after an edit.
type ChangedPort struct {
	Before, After corev1.ServicePort
	// SpecPort is the index in the Application's Ports of the port from which After is generated, or -1.
	SpecPort int
	// ContainerPortName is the name, if any, of the port in the old pods that Before reaches.
	ContainerPortName string
}

// changedPorts returns the ports of the Service whose number changes, and those whose new target does not reach the old pods
// although the old or the new one is a number. The outcome is that of the Service.
func (o *Outcome) changedPorts(oldPods, newPods *corev1.PodTemplateSpec) (moved, retargeted []ChangedPort, err error) {
	before, err := typed[corev1.Service](o.Before)
	if err != nil || before == nil || o.After == nil || o.Child.Intent == nil || o.Effect == LeftAlone {
		return nil, nil, err
	}
	_, next, err := o.Child.Services() // o.After may still have the targets for the old pods
	if err != nil {
		return nil, nil, err
	}
	for _, port := range next.Spec.Ports {
		change := ChangedPort{After: port, SpecPort: o.Child.SpecPort(port)}
		isMain := change.SpecPort == 0 && o.Child.App.Spec.Port != nil
		n := predecessor(before.Spec.Ports, next.Spec.Ports, port, isMain)
		if n < 0 {
			continue
		}
		change.Before = before.Spec.Ports[n]
		was, is := traffic.ReferenceOf(change.Before), traffic.ReferenceOf(port)
		reached, _ := was.In(oldPods)
		change.ContainerPortName = reached.Name
		if change.Before.Port != port.Port {
			moved = append(moved, change)
		}
		destination, _ := is.In(newPods) // if it has the old number, the operator keeps that target until the rollout has ended
		usesNumber := was.IsNumber() || is.IsNumber()
		if was != is && usesNumber && !is.IsDeclaredBy(oldPods) && !was.Reaches(destination) {
			retargeted = append(retargeted, change)
		}
	}
	return moved, retargeted, nil
}

// predecessor returns the index of the port that a port of the Service replaces, or -1. That is the port with its number, or else
// the one with its name if that number disappears. The port that is generated from spec.port may change both: it then succeeds the
// only port that has disappeared.
func predecessor(before, after []corev1.ServicePort, port corev1.ServicePort, isMain bool) int {
	indexOf := func(ports []corev1.ServicePort, port corev1.ServicePort) int {
		return slices.IndexFunc(ports, func(p corev1.ServicePort) bool {
			return p.Port == port.Port && traffic.ReferenceOf(p).Protocol == traffic.ReferenceOf(port).Protocol
		})
	}
	if n := indexOf(before, port); n >= 0 {
		return n
	}
	var gone []int
	for n, old := range before {
		switch isGone := indexOf(after, old) < 0; {
		case old.Name == port.Name && isGone && traffic.ReferenceOf(old).Protocol == traffic.ReferenceOf(port).Protocol:
			return n
		case old.Name == port.Name:
			return -1
		case isGone && !slices.ContainsFunc(after, func(p corev1.ServicePort) bool { return p.Name == old.Name }):
			gone = append(gone, n)
		}
	}
	if isMain && len(gone) == 1 && traffic.ReferenceOf(before[gone[0]]).Protocol == traffic.ReferenceOf(port).Protocol {
		return gone[0]
	}
	return -1
}

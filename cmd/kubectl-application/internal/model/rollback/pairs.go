package rollback

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/printable"
)

// containerPort is a port of a container. The name may be empty.
type containerPort struct {
	number   int64
	protocol corev1.Protocol
	name     string
}

// String returns the port for a message.
func (p containerPort) String() string {
	if p.name == "" {
		return fmt.Sprintf("%d/%s", p.number, p.protocol)
	}
	return fmt.Sprintf("%s (%d/%s)", printable.Text(p.name), p.number, p.protocol)
}

func (p containerPort) hasKeyOf(other containerPort) bool {
	return p.number == other.number && p.protocol == other.protocol
}

// portsIn returns the items of a container's list of ports.
func portsIn(list any) (ports []containerPort) {
	for _, item := range itemsOf(list) {
		port := containerPort{protocol: corev1.ProtocolTCP}
		port.number, _ = fieldsOf(item)["containerPort"].(int64)
		port.name, _ = fieldsOf(item)["name"].(string)
		if protocol, isSet := fieldsOf(item)["protocol"].(string); isSet {
			port.protocol = corev1.Protocol(protocol)
		}
		ports = append(ports, port)
	}
	return ports
}

// role is a port of the main container under the current spec.
type role struct {
	containerPort
	// position is its index in the container.
	position int
	// short is the port according to the short fields, or nil if only spec.deployment has it.
	short *v1alpha1.Port
	// entry is its index in spec.additionalPorts, or -1.
	entry int
	// restoredEntry is that index after the rollback.
	restoredEntry int
}

func (r *role) isMain() bool { return r.short != nil && r.entry < 0 }

// wasExposing reports whether the role's port in the Service belongs to a port of a revision, because it has kept that port's
// name or number, or still targets it. live may be nil.
func (r *role) wasExposing(old containerPort, live *corev1.Service) bool {
	if r.short == nil || r.short.ServicePort == nil || r.protocol != old.protocol {
		return false
	}
	isOld := func(name string, number int32) bool {
		hasOldName := name != "" && name == old.name
		return hasOldName || int64(number) == old.number
	}
	if isOld(*r.short.ServicePortName, *r.short.ServicePort) {
		return true
	}
	return live != nil && slices.ContainsFunc(live.Spec.Ports, func(p corev1.ServicePort) bool {
		return p.Port == *r.short.ServicePort && p.Protocol == r.protocol && isOld(p.TargetPort.StrVal, p.TargetPort.IntVal)
	})
}

// rolesOf returns the ports that the operator builds for an Application, with their places in the spec.
func rolesOf(app *v1alpha1.Application, built []containerPort) []*role {
	short, roles := app.Ports(), make([]*role, len(built))
	for i, port := range built {
		roles[i] = &role{containerPort: port, position: i, entry: -1}
		if n := slices.IndexFunc(short, func(p v1alpha1.Port) bool { return int64(p.Port) == port.number && p.Protocol == port.protocol }); n >= 0 {
			roles[i].short = &short[n]
			roles[i].entry = n - len(short) + len(app.Spec.AdditionalPorts)
		}
	}
	return roles
}

// successors returns, for each port of a revision, the current port that has taken over its role, or nil. The rules are ordered by
// the strength of their evidence, so spec.port never gets a port that the spec still has for another purpose, such as metrics.
func successors(app *v1alpha1.Application, live *corev1.Service, roles []*role, old []containerPort) []*role {
	paired := make([]*role, len(old))
	isPaired := map[*role]bool{}
	for _, fits := range []func(r *role, n int) bool{
		func(r *role, n int) bool { return r.containerPort == old[n] },
		func(r *role, n int) bool {
			isRouted := r.isMain() && app.Spec.Route != nil // a route needs TCP
			if isRouted && r.protocol != old[n].protocol {
				return false
			}
			return r.name != "" && r.name == old[n].name
		},
		func(r *role, n int) bool { return r.isMain() && r.hasKeyOf(old[n]) },
		func(r *role, n int) bool { return r.isMain() && n == 0 && r.protocol == old[n].protocol },
		func(r *role, n int) bool { return r.hasKeyOf(old[n]) },
		func(r *role, n int) bool { return r.wasExposing(old[n], live) },
		func(r *role, n int) bool {
			return r.name == "" && old[n].name == "" && r.position == n && r.protocol == old[n].protocol
		},
		func(r *role, n int) bool { return r.isMain() && r.protocol == old[n].protocol },
	} {
		for _, r := range roles {
			for n := 0; n < len(old) && !isPaired[r]; n++ {
				if paired[n] == nil && fits(r, n) {
					paired[n], isPaired[r] = r, true
				}
			}
		}
	}
	return paired
}

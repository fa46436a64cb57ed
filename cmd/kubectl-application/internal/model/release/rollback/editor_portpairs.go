package rollback

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ssa/printable"
)

// A revision has only container ports. The spec also has their settings for the Service, such as servicePort, and those must stay
// with the right port. So a rollback pairs each port of the revision with the current port that has the same purpose:
//
//	revision       current        place in the spec    rule
//	metrics=9100   metrics=9100   additionalPorts[1]   isIdentical
//	grpc=9000      grpc=9001      additionalPorts[0]   hasSameName
//	web=80         http=8080      port                 isMainWithSameProtocol
//	debug=6060     none

// containerPort is a port of a container. The name may be empty.
type containerPort struct {
	number   int64
	protocol corev1.Protocol
	name     string
}

func (p containerPort) String() string {
	if p.name == "" {
		return fmt.Sprintf("%d/%s", p.number, p.protocol)
	}
	return fmt.Sprintf("%s (%d/%s)", printable.Text(p.name), p.number, p.protocol)
}

func (p containerPort) hasNumberAndProtocolOf(other containerPort) bool {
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

// currentPort is a port of the main container under the current spec.
type currentPort struct {
	containerPort
	// position is its index in the container.
	position int
	// short is the port according to the short fields, or nil if only spec.deployment has it.
	short *v1alpha1.Port
	// additionalIndex is its index in spec.additionalPorts, or notAdditional.
	additionalIndex int
	// restoredIndex is that index after the rollback.
	restoredIndex int
}

// notAdditional is the additionalIndex of spec.port, and of a port that only spec.deployment has.
const notAdditional = -1

// isMain reports whether the port is spec.port.
func (c *currentPort) isMain() bool { return c.short != nil && c.additionalIndex == notAdditional }

// wasExposing reports whether this port's entry in the Service belongs to a port of a revision, because it has kept that port's
// name or number, or still targets it. live may be nil.
func (c *currentPort) wasExposing(ofRevision containerPort, live *corev1.Service) bool {
	if c.short == nil || c.short.ServicePort == nil || c.protocol != ofRevision.protocol {
		return false
	}
	isOfRevision := func(name string, number int32) bool {
		hasFormerName := name != "" && name == ofRevision.name
		return hasFormerName || int64(number) == ofRevision.number
	}
	if isOfRevision(*c.short.ServicePortName, *c.short.ServicePort) {
		return true
	}
	return live != nil && slices.ContainsFunc(live.Spec.Ports, func(p corev1.ServicePort) bool {
		return p.Port == *c.short.ServicePort && p.Protocol == c.protocol && isOfRevision(p.TargetPort.StrVal, p.TargetPort.IntVal)
	})
}

// currentPortsOf returns the ports that the operator builds for an Application, with their places in the spec.
func currentPortsOf(app *v1alpha1.Application, built []containerPort) []*currentPort {
	short := app.Ports() // spec.port, if it is set, and then spec.additionalPorts
	firstAdditional := len(short) - len(app.Spec.AdditionalPorts)
	currentPorts := make([]*currentPort, len(built))
	for i, port := range built {
		currentPorts[i] = &currentPort{containerPort: port, position: i, additionalIndex: notAdditional}
		if n := slices.IndexFunc(short, func(p v1alpha1.Port) bool { return int64(p.Port) == port.number && p.Protocol == port.protocol }); n >= 0 {
			currentPorts[i].short = &short[n]
			if n >= firstAdditional {
				currentPorts[i].additionalIndex = n - firstAdditional
			}
		}
	}
	return currentPorts
}

// successors returns, for each port of a revision, the current port that has taken over its role, or nil. The rules are ordered by
// the strength of their evidence, so spec.port never gets a port that the spec still has for another purpose, such as metrics.
func successors(app *v1alpha1.Application, live *corev1.Service, currentPorts []*currentPort, ofRevision []containerPort) []*currentPort {
	// Each rule compares a current port with port n of the revision.
	isIdentical := func(c *currentPort, n int) bool { return c.containerPort == ofRevision[n] }
	// The port has kept its name, as when grpc=9000 has become grpc=9001.
	hasSameName := func(c *currentPort, n int) bool {
		isRouted := c.isMain() && app.Spec.Route != nil // a route needs TCP
		if isRouted && c.protocol != ofRevision[n].protocol {
			return false
		}
		return c.name != "" && c.name == ofRevision[n].name
	}
	// The port has kept its number and protocol, as when web=80 has become http=80.
	hasSameNumber := func(c *currentPort, n int) bool { return c.hasNumberAndProtocolOf(ofRevision[n]) }
	isMainWithSameNumber := func(c *currentPort, n int) bool { return c.isMain() && hasSameNumber(c, n) }
	// spec.port can replace any port with the same protocol. It most likely replaces the first port of the container.
	isMainWithSameProtocol := func(c *currentPort, n int) bool { return c.isMain() && c.protocol == ofRevision[n].protocol }
	isMainAndWasFirst := func(c *currentPort, n int) bool { return n == 0 && isMainWithSameProtocol(c, n) }
	// The Service's port still has or targets the former name or number, as when grpc=9000 has become api=9001 with servicePort 9000.
	hasSameServicePort := func(c *currentPort, n int) bool { return c.wasExposing(ofRevision[n], live) }
	// An unnamed port has kept its position and protocol.
	isUnnamedAtSamePosition := func(c *currentPort, n int) bool {
		return c.name == "" && ofRevision[n].name == "" && c.position == n && c.protocol == ofRevision[n].protocol
	}

	// Each rule pairs only the ports that the earlier rules have left.
	paired := make([]*currentPort, len(ofRevision))
	isPaired := map[*currentPort]bool{}
	for _, fits := range []func(c *currentPort, n int) bool{
		isIdentical,
		hasSameName,
		isMainWithSameNumber,
		isMainAndWasFirst,
		hasSameNumber,
		hasSameServicePort,
		isUnnamedAtSamePosition,
		isMainWithSameProtocol,
	} {
		for _, c := range currentPorts {
			for n := 0; n < len(ofRevision) && !isPaired[c]; n++ {
				if paired[n] == nil && fits(c, n) {
					paired[n], isPaired[c] = c, true
				}
			}
		}
	}
	return paired
}

// Package portedits generates seeded sequences of edits that can disconnect a Service from its pods. The property test of
// package endpoints runs many of them against a model, and the e2e suite runs a sample against real EndpointSlices.
package portedits

import (
	"cmp"
	"fmt"
	"math/rand/v2"
)

// Foreign is the name of the port that another manager adds to the Service.
const Foreign = "legacy"

// State is an Application's spec, and the changes of other managers to its children.
type State struct {
	Port     int
	PortName string
	// NoServicePort omits spec.servicePort, so that the Service's port changes with Port.
	NoServicePort bool
	// Version is a label of the pods and of the Service's selector, or empty.
	Version  string
	Replicas int
	Image    string
	// Paused is set while another manager pauses the rollout. Conflicting is set while another manager has changed the
	// Service's type, which causes a conflict.
	Paused, Conflicting bool
	// ForeignTarget is the target of the port Foreign, or empty if there is none.
	ForeignTarget string
	// Second is an entry of spec.additionalPorts, unless its number is 0. Protocol is that of the main port, or empty.
	Second   Port
	Protocol string
	// ByNumber is spec.targetPortsByNumber.
	ByNumber bool
}

// Port is a further port of the container. The Service has it under the name Second and the number 80 or 90.
type Port struct {
	Number         int
	Name, Protocol string
}

// Second is the name of State.Second in the Service.
const Second = "second"

// The values of State.Image. Pods with the image Broken never become ready.
const (
	Good   = "registry.example/web:1"
	Broken = "registry.example/does-not-exist:2"
)

// Spec returns the fields of the spec in YAML's flow style. A pod takes a second to become available.
func (s State) Spec() string {
	labels, service := "{}", ""
	if s.Version != "" {
		labels = "{version: " + s.Version + "}"
		service = ", service: {spec: {selector: {app: web, owner: application-operator, version: " + s.Version + "}}}"
	}
	if !s.NoServicePort {
		service += ", servicePort: 80"
	}
	if s.Protocol != "" {
		service += ", protocol: " + s.Protocol
	}
	if s.ByNumber {
		service += ", targetPortsByNumber: true"
	}
	if p := s.Second; p.Number != 0 {
		servicePort := 90
		if p.Protocol != cmp.Or(s.Protocol, "TCP") {
			servicePort = 80
		}
		service += fmt.Sprintf(", servicePortName: main, additionalPorts: [{name: '%s', port: %d, protocol: %s, servicePort: %d, servicePortName: %s}]",
			p.Name, p.Number, p.Protocol, servicePort, Second)
	}
	return fmt.Sprintf("image: '%s', replicas: %d, port: %d, portName: '%s', expose: ClusterIP, "+
		"deployment: {spec: {minReadySeconds: 1, template: {metadata: {labels: %s}}}}%s", s.Image, s.Replicas, s.Port, s.PortName, labels, service)
}

// History returns an initial state, one state per edit, and a final state in which nothing blocks the rollout.
func History(seed uint64, edits, minReplicas int) []State {
	random := rand.New(rand.NewPCG(seed, 0))
	sometimes := func(n int) bool { return random.IntN(n) == 0 }
	names, versions := []string{"app", "http", ""}, []string{"", "v1", "v2"}
	s := State{Port: 8080, PortName: names[random.IntN(3)], Version: versions[random.IntN(3)], Replicas: minReplicas + random.IntN(2), Image: Good}
	if s.PortName != "" && sometimes(3) {
		s.ForeignTarget = []string{s.PortName, "8080"}[random.IntN(2)]
	}
	history := []State{s}
	for range edits {
		if sometimes(2) {
			s.PortName = names[random.IntN(3)]
		}
		if sometimes(3) {
			s.Port = 8080 + random.IntN(3)
		}
		if sometimes(4) {
			s.Version = versions[random.IntN(3)]
		}
		if sometimes(4) {
			s.Replicas = minReplicas + random.IntN(3)
		}
		if s.Image = Good; sometimes(3) {
			s.Image = Broken
		}
		if s.Paused, s.Conflicting = sometimes(4), sometimes(8); sometimes(6) {
			s.ForeignTarget = ""
		}
		history = append(history, s)
	}
	s.Image, s.Paused, s.Conflicting, s.ForeignTarget = Good, false, false, ""
	return append(history, s)
}

// TwoPorts is like History, but adds a second port that changes its number and name too. It may share its number with the
// main port under another protocol, and take over the number that the main port has just left.
func TwoPorts(seed uint64, edits, minReplicas int) []State {
	random := rand.New(rand.NewPCG(seed, 2))
	names, protocols := []string{"grpc", "admin", ""}, []string{"TCP", "UDP"}
	protocol, byNumber := protocols[random.IntN(2)], random.IntN(3) == 0
	second := Port{Number: 8080 + random.IntN(4), Name: names[random.IntN(3)], Protocol: protocols[random.IntN(2)]}
	history := History(seed, edits, minReplicas)
	for n := range history {
		s := &history[n]
		if random.IntN(2) == 0 {
			second.Name = names[random.IntN(3)]
		}
		if random.IntN(3) == 0 {
			second.Number = 8080 + random.IntN(4)
		}
		if second.Number == s.Port && second.Protocol == protocol {
			second.Number = 8083
		}
		if random.IntN(6) == 0 {
			byNumber = !byNumber
		}
		if protocol != "TCP" { // the port Foreign uses TCP
			s.ForeignTarget = ""
		}
		s.Second, s.Protocol, s.ByNumber = second, protocol, byNumber
	}
	return history
}

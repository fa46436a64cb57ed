package child

import (
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/test/fixture"
)

// leadsToNamed tells whether a Service leads to the ports of that name and protocol.
func leadsToNamed(pods *corev1.PodTemplateSpec, name string, protocol corev1.Protocol, ports int) map[string]bool {
	service := &corev1.ServiceSpec{}
	for n := range ports {
		service.Ports = append(service.Ports, corev1.ServicePort{Port: int32(n + 1), TargetPort: intstr.FromString(name), Protocol: protocol})
	}
	return leadsTo(service, pods, func(int32) bool { return false })
}

// TestLeadsToByProtocol: a Service finds a port by its name and protocol.
func TestLeadsToByProtocol(t *testing.T) {
	pods := &corev1.PodTemplateSpec{Spec: corev1.PodSpec{Containers: []corev1.Container{{Ports: []corev1.ContainerPort{{Name: "app", ContainerPort: 8443}}}}}}
	for protocol, want := range map[corev1.Protocol]bool{"": true, corev1.ProtocolTCP: true, corev1.ProtocolUDP: false} {
		if got := count(leadsToNamed(pods, "app", protocol, 1)) == 1; got != want {
			t.Errorf("%q: %t", protocol, got)
		}
	}
}

// TestLeadsToOfMany: however many ports and containers there are, the containers are gone through once.
func TestLeadsToOfMany(t *testing.T) {
	fixture.ExpectLinear(t, 200, func(size int) func() map[string]bool {
		pods := &corev1.PodTemplateSpec{}
		for n := range size {
			pods.Spec.Containers = append(pods.Spec.Containers, corev1.Container{Name: fmt.Sprint("c", n)})
		}
		return func() map[string]bool { return leadsToNamed(pods, "none", "", size) }
	})
}

// TestServiceWaitsForUnseenPods: while nobody knows which ports the pods have, the Service keeps leading where it does.
func TestServiceWaitsForUnseenPods(t *testing.T) {
	for _, live := range []client.Object{nil, &corev1.Service{}} {
		waits, err := wouldCutOff(&outcome.Result{Live: live}, &outcome.Result{Unseen: true}, nil)
		if err != nil || waits != (live != nil) {
			t.Errorf("Service %v: %t, %v", live, waits, err)
		}
	}
}

// TestLeadsToByNumber: pods may listen on a port that they do not declare, but a name has to be declared.
func TestLeadsToByNumber(t *testing.T) {
	for target, want := range map[string]int{"80": 1, "81": 0, "http": 0} {
		service := &corev1.ServiceSpec{Ports: []corev1.ServicePort{{Port: 1, TargetPort: intstr.Parse(target)}}}
		if got := count(leadsTo(service, &corev1.PodTemplateSpec{}, func(number int32) bool { return number != 81 })); got != want {
			t.Errorf("target %s: %d ports lead to the pods, want %d", target, got, want)
		}
	}
}

func TestNothingWaitsWithoutPods(t *testing.T) {
	if waits, err := wouldCutOff(&outcome.Result{Live: fixture.Service()}, nil, nil); waits || err != nil {
		t.Errorf("%t, %v", waits, err)
	}
}

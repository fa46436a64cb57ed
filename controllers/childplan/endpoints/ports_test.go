package endpoints

import (
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/test/support/fixture"
)

// reachedByName calls reachedPorts for a Service with the given number of ports, which all target one name and protocol.
func reachedByName(pods *corev1.PodTemplateSpec, name string, protocol corev1.Protocol, ports int) map[servicePort]bool {
	service := &corev1.ServiceSpec{}
	for n := range ports {
		service.Ports = append(service.Ports, corev1.ServicePort{Port: int32(n + 1), TargetPort: intstr.FromString(name), Protocol: protocol})
	}
	return reachedPorts(service, pods, func(podPort) bool { return false })
}

// A Service resolves a named target by both name and protocol.
func TestNamedTargetPortIsResolvedByNameAndProtocol(t *testing.T) {
	pods := &corev1.PodTemplateSpec{Spec: corev1.PodSpec{Containers: []corev1.Container{{Ports: []corev1.ContainerPort{{Name: "app", ContainerPort: 8443}}}}}}
	for protocol, want := range map[corev1.Protocol]bool{"": true, corev1.ProtocolTCP: true, corev1.ProtocolUDP: false} {
		if got := count(reachedByName(pods, "app", protocol, 1)) == 1; got != want {
			t.Errorf("%q: %t", protocol, got)
		}
	}
}

// reachedPorts must iterate over the containers only once, however many ports the Service has.
func TestReachedPortsIsLinear(t *testing.T) {
	fixture.ExpectLinear(t, 200, func(size int) func() map[servicePort]bool {
		pods := &corev1.PodTemplateSpec{}
		for n := range size {
			pods.Spec.Containers = append(pods.Spec.Containers, corev1.Container{Name: fmt.Sprint("c", n)})
		}
		return func() map[servicePort]bool { return reachedByName(pods, "none", "", size) }
	})
}

// Pods may listen on a port number that they do not declare, but a port name has to be declared.
func TestNumericTargetPortNeedsNoDeclaredContainerPort(t *testing.T) {
	for target, want := range map[string]int{"80": 1, "81": 0, "http": 0} {
		service := &corev1.ServiceSpec{Ports: []corev1.ServicePort{{Port: 1, TargetPort: intstr.Parse(target)}}}
		if got := count(reachedPorts(service, &corev1.PodTemplateSpec{}, func(port podPort) bool { return port.target.IntVal != 81 })); got != want {
			t.Errorf("target %s: %d ports lead to the pods, want %d", target, got, want)
		}
	}
}

func TestOnlyServiceUpdateWaitsForUnreadDeployment(t *testing.T) {
	for _, c := range []struct {
		name       string
		deployment *Child
		service    ownership.Object
		want       Verdict
	}{
		{"an update waits for an unread Deployment", &Child{ReadFailed: true}, fixture.Service(), Wait},
		{"a creation does not wait for an unread Deployment", &Child{ReadFailed: true}, nil, Proceed},
		{"an update proceeds if no Deployment exists", &Child{Stuck: true}, fixture.Service(), Proceed},
	} {
		service := &Child{Live: c.service, Steps: make([]*ownership.Intent, 1)}
		got, err := Check(desired.ServiceID, map[desired.ID]*Child{desired.DeploymentID: c.deployment, desired.ServiceID: service})
		if err != nil {
			t.Errorf("%s: Check: %v", c.name, err)
		}
		if got != c.want {
			t.Errorf("%s: got verdict %d, want %d", c.name, got, c.want)
		}
		if want := c.want == Wait; service.Stuck != want {
			t.Errorf("%s: Stuck of the Service = %t, want %t", c.name, service.Stuck, want)
		}
	}
}

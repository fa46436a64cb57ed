package integration

import (
	"context"
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
)

// portsSpec returns a spec with these ports in both partial objects. It omits the protocol of TCP ports.
func portsSpec(expose string, ports ...port) string {
	var container, service []string
	for _, p := range ports {
		protocol := ""
		if p.protocol != corev1.ProtocolTCP {
			protocol = ", protocol: " + string(p.protocol)
		}
		container = append(container, fmt.Sprintf("{name: %s, containerPort: %d%s}", p.name, p.number, protocol))
		service = append(service, fmt.Sprintf("{name: %s, port: %d%s}", p.name, p.number, protocol))
	}
	return fmt.Sprintf("{image: registry.example/web:1, port: 8080, expose: %s, "+
		"deployment: {spec: {template: {spec: {containers: [{name: app, ports: [%s]}]}}}}, service: {spec: {ports: [%s]}}}",
		expose, strings.Join(container, ", "), strings.Join(service, ", "))
}

// expectPorts asserts that both children have exactly these ports besides the main port. It returns the Service's node
// ports, keyed by "NUMBER/PROTOCOL".
func expectPorts(ctx context.Context, ports ...port) map[string]int32 {
	GinkgoHelper()
	want := append([]port{{"app", 8080, corev1.ProtocolTCP}}, ports...)
	var inContainer, inService []port
	for _, p := range podSpec(ctx).Containers[0].Ports {
		inContainer = append(inContainer, port{p.Name, p.ContainerPort, p.Protocol})
	}
	nodePorts := map[string]int32{}
	for _, p := range mustGet(ctx, service).Spec.Ports {
		inService = append(inService, port{p.Name, p.Port, p.Protocol})
		nodePorts[port{p.Name, p.Port, p.Protocol}.key()] = p.NodePort
	}
	Expect(inContainer).To(ConsistOf(want))
	Expect(inService).To(ConsistOf(want))
	return nodePorts
}

var _ = Describe("Ports that share a number", func() {
	const tcp, udp = corev1.ProtocolTCP, corev1.ProtocolUDP

	It("stay intact in both children when one is added, removed, renamed or changes its protocol", func(ctx SpecContext) {
		var before map[string]int32
		for _, ports := range [][]port{
			{{"dns", 53, tcp}},
			{{"dns", 53, tcp}, {"dns-udp", 53, udp}},
			{{"dns-udp", 53, udp}},
			{{"dns-udp", 53, udp}, {"dns", 53, tcp}},
			{{"dns-udp", 53, udp}, {"dns-tcp", 53, tcp}},
			{{"dns-tcp", 53, tcp}},
			{{"dns-tcp", 53, udp}},
			{{"dns-tcp", 53, tcp}, {"dns", 53, udp}},
			{{"dns", 53, tcp}, {"dns-tcp", 53, udp}},
		} {
			By(fmt.Sprint("applying the ports ", ports))
			given(ctx, portsSpec("NodePort", ports...))
			after := expectPorts(ctx, ports...)
			for key, nodePort := range before {
				if _, stays := after[key]; stays {
					Expect(after).To(HaveKeyWithValue(key, nodePort), "a port that remains should keep its node port")
				}
			}
			before = after
		}
		expectNoFailures()
	})

	It("can include the main port and a port with another protocol", func(ctx SpecContext) {
		given(ctx, portsSpec("ClusterIP", port{"app-udp", 8080, udp}))
		expectPorts(ctx, port{"app-udp", 8080, udp})
		given(ctx, portsSpec("ClusterIP"))
		expectPorts(ctx)
		expectNoFailures()
	})
})

var _ = Describe("A Service that is customized by spec.service", func() {
	It("switches between all types, keeps its cluster IP, and needs no further writes after each switch", func(ctx SpecContext) {
		partials := map[string]string{
			"ClusterIP":    "metadata: {annotations: {example.com/pool: a}}, spec: {sessionAffinity: ClientIP, ports: [{name: more, port: 9090}]}",
			"NodePort":     "spec: {externalTrafficPolicy: Local, ports: [{name: more, port: 9090}, {port: 8080, nodePort: 30045}]}",
			"LoadBalancer": "spec: {externalTrafficPolicy: Local, loadBalancerSourceRanges: [192.0.2.0/24], ports: [{name: more, port: 9090}, {port: 8080, nodePort: 30045}]}",
		}
		address := ""
		for _, expose := range []string{"ClusterIP", "NodePort", "LoadBalancer", "ClusterIP", "LoadBalancer", "NodePort", "ClusterIP"} {
			By("setting spec.expose to " + expose)
			given(ctx, fmt.Sprintf("{image: registry.example/web:1, port: 8080, expose: %s, service: {%s}}", expose, partials[expose]))
			live := mustGet(ctx, service)
			Expect(live.Spec.Type).To(BeEquivalentTo(expose))
			Expect(live.Spec.Ports).To(ConsistOf(HaveField("Name", "app"), HaveField("Name", "more")))
			if expose == "ClusterIP" {
				Expect(live.Spec.Ports).To(HaveEach(HaveField("NodePort", BeZero())))
				Expect(live.Spec.ExternalTrafficPolicy).To(BeEmpty())
			} else {
				Expect(live.Spec.Ports).To(ContainElement(HaveField("NodePort", BeEquivalentTo(30045))))
				Expect(live.Spec.ExternalTrafficPolicy).To(Equal(corev1.ServiceExternalTrafficPolicyLocal))
				Expect(live.Spec.SessionAffinity).To(Equal(corev1.ServiceAffinityNone))
			}
			if address == "" {
				address = live.Spec.ClusterIP
			}
			Expect(live.Spec.ClusterIP).To(Equal(address))
			mark := auditMark()
			for n := range 5 {
				touch(ctx, fmt.Sprint(expose, n))
			}
			Consistently(func() int { return len(writesSince(mark)) }).WithTimeout(quietPeriod / 2).Should(BeZero())
		}
		expectNoFailures()
	})

	It("is reported as Invalid, with the API server's message, when a field does not suit the type", func(ctx SpecContext) {
		given(ctx, partialService("NodePort", "{externalTrafficPolicy: Local}"))
		write(ctx, partialService("ClusterIP", "{externalTrafficPolicy: Local}"))
		Eventually(ctx, application).Should(haveCondition("Synced", "False", "Invalid", ContainSubstring("spec.externalTrafficPolicy")))
		given(ctx, partialService("ClusterIP", "{}"))
	})

	It("keeps node ports when one port is renumbered and when two swap their numbers", func(ctx SpecContext) {
		ports := func(one, two int) string {
			return partialService("NodePort", fmt.Sprintf("{ports: [{name: one, port: %d}, {name: two, port: %d}]}", one, two))
		}
		nodePorts := func() (list []int32) {
			for _, port := range mustGet(ctx, service).Spec.Ports {
				list = append(list, port.NodePort)
			}
			return list
		}
		given(ctx, ports(9001, 9002))
		before := nodePorts()
		given(ctx, ports(9003, 9002))
		Expect(nodePorts()).To(ContainElements(before[0], before[2]), "the unchanged ports should keep their node ports")
		before = nodePorts()
		given(ctx, ports(9002, 9003))
		Expect(nodePorts()).To(ConsistOf(before))
		Expect(mustGet(ctx, service).Spec.Ports).To(ConsistOf(
			And(HaveField("Name", "app"), HaveField("Port", BeEquivalentTo(8080))),
			And(HaveField("Name", "one"), HaveField("Port", BeEquivalentTo(9002))),
			And(HaveField("Name", "two"), HaveField("Port", BeEquivalentTo(9003)))))
		expectNoFailures()
	})
})

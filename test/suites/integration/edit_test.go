package integration

import (
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/suite"
)

var _ = Describe("An edited Application", suite.Core, func() {
	It("updates only the child that the edit affects", func(ctx SpecContext) {
		By("applying an Application with a Service")
		given(ctx, "{image: registry.example/web:1, port: 8080, expose: ClusterIP}")
		before := mustGet(ctx, service)
		mark := auditMark()

		By("changing the image")
		given(ctx, "{image: registry.example/web:2, port: 8080, expose: ClusterIP}")
		Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers[0].Image).To(Equal("registry.example/web:2"))

		By("checking that the apply carries the UID of the Deployment that it was planned on")
		applies := writesSince(mark, cluster.OnResource("deployments"))
		Expect(applies).To(HaveLen(1))
		Expect(applies[0].RequestBody()).To(ContainSubstring(`"uid":"%s"`, mustGet(ctx, deployment).UID))

		By("checking that the Service was not written")
		Expect(appliesTo("services", mark)).To(BeZero())
		Expect(snapshot(mustGet(ctx, service))).To(Equal(snapshot(before)))
	})

	It("changes the port number in the container and the Service, and keeps the cluster IP", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, port: 8080, expose: NodePort}")
		before := mustGet(ctx, service)

		By("changing the port")
		given(ctx, "{image: registry.example/web:1, port: 9090, expose: NodePort}")
		Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers[0].Ports).To(ConsistOf(
			corev1.ContainerPort{Name: "app", ContainerPort: 9090, Protocol: corev1.ProtocolTCP}))
		after := mustGet(ctx, service)
		Expect(after.Spec.Ports).To(ConsistOf(HaveField("Port", BeEquivalentTo(9090))))
		Expect(after.Spec.ClusterIP).To(Equal(before.Spec.ClusterIP))
		Expect(after.UID).To(Equal(before.UID))
	})

	It("switches the Service between all types without re-creating it", func(ctx SpecContext) {
		expose := func(kind corev1.ServiceType) *corev1.Service {
			given(ctx, fmt.Sprintf("{image: registry.example/web:1, port: 8080, expose: %s}", kind))
			service := mustGet(ctx, service)
			Expect(service.Spec.Type).To(Equal(kind))
			return service
		}
		first := expose(corev1.ServiceTypeClusterIP)
		before := first
		for _, kind := range []corev1.ServiceType{
			corev1.ServiceTypeNodePort, corev1.ServiceTypeLoadBalancer, corev1.ServiceTypeClusterIP,
			corev1.ServiceTypeLoadBalancer, corev1.ServiceTypeNodePort, corev1.ServiceTypeClusterIP,
		} {
			By("setting spec.expose to " + string(kind))
			mark := auditMark()
			next := expose(kind)
			Expect(writesSince(mark, cluster.OnResource("services"))).To(HaveLen(1))
			Expect(next.UID).To(Equal(first.UID))
			Expect(next.Spec.ClusterIP).To(Equal(first.Spec.ClusterIP))
			if kind != corev1.ServiceTypeClusterIP && before.Spec.Type != corev1.ServiceTypeClusterIP {
				Expect(next.Spec.Ports).To(Equal(before.Spec.Ports), "the node port should not change")
			}
			before = next
		}

		By("switching types after another manager has set the node port and the traffic policy")
		expose(corev1.ServiceTypeNodePort)
		edit(ctx, "network-team", serviceStub(), "{spec: {externalTrafficPolicy: Local, ports: [{port: 8080, nodePort: 30023}]}}")
		balanced := expose(corev1.ServiceTypeLoadBalancer)
		Expect(balanced.Spec.ExternalTrafficPolicy).To(Equal(corev1.ServiceExternalTrafficPolicyLocal))
		Expect(balanced.Spec.Ports[0].NodePort).To(BeEquivalentTo(30023))
		Expect(expose(corev1.ServiceTypeClusterIP).UID).To(Equal(first.UID))
	})

	It("keeps an autoscaler's replica count when the spec has no replicas", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1}")

		By("scaling the Deployment as an autoscaler does")
		scale(ctx, "kube-controller-manager", 4)

		By("changing the image")
		given(ctx, "{image: registry.example/web:2}")
		Expect(mustGet(ctx, deployment).Spec.Replicas).To(HaveValue(BeEquivalentTo(4)))
		Expect(ownedByOperator(mustGet(ctx, deployment))).NotTo(ContainElement(replicasField))
	})

	It("treats replicas: 0 as an owned value, not as an absent field", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, replicas: 0}")
		child := mustGet(ctx, deployment)
		Expect(child.Spec.Replicas).To(HaveValue(BeEquivalentTo(0)))
		Expect(ownedByOperator(child)).To(ContainElement(replicasField))

		rollOut(ctx)
		Eventually(ctx, application).Should(haveCondition("Ready", "True", "RolledOut", ContainSubstring("scaled to zero")))
	})
})

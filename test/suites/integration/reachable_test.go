package integration

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

var _ = Describe("The Reachable condition", func() {
	const exposed = "image: a, port: 8080, expose: ClusterIP"

	It("is present, together with status.address, only while the Application has a Service", func(ctx SpecContext) {
		given(ctx, "{"+exposed+"}")
		address := mustGet(ctx, service).Spec.ClusterIP
		Expect(mustGet(ctx, application)).To(And(haveCondition(v1alpha1.ConditionReachable, "True", v1alpha1.ReasonReachable),
			HaveField("Status.Address", address)))
		Expect(kubectl(ctx, "get", "appl/web", "--output=wide")).To(And(ContainSubstring("PODS"), ContainSubstring(address)))
		given(ctx, "{image: a}")
		status := mustGet(ctx, application).Status
		Expect(meta.FindStatusCondition(status.Conditions, v1alpha1.ConditionReachable)).To(BeNil())
		Expect(status.Address).To(BeEmpty())
	})

	It("stays True at zero replicas, and says that there is no pod", func(ctx SpecContext) {
		given(ctx, "{"+exposed+", replicas: 0}")
		Expect(mustGet(ctx, application)).To(
			haveCondition(v1alpha1.ConditionReachable, "True", v1alpha1.ReasonReachable, ContainSubstring("has no pod to reach")))
	})

	It("is False until a load balancer has an address, without affecting Ready", func(ctx SpecContext) {
		given(ctx, "{image: a, port: 8080, expose: LoadBalancer}")
		rollOut(ctx)
		Eventually(ctx, application).Should(And(haveCondition(v1alpha1.ConditionReady, "True", v1alpha1.ReasonRolledOut),
			haveCondition(v1alpha1.ConditionReachable, "False", v1alpha1.ReasonLoadBalancerPending),
			HaveField("Status.Message", ContainSubstring("load balancer is pending"))))
		balanced := mustGet(ctx, service)
		balanced.Status.LoadBalancer.Ingress = []corev1.LoadBalancerIngress{{IP: "192.0.2.7"}}
		Expect(env.Client.Status().Update(ctx, balanced)).To(Succeed())
		Eventually(ctx, application).Should(And(haveCondition(v1alpha1.ConditionReachable, "True", v1alpha1.ReasonReachable),
			HaveField("Status.Address", "192.0.2.7")))
	})

	DescribeTable("counts the port of an init container only if that container keeps running", func(ctx SpecContext, policy, reason string) {
		given(ctx, "{"+exposed+", initContainers: [{name: proxy, image: b, restartPolicy: "+policy+", ports: [{name: proxy, containerPort: 81}]}], "+
			"service: {spec: {ports: [{port: 8080, targetPort: proxy}]}}}")
		Expect(meta.FindStatusCondition(mustGet(ctx, application).Status.Conditions, v1alpha1.ConditionReachable).Reason).To(Equal(reason))
	},
		Entry("as a sidecar does", "Always", v1alpha1.ReasonReachable),
		Entry("unlike an ordinary one", "null", v1alpha1.ReasonPortWithoutTarget),
	)

	DescribeTable("is False after another manager has", func(ctx SpecContext, patch, reason string) {
		given(ctx, "{"+exposed+", conflictPolicy: Yield}")
		edit(ctx, "other", serviceStub(), patch)
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionReachable, "False", reason))
	},
		Entry("changed the Service's selector", "{spec: {selector: {app: primary}}}", v1alpha1.ReasonSelectorMismatch),
		Entry("added a port whose target no container has", "{spec: {ports: [{name: legacy, port: 80, targetPort: gone}]}}", v1alpha1.ReasonPortWithoutTarget),
		Entry("added a port whose target has another protocol", "{spec: {ports: [{name: udp, port: 53, protocol: UDP, targetPort: app}]}}", v1alpha1.ReasonPortWithoutTarget),
	)
})

var _ = Describe("A child that the API server rejects as invalid", func() {
	It("stalls the Application until the spec is corrected", func(ctx SpecContext) {
		write(ctx, `{image: a, env: [{name: "A=B", value: "1"}]}`)
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionStalled, "True", v1alpha1.ReasonInvalid))
		given(ctx, "{image: a}")
		Expect(mustGet(ctx, application)).To(notBeStalled())
	})
})

package integration

import (
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/harness"
)

var _ = Describe("A spec edit that could interrupt traffic", func() {
	DescribeTable("is blocked until the message's advice is followed, when another manager's working Service port",
		func(ctx SpecContext, target, edited, remedy string) {
			given(ctx, "{image: registry.example/web:1, port: 8080, expose: ClusterIP}")
			edit(ctx, "ops", serviceStub(), "{spec: {ports: [{name: legacy, port: 80, targetPort: "+target+"}]}}")
			before := mustGet(ctx, deployment).Spec.Template
			catchUp()
			write(ctx, "{image: registry.example/web:1, expose: ClusterIP, "+edited+"}")
			Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionReady, "False", v1alpha1.ReasonFieldConflict,
				ContainSubstring(`port 80 of Service web, which belongs to "ops", targets `+target), ContainSubstring("set its targetPort to "+remedy)))
			Expect(mustGet(ctx, deployment).Spec.Template).To(Equal(before))

			edit(ctx, "ops", serviceStub(), "{spec: {ports: [{port: 80, targetPort: "+remedy+"}]}}")
			eventuallySynced(ctx)
		},
		Entry("targets the old port name", "app", "port: 8080, portName: http", "8080"),
		Entry("targets the old port number", "8080", "port: 9090", "app"),
	)

	It("is not blocked by another manager's Service port that already reaches no pod", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, port: 8080, expose: ClusterIP}")
		edit(ctx, "ops", serviceStub(), "{spec: {ports: [{name: legacy, port: 80, targetPort: other}]}}")
		catchUp()
		given(ctx, "{image: registry.example/web:1, port: 8080, portName: http, expose: ClusterIP}")
	})

	It("makes the Service target a renamed port by number until the rollout ends, even across a restart", func(ctx SpecContext) {
		target := func(want string) OmegaMatcher {
			return HaveField("Spec.Ports", HaveExactElements(HaveField("TargetPort", HaveField("String()", want))))
		}
		given(ctx, "{image: registry.example/web:1, port: 8080, expose: ClusterIP}")
		rollOut(ctx)
		given(ctx, "{image: registry.example/web:1, port: 8080, portName: http, expose: ClusterIP}")
		Expect(mustGet(ctx, service)).To(target("8080"))
		waitForQuiet()
		atRest := auditMark()
		whileOperatorIsDown(ctx, func() {})
		expectNoWrites(atRest)
		rollOut(ctx)
		Eventually(ctx, service).Should(target("http"))
	})

	DescribeTable("switches the Service to the new pods after the rollout, even if the next spec", func(ctx SpecContext, invalid string) {
		const second = "image: registry.example/web:1, port: 9090, portName: http, servicePort: 80, expose: ClusterIP"
		given(ctx, "{image: registry.example/web:1, port: 8080, servicePort: 80, expose: ClusterIP}")
		rollOut(ctx)
		given(ctx, "{"+second+"}")
		write(ctx, "{"+second+", "+invalid+"}")
		Eventually(ctx, application).Should(And(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonInvalid),
			haveCondition(v1alpha1.ConditionReachable, "True", v1alpha1.ReasonReachable)))
		Expect(mustGet(ctx, service).Spec.Ports[0].TargetPort.StrVal).To(Equal("app"))
		rollOut(ctx)
		Eventually(ctx, service).Should(HaveField("Spec.Ports", HaveExactElements(HaveField("TargetPort.StrVal", "http"))))
	},
		Entry("is rejected by the API server", "deployment: {spec: {minReadySeconds: -1}}"),
		Entry("is rejected by the operator", "deployment: {spec: {unknown: 1}}"),
	)

	DescribeTable("changes neither child when the spec has", func(ctx SpecContext, second, field string) {
		given(ctx, "{image: registry.example/web:1, port: 8080, expose: LoadBalancer, service: {spec: {externalTrafficPolicy: Cluster, allocateLoadBalancerNodePorts: true}}}")
		pods, ports := mustGet(ctx, deployment), mustGet(ctx, service)
		write(ctx, "{image: registry.example/web:2, port: 8080, "+second+"}")
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonInvalid, ContainSubstring(field)))
		touch(ctx, "again")
		catchUp()
		Expect(mustGet(ctx, deployment)).To(Equal(pods))
		Expect(mustGet(ctx, service)).To(Equal(ports))
		given(ctx, "{image: registry.example/web:2, port: 8080, expose: ClusterIP}")
	},
		Entry("a Service field that is valid only for the previous type", "expose: ClusterIP, service: {spec: {externalTrafficPolicy: Cluster}}", "spec.service.spec.externalTrafficPolicy"),
		Entry("a LoadBalancer field on a NodePort Service", "expose: NodePort, service: {spec: {allocateLoadBalancerNodePorts: true}}", "allocateLoadBalancerNodePorts"),
		Entry("an invalid Service field", "expose: ClusterIP, service: {spec: {sessionAffinity: Sometimes}}", "sessionAffinity"),
		Entry("an invalid Deployment field together with a new Service type", "expose: ClusterIP, deployment: {spec: {minReadySeconds: -1}}", "minReadySeconds"),
		Entry("an invalid Deployment field together with the removal of the Service", "deployment: {spec: {minReadySeconds: -1}}", "minReadySeconds"),
	)
})

var _ = DescribeTable("A spec that uses the operator's own ServiceAccount is rejected and changes no pod", func(ctx SpecContext, field, template string) {
	account := strings.Split(harness.OperatorUser, ":")
	spec := strings.Replace(template, "%", account[3], 1)
	given(ctx, spec) // in the test namespace, the same name refers to a different ServiceAccount

	namespace = account[2]
	given(ctx, "{image: registry.example/web:1}")
	before := mustGet(ctx, deployment)
	write(ctx, spec)
	Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionStalled, metav1.ConditionTrue, v1alpha1.ReasonInvalid,
		ContainSubstring("%s: this is the operator's own ServiceAccount", field)))
	Expect(mustGet(ctx, deployment)).To(Equal(before))
},
	Entry("when set in the short field", "spec.serviceAccountName", "{image: registry.example/web:1, serviceAccountName: %}"),
	Entry("when set in serviceAccountName", "spec.deployment.spec.template.spec.serviceAccountName", partialPod("{serviceAccountName: %}")),
	Entry("when set in the deprecated field serviceAccount", "spec.deployment.spec.template.spec.serviceAccount", partialPod("{serviceAccount: %}")),
)

var _ = It("An oversized Application and its Deployment are read from the API server instead of the cache, and stay in sync", func(ctx SpecContext) {
	spec := func(image string) string {
		return "{image: " + image + ", args: [" + strings.Repeat("x", 200_000) + "]}"
	}
	given(ctx, spec("registry.example/web:1"))
	rollOut(ctx)
	Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionReady, "True", v1alpha1.ReasonRolledOut))
	edited := auditMark()
	given(ctx, spec("registry.example/web:2"))
	for _, resource := range []string{"applications", "deployments"} {
		Expect(env.Audit().Since(edited, cluster.ByUser(harness.OperatorUser),
			cluster.WithVerb("get"), cluster.OnResource(resource))).NotTo(BeEmpty())
	}
	editApp(ctx, "ops", "image: other")
	Eventually(ctx, application).Should(haveConflicts(onDeployment(imageField, "ops", byUpdate)))
})

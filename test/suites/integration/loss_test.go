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

var _ = Describe("An edit that would lose something", func() {
	DescribeTable("D6: is held for a working port of another manager, until its remedy is followed,", func(ctx SpecContext, target, edited, remedy string) {
		given(ctx, "{image: registry.example/web:1, port: 8080, expose: ClusterIP}")
		edit(ctx, "ops", theService(), "{spec: {ports: [{name: legacy, port: 80, targetPort: "+target+"}]}}")
		before := the(ctx, deployment).Spec.Template
		catchUp()
		write(ctx, "{image: registry.example/web:1, expose: ClusterIP, "+edited+"}")
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionReady, "False", v1alpha1.ReasonFieldConflict,
			ContainSubstring(`port 80 of Service web, which belongs to "ops", targets `+target), ContainSubstring("set its targetPort to "+remedy)))
		Expect(the(ctx, deployment).Spec.Template).To(Equal(before))

		edit(ctx, "ops", theService(), "{spec: {ports: [{port: 80, targetPort: "+remedy+"}]}}")
		eventuallySynced(ctx)
	},
		Entry("if it targets the old name", "app", "port: 8080, portName: http", "8080"),
		Entry("if it targets the old number", "8080", "port: 9090", "app"),
	)

	It("is not held for a port of another manager that reaches no pod anyway", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, port: 8080, expose: ClusterIP}")
		edit(ctx, "ops", theService(), "{spec: {ports: [{name: legacy, port: 80, targetPort: other}]}}")
		catchUp()
		given(ctx, "{image: registry.example/web:1, port: 8080, portName: http, expose: ClusterIP}")
	})

	It("targets the number of a renamed port until the rollout ends, also after a restart", func(ctx SpecContext) {
		target := func(want string) OmegaMatcher {
			return HaveField("Spec.Ports", HaveExactElements(HaveField("TargetPort", HaveField("String()", want))))
		}
		given(ctx, "{image: registry.example/web:1, port: 8080, expose: ClusterIP}")
		rollOut(ctx)
		given(ctx, "{image: registry.example/web:1, port: 8080, portName: http, expose: ClusterIP}")
		Expect(the(ctx, service)).To(target("8080"))
		waitForQuiet()
		atRest := now()
		whileOperatorIsDown(ctx, func() {})
		expectNoWrites(atRest)
		rollOut(ctx)
		Eventually(ctx, service).Should(target("http"))
	})

	DescribeTable("switches the Service to the new pods, although the next spec", func(ctx SpecContext, invalid string) {
		const second = "image: registry.example/web:1, port: 9090, portName: http, servicePort: 80, expose: ClusterIP"
		given(ctx, "{image: registry.example/web:1, port: 8080, servicePort: 80, expose: ClusterIP}")
		rollOut(ctx)
		given(ctx, "{"+second+"}")
		write(ctx, "{"+second+", "+invalid+"}")
		Eventually(ctx, application).Should(And(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonInvalid),
			haveCondition(v1alpha1.ConditionReachable, "True", v1alpha1.ReasonReachable)))
		Expect(the(ctx, service).Spec.Ports[0].TargetPort.StrVal).To(Equal("app"))
		rollOut(ctx)
		Eventually(ctx, service).Should(HaveField("Spec.Ports", HaveExactElements(HaveField("TargetPort.StrVal", "http"))))
	},
		Entry("is rejected by the API server", "deployment: {spec: {minReadySeconds: -1}}"),
		Entry("is rejected by the operator", "deployment: {spec: {unknown: 1}}"),
	)

	DescribeTable("D14: changes nothing if the spec is invalid,", func(ctx SpecContext, second, field string) {
		given(ctx, "{image: registry.example/web:1, port: 8080, expose: LoadBalancer, service: {spec: {externalTrafficPolicy: Cluster, allocateLoadBalancerNodePorts: true}}}")
		pods, ports := the(ctx, deployment), the(ctx, service)
		write(ctx, "{image: registry.example/web:2, port: 8080, "+second+"}")
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonInvalid, ContainSubstring(field)))
		touch(ctx, "again")
		catchUp()
		Expect(the(ctx, deployment)).To(Equal(pods))
		Expect(the(ctx, service)).To(Equal(ports))
		given(ctx, "{image: registry.example/web:2, port: 8080, expose: ClusterIP}")
	},
		Entry("by a field of the former type", "expose: ClusterIP, service: {spec: {externalTrafficPolicy: Cluster}}", "spec.service.spec.externalTrafficPolicy"),
		Entry("by a field of load balancers", "expose: NodePort, service: {spec: {allocateLoadBalancerNodePorts: true}}", "allocateLoadBalancerNodePorts"),
		Entry("in the Service", "expose: ClusterIP, service: {spec: {sessionAffinity: Sometimes}}", "sessionAffinity"),
		Entry("in the Deployment, beside a new type", "expose: ClusterIP, deployment: {spec: {minReadySeconds: -1}}", "minReadySeconds"),
		Entry("in the Deployment, beside the removal of the Service", "deployment: {spec: {minReadySeconds: -1}}", "minReadySeconds"),
	)
})

var _ = DescribeTable("D13: The operator's own ServiceAccount is refused, and the pods stay,", func(ctx SpecContext, field string) {
	account := strings.Split(harness.OperatorUser, ":")
	spec := partialPod("{" + field + ": " + account[3] + "}")
	given(ctx, spec) // in another namespace, the name means another account

	namespace = account[2]
	given(ctx, "{image: registry.example/web:1}")
	before := the(ctx, deployment)
	write(ctx, spec)
	Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionStalled, metav1.ConditionTrue, v1alpha1.ReasonInvalid,
		ContainSubstring("spec.deployment.spec.template.spec.%s: it is the operator's own ServiceAccount", field)))
	Expect(the(ctx, deployment)).To(Equal(before))
},
	Entry("by its name", "serviceAccountName"),
	Entry("by the deprecated field", "serviceAccount"),
)

var _ = It("D12: An oversized Application and its Deployment are read from the API server, and stay in sync", func(ctx SpecContext) {
	spec := func(image string) string {
		return "{image: " + image + ", args: [" + strings.Repeat("x", 200_000) + "]}"
	}
	given(ctx, spec("registry.example/web:1"))
	rollOut(ctx)
	Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionReady, "True", v1alpha1.ReasonRolledOut))
	edited := now()
	given(ctx, spec("registry.example/web:2"))
	for _, resource := range []string{"applications", "deployments"} {
		Expect(env.Audit().Since(edited, cluster.ByUser(harness.OperatorUser), cluster.WithVerb("get"), cluster.OnResource(resource))).NotTo(BeEmpty())
	}
	editApp(ctx, "ops", "image: other")
	Eventually(ctx, application).Should(haveConflicts(onDeployment(imageField, "ops", byUpdate)))
})

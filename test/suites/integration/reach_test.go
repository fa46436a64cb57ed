package integration

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/types"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// portOfOthers is the port of the Application's container, as somebody else applies it.
const portOfOthers = podTemplate + "containers: [{name: app, ports: [{containerPort: 8080, protocol: TCP, name: app}]}]"

var _ = Describe("The Service of a Deployment, if one of both cannot be updated,", func() {
	DescribeTable("goes on leading to the pods that run, while", func(ctx SpecContext, first, second string, hold, release func(SpecContext)) {
		given(ctx, first)
		before := the(ctx, service).Spec.Ports
		hold(ctx)
		write(ctx, second)
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonFieldConflict,
			ContainSubstring("Service web is not updated until the Deployment is")))
		expectRest(ctx)
		Expect(the(ctx, service).Spec.Ports).To(Equal(before))

		By("settling the conflict")
		release(ctx)
		Eventually(ctx, service).ShouldNot(HaveField("Spec.Ports", before))
		eventuallySynced(ctx)
	},
		Entry("the number of pods is contested, and the port has another name",
			"{image: registry.example/web:1, replicas: 2, port: 8080, expose: ClusterIP}",
			"{image: registry.example/web:1, replicas: 2, port: 8080, portName: http, expose: ClusterIP}",
			func(ctx SpecContext) { scale(ctx, "kubectl", 3) },
			func(ctx SpecContext) {
				write(ctx, "{image: registry.example/web:1, replicas: 3, port: 8080, portName: http, expose: ClusterIP}")
			}),
		Entry("the number of pods is contested, the port has another name, and another port leads nowhere",
			"{image: registry.example/web:1, replicas: 2, port: 8080, expose: ClusterIP, service: {spec: {ports: [{name: metrics, port: 9090}]}}}",
			"{image: registry.example/web:1, replicas: 2, port: 8080, portName: http, expose: ClusterIP, service: {spec: {ports: [{name: metrics, port: 9090}]}}}",
			func(ctx SpecContext) { scale(ctx, "kubectl", 3) },
			func(ctx SpecContext) {
				write(ctx, "{image: registry.example/web:1, replicas: 3, port: 8080, portName: http, expose: ClusterIP, service: {spec: {ports: [{name: metrics, port: 9090}]}}}")
			}),
		Entry("the number of pods is contested, and the port has another number",
			"{image: registry.example/web:1, replicas: 2, port: 8080, portName: '', expose: ClusterIP}",
			"{image: registry.example/web:1, replicas: 2, port: 9090, portName: '', expose: ClusterIP}",
			func(ctx SpecContext) { scale(ctx, "kubectl", 3) },
			func(ctx SpecContext) {
				write(ctx, "{image: registry.example/web:1, replicas: 3, port: 9090, portName: '', expose: ClusterIP}")
			}),
		Entry("the number of pods is contested, and the port, which no container declares, has another number",
			"{image: registry.example/web:1, replicas: 2, expose: ClusterIP, service: {spec: {ports: [{port: 80, targetPort: 8080}]}}}",
			"{image: registry.example/web:2, replicas: 2, expose: ClusterIP, service: {spec: {ports: [{port: 80, targetPort: 9090}]}}}",
			func(ctx SpecContext) { scale(ctx, "kubectl", 3) },
			func(ctx SpecContext) {
				write(ctx, "{image: registry.example/web:2, replicas: 3, expose: ClusterIP, service: {spec: {ports: [{port: 80, targetPort: 9090}]}}}")
			}),
		Entry("the name of the port is left to others",
			"{image: registry.example/web:1, port: 8080, expose: ClusterIP, conflictPolicy: Yield}",
			"{image: registry.example/web:1, port: 8080, portName: http, expose: ClusterIP, conflictPolicy: Yield}",
			func(ctx SpecContext) { applyDeployment(ctx, "other", portOfOthers) },
			func(ctx SpecContext) { applyDeployment(ctx, "other", "") }),
	)

	DescribeTable("is waited for by the Deployment in turn, while it cannot follow", func(ctx SpecContext, first, change, second, conflict string, release func(SpecContext)) {
		given(ctx, first)
		edit(ctx, "kubectl-patch", theService(), change)
		before := the(ctx, deployment).Spec.Template
		catchUp()
		write(ctx, second)
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonFieldConflict, And(
			ContainSubstring("Deployment web is not updated until the Service can follow"), ContainSubstring(conflict+` is owned by "kubectl-patch"`))))
		expectRest(ctx)
		Expect(the(ctx, deployment).Spec.Template).To(Equal(before))

		By("settling the conflict")
		release(ctx)
		Eventually(ctx, deployment).ShouldNot(HaveField("Spec.Template", before))
		eventuallySynced(ctx)
	},
		Entry("under Abort, whatever field is contested",
			"{image: registry.example/web:1, port: 8080, expose: ClusterIP}", "{spec: {type: NodePort}}",
			"{image: registry.example/web:1, port: 8080, portName: http, expose: ClusterIP}", ".spec.type",
			func(ctx SpecContext) {
				write(ctx, "{image: registry.example/web:1, port: 8080, portName: http, expose: NodePort}")
			}),
		Entry("under Yield, since its target port is left to others",
			"{image: registry.example/web:1, port: 8080, servicePort: 80, expose: ClusterIP, conflictPolicy: Yield}", "{spec: {ports: [{port: 80, targetPort: 8080}]}}",
			"{image: registry.example/web:1, port: 9090, servicePort: 80, expose: ClusterIP, conflictPolicy: Yield}", `.spec.ports[port=80,protocol="TCP"].targetPort`,
			func(ctx SpecContext) {
				edit(ctx, "kubectl-patch", theService(), "{spec: {ports: [{port: 80, targetPort: app}]}}")
			}),
	)

	DescribeTable("is not waited for by a Deployment", func(ctx SpecContext, second string) {
		given(ctx, "{image: registry.example/web:1, port: 8080, expose: ClusterIP, service: {spec: {ports: [{name: more, port: 81, targetPort: more}]}}, "+
			"deployment: {spec: {template: {spec: {containers: [{name: app, ports: [{name: more, containerPort: 8081}]}]}}}}}")
		edit(ctx, "kubectl-patch", theService(), "{spec: {type: NodePort}}")
		before := the(ctx, deployment).Spec.Template
		write(ctx, second)
		Eventually(ctx, deployment).ShouldNot(HaveField("Spec.Template", before))
		Eventually(ctx, application).Should(haveConflicts(onService(".spec.type", "kubectl-patch", byUpdate)))
	},
		Entry("whose ports stay", "{image: registry.example/web:2, port: 8080, expose: ClusterIP, service: {spec: {ports: [{name: more, port: 81, targetPort: more}]}}, "+
			"deployment: {spec: {template: {spec: {containers: [{name: app, ports: [{name: more, containerPort: 8081}]}]}}}}}"),
		Entry("that loses a port which the Service is to lose, too", "{image: registry.example/web:1, port: 8080, expose: ClusterIP}"),
	)

	DescribeTable("is not waited for by a Deployment whose pods it", func(ctx SpecContext, first, second string) {
		given(ctx, first)
		edit(ctx, "kubectl-patch", theService(), "{spec: {type: NodePort}}")
		write(ctx, second)
		Eventually(ctx, deployment).Should(HaveField("Spec.Template.Spec.Containers", HaveExactElements(HaveField("Image", "registry.example/web:2"))))
	},
		Entry("reaches by a number that they only no longer declare",
			"{image: registry.example/web:1, expose: ClusterIP, service: {spec: {ports: [{port: 80, targetPort: 8080}]}}, "+
				"deployment: {spec: {template: {spec: {containers: [{name: app, ports: [{containerPort: 8080}]}]}}}}}",
			"{image: registry.example/web:2, expose: ClusterIP, service: {spec: {ports: [{port: 80, targetPort: 8080}]}}}"),
		Entry("does not reach, since there are none",
			"{image: registry.example/web:1, replicas: 0, port: 8080, expose: ClusterIP}",
			"{image: registry.example/web:2, replicas: 3, port: 8080, portName: http, expose: ClusterIP}"),
	)

	It("is not created while it would lead to no port of the pods, whose name is left to others", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, port: 8080, conflictPolicy: Yield}")
		editApp(ctx, "ops", "ports: [{containerPort: 8080, name: http}]")
		catchUp()
		write(ctx, "{image: registry.example/web:1, port: 8080, conflictPolicy: Yield, expose: ClusterIP}")
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionReady, "False", v1alpha1.ReasonFieldConflict, And(
			ContainSubstring("Service web is not created"), ContainSubstring("set spec.portName"), ContainSubstring(`.name is owned by "ops"`))))
		given(ctx, "{image: registry.example/web:1, port: 8080, portName: http, conflictPolicy: Yield, expose: ClusterIP}")
		Expect(the(ctx, service).Spec.Ports).To(ConsistOf(HaveField("TargetPort.StrVal", "http")))
	})

	It("waits for nothing if the pods are as wanted, but for default labels that they never get", func(ctx SpecContext) {
		applyDeployment(ctx, "somebody", consent(web)+fittingSpec)
		given(ctx, "{image: registry.example/web:1, replicas: 2, expose: ClusterIP, service: {spec: {ports: [{port: 80, targetPort: 8080}]}}}")
		scale(ctx, "kubectl", 3)
		write(ctx, "{image: registry.example/web:1, replicas: 2, expose: ClusterIP, service: {spec: {ports: [{port: 80, targetPort: 9090}]}}}")
		Eventually(ctx, service).Should(HaveField("Spec.Ports", ConsistOf(HaveField("TargetPort.IntVal", BeEquivalentTo(9090)))))
	})

	DescribeTable("waits for nothing where the Deployment has left fields to others, and", func(ctx SpecContext, first, theirs, second string, ports types.GomegaMatcher) {
		given(ctx, first)
		applyDeployment(ctx, "other", theirs)
		applyService(ctx, "other", "\nspec: {ports: [{port: 8080, protocol: TCP, targetPort: app}]}")
		write(ctx, second)
		Eventually(ctx, service).Should(HaveField("Spec.Ports", ports))
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonFieldsYielded, Not(ContainSubstring("before the Deployment"))))
	},
		Entry("its own target port as well",
			"{image: registry.example/web:1, port: 8080, expose: ClusterIP, conflictPolicy: Yield}", portOfOthers,
			"{image: registry.example/web:1, port: 8080, portName: http, expose: ClusterIP, conflictPolicy: Yield}",
			ConsistOf(And(HaveField("Name", "http"), HaveField("TargetPort.StrVal", "app")))),
		Entry("the port, which no container declares, has another number",
			"{image: registry.example/web:1, port: 8080, expose: ClusterIP, conflictPolicy: Yield, service: {spec: {ports: [{name: more, port: 80, targetPort: 8081}]}}}",
			podTemplate+"containers: [{name: app, image: 'registry.example/web:1'}]",
			"{image: registry.example/web:2, port: 8080, expose: ClusterIP, conflictPolicy: Yield, service: {spec: {ports: [{name: more, port: 80, targetPort: 9090}]}}}",
			ContainElement(HaveField("TargetPort.IntVal", BeEquivalentTo(9090)))),
	)
})

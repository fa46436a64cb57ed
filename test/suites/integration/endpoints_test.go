package integration

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/types"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// portOfOthers is a Deployment spec with which another manager shares the main container's port.
const portOfOthers = podTemplate + "containers: [{name: app, ports: [{containerPort: 8080, protocol: TCP, name: app}]}]"

var _ = Describe("When a conflict blocks the update of the Deployment or the Service,", func() {
	DescribeTable("the Service keeps targeting the running pods while",
		func(ctx SpecContext, first, second string, block, release func(SpecContext)) {
			given(ctx, first)
			before := mustGet(ctx, service).Spec.Ports
			block(ctx)
			write(ctx, second)
			Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonFieldConflict,
				ContainSubstring("Service web is not updated until the Deployment is")))
			expectQuietRestart(ctx)
			Expect(mustGet(ctx, service).Spec.Ports).To(Equal(before))

			By("resolving the conflict")
			release(ctx)
			Eventually(ctx, service).ShouldNot(HaveField("Spec.Ports", before))
			eventuallySynced(ctx)
		},
		Entry("the replicas conflict and the spec renames the port",
			"{image: registry.example/web:1, replicas: 2, port: 8080, expose: ClusterIP}",
			"{image: registry.example/web:1, replicas: 2, port: 8080, portName: http, expose: ClusterIP}",
			func(ctx SpecContext) { scale(ctx, "kubectl", 1) },
			func(ctx SpecContext) {
				write(ctx, "{image: registry.example/web:1, replicas: 1, port: 8080, portName: http, expose: ClusterIP}")
			}),
		Entry("the replicas conflict, the spec renames the port, and a second port reaches no pod",
			"{image: registry.example/web:1, replicas: 2, port: 8080, expose: ClusterIP, service: {spec: {ports: [{name: metrics, port: 9090}]}}}",
			"{image: registry.example/web:1, replicas: 2, port: 8080, portName: http, expose: ClusterIP, service: {spec: {ports: [{name: metrics, port: 9090}]}}}",
			func(ctx SpecContext) { scale(ctx, "kubectl", 1) },
			func(ctx SpecContext) {
				write(ctx, "{image: registry.example/web:1, replicas: 1, port: 8080, portName: http, expose: ClusterIP, service: {spec: {ports: [{name: metrics, port: 9090}]}}}")
			}),
		Entry("the replicas conflict and the spec changes the port number",
			"{image: registry.example/web:1, replicas: 2, port: 8080, portName: '', expose: ClusterIP}",
			"{image: registry.example/web:1, replicas: 2, port: 9090, portName: '', expose: ClusterIP}",
			func(ctx SpecContext) { scale(ctx, "kubectl", 1) },
			func(ctx SpecContext) {
				write(ctx, "{image: registry.example/web:1, replicas: 1, port: 9090, portName: '', expose: ClusterIP}")
			}),
		Entry("the replicas conflict and the spec changes a target port that no container declares",
			"{image: registry.example/web:1, replicas: 2, expose: ClusterIP, service: {spec: {ports: [{port: 80, targetPort: 8080}]}}}",
			"{image: registry.example/web:2, replicas: 2, expose: ClusterIP, service: {spec: {ports: [{port: 80, targetPort: 9090}]}}}",
			func(ctx SpecContext) { scale(ctx, "kubectl", 1) },
			func(ctx SpecContext) {
				write(ctx, "{image: registry.example/web:2, replicas: 1, expose: ClusterIP, service: {spec: {ports: [{port: 80, targetPort: 9090}]}}}")
			}),
		Entry("the container's port name is yielded to another manager",
			"{image: registry.example/web:1, port: 8080, expose: ClusterIP, conflictPolicy: Yield}",
			"{image: registry.example/web:1, port: 8080, portName: http, expose: ClusterIP, conflictPolicy: Yield}",
			func(ctx SpecContext) { applyDeployment(ctx, "other", portOfOthers) },
			func(ctx SpecContext) { applyDeployment(ctx, "other", "") }),
	)

	DescribeTable("a Deployment port change waits until the Service can be updated too",
		func(ctx SpecContext, first, change, second, conflict string, release func(SpecContext)) {
			given(ctx, first)
			edit(ctx, "kubectl-patch", serviceStub(), change)
			before := mustGet(ctx, deployment).Spec.Template
			catchUp()
			write(ctx, second)
			Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonFieldConflict, And(
				ContainSubstring("Deployment web is not updated until the Service can follow"),
				ContainSubstring(conflict), ContainSubstring(`"kubectl-patch"`))))
			expectQuietRestart(ctx)
			Expect(mustGet(ctx, deployment).Spec.Template).To(Equal(before))

			By("resolving the conflict")
			release(ctx)
			Eventually(ctx, deployment).ShouldNot(HaveField("Spec.Template", before))
			eventuallySynced(ctx)
		},
		Entry("under Abort, for a conflict on any Service field",
			"{image: registry.example/web:1, port: 8080, expose: ClusterIP}", "{spec: {type: NodePort}}",
			"{image: registry.example/web:1, port: 8080, portName: http, expose: ClusterIP}", ".spec.type",
			func(ctx SpecContext) {
				write(ctx, "{image: registry.example/web:1, port: 8080, portName: http, expose: NodePort}")
			}),
		Entry("under Yield, when the Service's target port is yielded",
			"{image: registry.example/web:1, port: 8080, servicePort: 80, expose: ClusterIP, conflictPolicy: Yield}", "{spec: {ports: [{port: 80, targetPort: 8080}]}}",
			"{image: registry.example/web:1, port: 9090, servicePort: 80, expose: ClusterIP, conflictPolicy: Yield}", `.spec.ports[port=80,protocol="TCP"].targetPort`,
			func(ctx SpecContext) {
				edit(ctx, "kubectl-patch", serviceStub(), "{spec: {ports: [{port: 80, targetPort: app}]}}")
			}),
	)

	DescribeTable("the Deployment does not wait for the Service if", func(ctx SpecContext, second string) {
		given(ctx, "{image: registry.example/web:1, port: 8080, expose: ClusterIP, service: {spec: {ports: [{name: more, port: 81, targetPort: more}]}}, "+
			"deployment: {spec: {template: {spec: {containers: [{name: app, ports: [{name: more, containerPort: 8081}]}]}}}}}")
		edit(ctx, "kubectl-patch", serviceStub(), "{spec: {type: NodePort}}")
		before := mustGet(ctx, deployment).Spec.Template
		write(ctx, second)
		Eventually(ctx, deployment).ShouldNot(HaveField("Spec.Template", before))
		Eventually(ctx, application).Should(haveConflicts(onService(".spec.type", "kubectl-patch", byUpdate)))
	},
		Entry("its ports do not change", "{image: registry.example/web:2, port: 8080, expose: ClusterIP, service: {spec: {ports: [{name: more, port: 81, targetPort: more}]}}, "+
			"deployment: {spec: {template: {spec: {containers: [{name: app, ports: [{name: more, containerPort: 8081}]}]}}}}}"),
		Entry("the spec removes a port from both children", "{image: registry.example/web:1, port: 8080, expose: ClusterIP}"),
	)

	DescribeTable("the Deployment does not wait for the Service when", func(ctx SpecContext, first, second string) {
		given(ctx, first)
		edit(ctx, "kubectl-patch", serviceStub(), "{spec: {type: NodePort}}")
		write(ctx, second)
		Eventually(ctx, deployment).Should(HaveField("Spec.Template.Spec.Containers",
			HaveExactElements(HaveField("Image", "registry.example/web:2"))))
	},
		Entry("the Service targets a port number that the new pods merely stop declaring",
			"{image: registry.example/web:1, expose: ClusterIP, service: {spec: {ports: [{port: 80, targetPort: 8080}]}}, "+
				"deployment: {spec: {template: {spec: {containers: [{name: app, ports: [{containerPort: 8080}]}]}}}}}",
			"{image: registry.example/web:2, expose: ClusterIP, service: {spec: {ports: [{port: 80, targetPort: 8080}]}}}"),
		Entry("the Deployment has no pods yet",
			"{image: registry.example/web:1, replicas: 0, port: 8080, expose: ClusterIP}",
			"{image: registry.example/web:2, replicas: 3, port: 8080, portName: http, expose: ClusterIP}"),
	)

	It("the Service is not created while its target port name is yielded and would reach no pod", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, port: 8080, conflictPolicy: Yield}")
		editApp(ctx, "ops", "ports: [{containerPort: 8080, name: http}]")
		catchUp()
		write(ctx, "{image: registry.example/web:1, port: 8080, conflictPolicy: Yield, expose: ClusterIP}")
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionReady, "False", v1alpha1.ReasonFieldConflict, And(
			ContainSubstring("Service web is not created"), ContainSubstring("set spec.portName"), ContainSubstring(`.name is owned by "ops"`))))
		given(ctx, "{image: registry.example/web:1, port: 8080, portName: http, conflictPolicy: Yield, expose: ClusterIP}")
		Expect(mustGet(ctx, service).Spec.Ports).To(ConsistOf(HaveField("TargetPort.StrVal", "http")))
	})

	It("the Service does not wait for a pod template that lacks only the default labels", func(ctx SpecContext) {
		applyDeployment(ctx, "somebody", consent(web)+adoptableSpec)
		given(ctx, "{image: registry.example/web:1, replicas: 2, expose: ClusterIP, service: {spec: {ports: [{port: 80, targetPort: 8080}]}}}")
		scale(ctx, "kubectl", 1)
		write(ctx, "{image: registry.example/web:1, replicas: 2, expose: ClusterIP, service: {spec: {ports: [{port: 80, targetPort: 9090}]}}}")
		Eventually(ctx, service).Should(HaveField("Spec.Ports", ConsistOf(HaveField("TargetPort.IntVal", BeEquivalentTo(9090)))))
	})

	DescribeTable("the Service does not wait for a Deployment with yielded fields if",
		func(ctx SpecContext, first, theirs, second string, ports types.GomegaMatcher) {
			given(ctx, first)
			applyDeployment(ctx, "other", theirs)
			applyService(ctx, "other", "\nspec: {ports: [{port: 8080, protocol: TCP, targetPort: app}]}")
			write(ctx, second)
			Eventually(ctx, service).Should(HaveField("Spec.Ports", ports))
			Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonFieldsYielded,
				Not(ContainSubstring("is not updated until the Deployment is"))))
		},
		Entry("the Service's target port is yielded as well",
			"{image: registry.example/web:1, port: 8080, expose: ClusterIP, conflictPolicy: Yield}", portOfOthers,
			"{image: registry.example/web:1, port: 8080, portName: http, expose: ClusterIP, conflictPolicy: Yield}",
			ConsistOf(And(HaveField("Name", "http"), HaveField("TargetPort.StrVal", "app")))),
		Entry("the spec changes a target port that no container declares",
			"{image: registry.example/web:1, port: 8080, expose: ClusterIP, conflictPolicy: Yield, service: {spec: {ports: [{name: more, port: 80, targetPort: 8081}]}}}",
			podTemplate+"containers: [{name: app, image: 'registry.example/web:1'}]",
			"{image: registry.example/web:2, port: 8080, expose: ClusterIP, conflictPolicy: Yield, service: {spec: {ports: [{name: more, port: 80, targetPort: 9090}]}}}",
			ContainElement(HaveField("TargetPort.IntVal", BeEquivalentTo(9090)))),
	)
})

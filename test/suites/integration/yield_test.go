package integration

import (
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/suite"
)

var _ = Describe("conflictPolicy Yield", suite.Core, func() {
	const spec = `{conflictPolicy: Yield, image: "registry.example/web:%d", replicas: 2, port: 8080, expose: ClusterIP, command: [serve],
		env: [{name: A, value: "ours-%[1]d"}, {name: B, value: "ours-%[1]d"}]}`

	It("reports a conflict instead of yielding when a renamed container has another manager's field", func(ctx SpecContext) {
		const renamed = `{conflictPolicy: Yield, image: "registry.example/web:2", containerName: web}`
		given(ctx, `{conflictPolicy: Yield, image: "registry.example/web:1"}`)
		applyDeployment(ctx, "tuner", "spec: {template: {spec: {containers: [{name: app, tty: true}]}}}")
		catchUp()
		write(ctx, renamed)
		Eventually(ctx, application).Should(haveConflicts(onDeployment(appField("name"), "tuner", byApply),
			onDeployment(appField("tty"), "tuner", byApply)))
		Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers).To(ConsistOf(HaveField("Image", "registry.example/web:1")))

		By("releasing the field")
		applyDeployment(ctx, "tuner", "")
		eventuallySynced(ctx)
		Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers).To(ConsistOf(HaveField("Image", "registry.example/web:2")))
		expectNoFailures()
	})

	It("omits exactly the conflicting fields and applies all others", func(ctx SpecContext) {
		given(ctx, fmt.Sprintf(spec, 1))
		deploymentFields, serviceFields := ownedByOperator(mustGet(ctx, deployment)), ownedByOperator(mustGet(ctx, service))

		By("taking a scalar, a list item's value, an atomic list and a Service field as other managers")
		applyDeployment(ctx, "gitops", otherImage, client.ForceOwnership)
		editApp(ctx, "kubectl-edit", "command: [theirs], env: [{name: A, value: theirs}]")
		scale(ctx, "kubectl", 5)
		edit(ctx, "kubectl-patch", serviceStub(), "{spec: {ports: [{port: 8080, targetPort: 9999}]}}")
		yielded := haveYielded(
			onDeployment(replicasField, "kubectl", byUpdate, "scale"),
			onDeployment(appField("command"), "kubectl-edit", byUpdate),
			onDeployment(appField(`env[name="A"].value`), "kubectl-edit", byUpdate),
			onDeployment(imageField, "gitops", byApply),
			onService(`.spec.ports[port=8080,protocol="TCP"].targetPort`, "kubectl-patch", byUpdate),
		)
		Eventually(ctx, application).Should(yielded)

		By("changing the image and the variables in the spec")
		write(ctx, fmt.Sprintf(spec, 2))
		Eventually(ctx, application).Should(yielded)
		child := mustGet(ctx, deployment)
		Expect(child.Spec.Replicas).To(HaveValue(BeEquivalentTo(5)))
		Expect(child.Spec.Template.Spec.Containers).To(ConsistOf(And(
			HaveField("Image", "registry.example/web:theirs"),
			HaveField("Command", Equal([]string{"theirs"})),
			HaveField("Env", ConsistOf(HaveField("Value", "theirs"), HaveField("Value", "ours-2"))),
		)))

		By("checking that the operator owns all other fields, including the keys of the list items")
		Expect(ownedByOperator(child)).To(ConsistOf(without(deploymentFields,
			replicasField, appField("command"), appField(`env[name="A"].value`), imageField)))
		Expect(ownedByOperator(child)).To(ContainElement(appField(`env[name="A"].name`)))
		Expect(ownedByOperator(mustGet(ctx, service))).To(ConsistOf(without(serviceFields, `.spec.ports[port=8080,protocol="TCP"].targetPort`)))
		expectNoFailures()
	})

	It("keeps a container, a variable and a port valid when only their keys are left to apply", func(ctx SpecContext) {
		const minimal = `{conflictPolicy: Yield, image: "registry.example/web:1", port: 8080, env: [{name: A, value: ours}], expose: NodePort}`
		given(ctx, minimal)
		port := appField(`ports[containerPort=8080,protocol="TCP"]`)
		servicePort := `.spec.ports[port=8080,protocol="TCP"]`
		editApp(ctx, "ops", `image: "registry.example/web:theirs", env: [{name: A, value: theirs}], ports: [{containerPort: 8080, name: theirs}]`)
		edit(ctx, "ops", serviceStub(), "{spec: {ports: [{port: 8080, name: theirs, targetPort: theirs}]}}")
		Eventually(ctx, application).Should(haveYielded(
			onDeployment(appField(`env[name="A"].value`), "ops", byUpdate),
			onDeployment(imageField, "ops", byUpdate),
			onDeployment(port+".name", "ops", byUpdate),
			onService(servicePort+".targetPort", "ops", byUpdate), // the port's name is a default, which never conflicts
		))

		By("changing another field of each child, so that the operator applies the reduced intent")
		write(ctx, `{conflictPolicy: Yield, image: "registry.example/web:1", port: 8080, env: [{name: A, value: ours}], expose: ClusterIP, imagePullPolicy: Always}`)
		Eventually(ctx, deployment).Should(HaveField("Spec.Template.Spec.Containers",
			ConsistOf(HaveField("ImagePullPolicy", BeEquivalentTo("Always")))))
		Eventually(ctx, service).Should(HaveField("Spec.Type", BeEquivalentTo("ClusterIP")))
		Expect(ownedByOperator(mustGet(ctx, deployment))).To(ContainElements(
			appField("name"), appField("imagePullPolicy"), appField(`env[name="A"].name`), port+".containerPort"))
		Expect(ownedByOperator(mustGet(ctx, service))).To(ContainElement(servicePort + ".port"))
		expectNoFailures()
	})

	It("lets the Application become Ready while the status and an Event name the yielded field", func(ctx SpecContext) {
		given(ctx, fmt.Sprintf(spec, 1))
		scale(ctx, "kubectl", 5)
		Eventually(ctx, application).Should(haveYielded(onDeployment(replicasField, "kubectl", byUpdate, "scale")))
		rollOut(ctx)
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionReady, "True", v1alpha1.ReasonRolledOut))
		Expect(mustGet(ctx, application)).To(haveYielded(onDeployment(replicasField, "kubectl", byUpdate, "scale")))
		Expect(mustGet(ctx, application).Status.Phase).To(Equal(v1alpha1.PhaseRunning))
		Expect(kubectl(ctx, "get", "appl", web)).To(MatchRegexp(`FieldsYielded +1 `))
		Eventually(ctx, eventNotes).WithArguments(v1alpha1.ReasonFieldsYielded).Should(ConsistOf(ContainSubstring(replicasField)))

		By("checking that reconciles and a restart cause no write")
		waitForQuiet()
		mark := auditMark()
		for _, value := range []string{"1", "2", "3"} {
			touch(ctx, value)
		}
		whileOperatorIsDown(ctx, func() {})
		expectNoWrites(mark)
	})

	It("leaves the Application not Ready after a manual scale to zero, because that count has no owner", func(ctx SpecContext) {
		given(ctx, "{conflictPolicy: Yield, image: 'registry.example/web:1', replicas: 3}")
		kubectl(ctx, "scale", "deployment/web", "--replicas=0")
		rollOut(ctx)
		Eventually(ctx, application).Should(And(
			haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonFieldsYielded),
			haveCondition(v1alpha1.ConditionReady, "False", v1alpha1.ReasonFieldsYielded,
				ContainSubstring("deploy it with replicas: 0")),
			haveCondition(v1alpha1.ConditionStalled, "True", v1alpha1.ReasonFieldsYielded),
		))

		By("scaling the Application to 0 and back up, as the message advises")
		kubectl(ctx, "scale", "appl/web", "--replicas=0")
		Eventually(ctx, application).Should(haveNoConflicts())
		eventuallySynced(ctx)
		kubectl(ctx, "scale", "appl/web", "--replicas=3")
		Eventually(ctx, deployment).Should(HaveField("Spec.Replicas", HaveValue(BeEquivalentTo(3))))
		eventuallySynced(ctx)
		rollOut(ctx)
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionReady, "True", v1alpha1.ReasonRolledOut))
	})

	DescribeTable("yields, without a write loop, a field that another manager took while the operator was down",
		func(ctx SpecContext, seize func(ctx SpecContext), conflict v1alpha1.FieldConflict) {
			given(ctx, fmt.Sprintf(spec, 1))
			whileOperatorIsDown(ctx, func() { seize(ctx) })
			conflict.Name = web
			Eventually(ctx, application).Should(haveYielded(conflict))
			mark := auditMark()
			touch(ctx, "again")
			expectNoWrites(mark)
			Expect(mustGet(ctx, application)).To(haveYielded(conflict))
		},
		Entry("by a forced apply", func(ctx SpecContext) { applyDeployment(ctx, "gitops", otherImage, client.ForceOwnership) }, onDeployment(imageField, "gitops", byApply)),
		Entry("by an Update", func(ctx SpecContext) { editApp(ctx, "kubectl-edit", `env: [{name: B, value: theirs}]`) },
			onDeployment(appField(`env[name="B"].value`), "kubectl-edit", byUpdate)),
		Entry("through the scale subresource", func(ctx SpecContext) { scale(ctx, "autoscaler", 6) }, onDeployment(replicasField, "autoscaler", byUpdate, "scale")),
		Entry("by an Update of the Service", func(ctx SpecContext) { edit(ctx, "balancer", serviceStub(), "{spec: {type: LoadBalancer}}") },
			onService(".spec.type", "balancer", byUpdate)),
	)
})

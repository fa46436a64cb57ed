package integration

import (
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/types"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/suite"
)

var _ = Describe("An existing object with the adopt annotation", suite.Core, func() {
	It("is adopted by one unforced apply and keeps its existing fields", func(ctx SpecContext) {
		By("creating a Deployment and a Service by hand, without the operator's label")
		applyDeployment(ctx, "somebody", consent(web)+adoptableSpec)
		applyService(ctx, "somebody", consent(web)+"\nspec: {ports: [{name: app, port: 8080, targetPort: app}], sessionAffinity: ClientIP}")
		deploymentBefore, serviceBefore := mustGet(ctx, deployment), mustGet(ctx, service)

		By("applying an Application of the same name")
		given(ctx, "{image: registry.example/web:1, replicas: 2, port: 8080, expose: ClusterIP}")
		app := mustGet(ctx, application)
		child, service := mustGet(ctx, deployment), mustGet(ctx, service)
		Expect(child).To(beControlledBy(app))
		Expect(child.UID).To(Equal(deploymentBefore.UID))
		Expect(child.Spec.Template.Spec.Containers).To(ConsistOf(HaveField("Ports", ConsistOf(HaveField("ContainerPort", BeEquivalentTo(8080))))))
		Expect(service).To(beControlledBy(app))
		Expect(service.UID).To(Equal(serviceBefore.UID))
		Expect(service.Spec.ClusterIP).To(Equal(serviceBefore.Spec.ClusterIP))
		Expect(service.Spec.SessionAffinity).To(BeEquivalentTo("ClientIP"))
		Expect(appliesTo("deployments", begin)).To(Equal(1))
		Expect(appliesTo("services", begin)).To(Equal(1))
		expectNoFailures()

		By("releasing the original manager's fields, which leaves only the fields of the spec")
		applyDeployment(ctx, "somebody", "")
		given(ctx, "{image: registry.example/web:2, replicas: 2, port: 8080, expose: ClusterIP}")
		Expect(mustGet(ctx, deployment).Annotations).NotTo(HaveKey(v1alpha1.AnnotationAdopt))
		Expect(mustGet(ctx, deployment)).To(beControlledBy(app), "the annotation should only be needed for the adoption itself")
	})

	It("keeps its pod template, without the default labels, when the spec matches the template", func(ctx SpecContext) {
		applyDeployment(ctx, "somebody", consent(web)+adoptableSpec)
		before := mustGet(ctx, deployment)
		given(ctx, "{image: registry.example/web:1, replicas: 2}")
		Expect(mustGet(ctx, deployment)).To(And(beControlledBy(mustGet(ctx, application)), HaveField("Spec", before.Spec)))
		expectQuietRestart(ctx)
	})

	It("is adopted when the annotation is added after the Application was created", func(ctx SpecContext) {
		applyDeployment(ctx, "somebody", adoptableSpec)
		applyService(ctx, "somebody", "spec: {ports: [{name: http, port: 80}]}")
		write(ctx, "{image: registry.example/web:1, port: 8080, expose: ClusterIP}")
		Eventually(ctx, application).Should(haveResourceExists("Deployment"))

		consentTo(ctx, web, "deployment/web")
		Eventually(ctx, application).Should(haveResourceExists("Service"))
		Eventually(ctx, deployment).Should(beControlledBy(mustGet(ctx, application)))
		consentTo(ctx, web, "service/web")
		eventuallySynced(ctx)
		Expect(mustGet(ctx, service).Spec.Ports).To(ConsistOf(HaveField("Port", BeEquivalentTo(80)), HaveField("Port", BeEquivalentTo(8080))))
	})

	It("is adopted when the annotation is added while the operator is down", func(ctx SpecContext) {
		applyDeployment(ctx, "somebody", adoptableSpec)
		write(ctx, "{image: registry.example/web:1}")
		Eventually(ctx, application).Should(haveResourceExists("Deployment"))
		whileOperatorIsDown(ctx, func() { consentTo(ctx, web, "deployment/web") })
		eventuallySynced(ctx)
	})

	DescribeTable("is left unchanged, and the status gives the reason, when",
		func(ctx SpecContext, metadata, spec string, reason types.GomegaMatcher) {
			applyDeployment(ctx, "somebody", metadata+spec)
			before := snapshot(mustGet(ctx, deployment))
			write(ctx, exposedSpec)
			Eventually(ctx, application).Should(haveResourceExists("Deployment", reason))
			Eventually(ctx, service).Should(beControlledBy(mustGet(ctx, application)))
			waitForQuiet()
			Expect(snapshot(mustGet(ctx, deployment))).To(Equal(before))
			Expect(appliesTo("deployments", begin)).To(BeZero())
			Eventually(ctx, eventNotes).WithArguments(v1alpha1.ReasonResourceExists).Should(ConsistOf(reason))
		},
		Entry("the annotation names another Application", consent("other"), adoptableSpec, ContainSubstring("does not belong to this Application")),
		Entry("the annotation is empty", consent(""), adoptableSpec, ContainSubstring("does not belong to this Application")),
		Entry("the object has a different selector", consent(web), foreignDeployment,
			And(ContainSubstring("cannot be adopted"), ContainSubstring(`"made=by-hand"`), ContainSubstring("cannot be changed"))),
		Entry("the object already has a controller", consent(web)+
			"\n  ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: gateway, uid: 11111111-2222-3333-4444-555555555555, controller: true}]",
			adoptableSpec, And(ContainSubstring("cannot be adopted"), ContainSubstring("already controlled by ConfigMap gateway"))),
	)

	DescribeTable("is not adopted if it is a Service whose Deployment", func(ctx SpecContext, hasConsent bool, first, reason string) {
		const fitting = `port: 8080, expose: ClusterIP, selector: {matchLabels: {app: web}}, containerName: a, portName: ""`
		DeferCleanup(func(ctx SpecContext) { Expect(env.RestartOperator(ctx, operatorFlags...)).To(Succeed()) })
		Expect(env.RestartOperator(ctx, append(operatorFlags, "--one-time-field-managers=kubectl-create,kubectl-expose")...)).To(Succeed())
		kubectl(ctx, "create", "deployment", web, "--image=a:1", "--port=8080")
		kubectl(ctx, "expose", "deployment", web, "--port=8080")
		consentTo(ctx, web, "service/web")
		if hasConsent {
			consentTo(ctx, web, "deployment/web")
		}
		pods, before := mustGet(ctx, deployment).Spec.Template, snapshot(mustGet(ctx, service))

		write(ctx, "{"+strings.Replace(first, "FITTING", fitting, 1)+"}")
		const wait = "Service web is not adopted until the Application controls Deployment web"
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", reason, ContainSubstring(wait)))
		waitForQuiet()
		Expect(snapshot(mustGet(ctx, service))).To(Equal(before))
		Expect(mustGet(ctx, application).Status.Conflicts).NotTo(ContainElement(HaveField("Kind", "Service")))

		By("correcting the spec, which adopts both and keeps the pods")
		consentTo(ctx, web, "deployment/web")
		given(ctx, "{image: 'a:1', "+fitting+"}")
		Expect(mustGet(ctx, service)).To(beControlledBy(mustGet(ctx, application)))
		Expect(mustGet(ctx, deployment).Spec.Template).To(BeComparableTo(pods))
	},
		Entry("lacks the consent", false, "image: 'a:1', FITTING", v1alpha1.ReasonResourceExists),
		Entry("does not fit", true, "image: 'a:1', port: 8080, expose: ClusterIP", v1alpha1.ReasonResourceExists),
		Entry("has a conflict", true, "image: 'a:2', FITTING", v1alpha1.ReasonFieldConflict),
	)

	It("is not adopted when the annotation is on the Application instead of the object", func(ctx SpecContext) {
		applyDeployment(ctx, "somebody", adoptableSpec)
		Expect(env.ApplyYAML(ctx, author, namespace, fmt.Sprintf(
			"{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: web, annotations: {%s: web}}, spec: {image: registry.example/web:2}}",
			v1alpha1.AnnotationAdopt))).To(Succeed())
		Eventually(ctx, application).Should(haveResourceExists("Deployment"))
		Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers[0].Image).To(Equal("registry.example/web:1"))
	})

	It("is not adopted while the Application is paused", func(ctx SpecContext) {
		applyDeployment(ctx, "somebody", consent(web)+adoptableSpec)
		before := snapshot(mustGet(ctx, deployment))
		write(ctx, "{image: registry.example/web:1, paused: true}")
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonPaused))
		Expect(snapshot(mustGet(ctx, deployment))).To(Equal(before))
		given(ctx, "{image: registry.example/web:1}")
		Expect(mustGet(ctx, deployment)).To(beControlledBy(mustGet(ctx, application)))
	})

	It("is not adopted under conflictPolicy Abort while a field conflicts", func(ctx SpecContext) {
		applyDeployment(ctx, "somebody", consent(web)+adoptableSpec)
		before := snapshot(mustGet(ctx, deployment))
		write(ctx, "{image: registry.example/web:2}")
		Eventually(ctx, application).Should(haveConflicts(onDeployment(imageField, "somebody", byApply)))
		waitForQuiet()
		Expect(snapshot(mustGet(ctx, deployment))).To(Equal(before))

		By("setting the spec to the live image")
		given(ctx, "{image: registry.example/web:1}")
		Expect(mustGet(ctx, deployment)).To(beControlledBy(mustGet(ctx, application)))
	})

	It("is adopted as soon as a conflict is resolved, although it lacks the operator's label", func(ctx SpecContext) {
		applyDeployment(ctx, "somebody", consent(web)+adoptableSpec)
		write(ctx, "{image: registry.example/web:2}")
		Eventually(ctx, application).Should(haveConflicts(onDeployment(imageField, "somebody", byApply)))
		waitForQuiet()

		By("changing only the live image to the spec's value, with no change to metadata or ownership")
		applyDeployment(ctx, "somebody", consent(web)+strings.ReplaceAll(adoptableSpec, "web:1", "web:2"))
		eventuallySynced(ctx)
		Expect(mustGet(ctx, deployment)).To(beControlledBy(mustGet(ctx, application)))
	})

	It("is adopted without its conflicting fields under conflictPolicy Yield", func(ctx SpecContext) {
		applyDeployment(ctx, "somebody", consent(web)+adoptableSpec)
		write(ctx, "{image: registry.example/web:2, conflictPolicy: Yield, env: [{name: NEW, value: a}]}")
		Eventually(ctx, application).Should(haveYielded(onDeployment(imageField, "somebody", byApply)))
		child := mustGet(ctx, deployment)
		Expect(child).To(beControlledBy(mustGet(ctx, application)))
		Expect(child.Spec.Template.Spec.Containers).To(ConsistOf(And(
			HaveField("Image", "registry.example/web:1"), HaveField("Env", ConsistOf(HaveField("Name", "NEW"))))))
		expectNoFailures()
	})

	It("keeps the fields left by a client-side apply, and the Synced message lists them", func(ctx SpecContext) {
		By("applying the variable OLD and an extra port with client-side apply")
		kubectl(ctx, "apply", "-f", writeFile(deploymentManifest(consent(web)+`
spec:
  selector: {matchLabels: {app: web, owner: application-operator}}
  template:
    metadata: {labels: {app: web, owner: application-operator}}
    spec:
      containers: [{name: app, image: "registry.example/web:1", env: [{name: OLD, value: a}], ports: [{name: app, containerPort: 8080}, {containerPort: 9090}]}]`)))
		const withOld = "{image: registry.example/web:1, port: 8080, env: [{name: OLD, value: a}], hotfixPolicy: Share}"
		write(ctx, withOld)
		Eventually(ctx, deployment).Should(beControlledBy(mustGet(ctx, application)))

		By("removing OLD from the spec, which leaves the variable in place because kubectl still owns it")
		write(ctx, "{image: registry.example/web:1, port: 8080, hotfixPolicy: Share}")
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonSynced, And(
			ContainSubstring(`env[name="OLD"]`), ContainSubstring("containerPort=9090"), ContainSubstring(`"kubectl-client-side-apply"`))))
		Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers[0].Env).To(HaveLen(1))

		By("removing the leftovers as their manager, as the message advises")
		edit(ctx, "kubectl-client-side-apply", deploymentStub(),
			`{spec: {template: {spec: {containers: [{name: app, env: [{name: OLD, $patch: delete}], ports: [{containerPort: 9090, $patch: delete}]}]}}}}`)
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonSynced, Not(ContainSubstring("OLD"))))
	})

	It("keeps list entries that have no owner, and the Synced message lists them", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, port: 8080, expose: ClusterIP}")
		editApp(ctx, "ops", "env: [{name: OLD, value: a}]")
		edit(ctx, "ops", serviceStub(), "{spec: {ports: [{port: 90, name: old, targetPort: 90}]}}")
		waitForQuiet()
		Expect(mustGet(ctx, application)).To(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonSynced,
			ContainSubstring(`%s of "ops"`, appField(`env[name="OLD"]`))))
		dropManager(ctx, "ops", deploymentStub())
		dropManager(ctx, "ops", serviceStub())
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonSynced, And(
			ContainSubstring(`that no manager owns: %s`, appField(`env[name="OLD"]`)),
			ContainSubstring(`that no manager owns: .spec.ports[port=90,protocol="TCP"]`))))
		waitForQuiet()
		mark := auditMark()
		touch(ctx, "again")
		expectNoWrites(mark)
		edit(ctx, "ops", serviceStub(), "{spec: {ports: [{port: 90, $patch: delete}]}}")
		editApp(ctx, "ops", "env: [{name: OLD, $patch: delete}]")
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonSynced,
			Not(ContainSubstring("that no manager owns"))))
	})

	It("loses the fields left by a client-side apply under --legacy-field-managers=kubectl-client-side-apply", func(ctx SpecContext) {
		kubectl(ctx, "apply", "-f", writeFile(deploymentManifest(consent(web)+`
spec:
  selector: {matchLabels: {app: web, owner: application-operator}}
  template:
    metadata: {labels: {app: web, owner: application-operator}}
    spec: {containers: [{name: app, image: "registry.example/web:1", env: [{name: OLD, value: a}]}]}`)))
		DeferCleanup(func(ctx SpecContext) { Expect(env.RestartOperator(ctx, operatorFlags...)).To(Succeed()) })
		Expect(env.RestartOperator(ctx, append(operatorFlags, "--legacy-field-managers=kubectl-client-side-apply")...)).To(Succeed())
		given(ctx, "{image: registry.example/web:1}")
		Eventually(ctx, deployment).Should(HaveField("Spec.Template.Spec.Containers", ConsistOf(HaveField("Env", BeEmpty()))))
		waitForQuiet()
		mark := auditMark()
		touch(ctx, "again")
		expectNoWrites(mark)
	})
})

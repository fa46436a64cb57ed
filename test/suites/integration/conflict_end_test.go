package integration

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/suite"
)

var _ = Describe("A conflict ends automatically", suite.Core, func() {
	const image = `{spec: {template: {spec: {containers: [{name: app, image: "registry.example/web:theirs"}]}}}}`

	AfterEach(func(ctx SpecContext) {
		By("checking that the status no longer mentions the conflict")
		app := mustGet(ctx, application)
		Expect(app).To(beSynced())
		Expect(app.Status.Conditions).NotTo(ContainElement(HaveField("Type", v1alpha1.ConditionStalled)))
		Expect(ownedByOperator(mustGet(ctx, deployment))).To(ContainElement(imageField), "the operator should own the image again")
	})

	It("when the other applier omits the field", func(ctx SpecContext) {
		const field = `.spec.template.spec.containers[name="app"].env[name="MODE"].value`
		given(ctx, "{image: registry.example/web:1, env: [{name: MODE, value: ours}]}")
		applyDeployment(ctx, "gitops", `
spec:
  replicas: 4
  template: {spec: {containers: [{name: app, env: [{name: MODE, value: theirs}]}]}}`, client.ForceOwnership)
		Eventually(ctx, application).Should(haveConflicts(onDeployment(field, "gitops", byApply)))

		applyDeployment(ctx, "gitops", "spec: {replicas: 4}")
		eventuallySynced(ctx)
		child := mustGet(ctx, deployment)
		Expect(child.Spec.Template.Spec.Containers[0].Env).To(ConsistOf(HaveField("Value", "ours")))
		Expect(child.Spec.Replicas).To(HaveValue(BeEquivalentTo(4)), "the field that gitops still owns should remain")
	})

	It("when the other manager sets the desired value by Update", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1}")
		edit(ctx, "kubectl-edit", deploymentStub(), image)
		Eventually(ctx, application).Should(haveConflicts(onDeployment(imageField, "kubectl-edit", byUpdate)))

		edit(ctx, "kubectl-edit", deploymentStub(), `{spec: {template: {spec: {containers: [{name: app, image: "registry.example/web:1"}]}}}}`)
		eventuallySynced(ctx)
	})

	It("when the other manager's entry is removed from managedFields and no value changes", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1}")
		edit(ctx, "kubectl-edit", deploymentStub(), image)
		Eventually(ctx, application).Should(haveConflicts(onDeployment(imageField, "kubectl-edit", byUpdate)))

		child := mustGet(ctx, deployment)
		entries := child.ManagedFields[:0:0]
		for _, entry := range child.ManagedFields {
			if entry.Manager != "kubectl-edit" {
				entries = append(entries, entry)
			}
		}
		child.ManagedFields = entries
		Expect(env.Client.Update(ctx, child, client.FieldOwner("janitor"))).To(Succeed())
		eventuallySynced(ctx)
		Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers[0].Image).To(Equal("registry.example/web:1"))
	})

	It("when the spec is set to the live value", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, hotfixPolicy: Share}")
		edit(ctx, "kubectl-edit", deploymentStub(), image)
		Eventually(ctx, application).Should(haveConflicts(onDeployment(imageField, "kubectl-edit", byUpdate)))

		given(ctx, "{image: registry.example/web:theirs, hotfixPolicy: Share}")
		Expect(owned(mustGet(ctx, deployment), "kubectl-edit", byUpdate, "")).To(ContainElement(imageField), "the field should now be shared")
	})

	It("when the field is removed from the spec", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, replicas: 2}")
		scale(ctx, "autoscaler", 6)
		Eventually(ctx, application).Should(haveConflicts(onDeployment(replicasField, "autoscaler", byUpdate, "scale")))

		given(ctx, "{image: registry.example/web:1}")
		Expect(mustGet(ctx, deployment).Spec.Replicas).To(HaveValue(BeEquivalentTo(6)))
	})

	It("when the conflicting child is deleted", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1}")
		edit(ctx, "kubectl-edit", deploymentStub(), image)
		Eventually(ctx, application).Should(haveConflicts(onDeployment(imageField, "kubectl-edit", byUpdate)))

		Expect(env.Client.Delete(ctx, deploymentStub())).To(Succeed())
		eventuallySynced(ctx)
		Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers[0].Image).To(Equal("registry.example/web:1"))
	})

	It("when the other manager sets the desired value while the operator is down", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, replicas: 2}")
		scale(ctx, "kubectl", 1)
		Eventually(ctx, application).Should(haveConflicts(onDeployment(replicasField, "kubectl", byUpdate, "scale")))

		whileOperatorIsDown(ctx, func() { scale(ctx, "kubectl", 2) })
		eventuallySynced(ctx)
	})
})

package integration

import (
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

var _ = Describe("A conflict report", func() {
	const otherImage = `{spec: {template: {spec: {containers: [{name: app, image: "registry.example/web:theirs"}]}}}}`

	// followAdvice sets the spec to the live value, as the conflict message advises, and checks that the next change
	// conflicts.
	followAdvice := func(ctx SpecContext) {
		GinkgoHelper()
		By("setting the spec to the live value, as the message advises")
		given(ctx, "{image: registry.example/web:theirs}")

		By("changing the image again, which conflicts because the other manager still shares the field")
		write(ctx, "{image: registry.example/web:3}")
		Eventually(ctx, application).Should(HaveField("Status.Conflicts", HaveLen(1)))
	}

	DescribeTable("names a manager correctly when its name",
		func(ctx SpecContext, manager string) {
			given(ctx, "{image: registry.example/web:1}")
			edit(ctx, manager, deploymentStub(), otherImage)
			Eventually(ctx, application).Should(haveConflicts(onDeployment(imageField, manager, byUpdate)))
			Expect(mustGet(ctx, application).Status.Message).To(ContainSubstring("%q (Update)", manager))
		},
		Entry("contains quotes", `ops "night" team`),
		Entry("contains a comma and a colon", "a, b: c"),
		Entry("resembles the API server's conflict message", `x" using apps/v1: .spec.replicas`),
		Entry("contains a backslash, braces and a format verb", `back\slash {{.}} %s`),
		Entry("contains non-ASCII characters", "Ünïcode-менеджер-管理"),
		Entry("has the maximum length", strings.Repeat("m", 128)),
		Entry("equals the operator's manager name", v1alpha1.FieldManager),
		Entry("equals the operator's status manager name", v1alpha1.FieldManagerStatus),
	)

	It("names a field correctly when its key contains dots, quotes or brackets", func(ctx SpecContext) {
		given(ctx, `{image: registry.example/web:1, env: [{name: A.B, value: ours}, {name: 'C["x"], D', value: ours}],
			deployment: {metadata: {labels: {app.kubernetes.io/name: ours}}}}`)
		edit(ctx, "ops", deploymentStub(), `
metadata: {labels: {app.kubernetes.io/name: theirs}}
spec: {template: {spec: {containers: [{name: app, env: [{name: A.B, value: theirs}, {name: 'C["x"], D', value: theirs}]}]}}}`)
		Eventually(ctx, application).Should(haveConflicts(
			onDeployment(".metadata.labels.app.kubernetes.io/name", "ops", byUpdate),
			onDeployment(`.spec.template.spec.containers[name="app"].env[name="A.B"].value`, "ops", byUpdate),
			onDeployment(`.spec.template.spec.containers[name="app"].env[name="C[\"x\"], D"].value`, "ops", byUpdate),
		))
	})

	It("is not produced for a child that a client re-created under the operator's manager name", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1}")
		child := mustGet(ctx, deployment)

		whileOperatorIsDown(ctx, func() {
			Expect(env.Client.Delete(ctx, deploymentStub())).To(Succeed())
			copied := deploymentStub()
			copied.Labels, copied.OwnerReferences, copied.Spec = child.Labels, child.OwnerReferences, child.Spec
			copied.Spec.Template.Spec.Containers[0].Image = "registry.example/web:theirs"
			Expect(env.Client.Create(ctx, copied, client.FieldOwner(v1alpha1.FieldManager))).To(Succeed())
		})
		Eventually(ctx, deployment).Should(HaveField("Spec.Template.Spec.Containers", ConsistOf(HaveField("Image", "registry.example/web:1"))))
		eventuallySynced(ctx)
	})

	It("has the reason OwnershipLost after a client cleared managedFields", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:theirs}")
		Expect(env.MergeYAML(ctx, "wiper", deploymentStub(), "{metadata: {managedFields: [{}]}}")).To(Succeed())

		By("waiting for the operator to claim its fields again, shared with before-first-apply")
		Eventually(func() []string { return ownedByOperator(mustGet(ctx, deployment)) }).Should(ContainElement(imageField))
		eventuallySynced(ctx)

		By("changing the spec")
		write(ctx, "{image: registry.example/web:2}")
		Eventually(ctx, application).Should(And(
			haveCondition(v1alpha1.ConditionSynced, metav1.ConditionFalse, v1alpha1.ReasonOwnershipLost,
				ContainSubstring("write the desired value to the live object")),
			haveCondition(v1alpha1.ConditionStalled, metav1.ConditionTrue, v1alpha1.ReasonOwnershipLost),
			HaveField("Status.Conflicts", ConsistOf(onDeployment(imageField, "before-first-apply", byUpdate))),
		))

		By("writing the desired value to the live object, as the message advises")
		edit(ctx, "kubectl-edit", deploymentStub(), "{spec: {template: {spec: {containers: [{name: app, image: registry.example/web:2}]}}}}")
		eventuallySynced(ctx)
	})

	It("names the manager ancient-changes when the API server has merged many managers into that entry", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1}")
		edit(ctx, "manager-0", deploymentStub(), otherImage)
		for i := range 12 {
			edit(ctx, fmt.Sprintf("manager-%d", i+1), deploymentStub(), fmt.Sprintf(`{metadata: {annotations: {note-%d: a}}}`, i))
		}
		Eventually(ctx, application).Should(haveConflicts(onDeployment(imageField, "ancient-changes", byUpdate)))
		followAdvice(ctx)
	})
})

package integration

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
)

var _ = Describe("A field that another manager owns with the same value", func() {
	It("is shared, and nobody loses it when the other goes", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, replicas: 2}")

		By("applying the same values, unforced")
		applyDeployment(ctx, "gitops", `
spec:
  replicas: 2
  selector: {matchLabels: {app: web, owner: application-operator}}
  template: {spec: {containers: [{name: app, image: "registry.example/web:1"}]}}`)
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonSynced, ContainSubstring("shared fields")))
		mark := now()
		expectNoWrites(mark)
		Expect(the(ctx, application)).To(beSynced())
		Expect(ownedByOperator(the(ctx, deployment))).To(ContainElements(imageField, replicasField))

		By("letting the other go")
		applyDeployment(ctx, "gitops", "")
		Eventually(ctx, application).ShouldNot(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonSynced, ContainSubstring("shared fields")))
		Expect(writesSince(mark, cluster.OnResource("deployments"))).To(BeEmpty())
		Expect(the(ctx, deployment).Spec.Replicas).To(HaveValue(BeEquivalentTo(2)))
	})

	It("is shared when the other came first", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1}")
		edit(ctx, "kubectl-edit", theDeployment(), "{spec: {replicas: 3}}")

		given(ctx, "{image: registry.example/web:1, replicas: 3}")
		Expect(ownedByOperator(the(ctx, deployment))).To(ContainElement(replicasField))
		Expect(owned(the(ctx, deployment), "kubectl-edit", byUpdate, "")).To(ContainElement(replicasField))
	})

	It("is contested when both owned it and one of them changes its mind", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1}")
		edit(ctx, "kubectl-edit", theDeployment(), "{spec: {replicas: 3}}")
		given(ctx, "{image: registry.example/web:1, replicas: 3}")

		write(ctx, "{image: registry.example/web:1, replicas: 4}")
		Eventually(ctx, application).Should(haveConflicts(onDeployment(replicasField, "kubectl-edit", byUpdate)))
		Expect(the(ctx, deployment).Spec.Replicas).To(HaveValue(BeEquivalentTo(3)))
	})

	It("FR-03: is shared although its quantities are written otherwise", func(ctx SpecContext) {
		By("writing quantities that the API server would write otherwise")
		given(ctx, `{image: registry.example/web:1, resources: {limits: {cpu: 1000m, memory: 1024Mi}, requests: {cpu: "0.1"}}}`)

		By("applying the same ones in their canonical form, unforced")
		applyDeployment(ctx, "gitops", `
spec:
  selector: {matchLabels: {app: web, owner: application-operator}}
  template: {spec: {containers: [{name: app, image: "registry.example/web:1", resources: {limits: {cpu: "1", memory: 1Gi}}}]}}`)
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonSynced, ContainSubstring("shared fields")))
		before, mark := the(ctx, deployment), now()

		By("waking the operator")
		for _, value := range []string{"1", "2", "3"} {
			touch(ctx, value)
		}
		expectNoWrites(mark)
		Expect(the(ctx, application)).To(beSynced())

		By("writing 1 for 1000m in the Application")
		given(ctx, `{image: registry.example/web:1, resources: {limits: {cpu: 1, memory: 1Gi}, requests: {cpu: 100m}}}`)
		Expect(appliesTo("deployments", mark)).To(BeZero())
		Expect(snapshot(the(ctx, deployment))).To(Equal(snapshot(before)))
	})

	It("is shared although the API server completes it", func(ctx SpecContext) {
		const env = "[{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}, {name: CPU, valueFrom: {resourceFieldRef: {resource: limits.cpu}}}]"
		given(ctx, "{image: registry.example/web:1, env: "+env+"}")

		By("applying the same, unforced")
		applyDeployment(ctx, "gitops", `
spec:
  selector: {matchLabels: {app: web, owner: application-operator}}
  template: {spec: {containers: [{name: app, image: "registry.example/web:1", env: `+env+`}]}}`, client.ForceOwnership)

		By("changing something else")
		given(ctx, "{image: registry.example/web:1, replicas: 2, env: "+env+"}")
		mark := now()
		touch(ctx, "again")
		expectNoWrites(mark)
	})
})

var _ = Describe("R7: an explicit empty value of a variable", func() {
	DescribeTable("is contested where somebody gives it another one, and taken back:", func(ctx SpecContext, spec string) {
		given(ctx, "{image: registry.example/web:1, "+spec+"}")
		value := appField(`env[name="FLAG"].value`)
		Expect(ownedByOperator(the(ctx, deployment))).To(ContainElement(value))
		mark := now()
		touch(ctx, "again")
		expectNoWrites(mark)

		kubectl(ctx, "set", "env", "deployment/web", "FLAG=x")
		Eventually(ctx, application).Should(haveConflicts(onDeployment(value, "kubectl-set", byUpdate)))
		Expect(the(ctx, application)).To(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonFieldConflict, ContainSubstring("kubectl-set")))

		kubectl(ctx, "set", "env", "deployment/web", "FLAG=")
		Eventually(ctx, application).Should(beSynced())
		Expect(ownedByOperator(the(ctx, deployment))).To(ContainElement(value))
	},
		Entry("in spec.env", "env: [{name: FLAG, value: ''}]"),
		Entry("in spec.deployment", "deployment: {spec: {template: {spec: {containers: [{name: app, env: [{name: FLAG, value: ''}]}]}}}}"),
	)

	It("is shared with an applier that wants it empty as well", func(ctx SpecContext) {
		const variable = "env: [{name: FLAG, value: ''}]"
		given(ctx, "{image: registry.example/web:1}")
		applyDeployment(ctx, "gitops", "\nspec: {template: {spec: {containers: [{name: app, "+variable+"}]}}}")
		given(ctx, "{image: registry.example/web:2, "+variable+"}")
		Expect(the(ctx, deployment).Spec.Template.Spec.Containers).To(HaveExactElements(HaveField("Image", "registry.example/web:2")))

		By("letting the other have another value")
		applyDeployment(ctx, "gitops", "\nspec: {template: {spec: {containers: [{name: app, env: [{name: FLAG, value: x}]}]}}}")
		Eventually(ctx, application).Should(haveConflicts(onDeployment(appField(`env[name="FLAG"].value`), "gitops", byApply)))
	})

	It("is contested where somebody gives it a source", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, env: [{name: FLAG, value: ''}]}")
		edit(ctx, "kubectl-edit", theDeployment(),
			"{spec: {template: {spec: {containers: [{name: app, env: [{name: FLAG, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]}]}}}}")
		Eventually(ctx, application).Should(haveConflicts(onDeployment(appField(`env[name="FLAG"].valueFrom.fieldRef`), "kubectl-edit", byUpdate)))
	})
})

var _ = Describe("R8: What the spec is not alone with", func() {
	DescribeTable("is named once it has left the spec and stays", func(ctx SpecContext, rest string) {
		given(ctx, "{image: registry.example/web:1, env: [{name: OLD, value: a}, {name: NEW, value: b}]}")
		applyDeployment(ctx, "other", "\nspec: {template: {spec: {containers: [{name: app, env: [{name: OLD, value: a}]}]}}}")
		write(ctx, "{image: registry.example/web:1, env: ["+rest+"]}")
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonSynced,
			ContainSubstring(`Deployment web has fields that are not in the spec: %s of "other"`, appField(`env[name="OLD"]`))))
	},
		Entry("beside others", "{name: NEW, value: b}"),
		Entry("and was the last of its list", ""),
	)
})

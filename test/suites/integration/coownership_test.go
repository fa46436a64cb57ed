package integration

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/suite"
)

var _ = Describe("A field that another manager owns with the same value", suite.Core, func() {
	It("is shared, and keeps its value when the other manager gives it up", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, replicas: 2}")

		By("applying the same values without force")
		applyDeployment(ctx, "gitops", `
spec:
  replicas: 2
  selector: {matchLabels: {app: web, owner: application-operator}}
  template: {spec: {containers: [{name: app, image: "registry.example/web:1"}]}}`)
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonSynced, ContainSubstring("shared fields")))
		mark := auditMark()
		expectNoWrites(mark)
		Expect(mustGet(ctx, application)).To(beSynced())
		Expect(ownedByOperator(mustGet(ctx, deployment))).To(ContainElements(imageField, replicasField))

		By("releasing the other manager's fields")
		applyDeployment(ctx, "gitops", "")
		Eventually(ctx, application).ShouldNot(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonSynced,
			ContainSubstring("shared fields")))
		Expect(writesSince(mark, cluster.OnResource("deployments"))).To(BeEmpty())
		Expect(mustGet(ctx, deployment).Spec.Replicas).To(HaveValue(BeEquivalentTo(2)))
	})

	It("is shared when the other manager set it first", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, hotfixPolicy: Share}")
		edit(ctx, "kubectl-edit", deploymentStub(), "{spec: {replicas: 3}}")

		given(ctx, "{image: registry.example/web:1, replicas: 3, hotfixPolicy: Share}")
		Expect(ownedByOperator(mustGet(ctx, deployment))).To(ContainElement(replicasField))
		Expect(owned(mustGet(ctx, deployment), "kubectl-edit", byUpdate, "")).To(ContainElement(replicasField))
	})

	It("becomes a conflict when the spec changes the shared value", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, hotfixPolicy: Share}")
		edit(ctx, "kubectl-edit", deploymentStub(), "{spec: {replicas: 3}}")
		given(ctx, "{image: registry.example/web:1, replicas: 3, hotfixPolicy: Share}")

		write(ctx, "{image: registry.example/web:1, replicas: 4, hotfixPolicy: Share}")
		Eventually(ctx, application).Should(haveConflicts(onDeployment(replicasField, "kubectl-edit", byUpdate)))
		Expect(mustGet(ctx, deployment).Spec.Replicas).To(HaveValue(BeEquivalentTo(3)))
	})

	It("is shared when the two managers write the same quantity in different forms", func(ctx SpecContext) {
		By("applying quantities that are not in canonical form")
		given(ctx, `{image: registry.example/web:1, resources: {limits: {cpu: 1000m, memory: 1024Mi}, requests: {cpu: "0.1"}}}`)

		By("applying the same quantities in canonical form as another manager, without force")
		applyDeployment(ctx, "gitops", `
spec:
  selector: {matchLabels: {app: web, owner: application-operator}}
  template: {spec: {containers: [{name: app, image: "registry.example/web:1", resources: {limits: {cpu: "1", memory: 1Gi}}}]}}`)
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonSynced, ContainSubstring("shared fields")))
		before, mark := mustGet(ctx, deployment), auditMark()

		By("triggering several reconciles")
		for _, value := range []string{"1", "2", "3"} {
			touch(ctx, value)
		}
		expectNoWrites(mark)
		Expect(mustGet(ctx, application)).To(beSynced())

		By("changing 1000m to 1 in the Application")
		given(ctx, `{image: registry.example/web:1, resources: {limits: {cpu: 1, memory: 1Gi}, requests: {cpu: 100m}}}`)
		Expect(appliesTo("deployments", mark)).To(BeZero())
		Expect(snapshot(mustGet(ctx, deployment))).To(Equal(snapshot(before)))
	})

	It("is shared when the API server adds defaults to the value", func(ctx SpecContext) {
		const env = "[{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}, {name: CPU, valueFrom: {resourceFieldRef: {resource: limits.cpu}}}]"
		given(ctx, "{image: registry.example/web:1, env: "+env+"}")

		By("applying the same variables as another manager")
		applyDeployment(ctx, "gitops", `
spec:
  selector: {matchLabels: {app: web, owner: application-operator}}
  template: {spec: {containers: [{name: app, image: "registry.example/web:1", env: `+env+`}]}}`, client.ForceOwnership)

		By("changing an unrelated field")
		given(ctx, "{image: registry.example/web:1, replicas: 2, env: "+env+"}")
		mark := auditMark()
		touch(ctx, "again")
		expectNoWrites(mark)
	})
})

var _ = Describe("An environment variable with an explicit empty value", suite.Core, func() {
	DescribeTable("conflicts when another manager sets a value, and is owned again once the value is empty", func(ctx SpecContext, spec string) {
		given(ctx, "{image: registry.example/web:1, "+spec+"}")
		value := appField(`env[name="FLAG"].value`)
		Expect(ownedByOperator(mustGet(ctx, deployment))).To(ContainElement(value))
		mark := auditMark()
		touch(ctx, "again")
		expectNoWrites(mark)

		kubectl(ctx, "set", "env", "deployment/web", "FLAG=x")
		Eventually(ctx, application).Should(haveConflicts(onDeployment(value, "kubectl-set", byUpdate)))
		Expect(mustGet(ctx, application)).To(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonFieldConflict,
			ContainSubstring("kubectl-set")))

		kubectl(ctx, "set", "env", "deployment/web", "FLAG=")
		Eventually(ctx, application).Should(beSynced())
		Expect(ownedByOperator(mustGet(ctx, deployment))).To(ContainElement(value))
	},
		Entry("in spec.env", "env: [{name: FLAG, value: ''}]"),
		Entry("in spec.deployment", "deployment: {spec: {template: {spec: {containers: [{name: app, env: [{name: FLAG, value: ''}]}]}}}}"),
	)

	It("is shared with another applier that also sets the empty value", func(ctx SpecContext) {
		const variable = "env: [{name: FLAG, value: ''}]"
		given(ctx, "{image: registry.example/web:1}")
		applyDeployment(ctx, "gitops", "\nspec: {template: {spec: {containers: [{name: app, "+variable+"}]}}}")
		given(ctx, "{image: registry.example/web:2, "+variable+"}")
		Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers).To(HaveExactElements(HaveField("Image", "registry.example/web:2")))

		By("applying a different value as the other manager")
		applyDeployment(ctx, "gitops", "\nspec: {template: {spec: {containers: [{name: app, env: [{name: FLAG, value: x}]}]}}}")
		Eventually(ctx, application).Should(haveConflicts(onDeployment(appField(`env[name="FLAG"].value`), "gitops", byApply)))
	})

	It("conflicts when another manager sets valueFrom", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, env: [{name: FLAG, value: ''}]}")
		edit(ctx, "kubectl-edit", deploymentStub(),
			"{spec: {template: {spec: {containers: [{name: app, env: [{name: FLAG, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]}]}}}}")
		Eventually(ctx, application).Should(haveConflicts(onDeployment(appField(`env[name="FLAG"].valueFrom.fieldRef`), "kubectl-edit", byUpdate)))
	})
})

var _ = Describe("An environment variable that is removed from the spec but shared with another manager", suite.Core, func() {
	DescribeTable("stays in the Deployment and is named in the Synced message", func(ctx SpecContext, rest string) {
		given(ctx, "{image: registry.example/web:1, env: [{name: OLD, value: a}, {name: NEW, value: b}]}")
		applyDeployment(ctx, "other", "\nspec: {template: {spec: {containers: [{name: app, env: [{name: OLD, value: a}]}]}}}")
		write(ctx, "{image: registry.example/web:1, env: ["+rest+"]}")
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonSynced,
			ContainSubstring(`Deployment web has fields that are not in the spec: %s of "other"`, appField(`env[name="OLD"]`))))
	},
		Entry("when other variables remain in the spec", "{name: NEW, value: b}"),
		Entry("when it was the last variable in the spec", ""),
	)
})

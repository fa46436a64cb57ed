package integration

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/suite"
)

var _ = Describe("spec.replicas", suite.Core, func() {
	It("can be removed without changing the live count, after which any manager can scale", func(ctx SpecContext) {
		given(ctx, scaledSpec)
		counted, mark := countReplicas(ctx), auditMark()

		By("removing spec.replicas")
		given(ctx, unscaledSpec)
		eventuallyReplicasOwnedBy(ctx, v1alpha1.FieldManagerHandover)
		Expect(counted.values(ctx)).To(Equal([]int32{3}))
		Expect(managersOfApplies(writesSince(mark, cluster.OnResource("deployments")))).To(Equal(
			[]string{v1alpha1.FieldManagerHandover, v1alpha1.FieldManager}))

		By("scaling with kubectl and as an autoscaler")
		rest := auditMark()
		kubectl(ctx, "scale", "deployment/web", "--replicas=5")
		scale(ctx, "kube-controller-manager", 4)
		expectNoWrites(rest)
		Expect(mustGet(ctx, application)).To(beSynced())
		eventuallyReplicasOwnedBy(ctx, "kube-controller-manager")
		Expect(counted.values(ctx)).To(Equal([]int32{3, 5, 4}))
		expectNoFailures()
	})

	It("is given up without a hand-over when another manager shares the field", func(ctx SpecContext) {
		given(ctx, scaledSpec)
		applyDeployment(ctx, "gitops", "spec: {replicas: 3}")
		catchUp()
		counted, mark := countReplicas(ctx), auditMark()
		given(ctx, unscaledSpec)
		eventuallyReplicasOwnedBy(ctx, "gitops")
		Expect(counted.values(ctx)).To(Equal([]int32{3}))
		Expect(managersOfApplies(writesSince(mark, cluster.OnResource("deployments")))).To(Equal([]string{v1alpha1.FieldManager}))
	})

	It("can be set again without an intermediate count if no other manager has scaled", func(ctx SpecContext) {
		given(ctx, scaledSpec)
		given(ctx, unscaledSpec)
		counted, mark := countReplicas(ctx), auditMark()

		By("setting spec.replicas to the live count, which takes one apply by each of the two managers")
		given(ctx, scaledSpec)
		eventuallyReplicasOwnedBy(ctx, v1alpha1.FieldManager)
		Expect(counted.values(ctx)).To(Equal([]int32{3}))
		Expect(managersOfApplies(writesSince(mark, cluster.OnResource("deployments")))).To(Equal(
			[]string{v1alpha1.FieldManager, v1alpha1.FieldManagerHandover}))

		By("removing spec.replicas, then setting it to a different count")
		given(ctx, unscaledSpec)
		given(ctx, "{image: registry.example/web:1, replicas: 6}")
		eventuallyReplicasOwnedBy(ctx, v1alpha1.FieldManager)
		Expect(counted.values(ctx)).To(Equal([]int32{3, 6}))
		waitForQuiet()
		Expect(mustGet(ctx, deployment).ManagedFields).NotTo(ContainElement(HaveField("Manager", v1alpha1.FieldManagerHandover)))
		expectNoFailures()
	})

	It("can be removed and set again together with other changes in the same edit", func(ctx SpecContext) {
		given(ctx, scaledSpec)
		counted := countReplicas(ctx)
		given(ctx, "{image: registry.example/web:2, port: 8080}")
		Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers[0].Image).To(Equal("registry.example/web:2"))
		given(ctx, "{image: registry.example/web:3, replicas: 2}")
		Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers[0].Ports).To(BeEmpty())
		Expect(counted.values(ctx)).To(Equal([]int32{3, 2}))
	})

	It("keeps a count of 0 when the field is removed and set again", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, replicas: 0}")
		counted := countReplicas(ctx)
		given(ctx, unscaledSpec)
		eventuallyReplicasOwnedBy(ctx, v1alpha1.FieldManagerHandover)
		given(ctx, "{image: registry.example/web:1, replicas: 0}")
		eventuallyReplicasOwnedBy(ctx, v1alpha1.FieldManager)
		Expect(counted.values(ctx)).To(Equal([]int32{0}))
	})

	It("can be absent, in which case a deleted Deployment is re-created with its last count", func(ctx SpecContext) {
		given(ctx, unscaledSpec)
		for _, count := range []int32{4, 0} {
			scale(ctx, "kube-controller-manager", count)
			waitForQuiet()
			counted := countReplicas(ctx)
			Expect(env.Client.Delete(ctx, deploymentStub())).To(Succeed())
			eventuallyReplicasOwnedBy(ctx, v1alpha1.FieldManagerHandover)
			eventuallySynced(ctx)
			Expect(counted.values(ctx)).To(Equal([]int32{count}))
		}

		By("deleting the Deployment while the operator is down")
		kubectl(ctx, "scale", "deployment/web", "--replicas=5")
		rollOut(ctx)
		Eventually(ctx, application).Should(HaveField("Status.DeploymentStatus.Replicas", BeEquivalentTo(5)))
		counted := countReplicas(ctx)
		whileOperatorIsDown(ctx, func() { Expect(env.Client.Delete(ctx, deploymentStub())).To(Succeed()) })
		eventuallyReplicasOwnedBy(ctx, v1alpha1.FieldManagerHandover)
		kubectl(ctx, "scale", "deployment/web", "--replicas=6")
		eventuallyReplicasOwnedBy(ctx, "kubectl")
		eventuallySynced(ctx)
		Expect(counted.values(ctx)).To(Equal([]int32{5, 6}))
		expectNoFailures()
	})

	It("is reported as a conflict, and never overwritten, while an autoscaler owns the live count", func(ctx SpecContext) {
		given(ctx, scaledSpec)
		given(ctx, unscaledSpec)
		scale(ctx, "kube-controller-manager", 4)
		catchUp() // or the new watch could start at an older version
		counted := countReplicas(ctx)
		write(ctx, scaledSpec)
		Eventually(ctx, application).Should(haveConflicts(onDeployment(replicasField, "kube-controller-manager", byUpdate, "scale")))
		waitForQuiet()
		Expect(counted.values(ctx)).To(Equal([]int32{4}))

		By("scaling again while the conflict persists")
		scale(ctx, "kube-controller-manager", 5)
		Expect(mustGet(ctx, application)).To(haveConflicts(onDeployment(replicasField, "kube-controller-manager", byUpdate, "scale")))
		given(ctx, unscaledSpec)
		Expect(counted.values(ctx)).To(Equal([]int32{4, 5}))
		expectNoFailures()
	})

	It("does not overwrite a manual scale to zero, although that scale leaves the field without an owner", func(ctx SpecContext) {
		byScaling := onDeployment(replicasField, "", byUpdate, "scale")
		given(ctx, scaledSpec)
		counted := countReplicas(ctx)
		kubectl(ctx, "scale", "deployment/web", "--replicas=0")
		eventuallyReplicasOwnedBy(ctx)
		Eventually(ctx, application).Should(And(
			haveConflicts(byScaling),
			haveCondition("Synced", "False", v1alpha1.ReasonFieldConflict, ContainSubstring("an unknown client set replicas")),
		))

		By("changing the image and restarting the operator")
		write(ctx, "{image: registry.example/web:2, replicas: 3}")
		whileOperatorIsDown(ctx, func() {})
		waitForQuiet()
		Expect(mustGet(ctx, application)).To(haveConflicts(byScaling))

		By("switching to Yield")
		write(ctx, "{image: registry.example/web:2, replicas: 3, conflictPolicy: Yield}")
		Eventually(ctx, application).Should(haveCondition("Synced", "True", v1alpha1.ReasonFieldsYielded, ContainSubstring("no recorded owner")))
		Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers[0].Image).To(Equal("registry.example/web:2"))

		By("scaling back to the desired count")
		kubectl(ctx, "scale", "deployment/web", "--replicas=3")
		eventuallySynced(ctx)
		eventuallyReplicasOwnedBy(ctx, v1alpha1.FieldManager)

		By("scaling to zero again, then setting spec.replicas to 0")
		kubectl(ctx, "scale", "deployment/web", "--replicas=0")
		Eventually(ctx, application).Should(HaveField("Status.Conflicts", ConsistOf(byScaling)))
		given(ctx, "{image: registry.example/web:2, replicas: 0}")
		eventuallyReplicasOwnedBy(ctx, v1alpha1.FieldManager)
		Expect(counted.values(ctx)).To(Equal([]int32{3, 0, 3, 0}))
		expectNoFailures()
	})

	It("does not overwrite a count that follows a scale to zero, also if the operator restarts", func(ctx SpecContext) {
		byScaling := onDeployment(replicasField, "", byUpdate, "scale")
		given(ctx, scaledSpec)
		counted := countReplicas(ctx)
		kubectl(ctx, "scale", "deployment/web", "--replicas=0")
		Eventually(ctx, application).Should(haveConflicts(byScaling))
		whileOperatorIsDown(ctx, func() { kubectl(ctx, "scale", "deployment/web", "--replicas=1") })
		Eventually(ctx, application).Should(HaveField("Status.Message", ContainSubstring("which is 1 ")))
		expectQuietRestart(ctx)

		By("pausing the Application, and releasing under Yield")
		write(ctx, "{image: registry.example/web:2, replicas: 3, paused: true}")
		Eventually(ctx, application).Should(haveCondition("Synced", "False", v1alpha1.ReasonPaused))
		write(ctx, "{image: registry.example/web:2, replicas: 3, conflictPolicy: Yield}")
		Eventually(ctx, application).Should(haveCondition("Synced", "True", v1alpha1.ReasonFieldsYielded))
		rollOut(ctx)
		Eventually(ctx, application).Should(haveCondition("Ready", "True", v1alpha1.ReasonRolledOut))

		By("keeping the count, and changing it in the next release")
		given(ctx, "{image: registry.example/web:2, replicas: 1}")
		given(ctx, "{image: registry.example/web:3, replicas: 2}")
		Expect(counted.values(ctx)).To(Equal([]int32{3, 0, 1, 2}))
		Expect(eventNotes(ctx, v1alpha1.ReasonRestored)).To(BeEmpty())
	})

	DescribeTable("replaces an unowned count that the status does not list:", func(ctx SpecContext, scaleByHand func(SpecContext)) {
		given(ctx, scaledSpec)
		scaleByHand(ctx)
		Eventually(ctx, deployment).Should(HaveField("Spec.Replicas", HaveValue(BeEquivalentTo(3))))
		eventuallySynced(ctx)
	},
		Entry("the count of a scale whose claim was dropped by hand", func(ctx SpecContext) {
			kubectl(ctx, "scale", "deployment/web", "--replicas=2")
			Eventually(ctx, application).Should(haveConflicts(onDeployment(replicasField, "kubectl", byUpdate, "scale")))
			dropManager(ctx, "kubectl", deploymentStub())
		}),
		Entry("a count that follows a zero which the operator has not seen", func(ctx SpecContext) {
			whileOperatorIsDown(ctx, func() {
				kubectl(ctx, "scale", "deployment/web", "--replicas=0")
				kubectl(ctx, "scale", "deployment/web", "--replicas=5")
			})
		}),
	)

	It("overwrites an autoscaler's count that has no recorded owner, and conflicts when the autoscaler scales again", func(ctx SpecContext) {
		By("scaling while the field has no owner, so that the API server records no manager for the scale")
		given(ctx, unscaledSpec)
		scale(ctx, "kube-controller-manager", 4)
		eventuallyReplicasOwnedBy(ctx)
		given(ctx, scaledSpec)
		Expect(mustGet(ctx, deployment).Spec.Replicas).To(HaveValue(BeEquivalentTo(3)))

		scale(ctx, "kube-controller-manager", 4)
		Eventually(ctx, application).Should(haveConflicts(onDeployment(replicasField, "kube-controller-manager", byUpdate, "scale")))
		Expect(mustGet(ctx, deployment).Spec.Replicas).To(HaveValue(BeEquivalentTo(4)))
	})

	It("can be changed through the Application's scale subresource without a conflict", func(ctx SpecContext) {
		given(ctx, scaledSpec)
		counted := countReplicas(ctx)
		kubectl(ctx, "scale", "appl/web", "--replicas=5")
		eventuallySynced(ctx)
		eventuallyReplicasOwnedBy(ctx, v1alpha1.FieldManager)

		By("scaling an Application whose spec has no replicas")
		Expect(env.MergeYAML(ctx, "kubectl-edit", applicationStub(), "{spec: {replicas: null}}")).To(Succeed())
		eventuallySynced(ctx)
		kubectl(ctx, "scale", "appl/web", "--replicas=2")
		eventuallySynced(ctx)
		eventuallyReplicasOwnedBy(ctx, v1alpha1.FieldManager)
		Expect(counted.values(ctx)).To(Equal([]int32{3, 5, 2}))
	})
})

// managersOfApplies returns the field manager of each request, in order.
func managersOfApplies(requests cluster.Events) []string {
	var managers []string
	for _, request := range requests {
		managers = append(managers, request.FieldManager())
	}
	return managers
}

package integration

import (
	"context"
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/types"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/test/support/cluster"
)

// haveLostOwnership matches an Application that is stalled by these conflicts because the managedFields of the child
// named by object were cleared.
func haveLostOwnership(object string, conflicts ...v1alpha1.FieldConflict) types.GomegaMatcher {
	return And(
		haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonOwnershipLost, And(
			ContainSubstring("cleared metadata.managedFields of %s", object),
			ContainSubstring("kubectl edit"), ContainSubstring("%s", conflicts[0].Field))),
		haveCondition(v1alpha1.ConditionReady, "False", v1alpha1.ReasonOwnershipLost),
		haveCondition(v1alpha1.ConditionStalled, "True", v1alpha1.ReasonOwnershipLost),
		HaveField("Status.Conflicts", Equal(conflicts)),
	)
}

var _ = Describe("A child whose managedFields were cleared", func() {
	const spec = "{image: 'registry.example/web:%d', replicas: 2, port: 8080, expose: ClusterIP, env: [{name: A, value: a%[1]d}], conflictPolicy: %s}"
	lost := func(field string) v1alpha1.FieldConflict {
		return onDeployment(field, managedfields.BeforeFirstApply, byUpdate)
	}

	DescribeTable("is owned again after one unforced apply if it matches the spec and was cleared",
		func(ctx SpecContext, during func(ctx context.Context, wipe func())) {
			given(ctx, fmt.Sprintf(spec, 1, "Abort"))
			rollOut(ctx)
			Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionReady, "True", v1alpha1.ReasonRolledOut))
			deploymentFields, serviceFields := ownedByOperator(mustGet(ctx, deployment)), ownedByOperator(mustGet(ctx, service))
			before := mustGet(ctx, deployment)
			waitForQuiet()
			mark := auditMark()

			during(ctx, func() {
				wipe(ctx, deploymentStub())
				wipe(ctx, serviceStub())
			})
			Eventually(func() []string { return ownedByOperator(mustGet(ctx, deployment)) }).Should(ConsistOf(deploymentFields))
			Eventually(func() []string { return ownedByOperator(mustGet(ctx, service)) }).Should(ConsistOf(serviceFields))
			waitForQuiet()
			Expect(appliesTo("deployments", mark)).To(Equal(1))
			Expect(appliesTo("services", mark)).To(Equal(1))
			Expect(mustGet(ctx, deployment).Spec).To(Equal(before.Spec))
			Expect(mustGet(ctx, application)).To(beSynced())
			expectNoFailures()
		},
		Entry("while the operator runs", func(_ context.Context, wipe func()) { wipe() }),
		Entry("while the operator is down", func(ctx context.Context, wipe func()) { whileOperatorIsDown(ctx, wipe) }),
	)

	It("is reported as OwnershipLost when the spec changes a field, and the advice in the message works", func(ctx SpecContext) {
		given(ctx, fmt.Sprintf(spec, 1, "Abort"))
		wipe(ctx, deploymentStub())
		Eventually(func() []string { return ownedByOperator(mustGet(ctx, deployment)) }).Should(ContainElement(imageField))
		waitForQuiet() // otherwise the status write that warns of the shared fields races with the edit

		By("changing the spec")
		write(ctx, fmt.Sprintf(spec, 2, "Abort"))
		Eventually(ctx, application).Should(haveLostOwnership("Deployment web", lost(appField(`env[name="A"].value`)), lost(imageField)))
		Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers[0].Image).To(Equal("registry.example/web:1"),
			"the live image should not be overwritten")
		Eventually(ctx, eventNotes).WithArguments(v1alpha1.ReasonOwnershipLost).Should(ConsistOf(ContainSubstring(imageField)))

		By("checking that reconciles and a restart cause no write")
		waitForQuiet()
		mark := auditMark()
		for _, value := range []string{"1", "2", "3"} {
			touch(ctx, value)
		}
		whileOperatorIsDown(ctx, func() {})
		expectNoWrites(mark)

		By("following the remedy for one field at a time")
		editApp(ctx, "kubectl-edit", "image: 'registry.example/web:2'")
		Eventually(ctx, application).Should(haveLostOwnership("Deployment web", lost(appField(`env[name="A"].value`))))
		editApp(ctx, "kubectl-edit", "env: [{name: A, value: a2}]")
		eventuallySynced(ctx)
		Expect(ownedByOperator(mustGet(ctx, deployment))).To(ContainElements(imageField, appField(`env[name="A"].value`)))
		expectNoFailures()
	})

	It("is reported as OwnershipLost when its image was changed just before the clearing", func(ctx SpecContext) {
		given(ctx, fmt.Sprintf(spec, 1, "Abort"))
		whileOperatorIsDown(ctx, func() {
			editApp(ctx, "kubectl-edit", "image: 'registry.example/web:theirs'")
			wipe(ctx, deploymentStub())
		})
		Eventually(ctx, application).Should(haveLostOwnership("Deployment web", lost(imageField)))
		waitForQuiet()
		Expect(mustGet(ctx, application)).To(haveLostOwnership("Deployment web", lost(imageField)))
		Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers[0].Image).To(Equal("registry.example/web:theirs"))
	})

	It("is reported as OwnershipLost under Yield too, and the other fields are applied", func(ctx SpecContext) {
		given(ctx, fmt.Sprintf(spec, 1, "Yield"))
		wipe(ctx, deploymentStub())
		Eventually(func() []string { return ownedByOperator(mustGet(ctx, deployment)) }).Should(ContainElement(imageField))
		write(ctx, "{image: 'registry.example/web:2', replicas: 2, port: 8080, expose: ClusterIP, env: [{name: A, value: a1}, {name: B, value: new}], conflictPolicy: Yield}")
		Eventually(ctx, application).Should(haveLostOwnership("Deployment web", lost(imageField)))
		Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers[0].Env).To(ConsistOf(HaveField("Name", "A"), HaveField("Name", "B")))

		editApp(ctx, "kubectl-edit", "image: 'registry.example/web:2'")
		eventuallySynced(ctx)
	})

	It("is reported as OwnershipLost when it is a Service", func(ctx SpecContext) {
		given(ctx, fmt.Sprintf(spec, 1, "Abort"))
		wipe(ctx, serviceStub())
		Eventually(func() []string { return ownedByOperator(mustGet(ctx, service)) }).Should(ContainElement(".spec.type"))
		write(ctx, "{image: registry.example/web:1, replicas: 2, port: 8080, expose: NodePort, env: [{name: A, value: a1}]}")
		Eventually(ctx, application).Should(haveLostOwnership("Service web", onService(".spec.type", managedfields.BeforeFirstApply, byUpdate)))
		edit(ctx, "kubectl-edit", serviceStub(), "{spec: {type: NodePort}}")
		eventuallySynced(ctx)
	})

	It("keeps a field that is removed from the spec, and the Synced message names that field", func(ctx SpecContext) {
		given(ctx, fmt.Sprintf(spec, 1, "Abort"))
		wipe(ctx, deploymentStub())
		Eventually(func() []string { return ownedByOperator(mustGet(ctx, deployment)) }).Should(ContainElement(imageField))
		write(ctx, "{image: registry.example/web:1, replicas: 2, port: 8080, expose: ClusterIP}")
		Eventually(ctx, application).Should(HaveField("Status.ObservedGeneration", BeEquivalentTo(2)))
		waitForQuiet()
		Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers[0].Env).To(HaveLen(1),
			"the variable should remain, because its owner is unknown")
		Expect(mustGet(ctx, application)).
			To(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonSynced, ContainSubstring(`env[name="A"]`)))
	})

	It("causes no write loop when the clearing is repeated", func(ctx SpecContext) {
		given(ctx, fmt.Sprintf(spec, 1, "Abort"))
		waitForQuiet()
		mark := auditMark()
		for range 5 {
			wipe(ctx, deploymentStub())
			Eventually(func() []string { return ownedByOperator(mustGet(ctx, deployment)) }).Should(ContainElement(imageField))
		}
		waitForQuiet()
		Expect(appliesTo("deployments", mark)).To(BeNumerically("<=", 6))
		Expect(writesSince(mark, cluster.OnResource("services"))).To(BeEmpty())
		Expect(mustGet(ctx, application)).To(beSynced())
	})
})

var _ = Describe("A child with more Update managers than the API server tracks separately", func() {
	It("has a conflict with the merged manager ancient-changes until the desired value is written", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1}")
		editApp(ctx, "manager-0", "image: 'registry.example/web:theirs'")
		for i := range 12 {
			edit(ctx, fmt.Sprintf("manager-%d", i+1), deploymentStub(), fmt.Sprintf(`{metadata: {annotations: {note-%d: a}}}`, i))
		}
		Eventually(ctx, application).Should(haveConflicts(onDeployment(imageField, managedfields.AncientChanges, byUpdate)))
		editApp(ctx, "kubectl-edit", "image: 'registry.example/web:1'")
		eventuallySynced(ctx)
	})
})

package faults

import (
	"context"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

var _ = Describe("Forged managedFields entries that are too large to decode", func() {
	const name, manager = "app-0", "made-up"
	// setEntries replaces the object's forged entries with the given ones.
	setEntries := func(ctx context.Context, object client.Object, entries ...metav1.ManagedFieldsEntry) {
		GinkgoHelper()
		Eventually(ctx, func(g Gomega) {
			g.Expect(env.Client.Get(ctx, client.ObjectKeyFromObject(object), object)).To(Succeed())
			object.SetManagedFields(append(slices.DeleteFunc(object.GetManagedFields(),
				func(e metav1.ManagedFieldsEntry) bool { return e.Manager == manager }), entries...))
			g.Expect(env.Client.Update(ctx, object)).To(Succeed())
		}).Should(Succeed())
	}
	madeUp := func(version string) metav1.ManagedFieldsEntry {
		return metav1.ManagedFieldsEntry{
			Manager: manager, Operation: metav1.ManagedFieldsOperationApply, APIVersion: version,
			FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(`{"f:status":{"v:[` + strings.Repeat("0,", 60_000) + `0]":{}}}`),
		}
	}
	message := func(ctx context.Context) string { return application(ctx, name).Status.Message }

	It("are ignored in an Application, and in a Service that is deleted", func(ctx SpecContext) {
		givenSynced(ctx, []string{name}, exposed)
		setEntries(ctx, must(takeSnapshot(ctx)).services[name], madeUp("v1"))
		setEntries(ctx, application(ctx, name), madeUp(v1alpha1.SchemeGroupVersion.String()))
		givenSynced(ctx, []string{name}, "{image: registry.example/web:2, deletionPolicy: Orphan}")
		Expect(application(ctx, name).ManagedFields).To(ContainElement(HaveField("Manager", manager)))
	})

	It("block the updates of a child, and are named in the status, until they are removed", func(ctx SpecContext) {
		givenSynced(ctx, []string{name}, "{image: registry.example/web:1, replicas: 3, deletionPolicy: Orphan}")
		deployment := must(takeSnapshot(ctx)).deployments[name]
		setEntries(ctx, deployment, madeUp("apps/v1"))
		Eventually(ctx, message).Should(ContainSubstring(`too large to read; the largest entry belongs to "made-up"`))
		mark := now()
		apply(ctx, name, "{image: registry.example/web:2, deletionPolicy: Orphan}")
		Eventually(ctx, syncedStates).Should(ConsistOf("False/" + v1alpha1.ReasonApplyFailed))
		Expect(requests(mark, childWrites)).To(BeEmpty())
		setEntries(ctx, deployment)
		Eventually(ctx, unsettledProblems).Should(BeEmpty())

		By("deleting the Application, which the entries must not block")
		setEntries(ctx, deployment, madeUp("apps/v1"))
		deleting(ctx, name)
		Eventually(ctx, syncedStates).Should(BeEmpty())
		Expect(must(takeSnapshot(ctx)).deployments[name]).To(And(
			HaveField("OwnerReferences", BeEmpty()), HaveField("Spec.Replicas", HaveValue(BeEquivalentTo(3)))))
	})
})

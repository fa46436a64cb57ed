package integration

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
)

var _ = Describe("An interrupted hand-over of the replica count", func() {
	const scaledFurther = "{image: registry.example/web:1, replicas: 6}"

	DescribeTable("is completed after a restart, with no intermediate count, when the operator crashes",
		func(ctx SpecContext, before []string, after, stopAt, owner string, counts ...int32) {
			for _, spec := range before {
				given(ctx, spec)
			}
			counted, gate := countReplicas(ctx), addGate(ctx)
			crashAt(ctx, gate, 1, applyOf("deployments", stopAt), func() { write(ctx, after) })
			eventuallySynced(ctx)
			eventuallyReplicasOwnedBy(ctx, owner)
			Expect(counted.values(ctx)).To(Equal(counts))

			By("checking for leftover claims and repeated writes")
			waitForQuiet()
			eventuallyReplicasOwnedBy(ctx, owner)
			mark := auditMark()
			touch(ctx, "again")
			expectNoWrites(mark)
		},
		Entry("before the first apply that hands the count over", []string{scaledSpec}, unscaledSpec,
			v1alpha1.FieldManagerHandover, v1alpha1.FieldManagerHandover, int32(3)),
		Entry("between the two applies that hand the count over", []string{scaledSpec}, unscaledSpec,
			v1alpha1.FieldManager, v1alpha1.FieldManagerHandover, int32(3)),
		Entry("before the first apply that takes the count back", []string{scaledSpec, unscaledSpec}, scaledFurther,
			v1alpha1.FieldManager, v1alpha1.FieldManager, int32(3), int32(6)),
		Entry("between the two applies that take a new count back", []string{scaledSpec, unscaledSpec}, scaledFurther,
			v1alpha1.FieldManagerHandover, v1alpha1.FieldManager, int32(3), int32(6)),
		Entry("between the two applies that take an unchanged count back", []string{scaledSpec, unscaledSpec}, scaledSpec,
			v1alpha1.FieldManagerHandover, v1alpha1.FieldManager, int32(3)),
	)

	DescribeTable("returns the count to the operator when spec.replicas is set again during the outage",
		func(ctx SpecContext, again string, counts ...int32) {
			given(ctx, scaledSpec)
			counted, gate := countReplicas(ctx), addGate(ctx)
			By("crashing after the hand-over manager has started to share the field")
			crashAt(ctx, gate, 1, applyOf("deployments", v1alpha1.FieldManager), func() { write(ctx, unscaledSpec) }, func() {
				eventuallyReplicasOwnedBy(ctx, v1alpha1.FieldManager, v1alpha1.FieldManagerHandover)
				write(ctx, again)
			})
			eventuallySynced(ctx)
			eventuallyReplicasOwnedBy(ctx, v1alpha1.FieldManager)
			Expect(counted.values(ctx)).To(Equal(counts))
		},
		Entry("to the same count", scaledSpec, int32(3)),
		Entry("to a different count", scaledFurther, int32(3), int32(6)),
	)

	It("keeps the count of an autoscaler that scales between the two applies", func(ctx SpecContext) {
		given(ctx, scaledSpec)
		counted := countReplicas(ctx)
		triggered := addGate(ctx).once(applyOf("deployments", v1alpha1.FieldManager), func() bool {
			scale(ctx, "kube-controller-manager", 7)
			return true
		})
		write(ctx, unscaledSpec)
		eventuallySynced(ctx)
		Expect(triggered.Load()).To(BeTrue())
		eventuallyReplicasOwnedBy(ctx, "kube-controller-manager")
		Expect(counted.values(ctx)).To(Equal([]int32{3, 7}))
	})

	It("keeps a scale to zero that happens before the first apply, although the field then has no owner", func(ctx SpecContext) {
		given(ctx, scaledSpec)
		counted := countReplicas(ctx)
		triggered := addGate(ctx).once(applyOf("deployments", v1alpha1.FieldManagerHandover), func() bool {
			scale(ctx, "kube-controller-manager", 0)
			return true
		})
		write(ctx, unscaledSpec)
		eventuallySynced(ctx)
		Expect(triggered.Load()).To(BeTrue())
		eventuallyReplicasOwnedBy(ctx)
		Expect(counted.values(ctx)).To(Equal([]int32{3, 0}))
		Expect(loggedErrors()).To(Or(BeEmpty(),
			HaveEach(Or(ContainSubstring("the object has been modified"), ContainSubstring("Apply failed with 1 conflict")))))
	})

	It("does not reset the count when the operator removes the hand-over manager based on a stale cache", func(ctx SpecContext) {
		given(ctx, scaledSpec)
		counted := countReplicas(ctx)
		triggered := addGate(ctx).once(applyOf("deployments", v1alpha1.FieldManagerHandover), func() bool {
			By("releasing the count as the operator, to simulate an earlier apply that the cache does not show yet")
			rest, err := appsv1ac.ExtractDeployment(mustGet(ctx, deployment), v1alpha1.FieldManager)
			Expect(err).NotTo(HaveOccurred())
			rest.Spec.Replicas = nil
			Expect(env.Client.Apply(ctx, rest, client.FieldOwner(v1alpha1.FieldManager))).To(Succeed())
			return true
		})
		applyDeployment(ctx, v1alpha1.FieldManagerHandover, "spec: {replicas: 3}")
		eventuallyReplicasOwnedBy(ctx, v1alpha1.FieldManager)
		Expect(triggered.Load()).To(BeTrue())
		Expect(counted.values(ctx)).To(Equal([]int32{3}))
	})

	It("keeps the count of an autoscaler that scales before the first apply", func(ctx SpecContext) {
		given(ctx, scaledSpec)
		counted := countReplicas(ctx)
		triggered := addGate(ctx).once(applyOf("deployments", v1alpha1.FieldManagerHandover), func() bool {
			scale(ctx, "kube-controller-manager", 7)
			return true
		})
		mark := auditMark()
		write(ctx, unscaledSpec)
		eventuallySynced(ctx)
		Expect(triggered.Load()).To(BeTrue())
		eventuallyReplicasOwnedBy(ctx, "kube-controller-manager")
		Expect(counted.values(ctx)).To(Equal([]int32{3, 7}))
		Expect(codes(writesSince(mark, cluster.OnResource("deployments")))).NotTo(ContainElement(500))
		Expect(loggedErrors()).To(Or(BeEmpty(),
			HaveEach(Or(ContainSubstring("the object has been modified"), ContainSubstring("Apply failed with 1 conflict")))))
	})
})

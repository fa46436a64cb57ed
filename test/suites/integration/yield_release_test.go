package integration

import (
	"fmt"
	"slices"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/types"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
)

var _ = Describe("A field that the operator left to another manager under conflictPolicy Yield", func() {
	const spec = `{conflictPolicy: Yield, image: "registry.example/web:1", replicas: 2, env: [{name: A, value: ours}, {name: B, value: ours}]}`
	var field string

	BeforeEach(func(ctx SpecContext) {
		field = appField(`env[name="A"].value`)
		given(ctx, spec)
		applyDeployment(ctx, "gitops", `
metadata: {name: web, annotations: {gitops: "1"}}
spec: {template: {spec: {containers: [{name: app, env: [{name: A, value: theirs}]}]}}}`, client.ForceOwnership)
		Eventually(ctx, application).Should(haveYielded(onDeployment(field, "gitops", byApply)))
		Expect(ownedByOperator(mustGet(ctx, deployment))).NotTo(ContainElement(field))
	})

	DescribeTable("is owned by the operator again, without force,",
		func(ctx SpecContext, release func(ctx SpecContext)) {
			release(ctx)
			eventuallySynced(ctx)
			child := mustGet(ctx, deployment)
			Expect(child.Spec.Template.Spec.Containers[0].Env).To(ConsistOf(HaveField("Value", "ours"), HaveField("Value", "ours")))
			Expect(ownedByOperator(child)).To(ContainElement(field))
			expectNoFailures()
		},
		Entry("when the other manager omits the field from an apply", func(ctx SpecContext) {
			applyDeployment(ctx, "gitops", `  annotations: {gitops: "2"}`)
			Expect(mustGet(ctx, deployment).Annotations).To(HaveKeyWithValue("gitops", "2"))
		}),
		Entry("when the other manager sets the desired value", func(ctx SpecContext) {
			applyDeployment(ctx, "gitops", `spec: {template: {spec: {containers: [{name: app, env: [{name: A, value: ours}]}]}}}`)
		}),
		Entry("when the other manager's entry is removed from managedFields and no value changes", func(ctx SpecContext) {
			child := mustGet(ctx, deployment)
			var others []metav1.ManagedFieldsEntry
			for _, entry := range child.ManagedFields {
				if entry.Manager != "gitops" {
					others = append(others, entry)
				}
			}
			child.ManagedFields = others
			Expect(env.Client.Update(ctx, child, client.FieldOwner("janitor"))).To(Succeed())
		}),
		Entry("when the child is deleted", func(ctx SpecContext) {
			Expect(env.Client.Delete(ctx, deploymentStub())).To(Succeed())
		}),
		Entry("when the other manager gives up the field while the operator is down", func(ctx SpecContext) {
			whileOperatorIsDown(ctx, func() { applyDeployment(ctx, "gitops", "") })
		}),
	)

	It("is no longer reported, and keeps the other manager's value, once it is removed from the spec", func(ctx SpecContext) {
		given(ctx, `{conflictPolicy: Yield, image: "registry.example/web:1", replicas: 2, env: [{name: B, value: ours}]}`)
		Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers[0].Env).To(ConsistOf(HaveField("Value", "theirs"), HaveField("Value", "ours")))
	})

	It("is shared once the spec has the other manager's value", func(ctx SpecContext) {
		given(ctx, `{conflictPolicy: Yield, image: "registry.example/web:1", replicas: 2, env: [{name: A, value: theirs}, {name: B, value: ours}]}`)
		Expect(ownedByOperator(mustGet(ctx, deployment))).To(ContainElement(field))
		Expect(owned(mustGet(ctx, deployment), "gitops", byApply, "")).To(ContainElement(field))
	})

	It("is owned again independently of other yielded fields", func(ctx SpecContext) {
		scale(ctx, "kubectl", 5)
		editApp(ctx, "ops", "env: [{name: B, value: theirs}]")
		Eventually(ctx, application).Should(haveYielded(
			onDeployment(replicasField, "kubectl", byUpdate, "scale"),
			onDeployment(field, "gitops", byApply),
			onDeployment(appField(`env[name="B"].value`), "ops", byUpdate),
		))
		applyDeployment(ctx, "gitops", "")
		Eventually(ctx, application).Should(haveYielded(
			onDeployment(replicasField, "kubectl", byUpdate, "scale"),
			onDeployment(appField(`env[name="B"].value`), "ops", byUpdate),
		))
		editApp(ctx, "ops", "env: [{name: B, value: ours}]")
		Eventually(ctx, application).Should(haveYielded(onDeployment(replicasField, "kubectl", byUpdate, "scale")))
		scale(ctx, "kubectl", 2)
		eventuallySynced(ctx)
		expectNoFailures()
	})
})

var _ = Describe("The conflict policy", func() {
	spec := func(policy string, version int) string {
		return fmt.Sprintf("{conflictPolicy: %s, image: 'registry.example/web:%d', replicas: 2}", policy, version)
	}
	conflicting := func() v1alpha1.FieldConflict { return onDeployment(replicasField, "kubectl", byUpdate, "scale") }
	haveImage := func(version int) types.GomegaMatcher {
		return HaveField("Spec.Template.Spec.Containers", ConsistOf(HaveField("Image", fmt.Sprintf("registry.example/web:%d", version))))
	}

	It("can be switched between Abort and Yield while a conflict persists", func(ctx SpecContext) {
		given(ctx, spec("Abort", 1))
		scale(ctx, "kubectl", 1)
		Eventually(ctx, application).Should(haveConflicts(conflicting()))
		write(ctx, spec("Abort", 2))
		Eventually(ctx, application).Should(haveConflicts(conflicting()))

		By("switching to Yield, which applies the blocked change")
		write(ctx, spec("Yield", 2))
		Eventually(ctx, application).Should(haveYielded(conflicting()))
		Expect(mustGet(ctx, deployment)).To(haveImage(2))

		By("switching back to Abort, which leaves the Deployment unchanged")
		before := snapshot(mustGet(ctx, deployment))
		write(ctx, spec("Abort", 2))
		Eventually(ctx, application).Should(haveConflicts(conflicting()))
		write(ctx, spec("Abort", 3))
		Eventually(ctx, application).Should(haveConflicts(conflicting()))
		Expect(snapshot(mustGet(ctx, deployment))).To(Equal(before))

		By("switching to Yield until the conflict is resolved")
		write(ctx, spec("Yield", 3))
		Eventually(ctx, application).Should(haveYielded(conflicting()))
		scale(ctx, "kubectl", 2)
		eventuallySynced(ctx)
		given(ctx, spec("Abort", 4))
		Expect(mustGet(ctx, deployment)).To(haveImage(4))
		Expect(ownedByOperator(mustGet(ctx, deployment))).To(ContainElement(replicasField))
		expectNoFailures()
	})

	It("defaults to Abort, and accepts only Abort and Yield", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, replicas: 2}")
		scale(ctx, "kubectl", 1)
		Eventually(ctx, application).Should(haveConflicts(conflicting()))
		Expect(env.ApplyYAML(ctx, author, namespace, manifest(spec("Force", 1)))).To(MatchError(And(
			ContainSubstring("spec.conflictPolicy"), ContainSubstring(`"Abort", "Yield"`))))
	})

	DescribeTable("Yield retries without a field that another manager takes during the apply:",
		func(ctx SpecContext, take func(ctx SpecContext), conflicting v1alpha1.FieldConflict) {
			given(ctx, spec("Yield", 1))
			triggered := addGate(ctx).once(applyOf("deployments", v1alpha1.FieldManager), func() bool {
				take(ctx)
				return true
			})
			mark := auditMark()
			write(ctx, "{conflictPolicy: Yield, image: 'registry.example/web:2', replicas: 2, imagePullPolicy: Always}")
			Eventually(ctx, application).Should(haveYielded(conflicting))
			Expect(triggered.Load()).To(BeTrue(), "the test should have caused the race")
			Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers[0].ImagePullPolicy).To(BeEquivalentTo("Always"))

			By("checking that one apply was rejected and the retry succeeded")
			sent := codes(writesSince(mark, cluster.OnResource("deployments")))
			Expect(slices.Compact(slices.Clone(sent))).To(Equal([]int{409, 200}), "%v", sent)
			Expect(len(sent)).To(BeNumerically("<=", 3), "a stale cache should cause at most one extra attempt: %v", sent)
			for _, write := range writesSince(mark, cluster.OnResource("applications/status")) {
				Expect(write.RequestBody()).NotTo(ContainSubstring(v1alpha1.ReasonFieldConflict))
			}
			Expect(loggedErrors()).To(BeEmpty())
		},
		Entry("the image", func(ctx SpecContext) { applyDeployment(ctx, "gitops", otherImage, client.ForceOwnership) }, onDeployment(imageField, "gitops", byApply)),
		Entry("the replicas", func(ctx SpecContext) { scale(ctx, "kubectl", 5) }, onDeployment(replicasField, "kubectl", byUpdate, "scale")),
	)

	It("Yield also yields a second field that another manager takes during the retry", func(ctx SpecContext) {
		given(ctx, spec("Yield", 1))
		gate, round := addGate(ctx), int32(0)
		gate.once(applyOf("deployments", v1alpha1.FieldManager), func() bool {
			scale(ctx, "kubectl", 5)
			gate.once(applyOf("deployments", v1alpha1.FieldManager), func() bool {
				round++
				applyDeployment(ctx, "gitops", otherImage, client.ForceOwnership)
				return true
			})
			return true
		})
		write(ctx, spec("Yield", 2))
		Eventually(ctx, application).Should(haveYielded(conflicting(), onDeployment(imageField, "gitops", byApply)))
		Expect(round).To(BeEquivalentTo(1))
	})

	It("Abort reports a field that another manager takes during the apply, and does not retry", func(ctx SpecContext) {
		given(ctx, spec("Abort", 1))
		addGate(ctx).once(applyOf("deployments", v1alpha1.FieldManager), func() bool {
			scale(ctx, "kubectl", 1)
			return true
		})
		mark := auditMark()
		write(ctx, spec("Abort", 2))
		Eventually(ctx, application).Should(haveConflicts(conflicting()))
		Expect(writesSince(mark, cluster.OnResource("deployments"))).NotTo(BeEmpty())
		reported := auditMark()
		waitForQuiet()
		Expect(writesSince(reported, cluster.OnResource("deployments"))).To(BeEmpty())
		Expect(loggedErrors()).To(BeEmpty())
	})
})

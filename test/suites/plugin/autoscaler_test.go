package plugin

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	autoscalingv2 "k8s.io/api/autoscaling/v2"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

var _ = Describe("With spec.autoscaling,", func() {
	It("diff predicts that a Deployment at zero replicas starts at minReplicas", func(ctx SpecContext) {
		const autoscaled = "{image: 'a:2', autoscaling: {minReplicas: 2, maxReplicas: 4}}"
		givenSynced(ctx, "{image: 'a:1', replicas: 0}")
		predicted := pluginWithInput(ctx, manifest(autoscaled), "diff", "--filename=-", "--field-manager=author")
		Expect(predicted.stdout).To(And(ContainSubstring("-  replicas: 0"), ContainSubstring("+  replicas: 2"),
			ContainSubstring("starts at the autoscaler's minimum")), predicted.stderr)
		givenSynced(ctx, autoscaled)
		Expect(theDeployment(ctx).Spec.Replicas).To(HaveValue(BeEquivalentTo(2)))
	})

	It("keep drops the claims of kubectl autoscale on an adopted autoscaler", func(ctx SpecContext) {
		givenSynced(ctx, "{image: 'a:1'}")
		mustKubectl(ctx, "autoscale", "deployment/web", "--min=1", "--max=4")
		mustKubectl(ctx, "annotate", "hpa/web", v1alpha1.AnnotationAdopt+"=web")
		applySpec(ctx, "{image: 'a:1', autoscaling: {maxReplicas: 5}}")
		awaitConflicts(ctx)
		succeeds(ctx, "keep", "web", "--all", "--yes")
		Eventually(ctx, synced).Should(BeEquivalentTo("True"))
		expectNextRelease(ctx, "autoscaling: {maxReplicas: 6}")
		Expect(get(ctx, &autoscalingv2.HorizontalPodAutoscaler{}).Spec.MaxReplicas).To(BeEquivalentTo(6))
	})
})

var _ = Describe("An autoscaler that competes with spec.replicas", func() {
	It("is reported by the status command before it scales, and by the operator afterwards", func(ctx SpecContext) {
		givenSynced(ctx, `{image: "a:1", replicas: 2}`)
		kubectlInNamespace(ctx, "", "autoscale", "deployment/web", "--name=scaler", "--min=2", "--max=5")
		Expect(succeeds(ctx, "status", "web")).To(ContainSubstring("HorizontalPodAutoscaler scaler and the spec both set the replicas"))

		scale(ctx, "k3s", 3)
		givenSynced(ctx, `{image: "a:1", replicas: 3}`)
		Expect(syncedMessage(ctx)).To(ContainSubstring("An autoscaler also sets the replicas of Deployment web"))
		pasteOnlyCommand(ctx, succeeds(ctx, "status", "web"))
		scale(ctx, "k3s", 4)
		expectNextRelease(ctx, "")
		Expect(theDeployment(ctx).Spec.Replicas).To(HaveValue(BeEquivalentTo(4)))
	})

	It("gets the count from the keep command under the name that it has on GKE", func(ctx SpecContext) {
		givenSynced(ctx, `{image: "a:1", replicas: 2}`)
		scale(ctx, "vpa-recommender", 3)
		succeeds(ctx, "keep", "web", "--all", "--yes")
		Expect(theApplication(ctx).Spec.Replicas).To(BeNil())
	})
})

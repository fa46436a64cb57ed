package integration

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

var _ = Describe("The scale subresource of an Application", func() {
	It("works only with spec.replicas; without it, the Synced message advises scaling the Deployment", func(ctx SpecContext) {
		scaleOf := func(object client.Object) error {
			return env.Client.SubResource("scale").Get(ctx, object, &autoscalingv1.Scale{})
		}
		given(ctx, "{image: registry.example/web:1}")
		Expect(scaleOf(deploymentStub())).To(Succeed())
		// The API server fails to get the scale of a custom resource that lacks the replicas field
		// (https://github.com/kubernetes/kubernetes/issues/111781).
		Expect(scaleOf(applicationStub())).To(MatchError(ContainSubstring(".spec.replicas")),
			"if the API server now serves the scale without spec.replicas, remove the hint")
		hint := ContainSubstring("Without spec.replicas, autoscalers work on Deployment web, not on the Application")
		Expect(mustGet(ctx, application)).To(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonSynced, hint))
		kubectl(ctx, "autoscale", "deployment/web", "--min=2", "--max=5")

		given(ctx, "{image: registry.example/web:1, deployment: {spec: {replicas: 2}}}")
		Expect(mustGet(ctx, application)).To(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonSynced,
			ContainSubstring("set spec.replicas instead")))

		given(ctx, "{image: registry.example/web:1, replicas: 2}")
		Expect(scaleOf(applicationStub())).To(Succeed())
		Expect(mustGet(ctx, application)).To(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonSynced, Not(hint)))
		kubectl(ctx, "scale", "appl/web", "--replicas=3")
		Eventually(ctx, deployment).Should(HaveField("Spec.Replicas", HaveValue(BeEquivalentTo(3))))
		eventuallySynced(ctx)
	})
})

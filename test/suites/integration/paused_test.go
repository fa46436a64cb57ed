package integration

import (
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/suite"
)

var _ = Describe("A paused Application", suite.Core, func() {
	const paused = "{image: registry.example/web:2, replicas: 2, paused: true}"

	It("gets no children until it is resumed", func(ctx SpecContext) {
		write(ctx, "{image: registry.example/web:1, port: 8080, expose: ClusterIP, paused: true}")
		Eventually(ctx, application).Should(And(
			haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonPaused),
			haveCondition(v1alpha1.ConditionReady, "False", v1alpha1.ReasonPaused),
		))
		Consistently(func() int { return appliesTo("deployments", begin) + appliesTo("services", begin) }).Should(BeZero())

		By("resuming the Application")
		given(ctx, exposedSpec)
		Expect(mustGet(ctx, service)).To(beControlledBy(mustGet(ctx, application)))
	})

	It("keeps its children unchanged while its status is still updated", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, replicas: 2, port: 8080, expose: ClusterIP}")
		mark := auditMark()

		By("pausing, changing the image and removing spec.expose in one edit")
		write(ctx, paused)
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonPaused, Equal(
			"Deployment web differs from the spec and is left as it is, since spec.paused is true: set it to false to apply the spec. "+
				"Service web is no longer in the spec and is not deleted, since spec.paused is true: set it to false to have it deleted")))
		rollOut(ctx)
		Eventually(ctx, application).Should(HaveField("Status.DeploymentStatus.AvailableReplicas", BeEquivalentTo(2)))
		Expect(service(ctx)).To(beControlledBy(mustGet(ctx, application)), "the Service should not be deleted during the pause")

		By("causing a conflict, which is also reported")
		scale(ctx, "kubectl", 1)
		Eventually(ctx, application).Should(HaveField("Status.Conflicts", Equal([]v1alpha1.FieldConflict{
			onDeployment(replicasField, "kubectl", byUpdate, "scale"),
		})))
		Expect(mustGet(ctx, application)).To(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonPaused, ContainSubstring(replicasField)))
		Expect(appliesTo("deployments", mark)).To(BeZero())
		Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers[0].Image).To(Equal("registry.example/web:1"))

		By("resolving the conflict and resuming")
		scale(ctx, "kubectl", 2)
		Eventually(ctx, application).Should(haveNoConflicts())
		given(ctx, "{image: registry.example/web:2, replicas: 2}")
		Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers[0].Image).To(Equal("registry.example/web:2"))
		eventuallyGone(ctx, serviceStub())
	})

	It("has the reason Paused even when no change is pending", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1}")
		write(ctx, "{image: registry.example/web:1, paused: true}")
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonPaused, ContainSubstring("paused")))
	})

	It("stays Ready when the API server drops one of the applied fields", func(ctx SpecContext) {
		ignored := unusualSpec(unusualInputs[v1alpha1.ReasonFieldsMutated][0])
		write(ctx, ignored)
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonFieldsMutated))
		rollOut(ctx)
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionReady, "True", v1alpha1.ReasonRolledOut))
		waitForQuiet()
		write(ctx, strings.Replace(ignored, "{", "{paused: true, ", 1))
		isReady := func() {
			GinkgoHelper()
			waitForQuiet()
			Expect(mustGet(ctx, application)).To(haveCondition(v1alpha1.ConditionReady, "True", v1alpha1.ReasonRolledOut))
		}
		isReady()

		By("labelling the Deployment and restarting the operator")
		kubectl(ctx, "label", "deployment/web", "note=mine")
		isReady()
		whileOperatorIsDown(ctx, func() {})
		isReady()
	})

	It("does not make the operator re-create a deleted Deployment", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:2, replicas: 2}")
		write(ctx, paused)
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonPaused))
		mark := auditMark()
		Expect(env.Client.Delete(ctx, deploymentStub())).To(Succeed())
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonPaused))
		Expect(appliesTo("deployments", mark)).To(BeZero())
	})
})

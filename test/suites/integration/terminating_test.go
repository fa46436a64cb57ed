package integration

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

var _ = Describe("An Application that is being deleted", func() {
	It("reports Terminating with the children and finalizers that it waits for", func(ctx SpecContext) {
		given(ctx, exposedSpec)
		rollOut(ctx)
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionReady, "True", v1alpha1.ReasonRolledOut))
		Expect(env.MergeYAML(ctx, "guard", applicationStub(), "{metadata: {finalizers: [example.com/guard]}}")).To(Succeed())
		Expect(env.Client.Delete(ctx, applicationStub(), client.PropagationPolicy(metav1.DeletePropagationForeground))).To(Succeed())
		expectTerminating := func(message string) {
			GinkgoHelper()
			Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionReady, "False", v1alpha1.ReasonTerminating,
				ContainSubstring(message)))
		}
		expectTerminating("waits for the garbage collector to delete its children first: Deployment web and Service web, and for the owner of the finalizer example.com/guard to remove it")

		By("deleting a child in place of the garbage collector")
		mark := auditMark()
		Expect(env.Client.Delete(ctx, deploymentStub())).To(Succeed())
		expectTerminating("children first: Service web, and")
		Expect(appliesTo("deployments", mark)).To(BeZero())
		Expect(env.MergeYAML(ctx, "guard", applicationStub(), "{metadata: {finalizers: null}}")).To(Succeed())
		eventuallyGone(ctx, applicationStub())
	})
})

var _ = It("The message on a deleted Deployment names the finalizers that still hold it", func(ctx SpecContext) {
	given(ctx, "{image: 'a:1'}")
	Expect(env.MergeYAML(ctx, "guard", deploymentStub(), "{metadata: {finalizers: [example.com/guard, example.com/backup]}}")).To(Succeed())
	Expect(env.Client.Delete(ctx, deploymentStub())).To(Succeed())
	write(ctx, "{image: 'a:2'}")
	Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionReady, "False", v1alpha1.ReasonTerminating,
		ContainSubstring("(its finalizers: example.com/backup, example.com/guard)")))

	Expect(env.MergeYAML(ctx, "guard", deploymentStub(), "{metadata: {finalizers: [example.com/guard]}}")).To(Succeed())
	Eventually(ctx, application).Should(HaveField("Status.Message", ContainSubstring("(its finalizers: example.com/guard)")))
	Expect(env.MergeYAML(ctx, "guard", deploymentStub(), "{metadata: {finalizers: null}}")).To(Succeed())
	eventuallySynced(ctx)
	Expect(liveImage(ctx)).To(Equal("a:2"))
})

package plugin

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/controllers/childplan"
)

var _ = Describe("After Reloader has restarted the pods, a new load balancer", withControllers, func() {
	const private, public = "port: 80, expose: ClusterIP", "port: 80, expose: LoadBalancer"
	reload := func(ctx context.Context, hash string) {
		GinkgoHelper()
		mustKubectl(ctx, "set", "env", "deployment/web", "STAKATER_SETTINGS_CONFIGMAP="+hash, "--field-manager=Reloader")
		awaitHistory(ctx)
	}

	DescribeTable("waits behind", func(ctx SpecContext, manager, good, bad string) {
		releaseWorkingRevision(ctx, specOf(good, private))
		reload(ctx, "1")
		earlier := theDeployment(ctx).Spec.Template
		releaseWorkingRevision(ctx, specOf(bad, private))
		sendJSONPatch(ctx, client.FieldOwner(manager), theDeployment(ctx), setAt("/spec/template", earlier))
		reload(ctx, "2")
		givenHandled(ctx, specOf(bad, public))
		Expect(theService(ctx).Spec.Type).To(Equal(corev1.ServiceTypeClusterIP))

		By("showing that wait in the record, which is all that an operator reads after a downgrade")
		Eventually(ctx, func() bool {
			return childplan.ReportedReleases(theApplication(ctx)).HasGoneBack(theDeployment(ctx))
		}).Should(BeTrue())

		By("publishing the running pods once the manifest has them")
		givenHandled(ctx, specOf(good, public))
		Expect(theService(ctx).Spec.Type).To(Equal(corev1.ServiceTypeLoadBalancer))
	},
		Entry("the undo of an image by k9s", "k9s", goodImage, fixImage),
		Entry("the undo of an argument by kubectl", "kubectl", goodImage+", args: [--plain]", goodImage+", args: [--login]"),
	)

	It("does not wait after a later undo from one hotfix of a variable to another", func(ctx SpecContext) {
		const env = "env: [{name: MODE, value: spec}]"
		releaseWorkingRevision(ctx, specOf(goodImage, env, private))
		releaseWorkingRevision(ctx, specOf(fixImage, env, private))
		reload(ctx, "1")
		awaitNextSecond(ctx)
		for _, command := range []string{"set env deployment/web MODE=first", "set env deployment/web MODE=second", "rollout undo deployment/web", "rollout restart deployment/web"} {
			runHere(ctx, "kubectl "+command+" && kubectl rollout status deployment/web")
		}
		givenHandled(ctx, specOf(fixImage, env, public))
		Expect(theService(ctx).Spec.Type).To(Equal(corev1.ServiceTypeLoadBalancer))
	})

	It("does not wait beside a hotfix by k9s", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, specOf(goodImage, private))
		releaseWorkingRevision(ctx, specOf(fixImage, private))
		mustKubectl(ctx, "set", "image", "deployment/web", "*=a:hotfix", "--field-manager=k9s")
		reload(ctx, "1")
		givenHandled(ctx, specOf(fixImage, public))
		Expect(theService(ctx).Spec.Type).To(Equal(corev1.ServiceTypeLoadBalancer))
	})
})

package integration

import (
	"context"
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/types"
	appsv1 "k8s.io/api/apps/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

var _ = Describe("The message on a conflict", func() {
	const announcement = "Ending the conflict also deploys the image registry.example/web:2"
	beBlocked := func(message types.GomegaMatcher) types.GomegaMatcher {
		return And(haveCondition("Synced", "False", v1alpha1.ReasonFieldConflict, message), HaveField("Status.Message", message))
	}
	conflictEvents := func(ctx context.Context) ([]string, error) { return eventNotes(ctx, v1alpha1.ReasonFieldConflict) }

	DescribeTable("names the image of a waiting release, and no image before that release,",
		func(ctx SpecContext, addImagePolicy func(context.Context), released string) {
			const spec = "{image: 'registry.example/web:%d', replicas: %d, hotfixPolicy: Absorb}"
			addImagePolicy(ctx)
			write(ctx, fmt.Sprintf(spec, 1, 2))
			Eventually(ctx, application).Should(HaveField("Status.ObservedGeneration", BeEquivalentTo(1)))
			running := liveImage(ctx)
			scale(ctx, "kubectl", 1)
			Eventually(ctx, application).Should(beBlocked(Not(ContainSubstring("also deploys"))))
			Eventually(ctx, conflictEvents).Should(HaveLen(1))

			By("releasing a new image")
			write(ctx, fmt.Sprintf(spec, 2, 2))
			Eventually(ctx, application).Should(beBlocked(ContainSubstring(announcement)))
			Eventually(ctx, conflictEvents).Should(HaveExactElements(Not(ContainSubstring(announcement)), ContainSubstring(announcement)))
			expectQuietRestart(ctx)
			Expect(conflictEvents(ctx)).To(HaveLen(2))
			Expect(liveImage(ctx)).To(Equal(running))

			By("keeping the hotfix")
			write(ctx, fmt.Sprintf(spec, 2, 1))
			Eventually(ctx, liveImage).Should(Equal(released))
		},
		Entry("without a policy", func(context.Context) {}, "registry.example/web:2"),
		Entry("under a policy that pins images", func(ctx context.Context) { pinImages(ctx) }, "registry.example/web:2@sha256:a"),
		Entry("under a policy that mirrors images", func(ctx context.Context) {
			rewriteDeployments(ctx, func(d *appsv1.Deployment) { useMirror(&d.Spec.Template.Spec.Containers[0]) })
			Eventually(ctx, probedImage).Should(HavePrefix("mirror.example/"))
		}, "mirror.example/web:2"),
	)

	It("names the image of a release that waits for a blocked Service", func(ctx SpecContext) {
		const spec = "{image: 'registry.example/web:%d', port: 8080, portName: %s, expose: %s}"
		given(ctx, fmt.Sprintf(spec, 1, "app", "ClusterIP"))
		edit(ctx, "kubectl-patch", serviceStub(), "{spec: {type: NodePort}}")
		Eventually(ctx, application).Should(beBlocked(Not(ContainSubstring("also deploys"))))

		By("releasing a new image together with a new name of the port")
		write(ctx, fmt.Sprintf(spec, 2, "http", "ClusterIP"))
		Eventually(ctx, application).Should(beBlocked(ContainSubstring(announcement)))
		Expect(liveImage(ctx)).To(Equal("registry.example/web:1"))

		By("releasing only the image, which needs no change of the Service")
		write(ctx, fmt.Sprintf(spec, 2, "app", "ClusterIP"))
		Eventually(ctx, application).Should(beBlocked(Not(ContainSubstring("also deploys"))))
		Expect(liveImage(ctx)).To(Equal("registry.example/web:2"))
	})

	It("names the image of a release that would cut off another manager's port of the Service", func(ctx SpecContext) {
		const spec = "{image: 'registry.example/web:%d', port: 8080, portName: %s, expose: ClusterIP}"
		given(ctx, fmt.Sprintf(spec, 1, "app"))
		applyService(ctx, "other", "spec: {ports: [{name: added, port: 81, targetPort: app}]}")
		catchUp()

		write(ctx, fmt.Sprintf(spec, 2, "http"))
		Eventually(ctx, application).Should(beBlocked(ContainSubstring(announcement)))
		applyService(ctx, "other", "")
		Eventually(ctx, liveImage).Should(Equal("registry.example/web:2"))
	})
})

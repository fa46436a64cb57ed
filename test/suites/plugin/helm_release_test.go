package plugin

import (
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

var _ = Describe("The manual's release with Helm", withControllers, func() {
	It("passes a good release, fails a bad and a blocked one, and keeps a hotfix up to the next release", func(ctx SpecContext) {
		blocks := blocksOf("deploy/docs/release.md", "## With Helm")
		upgrade := strings.TrimSpace(blocks[0].Commands[0].Script) + " -n shop"
		h := copyChart(ctx, sampleChart)
		values := func(image string) string { return "applicationName: web, application: {image: '" + image + "'}" }

		By("releasing a good image and a bad one")
		Expect(blocks[0].Commands[0].Missing(h.run(ctx, values("shop:1.0"), upgrade))).To(BeEmpty())
		Expect(podImages(ctx)).To(ConsistOf("shop:1.0"))
		Expect(h.try(ctx, values("does-not-exist:1"), upgrade+" --timeout=2s").stderr).To(ContainSubstring("UPGRADE FAILED"))
		h.run(ctx, "", "helm rollback shop 1 -n shop && kubectl wait appl/web --for=condition=Ready --timeout=1m -n shop")

		By("releasing beside a hotfix")
		kubectlInNamespace(ctx, "", "set", "image", "deployment/web", "app=shop:1.0.1")
		awaitConflicts(ctx)
		Expect(h.try(ctx, values("shop:1.1"), upgrade+" --force-conflicts").stderr).To(ContainSubstring("Releases are blocked"))
		Expect(h.run(ctx, values("shop:1.1"), strings.Replace(upgrade, " --wait", "", 1))).To(ContainSubstring("STATUS: deployed"))

		By("keeping the hotfix")
		h.run(ctx, values("shop:1.0.1"), upgrade)
		expectShownOutput(ctx, h.folder, blocks[1].Commands[0])
		Eventually(ctx, podImages).Should(ConsistOf("shop:1.0.1"))

		By("releasing the next image")
		h.run(ctx, values("shop:1.1"), upgrade)
		Eventually(ctx, podImages).Should(ConsistOf("shop:1.1"))
	})
})

package plugin

import (
	"context"
	"html"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// screensOnAddedPods returns the text of each screen, by its command. The gate gets a file with the given spec.
func screensOnAddedPods(ctx context.Context, spec string) map[string]string {
	page := html.UnescapeString(<-streamPages(context.WithoutCancel(ctx), openUI(ctx, "web")))
	screens := map[string]string{"the page": page}
	for _, command := range []string{
		"status web", "status --output=wide", "tree web", "conflicts web", "diff web", "wait web --timeout=0",
		"diff --field-manager=author --filename=" + writeFile(manifest(spec)),
		"resolve web", "keep web --all --dry-run=client", "take web --all --dry-run=client",
	} {
		r := pluginWithInput(ctx, "S\n", strings.Fields(command)...)
		name, _, _ := strings.Cut(command, " --")
		screens[name] = oneLine(r.stdout + r.stderr)
	}
	return screens
}

var (
	namesAddedPods     = MatchRegexp(`scaled up|added pods`)
	claimsBlock        = MatchRegexp(`(is|are) blocked|would block|block its updates|gets no updates`)
	saysHowToKeepOrEnd = And(ContainSubstring("To keep them for good"), ContainSubstring("kubectl scale deployment/web --replicas=2"))
)

var _ = Describe("A forgotten scale", withControllers, func() {
	const probe = "livenessProbe: {tcpSocket: {port: 1}}"
	const running = "{" + goodImage + ", " + usualCount + ", " + probe + "}"

	BeforeEach(func(ctx SpecContext) {
		releaseWorkingRevision(ctx, running)
		addPods(ctx)
		expectAddedPods(ctx, isYielded, "a:1 probe")
		awaitRollout(ctx)
	})
	scaleBackAndRelease := func(ctx context.Context) {
		GinkgoHelper()
		Expect(pasteOnlyCommand(ctx, statusText(ctx)).stdout).To(ContainSubstring("scaled"))
		expectPods(ctx, isSynced, "a:1 probe")
		expectCounts(ctx, 2, 2)
		expectNextRelease(ctx, "replicas: 3")
	}

	It("is named on each screen, which claims no block, and the printed command ends it", func(ctx SpecContext) {
		screens := screensOnAddedPods(ctx, running)

		for name, text := range screens {
			Expect(text).To(And(namesAddedPods, Not(claimsBlock)), name)
		}
		Expect(screens["status web"]).To(saysHowToKeepOrEnd)
		Expect(screens["the page"]).To(saysHowToKeepOrEnd)
		for command, code := range map[string]int{"status web": 0, "wait web": 0, "conflicts web": 1} {
			Expect(plugin(ctx, strings.Fields(command)...).code).To(Equal(code), command)
		}
		scaleBackAndRelease(ctx)
	})

	It("holds only a repair back if a probe is removed too, and no screen claims more", func(ctx SpecContext) {
		edit(ctx, "kubectl-edit", theDeployment(ctx), containerPatch("livenessProbe: null"))
		expectAddedPods(ctx, v1alpha1.ReasonFieldConflict, "a:1")

		screens := screensOnAddedPods(ctx, running)

		for name, text := range screens {
			Expect(text).To(And(Or(namesAddedPods, ContainSubstring("owns replicas, which is 4")), Not(claimsBlock)), name)
		}
		Expect(screens["status web"]).To(And(saysHowToKeepOrEnd, ContainSubstring("livenessProbe")))
		Expect(screens["the page"]).To(saysHowToKeepOrEnd)
		scaleBackAndRelease(ctx)
	})

	It("does not count among the conflicts that block a release beside a hotfix of the image", func(ctx SpecContext) {
		line := hotfixImage(ctx, "a:hot")

		screens := screensOnAddedPods(ctx, running)

		for _, name := range []string{"status web", "conflicts web", "the page"} {
			Expect(screens[name]).To(And(ContainSubstring("blocked by 1 conflict"), namesAddedPods), name)
			Expect(screens[name]).NotTo(ContainSubstring("blocked by 2"), name)
		}
		applySpec(ctx, specOf(fixImage, usualCount, line))
		expectAddedPods(ctx, isYielded, "a:3")
	})
})

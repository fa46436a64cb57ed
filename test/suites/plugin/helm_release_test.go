package plugin

import (
	"context"
	"fmt"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// manualUpgrade returns the manual's command for a release with Helm.
func manualUpgrade() string {
	GinkgoHelper()
	return strings.TrimSpace(blocksOf(helmPage, "## Release")[0].Commands[0].Script) + " -n shop"
}

// sharedLine returns the field replacesHotfix from the message on shared fields. The suite gitops runs the commands of
// "Upgrade with replacesHotfix" on a moved chart.
func sharedLine(ctx context.Context) string {
	GinkgoHelper()
	Eventually(ctx, syncedMessage).Should(ContainSubstring("To change or remove them, set replacesHotfix"))
	return printedLine(ctx, "")
}

// withSpecField adds a field to the Application in some values of the sample chart.
func withSpecField(values, field string) string {
	return strings.Replace(values, "application: {", "application: {"+field+", ", 1)
}

var _ = Describe("The manual's release with Helm", withControllers, func() {
	It("passes a good release, fails a bad and a blocked one, and keeps a hotfix up to the next release", func(ctx SpecContext) {
		upgrade := manualUpgrade()
		h := copyChart(ctx, sampleChart)
		values := func(image string) string { return "applicationName: web, application: {image: '" + image + "'}" }

		By("releasing a good image and a bad one")
		Expect(blocksOf(helmPage, "## Release")[0].Commands[0].Missing(h.run(ctx, values("shop:1.0"), upgrade))).To(BeEmpty())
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
		Eventually(ctx, podImages).Should(ConsistOf("shop:1.0.1"))

		By("releasing the next image")
		h.run(ctx, withSpecField(values("shop:1.1"), sharedLine(ctx)), upgrade)
		Eventually(ctx, podImages).Should(ConsistOf("shop:1.1"))
	})

	Context("after a first release of two pods,", func() {
		var h helmRelease
		values := func(image string, replicas int) string {
			return fmt.Sprintf("applicationName: web, application: {image: '%s', replicas: %d}", image, replicas)
		}
		BeforeEach(func(ctx SpecContext) {
			h = copyChart(ctx, sampleChart)
			h.run(ctx, values("shop:1.0", 2), manualUpgrade())
		})

		DescribeTable("releases a fix after an undo and", func(ctx SpecContext, revert func() string) {
			h.run(ctx, values("shop:1.1", 2), manualUpgrade())
			runHere(ctx, "kubectl rollout undo deployment/web && kubectl rollout status deployment/web")
			Eventually(ctx, syncedMessage).Should(HavePrefix("The last release is undone"))
			Eventually(ctx, podImages).Should(ConsistOf("shop:1.0", "shop:1.0"))
			pods := podUIDs(ctx)

			h.run(ctx, values("shop:1.0", 2), revert())
			Expect(podUIDs(ctx)).To(ConsistOf(pods))
			h.run(ctx, withSpecField(values("shop:1.2", 2), sharedLine(ctx)), manualUpgrade())
			Eventually(ctx, podImages).Should(ConsistOf("shop:1.2", "shop:1.2"))
		},
			Entry("an upgrade with the running values", manualUpgrade),
			Entry("helm rollback", func() string { return "helm rollback shop 1 --wait -n shop" }),
		)

		const scaleToZero, patchToZero = "kubectl scale deployment/web --replicas=0", "kubectl patch deployment/web --patch='spec: {replicas: 0}'"
		const takeShared = "take web --shared"

		DescribeTable("starts a stopped service with another release, and no old pod,", func(ctx SpecContext, stop string, advice OmegaMatcher) {
			runHere(ctx, stop)
			Eventually(ctx, podUIDs).Should(BeEmpty())
			stopped := replicaSetGeneration(ctx, "shop:1.0")
			awaitConflicts(ctx)
			Expect(syncedMessage(ctx)).To(advice)
			Expect(oneLine(plugin(ctx, "conflicts", "web").stdout)).To(advice)

			upgrade := manualUpgrade() + " --rollback-on-failure"
			h.run(ctx, values("shop:1.1", 0), upgrade)
			Expect(syncedMessage(ctx)).To(advice)
			if strings.Contains(syncedMessage(ctx), takeShared) {
				Expect(h.try(ctx, values("shop:1.1", 2), upgrade).stderr).To(ContainSubstring("has been rolled back"), "the advice should be necessary")
				runHere(ctx, "kubectl application "+takeShared+" --yes")
			}
			h.run(ctx, values("shop:1.1", 2), upgrade)
			Eventually(ctx, podImages).Should(ConsistOf("shop:1.1", "shop:1.1"))
			Expect(replicaSetGeneration(ctx, "shop:1.0")).To(Equal(stopped))
		},
			Entry("after a scale, which leaves no claim", scaleToZero, Not(ContainSubstring("--shared"))),
			Entry("after a patch, whose claim must end first", patchToZero, ContainSubstring("--shared")),
		)

		It("releases another count after a scale to zero and back, without take --shared", func(ctx SpecContext) {
			runHere(ctx, scaleToZero)
			awaitConflicts(ctx)
			runHere(ctx, "kubectl scale deployment/web --replicas=2")
			h.run(ctx, values("shop:1.0", 3), manualUpgrade())
			Expect(theDeployment(ctx).Spec.Replicas).To(HaveValue(BeEquivalentTo(3)))
		})

		DescribeTable("protects a kept hotfix until the message's steps are done:", func(ctx SpecContext, change, kept, next, remedy string) {
			runHere(ctx, change)
			awaitConflicts(ctx)
			printed := oneLine(succeeds(ctx, "keep", "web", "--all", "--yes"))
			Expect(printed).To(And(ContainSubstring(remedy), Not(ContainSubstring("any release can undo"))))
			Expect(strings.Contains(printed, "replacesHotfix")).NotTo(Equal(strings.Contains(printed, takeShared)), "keep should print one way")
			Eventually(ctx, syncedMessage).Should(MatchRegexp(`[Uu]pgrade (with|had) their live values.*` + remedy))
			h.run(ctx, kept, manualUpgrade())

			By("rolling back to the revision without the hotfix")
			Expect(h.try(ctx, "", "helm rollback shop 1 --wait --timeout=1m -n shop").stderr).To(ContainSubstring("Releases are blocked"))

			By("changing the kept field without the remedy")
			Expect(h.try(ctx, next, manualUpgrade()).stderr).To(ContainSubstring("Releases are blocked"))
		},
			Entry("an image", "kubectl set image deployment/web app=shop:hot", values("shop:hot", 2), values("shop:1.1", 2), "set replacesHotfix"),
			Entry("a count", "kubectl scale deployment/web --replicas=4", values("shop:1.0", 4), values("shop:1.0", 3), takeShared),
		)

		It("undoes a kept count if take --shared has preceded the upgrade with that count", func(ctx SpecContext) {
			runHere(ctx, "kubectl scale deployment/web --replicas=4")
			awaitConflicts(ctx)
			succeeds(ctx, "keep", "web", "--all", "--yes")
			Eventually(ctx, syncedMessage).Should(ContainSubstring(takeShared))
			succeeds(ctx, "take", "web", "--shared", "--yes")
			h.run(ctx, values("shop:1.0", 2), manualUpgrade())
			Expect(theDeployment(ctx).Spec.Replicas).To(HaveValue(BeEquivalentTo(2)))
		})

		It("replaces the plugin's rollback with the unchanged values", func(ctx SpecContext) {
			h.run(ctx, values("shop:1.1", 2), manualUpgrade())
			succeeds(ctx, "rollback", "web", "--to-revision=1", "--yes")
			Eventually(ctx, theContainer).Should(HaveField("Image", "shop:1.0"))
			h.run(ctx, values("shop:1.1", 2), manualUpgrade())
			Expect(theContainer(ctx).Image).To(Equal("shop:1.1"))
		})

		It("rolls back to the fix that take has deployed, after the upgrade that take asks for", func(ctx SpecContext) {
			h.run(ctx, values("shop:bad", 2), manualUpgrade())
			runHere(ctx, "kubectl rollout undo deployment/web && kubectl rollout status deployment/web")
			awaitConflicts(ctx)
			Expect(h.try(ctx, values("shop:fix", 2), manualUpgrade()).stderr).To(ContainSubstring("UPGRADE FAILED"))
			Expect(oneLine(succeeds(ctx, "take", "web", "--all", "--yes"))).To(
				ContainSubstring(`If "helm status" says failed, run "helm upgrade" with the values that now run`))
			Expect(h.run(ctx, "", "helm status shop -n shop")).To(ContainSubstring("STATUS: failed"))
			h.run(ctx, values("shop:fix", 2), manualUpgrade())

			failing := withSpecField(values("does-not-exist:1", 2), "progressDeadlineSeconds: 1")
			Expect(h.try(ctx, failing, manualUpgrade()+" --rollback-on-failure").code).NotTo(BeZero())
			Eventually(ctx, theContainer).Should(HaveField("Image", "shop:fix"))
		})

		// The simulated nodes run no container, so the spec runs the hook's command itself, just before the upgrade.
		It("starts only the new pods after the hook of a migration has stopped the Application", func(ctx SpecContext) {
			hook := scriptsOf(migrationPage, "## In a hook of Helm or Argo CD")[0]
			for _, step := range []struct{ from, to string }{{"shop:1.0", "shop:1.1"}, {"shop:1.1", "shop:1.2"}} {
				runHere(ctx, hook)
				Eventually(ctx, podUIDs).Should(BeEmpty())
				stopped := replicaSetGeneration(ctx, step.from)

				h.run(ctx, values(step.to, 2), manualUpgrade())
				Eventually(ctx, podImages).Should(ConsistOf(step.to, step.to))
				Expect(replicaSetGeneration(ctx, step.from)).To(Equal(stopped))
			}
		})
	})

	DescribeTable("releases without replacesHotfix once a kept hotfix has ended", func(ctx SpecContext, end func(context.Context)) {
		upgrade := manualUpgrade() + " --rollback-on-failure"
		h := copyChart(ctx, sampleChart)
		values := func(image string) string { return "applicationName: web, application: {image: '" + image + "'}" }
		h.run(ctx, values("shop:1.0"), upgrade)
		kubectlInNamespace(ctx, "", "set", "image", "deployment/web", "app=shop:1.0.1")
		namesLine := And(ContainSubstring(printedLine(ctx, "")), Not(ContainSubstring("Absorb")))
		namesTake := And(ContainSubstring("kubectl application take web --shared"), Not(ContainSubstring("Absorb")))
		Expect(syncedMessage(ctx)).To(And(namesLine, Not(namesTake)))
		h.run(ctx, values("shop:1.0.1"), upgrade)

		By("changing the field of the kept hotfix")
		Expect(h.try(ctx, values("shop:1.1"), upgrade).stderr).To(And(ContainSubstring("has been rolled back"), namesLine))
		Eventually(ctx, synced).Should(BeEquivalentTo("True"))
		Expect(syncedMessage(ctx)).To(namesLine)
		Expect(nextCommand(ctx)).To(namesTake)
		Expect(plugin(ctx, "resolve", "web")).To(Satisfy(func(r result) bool { return r.code == 1 && strings.Contains(r.stderr, "take web --shared") }))

		end(ctx)
		h.run(ctx, values("shop:1.1"), upgrade)
		Eventually(ctx, podImages).Should(ConsistOf("shop:1.1"))
	},
		Entry("with the plugin", func(ctx context.Context) {
			expectShownOutput(ctx, ".", blocksOf(helmPage, "## Upgrade without replacesHotfix")[0].Commands[0])
		}),
		Entry("with kubectl alone", func(ctx context.Context) {
			index := slices.IndexFunc(theDeployment(ctx).ManagedFields, func(e metav1.ManagedFieldsEntry) bool { return e.Manager == "kubectl-set" })
			mustKubectl(ctx, "patch", "deployment/web", "--type=json", fmt.Sprintf(`--patch=[{"op": "remove", "path": "/metadata/managedFields/%d"}]`, index))
		}),
	)
})

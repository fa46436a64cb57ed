package plugin

import (
	"context"
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// hotfixImage runs kubectl set image in a second of its own, and returns the line that the message then prints.
func hotfixImage(ctx context.Context, image string) string {
	GinkgoHelper()
	outdated := lineOfFix.FindString(theApplication(ctx).Status.Message)
	awaitNextSecond(ctx)
	runHere(ctx, "kubectl set image deployment/web app="+image+" && kubectl rollout status deployment/web")
	return printedLine(ctx, outdated)
}

var _ = Describe("The printed line replacesHotfix", withControllers, func() {
	DescribeTable("leads through a fix, a fix that fails too, and a later hotfix, with kubectl alone", func(ctx SpecContext, mode string) {
		release := func(reason, summary string, fields ...string) {
			GinkgoHelper()
			applyFile(ctx, mode, specOf(fields...))
			Eventually(ctx, syncedReason).Should(Equal(reason))
			expectPods(ctx, reason, summary)
		}
		undo := func(outdated string) string {
			awaitNextSecond(ctx)
			undoRollout(ctx)
			expectPods(ctx, v1alpha1.ReasonFieldConflict, "a:1")
			return printedLine(ctx, outdated)
		}
		release(isSynced, "a:1", goodImage)
		release(isSynced, "a:2 --bad", badImage)
		first := undo("")

		By("releasing the fix in one rollout")
		revisions := len(replicaSets(ctx))
		release(isSynced, "a:3", fixImage, first)
		Expect(replicaSets(ctx)).To(HaveLen(revisions + 1))

		By("undoing that fix too")
		second := undo(first)
		release(v1alpha1.ReasonFieldConflict, "a:1", "image: 'a:4'", first)
		release(isSynced, "a:4", "image: 'a:4'", second)

		By("making a hotfix two releases later")
		release(isSynced, "a:5", "image: 'a:5'", second)
		release(isSynced, "a:6", "image: 'a:6'", second)
		third := hotfixImage(ctx, "a:hot")
		release(v1alpha1.ReasonFieldConflict, "a:hot", "image: 'a:7'", second)
		release(isSynced, "a:7", "image: 'a:7'", third)
	},
		Entry("client-side", clientSide),
		Entry("server-side", serverSide),
	)

	It("is the same on each screen, beside each value that it discards too", func(ctx SpecContext) {
		const memory = "resources: {limits: {memory: 1Gi}}"
		releaseWorkingRevision(ctx, specOf(goodImage, "resources: {limits: {memory: 256Mi}}"))
		edit(ctx, "kubectl-edit", theDeployment(ctx), containerPatch(memory+", imagePullPolicy: Always, env: [{name: SKIP, value: secret-value}]"))
		mustKubectl(ctx, "patch", "appl/web", "--type=merge", "--patch=spec: {"+memory+"}")
		expectPods(ctx, isSynced, "a:1 SKIP")

		By("making a hotfix, and then an undo")
		expectScreens := func(line string) {
			GinkgoHelper()
			for name, text := range screensOnConflict(ctx, specOf(fixImage, memory)) {
				Expect(text).To(ContainSubstring(line), name)
				_, discarded, _ := strings.Cut(text, "set replacesHotfix")
				Expect(discarded).To(MatchRegexp(`also discards these live values[^.]*: .*imagePullPolicy.*SKIP.*limits.memory`), name)
			}
		}
		first := hotfixImage(ctx, "a:hot")
		expectScreens(first)

		runHere(ctx, "kubectl set image deployment/web app=a:1")
		expectPods(ctx, isSynced, "a:1 SKIP")
		mustKubectl(ctx, "patch", "appl/web", "--type=merge", "--patch=spec: {image: 'a:2'}")
		expectPods(ctx, isSynced, "a:2 SKIP")
		awaitNextSecond(ctx)
		undoRollout(ctx)
		expectPods(ctx, v1alpha1.ReasonFieldConflict, "a:1 SKIP")
		Expect(syncedMessage(ctx)).To(namesUndo)
		line := printedLine(ctx, first)
		expectScreens(line)

		By("recording an Event without values")
		namedApp("web").release(ctx, specOf(fixImage, memory, line))
		expectPods(ctx, isSynced, "a:3")
		Eventually(ctx, eventsOf).WithArguments(v1alpha1.ReasonHotfixReplaced).Should(ConsistOf(HaveField("Note", And(
			MatchRegexp(`SKIP.*"kubectl-edit".*image .*"kubectl"`), Not(MatchRegexp(`secret-value|a:1`))))))
		Expect(eventsOf(ctx, v1alpha1.ReasonRestored)).To(BeEmpty())
	})

	DescribeTable("works if the file has the later of two hotfixes, and", func(ctx SpecContext, isEarlierLine, isCommittedFirst bool) {
		releaseWorkingRevision(ctx, specOf(goodImage, "args: [--old]"))
		edit(ctx, "kubectl-edit", theDeployment(ctx), containerPatch("args: [--hot]"))
		earlier := printedLine(ctx, "")
		line := hotfixImage(ctx, "a:3")
		if isCommittedFirst {
			givenHandled(ctx, specOf(fixImage, "args: [--old]"))
			Expect(printedLine(ctx, line)).To(Equal(earlier))
		}
		if isEarlierLine {
			line = earlier
		}

		fix := specOf(fixImage, line)
		Expect(plugin(ctx, "diff", serverSide, "--field-manager=author", "--filename="+writeFile(manifest(fix))).code).To(Equal(1))
		givenSynced(ctx, fix)
		expectPods(ctx, isSynced, "a:3")
	},
		Entry("the line of the later one", false, false),
		Entry("the line of the earlier one", true, false),
		Entry("an earlier release has had that value", true, true),
	)

	It("starts only the fix of a stopped service", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, specOf(goodImage, "replicas: 1"))
		line := hotfixImage(ctx, "a:hot")
		scale(ctx, "kubectl", 0)
		Eventually(ctx, podUIDs).Should(BeEmpty())
		Eventually(ctx, syncedMessage).Should(ContainSubstring(line + " in the spec of your fix, with replicas: 0"))
		stopped := replicaSetGeneration(ctx, "a:hot")

		givenSynced(ctx, specOf(fixImage, "replicas: 0", line))
		givenSynced(ctx, specOf(fixImage, "replicas: 1", line))
		expectPods(ctx, isSynced, "a:3")
		Expect(replicaSetGeneration(ctx, "a:hot")).To(Equal(stopped))
	})

	It("takes effect after kubectl rollout resume", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, specOf(goodImage))
		line := hotfixImage(ctx, "a:hot")
		mustKubectl(ctx, "rollout", "pause", "deployment/web")
		givenHandled(ctx, specOf(fixImage, line))
		Expect(syncedMessage(ctx)).To(ContainSubstring("and run kubectl rollout resume"))
		mustKubectl(ctx, "rollout", "resume", "deployment/web")
		expectPods(ctx, isSynced, "a:3")
	})

	It("leaves the count of an autoscaler", func(ctx SpecContext) {
		const autoscaling = "autoscaling: {minReplicas: 1, maxReplicas: 4}"
		releaseWorkingRevision(ctx, specOf(goodImage, autoscaling))
		scale(ctx, "kube-controller-manager", 3)
		givenSynced(ctx, specOf(fixImage, autoscaling, hotfixImage(ctx, "a:hot")))
		expectPods(ctx, isSynced, "a:3")
		Expect(theDeployment(ctx).Spec.Replicas).To(HaveValue(BeEquivalentTo(3)))
	})

	It("lets wait --rollback-on-failure return to the pods that ran before a failed fix", func(ctx SpecContext) {
		givenUndoneImage(ctx)
		awaitHistory(ctx)
		applySpec(ctx, specOf("image: "+unpullableImage, "progressDeadlineSeconds: 1", printedLine(ctx, "")))
		Expect(plugin(ctx, "wait", "web", "--rollback-on-failure", "--stable-for=0").code).NotTo(BeZero())
		expectPods(ctx, isSynced, "a:1")
	})

	DescribeTable("that waits is no consent to the spec of another command:", func(ctx SpecContext, obstacle, command, end string) {
		const count = "replicas: 2"
		releaseWorkingRevision(ctx, specOf(goodImage, count))
		runHere(ctx, "kubectl set env deployment/web SKIP=1")
		line := hotfixImage(ctx, "a:hot")
		awaitHistory(ctx)
		awaitNextSecond(ctx)
		runHere(ctx, obstacle)
		givenHandled(ctx, specOf(fixImage, count, "terminationGracePeriodSeconds: 5", line))

		tryHere(ctx, command)
		if end != "" {
			namedApp("web").apply(ctx, specOf(goodImage, count))
			runHere(ctx, end)
		}
		newBarrier(ctx)(ctx)
		Expect(summarizePod(&theDeployment(ctx).Spec.Template.Spec)).To(Equal("a:hot SKIP"))
	},
		Entry("keep, after a second hotfix", "kubectl patch deployment/web --patch='spec: {template: {spec: {terminationGracePeriodSeconds: 9}}}'",
			"kubectl application keep web --all --yes", ""),
		Entry("keep, in a paused rollout", "kubectl rollout pause deployment/web",
			"kubectl application keep web --all --yes; kubectl rollout resume deployment/web", ""),
		Entry("rollback, beside a count that is raised after a scale down", "kubectl scale deployment/web --replicas=1 && "+
			"kubectl wait appl/web --for=jsonpath={.status.conflictCount}=2 && kubectl scale deployment/web --replicas=3",
			"kubectl application rollback web --to-revision=3 --yes", ""),
		Entry("the pipeline's wait, beside a scale down, and then a revert", "kubectl scale deployment/web --replicas=1",
			"kubectl application wait web --rollback-on-failure", "kubectl scale deployment/web --replicas=2"),
	)

	It("lets the pipeline withdraw a later release, although the replaced hotfix still owns an annotation", func(ctx SpecContext) {
		const count = "replicas: 2"
		releaseWorkingRevision(ctx, specOf(goodImage, count))
		edit(ctx, "kubectl-patch", theDeployment(ctx),
			"{metadata: {annotations: {ticket: '7'}}, spec: {template: {spec: {containers: [{name: app, image: 'a:hot'}]}}}}")
		line := printedLine(ctx, "")
		releaseWorkingRevision(ctx, specOf(fixImage, count, line))
		runHere(ctx, "kubectl scale deployment/web --replicas=1")
		givenHandled(ctx, specOf("image: 'a:later'", count, line))

		tryHere(ctx, "kubectl application wait web --rollback-on-failure")
		runHere(ctx, "kubectl scale deployment/web --replicas=2")
		expectPods(ctx, isSynced, "a:3")
	})

	It("leaves a Service's hotfix its pods", func(ctx SpecContext) {
		const exposed = "port: 8080, expose: ClusterIP"
		releaseWorkingRevision(ctx, specOf(goodImage, exposed))
		edit(ctx, "kubectl-edit", theDeployment(ctx), "{spec: {template: {metadata: {labels: {track: hot}}}}}")
		line := hotfixImage(ctx, "a:hot")
		edit(ctx, "kubectl-edit", theService(ctx), "{spec: {selector: {track: hot}}}")
		Eventually(ctx, theApplication).Should(HaveField("Status.Conflicts", HaveLen(2)))

		givenHandled(ctx, specOf(fixImage, exposed, line))
		Expect(theDeployment(ctx).Spec.Template.Labels).To(HaveKey("track"))
	})

	It("in a Helm release, follows an upgrade with the running values, so that Helm rolls a failed fix back to those", func(ctx SpecContext) {
		h := copyChart(ctx, sampleChart)
		upgrade := func(fields ...string) int {
			values := "applicationName: web, application: " + specOf(append(fields, "progressDeadlineSeconds: 2")...)
			return h.try(ctx, values, fmt.Sprint("helm upgrade --install", helmArguments, " --rollback-on-failure --timeout=1m")).code
		}
		Expect(upgrade(goodImage)).To(BeZero())
		Expect(upgrade(badImage)).To(BeZero())
		undoRollout(ctx)
		expectPods(ctx, v1alpha1.ReasonFieldConflict, "a:1")
		line := printedLine(ctx, "")
		for name, text := range screensOnConflict(ctx, specOf(fixImage)) {
			Expect(text).To(And(MatchRegexp(`First give only this service the values of its running pods.* Then set replacesHotfix`), ContainSubstring(line)), name)
		}

		Expect(upgrade(goodImage)).To(BeZero())
		Expect(theApplication(ctx).Status.Message).To(ContainSubstring("To change or remove them, set " + line))
		Expect(upgrade("image: "+unpullableImage, line)).NotTo(BeZero())
		expectPods(ctx, isSynced, "a:1")
		Expect(upgrade(fixImage, line)).To(BeZero())

		By("making a hotfix two releases later")
		Expect(upgrade("image: 'a:4'", line)).To(BeZero())
		later := hotfixImage(ctx, "a:hot")
		Expect(upgrade("image: 'a:hot'", line)).To(BeZero())
		Expect(upgrade("image: 'a:5'", line)).NotTo(BeZero())
		expectPods(ctx, isSynced, "a:hot")
		Expect(upgrade("image: 'a:5'", later)).To(BeZero())
		expectPods(ctx, isSynced, "a:5")
	})
})

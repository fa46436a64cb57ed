package plugin

import (
	"context"
	"fmt"
	"regexp"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gexec"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// In these specs, the file has two replicas, and somebody scales the Deployment to four.
const (
	usualCount = "replicas: 2"
	isYielded  = v1alpha1.ReasonFieldsYielded
)

// addPods scales the Deployment to four, and waits until the operator has reported that.
func addPods(ctx context.Context) {
	GinkgoHelper()
	mustKubectl(ctx, "scale", "deployment/web", "--replicas=4")
	Eventually(ctx, theApplication).Should(HaveField("Status.Conflicts", ContainElement(HaveField("Field", ".spec.replicas"))))
}

// expectAddedPods is like expectPods, and also expects four pods beside the spec's count of two.
func expectAddedPods(ctx context.Context, reason, summary string) {
	GinkgoHelper()
	expectPods(ctx, reason, summary)
	expectCounts(ctx, 2, 4)
}

func expectCounts(ctx context.Context, inSpec, live int) {
	GinkgoHelper()
	Expect(theApplication(ctx).Spec.Replicas).To(HaveValue(BeEquivalentTo(inSpec)), "the spec's count")
	Expect(theDeployment(ctx).Spec.Replicas).To(HaveValue(BeEquivalentTo(live)), "the Deployment's count")
	Eventually(ctx, podUIDs).Should(HaveLen(live))
}

// deployJob runs a team's job, which rolls a failed release back, for a file with some fields.
type deployJob func(ctx context.Context, fields ...string) result

func (job deployJob) passes(ctx context.Context, fields ...string) {
	GinkgoHelper()
	r := job(ctx, append(fields, "progressDeadlineSeconds: 600")...)
	Expect(r.code).To(BeZero(), r.stdout+r.stderr)
	awaitHistory(ctx)
}

// Each of these three functions releases a first file, and returns the job for the later ones.

func startWithGate(ctx context.Context, first string) deployJob {
	job := newGatedJob(ctx, first)
	return func(ctx context.Context, fields ...string) result { return job.try(ctx, strings.Join(fields, ", ")) }
}

func startWithoutGate(ctx context.Context, first string) deployJob {
	job := deployJob(func(ctx context.Context, fields ...string) result {
		return runWithFile(ctx, manualScript("## Without the gate")+" --stable-for=0", specOf(fields...))
	})
	job.passes(ctx, first)
	return job
}

func startWithHelm(ctx context.Context, first string) deployJob {
	h := copyChart(ctx, sampleChart)
	job := deployJob(func(ctx context.Context, fields ...string) result {
		values := "applicationName: web, application: " + specOf(fields...)
		return h.try(ctx, values, "helm upgrade --install"+helmArguments+" --rollback-on-failure --timeout=1m")
	})
	job.passes(ctx, first)
	return job
}

var asksForCount = MatchRegexp(`other conflicts must end|spec\.replicas: 4|Put replicas`)

var _ = DescribeTable("A sale keeps its added pods through releases, a failure, a revert and an undo, and then ends, with", withControllers,
	func(ctx SpecContext, start func(context.Context, string) deployJob) {
		job := start(ctx, goodImage+", "+usualCount)
		release := func(image string, fields ...string) {
			GinkgoHelper()
			job.passes(ctx, append(fields, "image: '"+image+"'", usualCount)...)
			expectAddedPods(ctx, isYielded, image)
		}
		addPods(ctx)

		By("releasing twice")
		release("a:2")
		release("a:3")

		By("releasing an image that fails")
		failed := job(ctx, "image: '"+unpullableImage+"'", usualCount, "progressDeadlineSeconds: 2")
		Expect(failed.code).To(Equal(1))
		Expect(oneLine(failed.stdout + failed.stderr)).To(And(ContainSubstring("rolled back"), Not(asksForCount)))
		expectAddedPods(ctx, isYielded, "a:3")

		By("reverting the last good release")
		release("a:2")

		By("undoing a release, and releasing its fix")
		release("a:4")
		undoRollout(ctx)
		expectAddedPods(ctx, v1alpha1.ReasonFieldConflict, "a:2")
		line := printedLine(ctx, "")
		for name, text := range screensOnConflict(ctx, specOf("image: 'a:5'", usualCount)) {
			Expect(text).To(And(ContainSubstring(line), Not(asksForCount)), name)
		}
		if strings.Contains(statusMessage(ctx), "First give only this service the values of its running pods") {
			release("a:2")
		}
		release("a:5", line)

		By("scaling back")
		mustKubectl(ctx, "scale", "deployment/web", "--replicas=2")
		expectPods(ctx, isSynced, "a:5")
		expectCounts(ctx, 2, 2)

		By("keeping the pods of a second sale for good")
		addPods(ctx)
		expectAddedPods(ctx, isYielded, "a:5")
		pods := podUIDs(ctx)
		kept := []string{"image: 'a:5'", "replicas: 4", line}
		waiting := startWait(ctx, "--filename="+writeFile(manifest(specOf(kept...))), "--await-sync", "--stable-for=0")
		job.passes(ctx, kept...)
		Eventually(ctx, waiting).Should(gexec.Exit(0))
		expectPods(ctx, isSynced, "a:5")
		Expect(podUIDs(ctx)).To(ConsistOf(pods))

		By("releasing after the sale")
		job.passes(ctx, "image: 'a:6'", "replicas: 4", line)
		expectPods(ctx, isSynced, "a:6")
		expectCounts(ctx, 4, 4)
	},
	Entry("the manual's job", startWithGate),
	Entry("that job without its gate", startWithoutGate),
	Entry("Helm", startWithHelm),
)

var _ = Describe("Beside added pods,", withControllers, func() {
	It("the undo of a variable is an undone release, whose rollback leaves the count alone", func(ctx SpecContext) {
		givenBadRelease(ctx, badVariable, usualCount)
		addPods(ctx)
		undoRollout(ctx)
		expectAddedPods(ctx, isUndone, "a:1")
		gate := pluginWithInput(ctx, manifest(withFields(usualCount, badVariable)), "diff", "--field-manager=author", "--filename=-")
		Expect(gate.code).To(Equal(1), gate.stderr)
		Expect(gate.stdout).To(ContainSubstring("has gone back to earlier pods"))

		Eventually(ctx, nextCommand).Should(HavePrefix("kubectl application rollback web --to-revision="))
		Expect(paste(ctx, nextCommand(ctx)).code).To(BeZero())
		expectAddedPods(ctx, isYielded, "a:1")

		applySpec(ctx, withFields(usualCount, "args: [--next]"))
		expectAddedPods(ctx, isYielded, "a:1 --next")
	})

	It("rollback and its printed command replace a hotfix of the image, and do not copy the count", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, specOf(goodImage, usualCount))
		releaseWorkingRevision(ctx, specOf(badImage, usualCount))
		addPods(ctx)
		hotfixImage(ctx, "a:hot")

		r := plugin(ctx, "rollback", "web", "--to-revision=1", "--yes")
		Expect(r.code).To(BeZero(), r.stderr)
		Expect(r.stdout + r.stderr).NotTo(Or(asksForCount, ContainSubstring(".spec.replicas")))
		pasteOnlyCommand(ctx, r.stdout)
		expectAddedPods(ctx, isYielded, "a:1")

		givenSynced(ctx, specOf(goodImage, usualCount))
		givenSynced(ctx, specOf(fixImage, usualCount))
		expectAddedPods(ctx, isYielded, "a:3")
	})

	// Of three pods, a rollout may stop none before it has started a new one.
	It("a job times out if they exhaust a quota, and passes after the scale back", func(ctx SpecContext) {
		job := newGatedJob(ctx, goodImage+", "+usualCount)
		runHere(ctx, "kubectl scale deployment/web --replicas=3 && kubectl rollout status deployment/web")
		runHere(ctx, "kubectl create quota pods --hard=pods=3 && kubectl wait quota/pods --for=jsonpath={.status.used.pods}=3")
		awaitConflicts(ctx)

		failed := runWithFile(ctx, manualJob()+" --timeout=3s", specOf(fixImage, usualCount))
		Expect(failed.code).To(Equal(1))
		Expect(oneLine(failed.stdout + failed.stderr)).To(And(ContainSubstring("timed out"), ContainSubstring("quota")))
		Expect(podImages(ctx)).To(ConsistOf("a:1", "a:1", "a:1"))

		mustKubectl(ctx, "scale", "deployment/web", "--replicas=2")
		job.expectRelease(ctx, fixImage)
		expectPods(ctx, isSynced, "a:3")
		expectCounts(ctx, 2, 2)
	})
})

var _ = It("After a scale up and back, Helm changes the count only after the printed take --shared", withControllers, func(ctx SpecContext) {
	h := copyChart(ctx, sampleChart)
	upgrade := func(count int, timeout string) result {
		values := fmt.Sprintf("applicationName: web, application: {%s, replicas: %d}", goodImage, count)
		return h.try(ctx, values, "helm upgrade --install"+helmArguments+" --rollback-on-failure --timeout="+timeout)
	}
	Expect(upgrade(2, "1m").code).To(BeZero())
	addPods(ctx)
	mustKubectl(ctx, "scale", "deployment/web", "--replicas=2")
	expectPods(ctx, isSynced, "a:1")

	blocked := upgrade(3, "5s")
	Expect(blocked.code).NotTo(BeZero())
	Expect(blocked.stderr).To(ContainSubstring("owns replicas"))
	expectPods(ctx, isSynced, "a:1")
	expectCounts(ctx, 2, 2)

	takeShared := regexp.MustCompile(`kubectl application take web --shared --namespace=[a-z0-9-]+`)
	Expect(statusMessage(ctx)).To(MatchRegexp(takeShared.String()))
	Expect(paste(ctx, takeShared.FindString(statusMessage(ctx))).code).To(BeZero())
	Expect(upgrade(3, "1m").code).To(BeZero())
	expectCounts(ctx, 3, 3)
})

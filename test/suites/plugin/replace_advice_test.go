package plugin

import (
	"context"
	"fmt"
	"regexp"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// Each spec is about a user for whom replacesHotfix alone is not enough. It follows the advice to its end, and then releases twice more.

// expectTwoReleases calls release with two further images, and expects each in the pods. more ends their summary.
func expectTwoReleases(ctx context.Context, more string, release func(image string)) {
	GinkgoHelper()
	for _, image := range []string{"a:next", "a:last"} {
		release("image: '" + image + "'")
		expectPods(ctx, isSynced, strings.TrimSpace(image+" "+more))
	}
}

// applying returns a release for expectTwoReleases that applies the image with further fields.
func applying(ctx context.Context, fields ...string) func(image string) {
	return func(image string) { givenSynced(ctx, specOf(append(fields, image)...)) }
}

func statusMessage(ctx context.Context) string { return theApplication(ctx).Status.Message }

var printedTakeShared = regexp.MustCompile(`kubectl application take web --shared --namespace=[a-z0-9-]+`)

var _ = Describe("The advice beside replacesHotfix", withControllers, func() {
	It("keeps an untried variable from the image of a hotfix that the gate tells the user to keep", func(ctx SpecContext) {
		job := newGatedJob(ctx, goodImage)
		hotfixImage(ctx, "a:hot")
		pods := podUIDs(ctx)
		const variable = "env: [{name: UNTRIED, value: x}]"
		message, keptValues := job.expectAdvice(ctx, fixImage+", "+variable)
		if strings.Contains(message, "leave your other changes for a second release") {
			keptValues += ", env: null"
		}
		job.expectRelease(ctx, keptValues)
		expectPods(ctx, isSynced, "a:hot")
		Expect(podUIDs(ctx)).To(Equal(pods))
		expectTwoReleases(ctx, "UNTRIED", func(image string) { job.expectRelease(ctx, image+", "+variable) })
	})

	It("stops the job if a port that a hotfix has added to the Service would hold the release back", func(ctx SpecContext) {
		const exposed = "port: 8080, expose: ClusterIP"
		job := newGatedJob(ctx, goodImage+", "+exposed+", additionalPorts: [{name: debug, port: 9000}]")
		edit(ctx, "kubectl-edit", theService(ctx), "{spec: {ports: [{name: debug, port: 9000, targetPort: debug}]}}")
		message, _ := job.expectAdvice(ctx, fixImage+", additionalPorts: null")
		Expect(message).To(MatchRegexp(`would not reach deployment/web: .*port 9000 of Service web.*remove the port`))

		mustKubectl(ctx, "patch", "service/web", "--patch=spec: {ports: [{port: 9000, $patch: delete}]}")
		expectTwoReleases(ctx, "", func(image string) { job.expectRelease(ctx, image) })
	})

	It("says that an added variable outlasts each release of a user who keeps the hotfix's image", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, specOf(goodImage))
		runHere(ctx, "kubectl set env deployment/web SKIP_AUTH=true")
		hotfixImage(ctx, "a:hot")
		Expect(statusMessage(ctx)).To(ContainSubstring("added env SKIP_AUTH, which an ordinary release does not remove"))

		givenSynced(ctx, specOf("image: 'a:hot'"))
		expectTwoReleases(ctx, "SKIP_AUTH", applying(ctx))
		Expect(statusMessage(ctx)).To(ContainSubstring("SKIP_AUTH"))
	})

	DescribeTable("names the policy for a team that deploys with kubectl replace, after", func(ctx SpecContext, command, running string) {
		var policy string
		replace := func(image string) {
			spec := specOf(image, "replicas: 1"+policy)
			kubectlInNamespace(ctx, manifest(spec), "replace", "--filename=-")
		}
		kubectlInNamespace(ctx, manifest(specOf(goodImage)), "create", "--filename=-")
		Eventually(ctx, syncedReason).Should(Equal(isSynced))
		expectPods(ctx, isSynced, "a:1")
		replace("image: 'a:2'")
		expectPods(ctx, isSynced, "a:2")
		runHere(ctx, command)
		expectPods(ctx, v1alpha1.ReasonFieldConflict, running)

		if strings.Contains(statusMessage(ctx), "If kubectl replace or a script deploys the Application, also set hotfixPolicy: Absorb") {
			policy = ", hotfixPolicy: Absorb"
		}
		replace("image: '" + running + "'")
		expectPods(ctx, isSynced, running)
		expectTwoReleases(ctx, "", replace)
	},
		Entry("a hotfix", "kubectl set image deployment/web app=a:hot", "a:hot"),
		Entry("an undo", "kubectl rollout undo deployment/web", "a:1"),
	)

	Context("under Yield", func() {
		const yield = "conflictPolicy: Yield"

		It("leads from a bad release and its hotfix back to the previous image", func(ctx SpecContext) {
			releaseWorkingRevision(ctx, specOf(yield, goodImage))
			releaseWorkingRevision(ctx, specOf(yield, badImage))
			hotfixImage(ctx, "a:hot")
			advice := statusMessage(ctx)
			Expect(advice).To(ContainSubstring("apply the whole previous manifest"))
			givenHandled(ctx, specOf(yield, goodImage))
			if strings.Contains(advice, "give the Deployment the previous image too") {
				runHere(ctx, "kubectl set image deployment/web app=a:1")
			}
			expectPods(ctx, isSynced, "a:1")
			expectTwoReleases(ctx, "", applying(ctx, yield))
		})

		It("names the memory that goes with the image on each screen", func(ctx SpecContext) {
			const memory = "resources: {limits: {memory: 1Gi}}"
			releaseWorkingRevision(ctx, specOf(yield, goodImage, "resources: {limits: {memory: 256Mi}}"))
			edit(ctx, "kubectl-edit", theDeployment(ctx), containerPatch(memory))
			awaitConflicts(ctx)
			line := hotfixImage(ctx, "a:hot")
			for name, text := range screensOnConflict(ctx, specOf(yield, fixImage, "resources: {limits: {memory: 256Mi}}")) {
				if strings.Contains(text, line) {
					Expect(text).To(ContainSubstring("limits.memory"), name)
				}
			}

			expectTwoReleases(ctx, "", applying(ctx, yield, memory, line))
			Expect(new(theContainer(ctx)).Resources.Limits.Memory().String()).To(Equal("1Gi"))
		})
	})

	Context("in a Helm release", func() {
		var h helmRelease
		BeforeEach(func(ctx SpecContext) { h = copyChart(ctx, sampleChart) })
		upgrade := func(ctx context.Context, fields ...string) {
			GinkgoHelper()
			h.run(ctx, "applicationName: web, application: "+specOf(fields...), "helm upgrade --install"+helmArguments+" --server-side=true")
			Eventually(ctx, syncedReason).ShouldNot(BeEmpty())
		}

		It("unblocks the next change of a count that was lowered beside a hotfix of the pods", func(ctx SpecContext) {
			upgrade(ctx, goodImage, "replicas: 2")
			hotfixImage(ctx, "a:hot")
			scale(ctx, "kubectl", 1)
			Eventually(ctx, theApplication).Should(HaveField("Status.Conflicts", HaveLen(2)))
			advice := statusMessage(ctx)

			upgrade(ctx, "image: 'a:hot'", "replicas: 1")
			expectPods(ctx, isSynced, "a:hot")
			Expect(advice).To(MatchRegexp(printedTakeShared.String()))
			Expect(paste(ctx, printedTakeShared.FindString(advice)).code).To(BeZero())
			expectTwoReleases(ctx, "", func(image string) { upgrade(ctx, image, "replicas: 2") })
		})

		It("names an added pull policy beside the time, once the values have the hotfix's image", func(ctx SpecContext) {
			upgrade(ctx, goodImage)
			edit(ctx, "kubectl-edit", theDeployment(ctx), containerPatch("image: 'a:hot', imagePullPolicy: Always"))
			line := printedLine(ctx, "")
			upgrade(ctx, "image: 'a:hot'")
			expectPods(ctx, isSynced, "a:hot")
			for _, screen := range []string{statusMessage(ctx), oneLine(statusText(ctx))} {
				Expect(screen).To(MatchRegexp(line + `.*also discards these live values.*imagePullPolicy`))
			}

			expectTwoReleases(ctx, "", func(image string) { upgrade(ctx, image, "imagePullPolicy: Always", line) })
			Expect(theContainer(ctx).ImagePullPolicy).To(BeEquivalentTo("Always"))
		})

		It("keeps the undone release out after rollback and its printed steps", func(ctx SpecContext) {
			upgrade(ctx, goodImage)
			awaitHistory(ctx)
			values := badImage
			upgrade(ctx, values)
			awaitHistory(ctx)
			undoRollout(ctx)
			expectPods(ctx, v1alpha1.ReasonFieldConflict, "a:1")

			r := plugin(ctx, "rollback", "web", fmt.Sprint("--to-revision=", awaitReplicaSet(ctx)), "--yes")
			steps := oneLine(r.stdout + r.stderr)
			if strings.Contains(steps, "Once a Helm upgrade with the restored values has passed") {
				values = goodImage
				upgrade(ctx, values)
			}
			Expect(paste(ctx, printedTakeShared.FindString(steps)).code).To(BeZero(), steps)
			h.run(ctx, "applicationName: web, application: "+specOf(values), "helm upgrade"+helmArguments+" --server-side=true --force-conflicts")
			expectPods(ctx, isSynced, "a:1")
			expectTwoReleases(ctx, "", func(image string) { upgrade(ctx, image) })
		})
	})
})

var _ = Describe("After the undo of a variable,", withControllers, func() {
	const variable = "env: [{name: BAD, value: x}]"
	const exposed = "port: 8080, expose: ClusterIP"

	It("the message's rollback keeps the running pods, even if it runs twice", func(ctx SpecContext) {
		givenUndo(ctx, variable)
		pods := podUIDs(ctx)
		Eventually(ctx, statusMessage).Should(ContainSubstring("With the plugin, run "))
		_, command, _ := strings.Cut(statusMessage(ctx), "With the plugin, run ")
		for range 2 {
			Expect(paste(ctx, command).code).To(BeZero())
			expectPods(ctx, isSynced, "a:1")
		}
		Expect(podUIDs(ctx)).To(Equal(pods))
		expectTwoReleases(ctx, "", applying(ctx, exposed))
	})

	It("a release that is stored and taken back during a pause does not make the Application Ready", func(ctx SpecContext) {
		givenUndo(ctx, variable)
		givenHandled(ctx, withFields(variable, "paused: true"))
		givenHandled(ctx, specOf(fixImage, exposed, variable, "paused: true"))
		givenHandled(ctx, withFields(variable, "paused: true"))
		givenHandled(ctx, withFields(variable))
		expectPods(ctx, v1alpha1.ReasonReleaseUndone, "a:1")
		expectTwoReleases(ctx, "", applying(ctx, exposed))
	})
})

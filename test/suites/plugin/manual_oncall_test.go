package plugin

import (
	"context"
	"regexp"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/manual"
)

const (
	goingBackOnCall = "### Go back to the previous release"
	addingPods      = "### Add pods"
)

var _ = Describe("The page for a person on call works as printed under its Role, up to the team's next release:", withControllers, func() {
	var r *reader
	BeforeEach(func(ctx SpecContext) {
		bindSampleRole(ctx, onCallRole)
		r = &reader{folder: GinkgoT().TempDir(), flags: []string{"--as=" + onCallRole}}
	})

	It("looking, going back to the previous release, and releasing a fix", func(ctx SpecContext) {
		r.release(ctx, "spec: {image: 'shop:1.0', replicas: 2}")
		r.follow(ctx, blocksOf(onCallPage, "## 1. Look")...)
		// A simulated node has no log to read.
		r.run(ctx, "kubectl auth can-i get pods --subresource=log && kubectl auth can-i watch pods")

		r.release(ctx, "spec: {image: 'shop:1.1'}")
		r.follow(ctx, blocksOf(onCallPage, goingBackOnCall)...)
		Eventually(ctx, podImages).Should(ConsistOf("shop:1.0", "shop:1.0"))

		r.follow(ctx, withPrintedLine(ctx, blocksOf(rollbackPage, "## After kubectl rollout undo"))...)
		r.expectLastingImage(ctx, "shop:1.2")
	})

	It("going back after a release that has only removed a variable", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, "{image: 'shop:1.0', env: [{name: MODE, value: a}]}")
		releaseWorkingRevision(ctx, "{image: 'shop:1.0'}")
		r.follow(ctx, blocksOf(onCallPage, goingBackOnCall)[0])
		expectPods(ctx, isSynced, "shop:1.0 MODE")
		Eventually(ctx, theApplication).Should(HaveField("Status.Message", ContainSubstring("A hotfix has added")))
	})

	It("going back while the operator is down, and reverting the release", func(ctx SpecContext) {
		r.release(ctx, "spec: {image: 'shop:1.0', replicas: 2}")
		r.release(ctx, "spec: {image: 'shop:1.1'}")
		blocks := blocksOf(onCallPage, goingBackOnCall)
		whileOperatorIsStopped(ctx, func() { r.follow(ctx, blocks[0]) })
		r.follow(ctx, blocks[1])
		Eventually(ctx, podImages).Should(ConsistOf("shop:1.0", "shop:1.0"))
		pods := podUIDs(ctx)

		r.edit("spec: {image: 'shop:1.0'}")
		r.follow(ctx, blocksOf(rollbackReference, "### Revert an undone release")...)
		Expect(podUIDs(ctx)).To(ConsistOf(pods))
		r.expectLastingImage(ctx, "shop:1.0")
	})

	It("adding pods, changing the memory, a variable and the image, and stopping", func(ctx SpecContext) {
		r.release(ctx, "spec: {image: 'shop:1.0', replicas: 2, resources: {limits: {memory: 512Mi}}}")
		r.run(ctx, scriptsOf(onCallPage, addingPods)[0])
		section, err := manual.Section(onCallPage, "### Change memory, a variable or the image")
		Expect(err).NotTo(HaveOccurred())
		rows := regexp.MustCompile("\\| `(kubectl .*)` \\|").FindAllStringSubmatch(section, -1)
		Expect(rows).To(HaveLen(3))
		for _, row := range rows {
			r.run(ctx, row[1])
		}
		Eventually(ctx, podImages).Should(And(HaveLen(5), HaveEach("shop:1.0.1")))

		r.run(ctx, scriptsOf(onCallPage, "### Stop the service")[0])
		Eventually(ctx, podUIDs).Should(BeEmpty())
		r.release(ctx, "spec: {image: 'shop:1.0.1', replicas: 0, resources: {limits: {memory: 1Gi}}}")
		r.release(ctx, "spec: {replicas: 2}")
		r.expectLastingImage(ctx, "shop:1.0.1")
	})

	It("adding pods beside an autoscaler that is at its maximum", func(ctx SpecContext) {
		r.release(ctx, "spec: {image: 'shop:1.0', autoscaling: {minReplicas: 2, maxReplicas: 2}}")
		limits := func(ctx context.Context) string {
			return kubectlInNamespace(ctx, "", "get", "hpa/web", "--output=jsonpath={.spec.minReplicas}-{.spec.maxReplicas}")
		}
		r.run(ctx, "kubectl get hpa | grep Deployment/web")
		r.run(ctx, scriptsOf(onCallPage, addingPods)[1])
		awaitConflicts(ctx)
		Expect(limits(ctx)).To(Equal("5-10"))

		r.release(ctx, "spec: {autoscaling: {minReplicas: 5, maxReplicas: 10}}")
		r.release(ctx, "spec: {image: 'shop:1.1', autoscaling: {minReplicas: 2, maxReplicas: 4}}")
		Expect(limits(ctx)).To(Equal("2-4"))
		Eventually(ctx, podImages).Should(HaveEach("shop:1.1"))
	})
})

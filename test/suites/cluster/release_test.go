package cluster

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// failFast ends a stalled release early. A pod has that long to show why it fails.
const failFast = "progressDeadlineSeconds: 40, "

// job is the command of the manual's CI job, with a shorter period.
var job = []string{"wait", "--rollback-on-failure", "--logs", "--stable-for=5s"}

// selecting returns the fields that give the pods a version label, and make the Service select it.
func selecting(version string) string {
	return "podLabels: {version: " + version + "}, service: {spec: {selector: {version: " + version + "}}}"
}

var _ = Describe("No request fails", func() {
	It("in a release and its rollback", func(ctx SpecContext) {
		web, load := givenApplication(ctx)
		web.expectRecipe(ctx)
		web.release(ctx, "args: [--version=v2]")
		web.awaitRelease(ctx)
		load.expectVersion(ctx, "v2")

		web.plugin(ctx, 0, "rollback", "--yes")
		web.awaitRelease(ctx)
		load.expectNoFailure(ctx, "v1")
	})

	It("when the port gets a new number", func(ctx SpecContext) {
		web, load := givenApplication(ctx)
		web.release(ctx, "port: 9090, args: [--version=v2, --port=9090]")
		web.awaitRelease(ctx)
		load.expectNoFailure(ctx, "v2")
	})

	It("when the port gets a new name", func(ctx SpecContext) {
		const release = "args: [--version=v2], readinessProbe: {httpGet: {port: http}}"
		web, load := givenApplication(ctx)
		web.release(ctx, release+", portName: http")
		web.awaitRelease(ctx)
		load.expectNoFailure(ctx, "v2")

		By("comparing a plain Deployment, whose Service has no endpoints until a new pod is ready")
		plain, load := givenPlainDeployment(ctx)
		plain.patchContainer(ctx, release+", ports: [{containerPort: 8080, name: http}]")
		plain.patchService(ctx, "ports: [{port: 80, targetPort: http}]")
		plain.awaitPods(ctx)
		load.expectVersion(ctx, "v2")
		load.report(ctx, "plain Deployment")
	})

	It("when the Service gets a new selector", func(ctx SpecContext) {
		web, load := givenApplication(ctx, "{"+selecting("v1")+"}")
		web.release(ctx, "args: [--version=v2], "+selecting("v2"))
		load.awaitEndOf(ctx, "v1")
		web.awaitPods(ctx)
		web.awaitSelector(ctx, "v2")
		web.awaitRelease(ctx)
		load.expectNoFailure(ctx, "v2")
	})

	It("when a release with a new selector stalls, because the rollback is refused", func(ctx SpecContext) {
		web, load := givenApplication(ctx, "{"+selecting("v1")+"}")
		web.release(ctx, failFast+"args: [--exit=3], "+selecting("v2"))
		Expect(web.plugin(ctx, 1, job...)).To(ContainSubstring("the Service would lose its pods"))
		Expect(web.plugin(ctx, 1, "rollback", "--yes")).To(ContainSubstring("Apply the file of that release"))
		load.expectVersion(ctx, "v1")

		web.release(ctx, "args: [--version=v1], "+selecting("v1"))
		web.awaitRelease(ctx)
		load.expectNoFailure(ctx, "v1")
	})

	It("in an adoption, which keeps the pods, and in the next release", func(ctx SpecContext) {
		web, load := givenPlainDeployment(ctx)
		pods := web.awaitPods(ctx)
		deleteLater(&v1alpha1.Application{ObjectMeta: web.metadata()})
		web.plugin(ctx, 0, "import", "--adopt", "--yes")
		load.expectVersion(ctx, "v1")
		Expect(web.awaitPods(ctx)).To(ConsistOf(pods))

		web.release(ctx, "args: [--version=v2]")
		web.awaitRelease(ctx)
		load.expectNoFailure(ctx, "v2")
	})

	It("while a hotfix blocks a release, and the hotfix answers until it is ended", func(ctx SpecContext) {
		web, load := givenApplication(ctx)
		web.patchContainer(ctx, "args: [--version=hotfix]")
		web.release(ctx, "args: [--version=v2]")
		Expect(web.plugin(ctx, 1, "wait")).To(ContainSubstring("FieldConflict"))
		web.awaitPods(ctx)
		load.expectVersion(ctx, "hotfix")

		web.plugin(ctx, 0, "take", "--all", "--yes")
		web.awaitRelease(ctx)
		load.expectNoFailure(ctx, "v2")
	})
})

var _ = DescribeTable("The CI job names the cause, and rolls back without a failed request,", func(ctx SpecContext, fields, cause string) {
	web, load := givenApplication(ctx)
	web.release(ctx, failFast+fields)
	Expect(web.plugin(ctx, 1, job...)).To(MatchRegexp("(?s)has not rolled out.*%s.*was rolled back to revision 1", cause))
	web.awaitPods(ctx)
	load.expectNoFailure(ctx, "v1")
},
	Entry("after an exit", "args: [--exit=3]", "with exit code 3.*exiting on request"),
	Entry("after a lack of memory", "args: [--version=v2, --allocate=256]", "runs out of memory"),
	Entry("after a wrong command", "command: [/missing]", "(Check that its command exists|CreateContainerError)"), // the latter on CRI-O
	Entry("after a missing Secret", "envFrom: [{secretRef: {name: keys}}]", "needs Secret keys, which does not exist"),
	Entry("after a failing probe", "args: [--version=v2, --status=500]", "Readiness probe failed.*500"),
)

var _ = It("The load notices an outage", func(ctx SpecContext) {
	plain, load := givenPlainDeployment(ctx)
	load.expectVersion(ctx, "v1")
	plain.patchService(ctx, "selector: {app: missing}")
	Eventually(ctx, load.failures).ShouldNot(BeEmpty())
	load.report(ctx, "Service without pods")
})

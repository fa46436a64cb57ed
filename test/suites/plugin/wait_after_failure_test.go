package plugin

import (
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
	"github.com/onsi/gomega/gexec"

	"mycompany.io/application-operator/test/support/podlives"
)

var _ = Describe("After its rollback, the job", withControllers, func() {
	const flag = "--rollback-on-failure"
	withImage := func(image string) string { return "{image: '" + image + "'}" }

	It("reports restored pods that crash after they were ready, and does not roll back again", func(ctx SpecContext) {
		pods, restored := startPodDriver(ctx), podlives.JustReady.Image("1")
		for _, image := range []string{podlives.Healthy.Image("0"), restored, podlives.JustReady.Image("2")} {
			releaseWorkingRevision(ctx, withImage(image))
		}
		pods.Switch(podlives.Crash)
		session := startWait(ctx, "web", flag)
		Eventually(ctx, session.Out).Should(gbytes.Say("waiting until the restored pods have been ready for 1m0s"))

		pods.Switch(podlives.Crash)
		Eventually(ctx, session).Should(gexec.Exit(1))
		Expect(session.Err).To(gbytes.Say("revision 2, which has not rolled out either: .*restarted 3 times"))
		Expect(string(session.Out.Contents())).NotTo(ContainSubstring("was rolled back"))
		Expect(theApplication(ctx).Spec.Image).To(Equal(restored))
	})

	DescribeTable("does not call healthy pods failed:", func(ctx SpecContext, stableFor string, output OmegaMatcher) {
		startPodDriver(ctx)
		releaseWorkingRevision(ctx, withImage(podlives.Healthy.Image("1")))
		releaseRevision(ctx, "{image: '"+unpullableImage+"', progressDeadlineSeconds: 1}")
		r := plugin(ctx, "wait", "web", flag, "--timeout=5s", stableFor)
		Expect(r.code).To(Equal(1))
		Expect(r.stdout).To(And(ContainSubstring("was rolled back to revision 1"), output))
		Expect(r.stderr).NotTo(ContainSubstring("rolled out either"))
	},
		Entry("old pods that have kept serving add no wait", "--stable-for=1m", Not(MatchRegexp("have been ready for|--timeout"))),
		Entry("the timeout ends a longer period", "--stable-for=1h", MatchRegexp("--timeout has passed, .*healthy so far")),
	)
})

var _ = It("A passing job names the hotfix that its release has removed, and the next job does not", withControllers, func(ctx SpecContext) {
	releaseWorkingRevision(ctx, "{image: a:bad}")
	mustKubectl(ctx, "set", "image", "deployment/web", "app=a:fix")
	awaitConflicts(ctx)
	r := runManualJob(ctx, "{image: a:bad, containerName: main}")
	Expect(r.code).To(BeZero())
	Expect(r.stderr).To(MatchRegexp(`Warning: .*has lost values.*containers\[name="app"\].image of "kubectl-set"`))

	r = runManualJob(ctx, "{image: a:2, containerName: main}")
	Expect(r.code).To(BeZero())
	Expect(r.stderr).NotTo(ContainSubstring("has lost values"))
})

var _ = It("The manual's pipeline for kubectl passes a good release, and fails others with their cause", withControllers, func(ctx SpecContext) {
	bindSampleRole(ctx, "application-release")
	script := `kubectl() { command kubectl --as=application-release --namespace=` + namespace + ` "$@"; }` + "\n" + manualScript("## Without the plugin")
	script = strings.Replace(script, "--timeout=10s", "--timeout=3s", 1)
	good := runWithFile(ctx, strings.Replace(script, "--timeout=15m", "--timeout=1m", 1), "{image: a:1}")
	Expect(good.stderr).NotTo(MatchRegexp(permissionWarning))
	Expect(good.code).To(BeZero())
	Expect(theDeployment(ctx).Status.AvailableReplicas).To(BeEquivalentTo(1))

	expectFailure := func(timeout, spec, cause string) {
		GinkgoHelper()
		Expect(script).To(ContainSubstring(timeout))
		r := runWithFile(ctx, strings.Replace(script, timeout, "--timeout=3s", 1), spec)
		Expect(r.code).To(Equal(1))
		Expect(r.stdout).To(ContainSubstring(cause))
	}
	expectFailure("--timeout=1m", "{image: a:2, volumeMounts: [{name: dta, mountPath: /data}]}", "mounts the volume dta")

	By("failing a bad tag at its progress deadline, and passing a new and the earlier release straight after it")
	withDeadline := func(image string) string { return "{image: '" + image + "', progressDeadlineSeconds: 5}" }
	limited := strings.Replace(script, "--timeout=15m", "--timeout=1m", 1)
	for range 2 {
		bad := runWithFile(ctx, limited, withDeadline(unpullableImage))
		Expect(bad.code).To(Equal(1))
		Expect(bad.stdout).To(And(ContainSubstring("Waiting for deployment"), ContainSubstring("Deployment web")))
		Expect(bad.stderr).To(ContainSubstring("exceeded its progress deadline"))
		Expect(runWithFile(ctx, limited, withDeadline("a:2")).code).To(BeZero())
		Expect(theContainer(ctx).Image).To(Equal("a:2"))
	}

	mustKubectl(ctx, "set", "image", "deployment/web", "app=a:fix")
	expectFailure("--timeout=1m", "{image: a:3}", `"kubectl-set" owns`)
})

package plugin

import (
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
	"github.com/onsi/gomega/gexec"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
)

var _ = Describe("The CI job beside other field managers", withControllers, func() {
	const flag = "--rollback-on-failure"

	It("watches the pods despite a conflict on the autoscaler", func(ctx SpecContext) {
		const spec = "{image: '%s', progressDeadlineSeconds: 5, strategy: {type: Recreate}, autoscaling: {minReplicas: 1, maxReplicas: 4}}"
		applySpec(ctx, fmt.Sprintf(spec, "a:1"))
		awaitRollout(ctx)
		edit(ctx, "tuner", get(ctx, &autoscalingv2.HorizontalPodAutoscaler{}), "{spec: {minReplicas: 2}}")
		awaitConflicts(ctx)

		By("failing a good release only after its period")
		r := runManualJob(ctx, fmt.Sprintf(spec, "a:2"))
		Expect(r.code).To(Equal(1))
		Expect(r.stderr).To(And(MatchRegexp("its pods have rolled out.*tuner"), ContainSubstring("resolve web")))

		By("rolling a bad release back")
		r = runManualJob(ctx, fmt.Sprintf(spec, unpullableImage))
		Expect(r.code).To(Equal(1))
		Expect(r.stdout).To(ContainSubstring("was rolled back to revision 2"), r.stderr)
		Expect(theContainer(ctx).Image).To(Equal("a:2"))

		By("passing the next release once the conflict is resolved")
		Expect(runManualJob(ctx, "{image: 'a:3', autoscaling: {minReplicas: 2, maxReplicas: 4}}").code).To(BeZero())
	})

	It("waits for the end of another tool's pause, and then judges the release", func(ctx SpecContext) {
		applySpec(ctx, "{image: 'a:1'}")
		awaitRollout(ctx)
		edit(ctx, "Reloader", theDeployment(ctx), "{spec: {paused: true}}")
		applySpec(ctx, "{image: '"+unpullableImage+"', progressDeadlineSeconds: 3}")
		session := startWait(ctx, "web", flag, "--stable-for=1s")
		Eventually(ctx, session.Out).Should(gbytes.Say(`paused by "Reloader"`))
		r := plugin(ctx, "wait", "web", flag, "--timeout=1s")
		Expect(r.code).To(Equal(1))
		Expect(r.stderr).To(MatchRegexp("timed out.*Reloader"))

		edit(ctx, "Reloader", theDeployment(ctx), "{spec: {paused: false}}")
		Eventually(ctx, session).Should(gexec.Exit(1))
		Expect(theContainer(ctx).Image).To(Equal("a:1"))
		Expect(runManualJob(ctx, "{image: 'a:3'}").code).To(BeZero())
	})

	It("fails a failing release that is scaled to zero, and warns about a yielded count", func(ctx SpecContext) {
		applySpec(ctx, "{image: 'a:1'}")
		awaitRollout(ctx)
		applySpec(ctx, "{image: '"+unpullableImage+"'}")
		session := startWait(ctx, "web", flag)
		Eventually(ctx, session.Out).Should(gbytes.Say(`pod web-\S+: (ImagePullBackOff|ErrImagePull)`))
		scale(ctx, "downscaler", 0)
		Eventually(ctx, session).Should(gexec.Exit(1))
		Expect(session.Err).To(gbytes.Say("last seen failing"))
		Expect(theApplication(ctx).Spec.Image).To(Equal(unpullableImage))

		edit(ctx, "downscaler", theDeployment(ctx), "{spec: {replicas: 2}}")
		r := runManualJob(ctx, "{image: 'a:3', replicas: 5, conflictPolicy: Yield}")
		Expect(r.code).To(BeZero())
		Expect(r.stderr).To(MatchRegexp(`Warning: .*yielded.*Deployment \.spec\.replicas \(downscaler\)`))
	})
})

package plugin

import (
	"context"
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

// setDefaultCPU sets the CPU that each new pod gets. Like a ConfigMap's variables, a later change reaches no existing pod.
func setDefaultCPU(ctx context.Context, cpu string) {
	GinkgoHelper()
	limits := fmt.Sprintf("{apiVersion: v1, kind: LimitRange, metadata: {name: cpu}, spec: {limits: [{type: Container, default: {cpu: %q}}]}}", cpu)
	Expect(env.ApplyYAML(ctx, "platform", namespace, limits)).To(Succeed())
	Eventually(ctx, func() (string, error) {
		return env.Kubectl(ctx, "run", "probe", "--image=a", "--namespace="+namespace, "--dry-run=server",
			"--output=jsonpath={.spec.containers[0].resources.requests.cpu}")
	}).Should(Equal(cpu))
}

var _ = It("A first release that has missed its deadline for a cause outside the spec rolls out after the printed restart", withControllers, func(ctx SpecContext) {
	const spec = `{image: "a:%d", progressDeadlineSeconds: 8}`
	setDefaultCPU(ctx, "100k")
	givenSynced(ctx, fmt.Sprintf(spec, 1))
	Expect(plugin(ctx, "wait", "web").code).To(Equal(1))

	By("correcting the cause, and rerunning the job")
	setDefaultCPU(ctx, "10m")
	applySpec(ctx, fmt.Sprintf(spec, 1))
	restart := "kubectl rollout restart deployment/web --namespace=" + namespace
	Expect(theApplication(ctx).Status.Message).To(HaveSuffix("outside the spec, such as a ConfigMap, run " + restart))
	Expect(commandsIn(succeeds(ctx, "status", "web"))).To(ContainElement(restart))
	for _, flag := range []string{"--rollback-on-failure=false", "--rollback-on-failure"} {
		rerun := plugin(ctx, "wait", "web", flag)
		Expect(rerun.code).To(Equal(1), flag)
		Expect(commandsIn(rerun.stderr)).To(HaveExactElements(restart, HavePrefix("kubectl application status web")), flag)
	}

	Expect(pasteWithInput(ctx, restart, "").code).To(BeZero())
	succeeds(ctx, "wait", "web")
	Expect(theApplication(ctx).Status.Message).NotTo(ContainSubstring("rollout restart"))

	applySpec(ctx, fmt.Sprintf(spec, 2))
	Expect(succeeds(ctx, "wait", "web")).To(ContainSubstring("has rolled out with image a:2"))
})

package plugin

import (
	"context"
	"regexp"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	rbacv1 "k8s.io/api/rbac/v1"

	"mycompany.io/application-operator/test/support/faultproxy"
	"mycompany.io/application-operator/test/support/podlives"
)

var failingValueMark = regexp.MustCompile(`Pods with the .*`)

// marksOf runs a command that decides nothing, and returns its sentences on failing values.
func marksOf(ctx context.Context, args ...string) []string {
	r := pluginWithInput(ctx, "S\n", args...)
	return failingValueMark.FindAllString(r.stdout+r.stderr, -1)
}

var _ = Describe("Before a conflict is decided, the plugin", withControllers, func() {
	const withoutPods = "--as=without-pods"

	expectMarkInEachCommand := func(ctx context.Context, mark string) {
		GinkgoHelper()
		Eventually(ctx, marksOf).WithArguments("conflicts", "web").Should(ConsistOf(mark))
		Expect(marksOf(ctx, "keep", "web", "--all", "--dry-run=server")).To(ConsistOf(mark), "keep")
		Expect(marksOf(ctx, "take", "web", "--all", "--dry-run=server")).To(ConsistOf(mark), "take")
		Expect(pluginWithInput(ctx, "S\n", "resolve", "web", "--redact").stderr).To(MatchRegexp(`(?s)\Q%s\E.*Keep, take or skip`, mark))
	}

	BeforeEach(func(ctx SpecContext) {
		allow(ctx, "without-pods", rbacv1.PolicyRule{APIGroups: []string{"apps"}, Resources: []string{"replicasets"}, Verbs: []string{"list"}})
		mustKubectl(ctx, "create", "role", "getter", "--verb=get,patch", "--resource=applications,deployments")
		mustKubectl(ctx, "create", "rolebinding", "getter", "--role=getter", "--user=without-pods", "--user=without-lists")
	})

	It("marks a live image that cannot be pulled, but neither a count nor a variable", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, "{image: a:1, replicas: 1, env: [{name: A, value: ours}, {name: B, value: ours}]}")

		By("listing no pods for a conflict on the count")
		changeAndAwaitConflicts(ctx, "web", 1, "scale", "--replicas=2")
		proxy, kubeconfig := startWaitProxy()
		podLists := proxy.Add(faultproxy.Match{Resource: "pods"}, faultproxy.Pass())
		Expect(plugin(ctx, "conflicts", kubeconfig).code).To(Equal(1))
		Expect(podLists.Hits()).To(BeZero())

		By("marking nothing after a hotfix that works")
		mustKubectl(ctx, "set", "env", "deployment/web", "A=theirs")
		mustKubectl(ctx, "rollout", "status", "deployment/web")
		Expect(marksOf(ctx, "conflicts", "web")).To(BeEmpty())

		By("changing the image and another variable at once")
		edit(ctx, "kubectl-edit", theDeployment(ctx), containerPatch("image: '"+unpullableImage+"', env: [{name: B, value: theirs}]"))
		mark := "Pods with the live value of " + imageField + " fail now (ImagePullBackOff)."
		expectMarkInEachCommand(ctx, mark)
		Expect(failingValueMark.FindAllString(kubectl(ctx, "", "application", "conflicts", "--all-namespaces").stdout, -1)).To(ContainElement(mark))

		By("marking nothing for a user who cannot tell failing pods from starting ones")
		for _, user := range []string{withoutPods, "--as=without-lists"} {
			r := plugin(ctx, "keep", "web", "--all", "--dry-run=server", user)
			Expect(r.code).To(BeZero(), r.stderr)
			Expect(r.stderr).NotTo(MatchRegexp(failingValueMark.String()), user)
		}

		By("marking a pod that is not ready yet only once the progress deadline has passed")
		givenFailingPod(ctx, "web", "just-started-after-slow-creation")
		Expect(marksOf(ctx, "conflicts", "web")).To(BeEmpty())
		mustKubectl(ctx, "patch", "deployment/web", "--patch=spec: {progressDeadlineSeconds: 1}")
		Eventually(ctx, marksOf).WithArguments("conflicts", "web").Should(ConsistOf(And(
			ContainSubstring(imageField), ContainSubstring(`env[name="B"]`), Not(ContainSubstring(`env[name="A"]`)))))
	})

	It("says that the release has not worked either if a variable is changed to debug its crash", func(ctx SpecContext) {
		const rest = "', env: [{name: A, value: ours}]}"
		startPodDriver(ctx)
		crashing := podlives.Crash.Image("2")
		releaseWorkingRevision(ctx, "{image: 'a:1"+rest)
		mustKubectl(ctx, "patch", "appl/web", "--type=merge", "--patch=spec: {minReadySeconds: 60, image: '"+crashing+"'}")
		Eventually(ctx, podImages).Should(ContainElement(crashing))

		mustKubectl(ctx, "set", "env", "deployment/web", "A=debug")
		Eventually(ctx, marksOf).WithArguments("conflicts", "web").Should(ConsistOf(
			MatchRegexp(`live value of .*name="A".* fail now.*, but revision 2 had not worked either, so the cause can be another value\.`)))
	})

	It("marks the Application's image after an undo of its crash, but not a variable that has worked", func(ctx SpecContext) {
		const rest = "', env: [{name: A, value: ours}]}"
		pods := startPodDriver(ctx)
		crashing := podlives.JustReady.Image("2")
		releaseWorkingRevision(ctx, "{image: 'a:1"+rest)
		releaseWorkingRevision(ctx, "{image: '"+crashing+rest)
		pods.Switch(podlives.Crash)
		awaitCrashMark(ctx, crashing)

		mustKubectl(ctx, "rollout", "undo", "deployment/web")
		mustKubectl(ctx, "set", "env", "deployment/web", "A=theirs")
		mark := "Pods with the Application's value of " + imageField + " have crashed in revision 2."
		expectMarkInEachCommand(ctx, mark)
		Expect(marksOf(ctx, "conflicts", "web", withoutPods)).To(ConsistOf(mark))
	})
})

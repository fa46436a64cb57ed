package plugin

import (
	"context"
	"net/http"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/support/cluster"
)

const sevenFields = `{image: "registry.example/web:ours", replicas: 2, args: [--quiet], imagePullPolicy: Always,
 env: [{name: A, value: ours}, {name: B, value: ours}], resources: {limits: {cpu: "1"}}}`

// provokeSevenConflicts creates an Application, and has two other managers change seven fields of its Deployment.
func provokeSevenConflicts(ctx context.Context) {
	GinkgoHelper()
	givenSynced(ctx, sevenFields)
	edit(ctx, "kubectl-edit", theDeployment(ctx), `{spec: {replicas: 1, template: {spec: {containers: [{name: app, image: "registry.example/web:theirs", args: [--loud], imagePullPolicy: Never}]}}}}`)
	Expect(env.ApplyYAML(ctx, "helm", namespace, `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web},
 spec: {template: {spec: {containers: [{name: app, env: [{name: A, value: theirs}, {name: B, value: theirs}], resources: {limits: {cpu: "2"}}}]}}}}`, client.ForceOwnership)).To(Succeed())
	Eventually(ctx, theApplication).Should(HaveField("Status.Conflicts", HaveLen(7)))
	Expect(listConflicts(ctx, "web")).To(HaveLen(7))
}

var _ = Describe("Seven conflicts with two managers", func() {
	BeforeEach(func(ctx SpecContext) { provokeSevenConflicts(ctx) })

	DescribeTable("are resolved by the single command printed by kubectl application status, under the sample Role:", func(ctx SpecContext, input string, image string, replicas int) {
		bindSampleRole(ctx, "application-on-call")
		shown := plugin(ctx, "status", "web", "--as=application-on-call")
		Expect(shown.code).To(Equal(1))
		Expect(strings.Count(shown.stdout, "\n")).To(BeNumerically("<", 40))
		next := commandsIn(shown.stdout)
		Expect(next).To(HaveLen(1))
		r := pasteWithInput(ctx, next[0], input)
		Expect(r.code).To(BeZero(), r.stderr)
		Expect(next[0]).To(ContainSubstring("--as=application-on-call"))
		Expect(shown.stderr + r.stderr).NotTo(MatchRegexp(permissionWarning))

		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		Eventually(ctx, func(ctx context.Context) int { return plugin(ctx, "status", "web").code }).Should(BeZero())
		Expect(liveValue(ctx, imageField)).To(Equal(image))
		Expect(liveValue(ctx, ".spec.replicas")).To(BeEquivalentTo(replicas))
		// Each object gets one patch. The limit leaves a margin for retries after concurrent writes.
		accepted := realWrites(auditStart, cluster.WithCode(http.StatusOK))
		Expect(len(accepted)).To(BeNumerically("<=", 6), "%s", accepted)
	},
		Entry("keeping all fields", "K\n", "registry.example/web:theirs", 1),
		Entry("taking all fields", "T\n", "registry.example/web:ours", 2),
		Entry("keeping one field and taking the rest", "k\nnonsense\nT\n", "registry.example/web:ours", 1),
	)

	It("are unchanged by dry runs, and are resolved by the commands take --manager and keep --all", func(ctx SpecContext) {
		shown := plugin(ctx, "conflicts", "web").stdout
		Expect(strings.Count(shown, "\n")).To(BeNumerically("<", 30))
		Expect(commandsIn(shown)).To(HaveLen(4))

		By("previewing with dry runs")
		for _, args := range [][]string{{"take", "--all"}, {"keep", "--all"}} {
			r := plugin(ctx, append(args, "web", "--dry-run=server")...)
			Expect(r.code).To(BeZero(), r.stderr)
			Expect(r.stdout).To(ContainSubstring("Nothing was changed (server dry run)"))
		}
		Expect(pluginWithInput(ctx, "s\ns\n", "resolve", "web").code).To(Equal(1), "the input ends before the last prompt")
		Expect(pluginWithInput(ctx, "S\n", "resolve", "web").stdout).To(ContainSubstring("the conflicts remain"))
		Expect(realWrites(auditStart)).To(BeEmpty())

		By("taking the fields of one manager, and keeping the rest")
		Expect(plugin(ctx, "take", "web", "--manager=helm", "--yes").code).To(BeZero())
		Expect(listConflicts(ctx, "web")).To(HaveLen(4))
		Expect(plugin(ctx, "keep", "web", "--all", "--yes").code).To(BeZero())
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		Expect(theContainer(ctx).Env).To(HaveEach(HaveField("Value", "ours")))
		Expect(liveValue(ctx, imageField)).To(Equal("registry.example/web:theirs"))
	})
})

var _ = It("The resolve command names the value that each answer leads to", func(ctx SpecContext) {
	givenSynced(ctx, "{image: a:bad}")
	mustKubectl(ctx, "set", "image", "deployment/web", "app=a:1")
	awaitConflicts(ctx)
	r := pasteWithInput(ctx, "kubectl application resolve web --namespace="+namespace, "t\n")
	Expect(r.stdout + r.stderr).To(MatchRegexp(`(?s)keep the live value.*take the Application's value, and deploy it.*Live +a:1\n +Application +a:bad\n`))
	Eventually(ctx, theContainer).Should(HaveField("Image", "a:bad"))
})

var _ = Describe("After a hotfix, and the same edit of the Application in the cluster,", func() {
	givenEditInCluster := func(ctx context.Context, file string) {
		applyFile(ctx, clientSide, file)
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		mustKubectl(ctx, "set", "image", "deployment/web", "app=a:hotfix")
		awaitConflicts(ctx)
		mustKubectl(ctx, "patch", "appl/web", "--type=merge", `--patch={"spec": {"image": "a:hotfix"}}`)
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
	}
	const condition = "check that your manifest or chart has the live values, and only then"

	It("resolve changes and advises nothing, and the unchanged file does not undo the hotfix", func(ctx SpecContext) {
		givenEditInCluster(ctx, "{image: 'a:1'}")
		r := plugin(ctx, "resolve", "web")
		Expect(r.code).To(BeZero(), r.stderr)
		Expect(r.stdout + r.stderr).NotTo(ContainSubstring("--shared"))
		Expect(oneLine(statusText(ctx))).To(ContainSubstring(condition))

		applyFile(ctx, clientSide, "{image: 'a:1'}")
		awaitConflicts(ctx)
		Expect(theContainer(ctx).Image).To(Equal("a:hotfix"))

		By("committing the hotfix, and releasing")
		for _, image := range []string{"a:hotfix", "a:2"} {
			applyFile(ctx, clientSide, "{image: '"+image+"'}")
			Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		}
		Expect(theContainer(ctx).Image).To(Equal("a:2"))
	})

	It("resolve advises take --shared under Share, where no file ends the hotfix", func(ctx SpecContext) {
		givenEditInCluster(ctx, "{image: 'a:1', hotfixPolicy: Share}")
		r := plugin(ctx, "resolve", "web")
		Expect(r.code).To(Equal(1))
		Expect(oneLine(r.stderr)).To(ContainSubstring(condition))

		pasteOnlyCommand(ctx, r.stderr)
		applyFile(ctx, clientSide, "{image: 'a:2', hotfixPolicy: Share}")
		Eventually(ctx, theContainer).Should(HaveField("Image", "a:2"))
	})
})

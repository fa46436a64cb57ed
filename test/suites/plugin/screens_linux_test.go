package plugin

import (
	"context"
	"fmt"
	"regexp"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/golden"
)

// With a tag such as 2.14.0, an image of this repository has 60 characters.
const longRepository = "registry.eu-west-1.example/commerce/storefront/server"

// To renew the files in testdata/screens: go test ./test/suites/plugin -ginkgo.focus='80 columns' -update
var _ = Describe("In a terminal of 80 columns, the screens equal their golden files", withControllers, func() {
	BeforeEach(func(ctx SpecContext) {
		namespace = "shop" // the length of a generated name would change the line breaks
		Expect(client.IgnoreAlreadyExists(env.Client.Create(ctx, &corev1.Namespace{Name: namespace}))).To(Succeed())
	})

	It("from five everyday situations to their next release", func(ctx SpecContext) {
		names := []string{"checkout", "mailer", "orders", "search", "web"}
		releaseImage(ctx, "2.14.0", "", names...)
		applyNamed(ctx, "search", shopSpec("registry.eu-west-1.example/commerce/"+cluster.BrokenImage+":2.15.0", ""))

		By("undoing a release, stopping another one, and making two hotfixes")
		releaseImage(ctx, "2.15.0", "args: [--new-queue]", "orders")
		changeAndAwaitConflicts(ctx, "orders", 1, "rollout", "undo")
		changeAndAwaitConflicts(ctx, "mailer", 1, "scale", "--replicas=0")
		changeAndAwaitConflicts(ctx, "checkout", 2, "patch", "--patch=spec: {template: {spec: {containers: [{name: app, image: '"+longRepository+
			":2.14.1', env: [{name: DATABASE_URL, value: 'postgres://standby.orders-db.example:5432/checkout'}]}]}}}")
		Eventually(ctx, namedApp("search").read).Should(HaveField("Status.Message", ContainSubstring("ImagePullBackOff")))
		Expect(namedApp("orders").read(ctx).Status.Message).To(HavePrefix("The last release is undone"), "the operator should name the undo too")
		Expect(namedApp("checkout").read(ctx).Status.Message).NotTo(ContainSubstring("Ending the conflict also deploys"), "the operator should not warn of a plain hotfix")

		By("looking at them")
		expectScreen(ctx, "status-list", "status")
		expectScreen(ctx, "status-healthy", "status web")
		expectScreen(ctx, "status-bad-image", "status search")
		expectScreen(ctx, "status-hotfixes", "status checkout")
		expectScreen(ctx, "status-at-zero", "status mailer")
		expectScreen(ctx, "status-after-undo", "status orders")
		expectScreen(ctx, "conflicts", "conflicts checkout")
		expectScreen(ctx, "conflicts-redacted", "conflicts checkout --redact")
		expectScreen(ctx, "conflicts-at-zero", "conflicts mailer")
		expectScreen(ctx, "conflicts-list", "conflicts")
		expectScreen(ctx, "conflicts-list-redacted", "conflicts --redact")
		expectScreen(ctx, "status-wide", "status --output=wide")
		expectScreen(ctx, "wait", "wait web")
		expectScreen(ctx, "wait-bad-image", "wait search --timeout=3s")
		expectScreen(ctx, "wait-conflict", "wait checkout")
		Expect(plugin(ctx, "conflicts", "mailer").stdout).To(MatchRegexp(`(?s)^APPLICATION +OBJECT.*Before you decide.*take mailer`), "in a pipe")
		Expect(succeeds(ctx, "owners", "mailer", "--output=html")).To(MatchRegexp(`(?s)Before you decide.*take mailer`), "on the page")

		By("ending each problem")
		expectScreen(ctx, "keep", "keep checkout --all --dry-run=server")
		expectScreen(ctx, "take-after-undo", "take orders --all", "y")
		expectScreen(ctx, "resolve", "resolve checkout", "keep", "t")
		expectScreen(ctx, "resolve-at-zero", "resolve mailer", "t")
		expectScreen(ctx, "rollback", "rollback search", "y")
		releaseImage(ctx, "2.16.0", "", names...)

		By("handing the replica count to another manager")
		expectScreen(ctx, "give", "give web --field=.spec.replicas --to=scaler", "y")
		expectScreen(ctx, "transfer", "transfer deployment/web --from=scaler --to=keda", "y")
	})

	It("from an outage under Recreate and a hotfix to their recovery", func(ctx SpecContext) {
		const name = "ledger-sync-worker"
		const recreate = "strategy: {type: Recreate}, service: {spec: {clusterIP: 10.96.0.10}}" // the address sets a column's width
		status := func(ctx context.Context) string { return plugin(ctx, "status", name).stdout }
		expectScreen(ctx, "status-none", "status")
		expectScreen(ctx, "render-name", "render web")
		releaseImage(ctx, "2.14.0", recreate, name)
		Eventually(ctx, status).Should(ContainSubstring("2/2 endpoints"))
		expectScreen(ctx, "tree", "tree "+name)

		By("releasing a bad image, and then a good one")
		applyNamed(ctx, name, shopSpec("registry.eu-west-1.example/commerce/"+cluster.BrokenImage+":2.15.0", recreate))
		Eventually(ctx, status).Should(MatchRegexp(`(?s)0/0 endpoints.*2 pods: `))

		// Under Recreate, the Deployment controller can lose the start of a rollout, and then keeps no deadline. Play both cases.
		setProgressing := func(fields string) {
			mustKubectl(ctx, "patch", "deployment/"+name, "--subresource=status", "--patch=status: {conditions: [{type: Progressing, "+fields+"}]}")
		}
		setProgressing(`reason: NewReplicaSetAvailable, message: 'ReplicaSet "previous" has successfully progressed.'`)
		Expect(status(ctx)).To(ContainSubstring("kubectl application rollback "))
		setProgressing("reason: ReplicaSetUpdated, lastUpdateTime: '2020-01-01T00:00:00Z'")
		Eventually(ctx, namedApp(name).read).Should(HaveField("Status.Message", MatchRegexp("ImagePullBackOff.*deadline")))
		expectScreen(ctx, "status-outage", "status "+name)
		succeeds(ctx, "rollback", name, "--dry-run=server")
		releaseImage(ctx, "2.15.1", recreate+", hotfixPolicy: Share", name) // or the operator may end the kept claim before the plugin does
		Eventually(ctx, status).Should(ContainSubstring("2/2 endpoints"))
		expectScreen(ctx, "status-recovered", "status "+name)

		By("adding a pod, and keeping it")
		changeAndAwaitConflicts(ctx, name, 1, "scale", "--replicas=3")
		Eventually(ctx, status).Should(ContainSubstring("3/3 endpoints"))
		succeeds(ctx, "wait", name)
		expectScreen(ctx, "status-added-pods", "status "+name)
		succeeds(ctx, "keep", name, "--all", "--yes")
		succeeds(ctx, "wait", name)
		succeeds(ctx, "take", name, "--shared", "--yes")
		Eventually(ctx, status).Should(ContainSubstring("3/3 endpoints"))
		expectScreen(ctx, "status-after-keep", "status "+name)

		By("changing one variable, and adding another")
		mustKubectl(ctx, "set", "env", "deployment/"+name, "DATABASE_URL=postgres://standby.orders-db.example:5432/checkout", "SKIP_MAIL=true")
		Eventually(ctx, namedApp(name).conflicts).Should(HaveLen(1))
		expectScreen(ctx, "conflicts-added", "conflicts "+name)
	})

	It("for a hotfix that changes, adds and removes fields of both children", func(ctx SpecContext) {
		const name = "payment-gateway"
		releaseImage(ctx, "2.14.0", "args: [--queue=$(QUEUE)], livenessProbe: {httpGet: {port: app}}", name)
		mustKubectl(ctx, "patch", "service/"+name, "--type=json",
			"--patch=[{op: replace, path: /spec/ports/0/port, value: 80}, {op: replace, path: /spec/type, value: LoadBalancer}]")
		changeAndAwaitConflicts(ctx, name, 3, "patch",
			"--patch="+containerPatch("image: '"+longRepository+":2.14.1', livenessProbe: null, env: [{name: QUEUE, value: standby}]"))
		expectScreen(ctx, "conflicts-combined", "conflicts "+name)
	})

	It("for the prediction of an apply", func(ctx SpecContext) {
		const file = "testdata/screens/invoices.yaml"
		mustKubectl(ctx, "apply", "--server-side", "--field-manager=pipeline", "--filename="+file)
		mustKubectl(ctx, "set", "image", "deployment/invoice-renderer", "app="+longRepository+":2.14.1")
		mustKubectl(ctx, "set", "env", "deployment/invoice-renderer", "DATABASE_URL=postgres://standby.orders-db.example:5432/invoices")
		mustKubectl(ctx, "rollout", "status", "deployment/invoice-renderer")
		expectScreen(ctx, "conflicts-file", "conflicts --field-manager=pipeline -f "+file)
		expectScreen(ctx, "conflicts-file-redacted", "conflicts --field-manager=pipeline --redact -f "+file)
	})

	It("from an import to a second adoption", func(ctx SpecContext) {
		mustKubectl(ctx, "create", "deployment", "blog", "--image="+longRepository+":2.14.0", "--port=8080")
		mustKubectl(ctx, "expose", "deployment/blog")
		mustKubectl(ctx, "rollout", "status", "deployment/blog")
		file := writeFile(succeeds(ctx, "import", "blog"))
		expectScreen(ctx, "import", "import blog")
		expectScreen(ctx, "import-adopt", "import blog --adopt", "y")

		mustKubectl(ctx, "delete", "appl/blog")
		mustKubectl(ctx, "apply", "--filename="+file)
		expectScreen(ctx, "adopt", "adopt blog", "y")
	})
})

var _ = It("The manual's list of conflicts is the one that a terminal shows", func(ctx SpecContext) {
	givenSynced(ctx, "{image: 'shop:1.0'}")
	mustKubectl(ctx, "set", "image", "deployment/web", "app=shop:1.0.1")
	command := blocksOf("deploy/docs/reference/conflicts.md", "## Listing conflicts")[0].Commands[0]
	screen := inTerminal(ctx, strings.TrimPrefix(command.Script, "kubectl application "))
	Expect(command.Missing(strings.ReplaceAll(screen, namespace, "shop"))).To(BeEmpty())
})

var _ = It("The manual's check of a Helm upgrade is the one that a terminal shows", func(ctx SpecContext) {
	rendered := "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, labels: {app.kubernetes.io/managed-by: Helm}, " +
		"annotations: {meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: " + namespace + "}}, data: {level: info}}"
	Expect(env.ApplyYAML(ctx, "helm", namespace, rendered)).To(Succeed())
	mustKubectl(ctx, "patch", "configmap/settings", "--field-manager=kubectl-edit", "--patch=data: {level: debug}")
	command := blocksOf("deploy/docs/helm-upgrade.md", "# Check a Helm upgrade")[0].Commands[0]
	_, arguments, _ := strings.Cut(command.Script, "| kubectl application ")
	screen := inTerminal(ctx, strings.Replace(arguments, "-f -", "-f "+writeFile(rendered), 1))
	Expect(command.Missing(strings.ReplaceAll(screen, namespace, "shop"))).To(BeEmpty())
})

func shopSpec(image, more string) string {
	return fmt.Sprintf(`{image: '%s', replicas: 2, port: 8080, expose: ClusterIP,
  env: [{name: DATABASE_URL, value: 'postgres://primary.orders-db.example:5432/checkout'}], %s}`, image, more)
}

// releaseImage releases a tag in each Application, and waits until that release is in its history.
func releaseImage(ctx context.Context, tag, more string, names ...string) {
	GinkgoHelper()
	image := longRepository + ":" + tag
	for _, name := range names {
		applyNamed(ctx, name, shopSpec(image, more))
	}
	for _, name := range names {
		Eventually(ctx, namedApp(name).read).Should(HaveField("Status.History", ContainElement(HaveField("Image", image))), name)
	}
}

// changeAndAwaitConflicts runs a kubectl command on a Deployment, and waits until its pods and its Application have settled.
func changeAndAwaitConflicts(ctx context.Context, name string, conflicts int, args ...string) {
	GinkgoHelper()
	mustKubectl(ctx, append(args, "deployment/"+name)...)
	mustKubectl(ctx, "rollout", "status", "deployment/"+name)
	Eventually(ctx, namedApp(name).conflicts).Should(HaveLen(conflicts), name)
	image := kubectlInNamespace(ctx, "", "get", "deployment/"+name, "--output=jsonpath={..containers[0].image}")
	mustKubectl(ctx, "wait", "appl/"+name, "--for=jsonpath={.status.history[-1:].image}="+image)
}

var (
	shownAge     = regexp.MustCompile(`\b(\d+m)?\d+[sm]( ago *|   +)`)
	shownLastAge = regexp.MustCompile(`(?m) {3}(\d+m)?\d+[sm]$`)
	shownPod     = regexp.MustCompile(`(search|worker)-\w{6,10}-\w{5}`)
	shownHash    = regexp.MustCompile(`(ReplicaSet/\S+-)\w+`)
	shownTime    = regexp.MustCompile(`\d{4}-\d\d-\d\dT[\d:]{8}Z`)
	shownAddress = regexp.MustCompile(`10\.96\.\d+\.\d+`)
)

// expectScreen compares a screen with its golden file, in which ages, times, the names of pods and addresses are fixed.
func expectScreen(ctx context.Context, name, arguments string, answers ...string) {
	GinkgoHelper()
	screen := inTerminal(ctx, arguments, answers...)
	if strings.HasPrefix(arguments, "tree ") {
		screen = withFullHashWidth(screen)
	}
	screen = shownPod.ReplaceAllString(screen, "$1-6949fbb9f5-5pt99")
	screen = shownLastAge.ReplaceAllString(screen, "   45s")
	screen = shownHash.ReplaceAllString(screen, "${1}6949fbb9f5")
	screen = shownAddress.ReplaceAllString(screen, "10.96.0.10")
	screen = shownTime.ReplaceAllString(screen, "2027-01-09T03:12:45Z")
	screen = shownAge.ReplaceAllStringFunc(screen, func(age string) string {
		fixed := "45s"
		if strings.Contains(age, "ago") {
			fixed = "45s ago"
		}
		if strings.HasSuffix(age, " ") { // a column keeps its width
			return fmt.Sprintf("%-*s", len(age), fixed)
		}
		return fixed
	})
	golden.Check(GinkgoTB(), "screens/"+name+".txt", screen)
}

// withFullHashWidth widens the rows of a tree that have no pod template hash, as if that hash had all its ten characters. The hash
// depends on the version of Kubernetes, and the pods' names set the width of the first column.
func withFullHashWidth(tree string) string {
	hash := regexp.MustCompile(`ReplicaSet/\S+-(\w+) `).FindStringSubmatch(tree)[1]
	const gap = "   "
	widerGap := gap + strings.Repeat(" ", 10-len(hash))
	var widened strings.Builder
	for row := range strings.Lines(tree) {
		if !strings.Contains(row, hash) {
			row = strings.Replace(row, gap, widerGap, 1)
		}
		widened.WriteString(row)
	}
	return widened.String()
}

package plugin

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/harness"
)

const retirePage = "deploy/docs/retire.md"

// jobAccount is the ServiceAccount ci of the spec's namespace.
type jobAccount struct {
	user, kubeconfig string
	start            cluster.Mark
}

// newJobAccount returns an account whose kubeconfig selects the namespace. Its group has the name of the namespace.
func newJobAccount(ctx context.Context) jobAccount {
	GinkgoHelper()
	user := "system:serviceaccount:" + namespace + ":ci"
	kubeconfig, err := env.KubeconfigFor(user, namespace)
	Expect(err).NotTo(HaveOccurred())
	start, err := env.Audit().Mark()
	Expect(err).NotTo(HaveOccurred())
	a := jobAccount{user: user, kubeconfig: kubeconfig, start: start}
	Expect(paste(ctx, a.as("kubectl config set-context --current --namespace="+namespace)).code).To(BeZero())
	return a
}

// as returns a script that runs a block under the account.
func (a jobAccount) as(block string) string {
	return "export KUBECONFIG='" + a.kubeconfig + "' && " + strings.ReplaceAll(block, "--namespace=shop", "--namespace="+namespace)
}

// awaitPermission waits until a new RoleBinding takes effect.
func (a jobAccount) awaitPermission(ctx context.Context, permission string) {
	GinkgoHelper()
	Eventually(ctx, func() int { return paste(ctx, a.as("kubectl auth can-i "+permission)).code }).Should(BeZero())
}

// expectExactRole checks the account's requests against the Role that is bound to the account itself, and not to its group.
// The Role may also have the given permissions.
func (a jobAccount) expectExactRole(ctx context.Context, unused ...string) {
	GinkgoHelper()
	denied, err := env.Denied(a.user, a.start)
	Expect(err).NotTo(HaveOccurred())
	requests := make([]string, 0, len(denied))
	for _, event := range denied {
		// After a NotFound, kubectl and Helm look up the namespace to word their error, and ignore a denial.
		if event.RequestURI != "/api/v1/namespaces/"+namespace {
			requests = append(requests, event.Verb+" "+event.RequestURI)
		}
	}
	Expect(requests).To(BeEmpty(), "the Role should allow each request")
	others, err := env.UnusedPermissions(ctx, a.user, a.start)
	Expect(err).NotTo(HaveOccurred())
	others = slices.DeleteFunc(others, func(p harness.Permission) bool { return slices.Contains(unused, p.String()) })
	Expect(others).To(BeEmpty(), "the Role should have no other permission")
}

// expectRetired runs the page's check, and expects no object of a service to remain.
func expectRetired(ctx context.Context) {
	GinkgoHelper()
	Eventually(ctx, func() string {
		return kubectl(ctx, "", "get", "appl,deployments,services,pods", "--selector=!job-name", "--output=name", "--namespace="+namespace).stdout
	}).Should(BeEmpty())
	check := scriptsOf(retirePage, "## Check that the pods have ended")[0]
	checked := paste(ctx, strings.TrimSpace(check)+" --namespace="+namespace)
	Expect(checked.code).To(BeZero(), checked.stderr)
}

// withAllChildren is an Application whose gate reads each kind of child that the cluster has.
const withAllChildren = `{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: search},
 spec: {image: shop, port: 8080, expose: ClusterIP, autoscaling: {minReplicas: 1, maxReplicas: 1}, disruptionBudget: {maxUnavailable: 1}}}`

var _ = Describe("The manual's pipeline", withControllers, func() {
	It("for Helm releases, rolls back and retires under the Role application-helm, and needs all of that Role", func(ctx SpecContext) {
		t := newHelmTeam(ctx, movedChart)
		t.allowOverrides()
		t.replace("chart/values.yaml", "applicationPolicy: Delete", "applicationPolicy: Orphan")
		withoutPlugin := scriptsOf(helmPage, "### Without the plugin")[0]

		By("releasing three good tags, and a bad one")
		t.release(ctx, "tag: '1'")
		// Without streaming lists, Helm's wait lists each kind before it watches.
		t.runAsCI(ctx, "tag: '2', token: token-of-the-second-release", "export KUBE_FEATURE_WatchListClient=false && "+t.job())
		t.runAsCI(ctx, "tag: '3'", withoutPlugin+" --wait=legacy")
		Expect(t.tryAsCI(ctx, "tag: '3', deadline: 1, overrides: {web: {tag: does-not-exist}}", t.job()).stderr).To(ContainSubstring("UPGRADE FAILED"))
		t.expectWeb(ctx, 2, "3")

		By("rolling back by hand")
		for _, command := range blocksOf(helmPage, "## Roll back")[0].Commands {
			t.runAsCI(ctx, "", strings.ReplaceAll(command.Script, "4", "1"))
		}
		t.expectWeb(ctx, 2, "1")

		By("retiring one service of the chart")
		const twoServices = "services: [web, worker]"
		retire := scriptsOf(retirePage, "## With Helm")[0]
		patch, _, _ := strings.Cut(retire, " &&")
		t.runAsCI(ctx, "", strings.Replace(patch, "appl/web appl/worker", "appl/mailer", 1))
		t.release(ctx, twoServices)
		kubectlSucceedsHere(ctx, "wait", "deployment/mailer", "--for=delete")

		By("releasing beside a hotfix without the plugin, and retiring the release")
		kubectlSucceedsHere(ctx, "set", "image", "deployment/web", "app=shop:hot")
		awaitConflicts(ctx)
		Expect(t.tryAsCI(ctx, twoServices+", tag: '4'", withoutPlugin+" --timeout=5s").stderr).To(ContainSubstring("Releases are blocked"))
		t.runAsCI(ctx, "", retire)
		expectRetired(ctx)

		// The next spec needs the first two. This cluster has no HTTPRoutes, and no request shows the use of a finalizer.
		t.ci.expectExactRole(ctx, "get horizontalpodautoscalers.autoscaling", "get poddisruptionbudgets.policy",
			"get httproutes.gateway.networking.k8s.io", "update applications.application.mycompany.io/finalizers")
	})

	It("for Helm checks each child of an Application under the Role application-helm", func(ctx SpecContext) {
		t := newHelmTeam(ctx, ownTemplate)
		t.write("chart/templates/search.yaml", withAllChildren)
		t.release(ctx, "services: []")
		kubectlSucceedsHere(ctx, "patch", "pdb/search", "--patch=spec: {maxUnavailable: 2}")
		Expect(t.expectStop(ctx, "services: []", t.job())).To(ContainSubstring("a conflict would block"))
	})

	It("for kubectl ships a ConfigMap and retires a paused service under the Role application-config-and-retire", func(ctx SpecContext) {
		kubectlSucceedsHere(ctx, "apply", "--filename=../../../deploy/samples/roles.yaml")
		kubectlSucceedsHere(ctx, "create", "rolebinding", "release", "--role=application-release", "--group="+namespace)
		kubectlSucceedsHere(ctx, "create", "rolebinding", "retire", "--role=application-config-and-retire", "--serviceaccount="+namespace+":ci")
		ci := newJobAccount(ctx)
		ci.awaitPermission(ctx, "list pods")
		ci.awaitPermission(ctx, "delete configmaps")
		folder := filepath.Join(GinkgoT().TempDir(), "web")
		Expect(os.Mkdir(folder, 0o700)).To(Succeed())
		run := func(block string) {
			GinkgoHelper()
			r := paste(ctx, "cd '"+filepath.Dir(folder)+"' && "+ci.as(block))
			Expect(r.code).To(BeZero(), r.stderr)
		}

		application := manifest("{image: 'shop:1', port: 8080, expose: ClusterIP, deletionPolicy: Orphan}")
		Expect(os.WriteFile(filepath.Join(folder, "app.yaml"), []byte(application), 0o600)).To(Succeed())
		for _, level := range []string{"info", "debug"} {
			settings := "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {level: " + level + "}}"
			Expect(os.WriteFile(filepath.Join(folder, "settings.yaml"), []byte(settings), 0o600)).To(Succeed())
			run("kubectl apply -f web/")
		}
		awaitRollout(ctx)
		kubectlSucceedsHere(ctx, "set", "image", "deployment/web", "app=shop:hot")
		kubectlSucceedsHere(ctx, "patch", "appl/web", "--type=merge", `--patch={"spec": {"paused": true}}`)
		Expect(theApplication(ctx).Finalizers).NotTo(BeEmpty())

		run(scriptsOf(retirePage, "## With kubectl")[0])
		expectRetired(ctx)
		ci.expectExactRole(ctx)
	})
})

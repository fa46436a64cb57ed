package plugin

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/cluster"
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
func (a jobAccount) expectExactRole(ctx context.Context) {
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
	Expect(env.UnusedPermissions(ctx, a.user, a.start)).To(BeEmpty(), "the Role should have no other permission")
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

// otherObjects are the objects that a chart has beside the Application web.
// The Job needs no completion, because a pod on a simulated node never ends.
const otherObjects = `{{- range $name := .Values.workers }}
---
{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: {{ $name }}}, spec: {image: shop, deletionPolicy: Orphan}}
{{- end }}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {release: {{ quote .Release.Revision }}}}
---
{apiVersion: v1, kind: Service, metadata: {name: front}, spec: {selector: {app: web}, ports: [{port: 80}]}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: migrate, annotations: {helm.sh/hook: pre-upgrade}}
spec: {completions: 0, template: {spec: {restartPolicy: Never, containers: [{name: migrate, image: shop}]}}}
`

var _ = Describe("The manual's pipeline", withControllers, func() {
	It("for Helm releases, rolls back and retires under the Role application-helm, and needs all of that Role", func(ctx SpecContext) {
		steps := scriptsOf(helmPage, "## In a CI pipeline")
		bind := strings.NewReplacer("deploy/", "../../../deploy/", "=shop", "="+namespace).Replace(steps[0])
		Expect(paste(ctx, bind).code).To(BeZero())
		ci := newJobAccount(ctx)
		ci.awaitPermission(ctx, "list secrets")
		job := ci.as(steps[1])
		h := copyChart(ctx, sampleChart)
		Expect(os.WriteFile(filepath.Join(h.folder, "chart", "templates", "others.yaml"), []byte(otherObjects), 0o600)).To(Succeed())
		values := func(workers, fields string) string {
			return fmt.Sprintf("workers: [%s], applicationName: web, application: {deletionPolicy: Orphan, %s}", workers, fields)
		}

		By("releasing two good images, and a bad one")
		h.run(ctx, values("worker, mailer", "image: 'shop:1'"), job)
		// Without streaming lists, Helm's wait lists each kind before it watches.
		h.run(ctx, values("worker, mailer", "image: 'shop:2'"), "export KUBE_FEATURE_WatchListClient=false && "+job)
		Expect(h.try(ctx, values("worker, mailer", "image: does-not-exist, progressDeadlineSeconds: 1"), job).stderr).To(ContainSubstring("UPGRADE FAILED"))
		Eventually(ctx, theContainer).Should(HaveField("Image", "shop:2"))
		awaitRollout(ctx)

		By("rolling back by hand")
		for _, command := range blocksOf(helmPage, "## Roll back")[0].Commands {
			h.run(ctx, "", ci.as(strings.ReplaceAll(command.Script, "4", "1")))
		}
		Expect(theContainer(ctx).Image).To(Equal("shop:1"))

		By("retiring one service of the chart")
		retire := scriptsOf(retirePage, "## With Helm")[0]
		patch, _, _ := strings.Cut(retire, " &&")
		h.run(ctx, "", ci.as(strings.Replace(patch, "appl/web appl/worker", "appl/mailer", 1)))
		h.run(ctx, values("worker", "image: 'shop:1'"), job)
		Eventually(ctx, func() string { return kubectl(ctx, "", "get", "deployment/mailer", "--namespace="+namespace).stderr }).Should(ContainSubstring("NotFound"))

		By("releasing beside a hotfix, and retiring the release")
		kubectlSucceedsHere(ctx, "set", "image", "deployment/web", "app=shop:hot")
		awaitConflicts(ctx)
		Expect(h.try(ctx, values("worker", "image: 'shop:3'"), job).stderr).To(ContainSubstring("Releases are blocked"))
		h.run(ctx, "", ci.as(retire))
		expectRetired(ctx)
		ci.expectExactRole(ctx)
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

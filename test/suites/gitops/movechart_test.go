package gitops

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/support/harness"
	"mycompany.io/application-operator/test/support/manual"
)

const (
	helmPage = "deploy/docs/adopt-helm.md"
	// plainUpgrade is the user's command before the move, and after going back.
	plainUpgrade = "helm upgrade shop chart --namespace shop --values prod.yaml"
)

// chartMove runs the commands of the page on moving a chart, with Helm's binary, on a copy of testdata/shop.
type chartMove struct {
	*terminal
	// values is the release's values file, which stands in for the page's prod.yaml.
	values string
	// These are the commands of the page's steps.
	copyTemplate, compare, upgrade, release, endOrphan string
	firstUpgrade, adopt                                manual.Command
}

// newChartMove installs the chart with Helm.
func newChartMove(j *journey, values string) *chartMove {
	m := checkOutChart(j, values)
	install := "helm install shop chart --namespace shop --values prod.yaml"
	if j.isClientSide {
		install += " --server-side=false"
	}
	m.run(install)
	m.recordPods()
	return m
}

// checkOutChart copies the chart and reads the page's commands. It deploys nothing.
func checkOutChart(j *journey, values string) *chartMove {
	m := &chartMove{terminal: j.newTerminal("--namespace shop", "--namespace "+j.namespace, "prod.yaml", values), values: values}
	j.Expect(os.CopyFS(m.folder, os.DirFS("testdata/shop"))).To(Succeed())
	helm, err := harness.BuildHelm(j.t.Context())
	j.Expect(err).NotTo(HaveOccurred())
	m.link("helm", helm)

	scripts, err := manual.Scripts(helmPage, "## Steps")
	j.Expect(err).NotTo(HaveOccurred())
	j.Expect(scripts).To(HaveLen(4))
	m.copyTemplate, m.compare, m.release, m.endOrphan = scripts[0], scripts[1], scripts[2], scripts[3]
	commands, err := manual.Commands(helmPage, "## Steps")
	j.Expect(err).NotTo(HaveOccurred())
	j.Expect(commands).To(HaveLen(2))
	m.firstUpgrade, m.adopt = commands[0], commands[1]
	m.upgrade = m.firstUpgrade.Script
	return m
}

// identities returns the UIDs of the objects that no step may replace. A replaced pod would show as a further ReplicaSet or a new UID.
func (m *chartMove) identities() []string {
	return m.uids(adoptedKinds + ",configmaps,persistentvolumeclaims,replicasets,pods")
}

func (m *chartMove) recordPods() {
	m.kubectl("rollout", "status", "deployments")
	m.Eventually(func() string {
		return m.kubectl("get", "pods", "--output=jsonpath={.items[*].metadata.deletionTimestamp}")
	}).Should(BeEmpty())
	m.before = m.identities()
}

func (m *chartMove) expectSamePods() {
	m.t.Helper()
	m.kubectl("rollout", "status", "deployments")
	m.Expect(m.identities()).To(ConsistOf(m.before))
	m.Expect(m.kubectl("get", "pvc/cache", "--output=jsonpath={.metadata.deletionTimestamp}")).To(BeEmpty(), "the claim should not be terminating")
}

// prepareChart follows the steps that change the chart.
func (m *chartMove) prepareChart() {
	m.run(m.copyTemplate)
	m.refuses(m.compare, "name: worker") // the list still lacks that file

	page, err := os.ReadFile(filepath.Join("../../..", helmPage))
	m.Expect(err).NotTo(HaveOccurred())
	list := regexp.MustCompile(`\{\{- \$files := .*`)
	m.edit("chart/templates/applications.yaml", func(template string) string { return list.ReplaceAllLiteralString(template, string(list.Find(page))) })
	m.run(m.compare)
}

// writePolicy gives policy.yaml the content that the page shows.
func (m *chartMove) writePolicy() {
	policy, err := manual.Manifest(helmPage, "## Steps")
	m.Expect(err).NotTo(HaveOccurred())
	m.write("policy.yaml", policy)
}

// handOver follows the steps up to the upgrade that creates the Applications.
func (m *chartMove) handOver() {
	m.writePolicy()
	printedCommand := regexp.MustCompile(`(?m)^kubectl .*`)
	ofSubchart := m.refuses(m.upgrade, "kubectl annotate")
	m.Expect(m.firstUpgrade.Missing(strings.ReplaceAll(ofSubchart, m.namespace, "shop"))).To(BeEmpty())
	m.run(printedCommand.FindString(ofSubchart))
	ofChart := m.refuses(m.upgrade, "kubectl annotate deployment/worker ")
	m.run(strings.Join(printedCommand.FindAllString(ofChart, -1), "\n"))
	m.run(m.upgrade)
}

// move follows the steps up to the end of the adoption.
func (m *chartMove) move() {
	m.prepareChart()
	m.handOver()
	m.runAsShown(m.adopt)
}

// expectAsUntouchedChart compares the Deployments with those that the chart from before the move gives for the same values.
func (m *chartMove) expectAsUntouchedChart() {
	m.t.Helper()
	plain := m.inNewNamespace("plain")
	m.run("helm template shop chart-before --values prod.yaml | kubectl create --filename=- --namespace=" + plain.namespace)
	for _, name := range []string{"web", "worker", "cache"} {
		got, want := &appsv1.Deployment{}, &appsv1.Deployment{}
		m.Expect(m.env.Client.Get(m.t.Context(), client.ObjectKey{Namespace: m.namespace, Name: name}, got)).To(Succeed())
		m.Expect(m.env.Client.Get(m.t.Context(), client.ObjectKey{Namespace: plain.namespace, Name: name}, want)).To(Succeed())
		m.Expect(got.Spec).To(BeComparableTo(want.Spec))
		for key, value := range want.Labels {
			m.Expect(got.Labels).To(HaveKeyWithValue(key, value))
		}
	}
	plain.kubectl("delete", "deployments,horizontalpodautoscalers", "--all")
}

// moveChart follows the page from its first step to going back. A client-side release stays client-side, as under Helm 3.
func moveChart(j *journey, values string) {
	m := newChartMove(j, values)
	if j.isClientSide {
		m.release = strings.Replace(m.release, "--server-side=true", "--server-side=false", 1)
		m.endOrphan = strings.Replace(m.endOrphan, "--server-side=true", "--server-side=false", 1)
	}
	if values == "staging.yaml" {
		// An owner that is no Application does not make the Deployment adopted.
		owner := "{apiVersion: v1, kind: ConfigMap, name: settings, uid: '" + m.kubectl("get", "configmap/settings", "--output=jsonpath={.metadata.uid}") + "'}"
		m.kubectl("patch", "deployment/web", "--patch=metadata: {ownerReferences: ["+owner+"]}")
	}
	m.prepareChart()
	m.refuses(plainUpgrade+" --set applicationPolicy=Delete", "Deployment web is not adopted yet")
	m.handOver()
	m.Eventually(m.deployment).Should(HaveField("OwnerReferences", ContainElement(HaveField("Kind", "Application"))))
	m.refuses(m.upgrade, "kubectl application adopt ")
	m.runAsShown(m.adopt)
	m.run(m.release)
	m.expectSamePods()
	m.Expect(m.web().Labels).To(HaveKeyWithValue("app.kubernetes.io/name", "web"), "the Application should have its Deployment's labels")

	j.t.Log("changing the tags, a limit, the variables and the ConfigMap")
	m.edit(values, func(text string) string {
		text = strings.Replace(text, "cache:\n", "cache:\n  tag: '2'\n", 1)
		return strings.Replace(text, "memory: 512Mi\n", "", 1) + "image: {tag: '2'}\nmemory: 1Gi\nenv: {LEGACY: null}\nsettings: {region: south}\n"
	})
	m.run(m.release)
	m.Expect(m.deployment().Spec.Template.Spec.Containers).To(ConsistOf(And(HaveField("Image", "shop:2"), HaveField("Env", HaveLen(1)))))
	m.expectAsUntouchedChart()
	m.rollBackBadRelease()
	m.recordPods()

	j.t.Log("going back from the policy Delete")
	m.edit("policy.yaml", strings.NewReplacer("Orphan", "Delete").Replace)
	m.run(m.endOrphan)
	m.Expect(m.uids("secrets")).To(HaveLen(2), "Helm should forget the revisions from before the move")
	m.refuses(plainUpgrade, "this upgrade would delete the pods of ")
	m.writePolicy()
	goBack, err := manual.Script(helmPage, "## Going back")
	m.Expect(err).NotTo(HaveOccurred())
	if j.isClientSide {
		goBack = strings.NewReplacer(" --server-side=true", "", " --force-conflicts", "").Replace(goBack)
	}
	if values == "prod.yaml" && !j.isClientSide {
		j.t.Log("overlooking a policy in the release's own values")
		const overlooked = "applicationPolicy: Delete\n"
		m.edit(values, func(text string) string { return text + overlooked })
		m.refuses(goBack, "kind: Application")
		m.edit(values, strings.NewReplacer(overlooked, "").Replace)
	}
	m.run(goBack)
	m.Expect(m.uids("appl")).To(BeEmpty())
	m.expectSamePods()

	j.t.Log("rolling back to the previous revision, and releasing")
	m.run("helm rollback shop --namespace shop")
	m.expectSamePods()
	m.run(plainUpgrade + " --set image.tag=3")
	m.Expect(m.deployment().Spec.Template.Spec.Containers).To(ConsistOf(HaveField("Image", "shop:3")))
}

// moveChartAfterHotfix follows the page's advice for an adoption that stops at a conflict.
func moveChartAfterHotfix(j *journey) {
	m := newChartMove(j, "staging.yaml")
	m.kubectl("scale", "deployment/web", "--replicas=6")
	m.kubectl("set", "image", "deployment/web", "deployment/worker", "*=shop:fix")
	m.recordPods()
	m.prepareChart()
	m.handOver()
	m.refuses(m.adopt.Script, "owns replicas")

	m.edit(m.values, strings.NewReplacer("replicaCount: 2", "replicaCount: 6\nimage: {tag: fix}").Replace)
	m.run(m.upgrade)
	m.refuses(m.adopt.Script, "app.kubernetes.io/version")
	m.run("kubectl application take web --all --namespace shop")
	m.run(m.adopt.Script)
	m.expectSamePods()

	m.edit(m.values, strings.NewReplacer("replicaCount: 6", "replicaCount: 3", "{tag: fix}", "{tag: '2'}").Replace)
	m.run(m.release)
	m.expectAsUntouchedChart()

	j.t.Log("keeping a hotfix after the move, and rolling back to a revision without it")
	m.kubectl("scale", "deployment/web", "--replicas=4")
	m.setValue("replicaCount", "4")
	m.run(m.release)
	m.run("helm rollback shop --namespace shop")
	m.kubectl("wait", "appl/web", "--for=condition=Stalled")
	m.Expect(m.deployment().Spec.Replicas).To(HaveValue(BeEquivalentTo(4)), "the rollback should not undo the hotfix")

	j.t.Log("ending that hotfix, and releasing another count")
	m.run(m.release)
	m.run("kubectl application take web --shared --namespace shop")
	m.setValue("replicaCount", "2")
	m.run(m.release)
	m.expectAsUntouchedChart()
}

// moveChartAfterUndo follows the page's check for hotfixes, after kubectl has undone a release that added a variable.
func moveChartAfterUndo(j *journey) {
	m := newChartMove(j, "staging.yaml")
	const badImage, badVariable = "image: {tag: bad}\n", "env: {BAD: 'true'}\n"
	m.edit(m.values, func(text string) string { return text + badImage + badVariable })
	m.run(plainUpgrade)
	m.kubectl("rollout", "status", "deployments")
	m.kubectl("rollout", "undo", "deployment/web", "deployment/worker")
	m.recordPods()

	check, err := manual.Script(helmPage, "## Check for hotfixes")
	m.Expect(err).NotTo(HaveOccurred())
	m.refuses(check, "image: shop:bad")
	m.edit(m.values, strings.NewReplacer(badImage, "").Replace)
	m.refuses(check, "name: BAD")
	m.edit(m.values, strings.NewReplacer(badVariable, "").Replace)
	m.refuses(check, "app.kubernetes.io/version: bad")
	m.run(plainUpgrade)
	m.run("! " + check + " | grep '^[-+] ' | grep -v generation:")

	m.move()
	m.expectSamePods()
	m.releaseTag("2")
	m.expectAsUntouchedChart()
}

// moveImportedChart follows the section for a release that has been imported, and not upgraded since.
func moveImportedChart(j *journey) {
	m := newChartMove(j, "prod.yaml")
	output, err := m.try("kubectl application import web --adopt --field-manager=helm --namespace shop")
	m.Expect(err).NotTo(HaveOccurred())
	beforeQuestion, afterQuestion, _ := strings.Cut(output, "Proceed?")
	m.Expect(beforeQuestion).To(And(ContainSubstring("the chart's values will no longer reach"), ContainSubstring(helmPage)))
	m.Expect(afterQuestion).To(ContainSubstring(helmPage + "#after-import---adopt"))
	m.prepareChart()
	m.refuses(plainUpgrade+" --set applicationPolicy=Orphan", "replacing it would delete its Service")

	m.run("kubectl delete appl/web --namespace shop")
	m.run(plainUpgrade + " --force-conflicts")
	m.run("kubectl annotate service/web hpa/web --namespace shop helm.sh/resource-policy-")
	m.handOver()
	m.runAsShown(m.adopt)
	m.expectSamePods()
	m.edit(m.values, func(text string) string { return text + "image: {tag: '2'}\n" })
	m.run(m.release)
	m.expectAsUntouchedChart()
}

// cureFailedUpgrade shows that client-side Helm keeps the image of a failed upgrade, and that the page's flag removes it.
func cureFailedUpgrade(j *journey) {
	j.isClientSide = true
	m := newChartMove(j, "staging.yaml")
	m.move()

	// The hook's invalid name fails the upgrade after its objects have been applied.
	const hook = "{apiVersion: v1, kind: ConfigMap, metadata: {name: IN_VALID, annotations: {helm.sh/hook: post-upgrade}}}"
	m.run("echo '" + hook + "' > chart/templates/hook.yaml")
	m.refuses(m.upgrade+" --set image.tag=bad", "post-upgrade")
	m.run("rm chart/templates/hook.yaml")
	m.run(m.upgrade)
	m.expectImage("shop:bad")

	m.run(m.release)
	m.expectImage("shop:1")

	j.t.Log("failing an upgrade in a shell that goes on after an error")
	m.edit(m.values, func(text string) string { return text + "not YAML" })
	m.refuses("set +e\n"+m.release, "failed to parse")
}

package gitops

import (
	"os"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"helm.sh/helm/v4/pkg/action"
	"helm.sh/helm/v4/pkg/chart/common"
	"helm.sh/helm/v4/pkg/chart/common/util"
	chart "helm.sh/helm/v4/pkg/chart/v2"
	"helm.sh/helm/v4/pkg/chart/v2/loader"
	"helm.sh/helm/v4/pkg/engine"
	"helm.sh/helm/v4/pkg/kube"
	"helm.sh/helm/v4/pkg/strvals"
	"k8s.io/client-go/rest"

	"mycompany.io/application-operator/test/support/harness"
)

const (
	exampleChart = "../../../deploy/samples/chart"
	digest       = "sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
)

// valuesOf returns the values of "helm --values=FILE --set=SET".
func valuesOf(g *WithT, file, set string) common.Values {
	values, err := loader.LoadValues(strings.NewReader(file))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(strvals.ParseInto(set, values)).To(Succeed())
	return values
}

func loadExample(g *WithT) *chart.Chart {
	c, err := loader.Load(exampleChart)
	g.Expect(err).NotTo(HaveOccurred())
	return c
}

func TestExampleChartBuildsTheImageFromItsValues(t *testing.T) {
	const imported = "application: {image: 'host:5000/shop:1@" + digest + "'}\n"
	for name, c := range map[string]struct{ file, set, appVersion, image, failure string }{
		"no value":                {image: "host:5000/shop:1@" + digest},
		"a tag with a final zero": {set: "image.tag=1.10", image: "host:5000/shop:1.10"},
		"a date":                  {set: "image.tag=20260101", image: "host:5000/shop:20260101"},
		"zero":                    {set: "image.tag=0", image: "host:5000/shop:0"},
		"a number in a file":      {file: "image: {tag: 1234567}", image: "host:5000/shop:1234567"},
		"a fraction in a file":    {file: "image: {tag: 1.10}", failure: "Quote the value image.tag"},
		"a digest as the tag":     {set: "image.repository=b,image.tag=" + digest, image: "b@" + digest},
		"a tag and a digest":      {set: "image.tag=2,image.digest=" + digest, image: "host:5000/shop:2@" + digest},
		"the chart's appVersion":  {set: "image.repository=b", appVersion: "3", image: "b:3"},
		"an image that is no map": {set: "image=b:2", failure: "must be a map"},
		"no image in the spec":    {set: "application.image=", failure: "Set image.repository"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			example := loadExample(g)
			example.Values, example.Metadata.AppVersion = nil, c.appVersion // as in a chart that has only copied the template
			values, err := util.ToRenderValues(example, valuesOf(g, imported+c.file, c.set), common.ReleaseOptions{Name: "web"}, nil)
			g.Expect(err).NotTo(HaveOccurred())
			files, err := engine.Render(example, values)
			if c.failure != "" {
				g.Expect(err).To(MatchError(ContainSubstring(c.failure)))
				return
			}
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(files).To(ConsistOf(MatchYAML(
				"{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: web}, spec: {image: '" + c.image + "'}}")))
		})
	}
}

func TestExampleChartReleasesEachContainerThatHasTheImportedImage(t *testing.T) {
	const others = "{name: same, image: 'IMAGE'}, {name: pinned, image: 'shop:1@" + digest + "'}, {name: other, image: 'shop:10'}"
	for name, fields := range map[string]string{
		"init containers":                         "initContainers: [" + others + "]",
		"containers of a partial Deployment":      "deployment: {spec: {template: {spec: {containers: [{name: app, tty: true}, " + others + "]}}}}",
		"init containers of a partial Deployment": "deployment: {spec: {template: {spec: {initContainers: [" + others + "]}}}}",
		"a partial Deployment without pods":       "deployment: {spec: {paused: true}}",
		"null values":                             "deployment: null, initContainers: null",
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			specWith := func(image string) string { return strings.ReplaceAll("{image: 'IMAGE', "+fields+"}", "IMAGE", image) }
			example := loadExample(g)
			example.Values = nil
			given := valuesOf(g, "application: "+specWith("shop:1"), "image.tag=2")
			values, err := util.ToRenderValues(example, given, common.ReleaseOptions{Name: "web"}, nil)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(engine.Render(example, values)).To(ConsistOf(MatchYAML(
				"{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: web}, spec: " + specWith("shop:2") + "}")))
		})
	}
}

// teamChart returns a chart with these templates, whose selectors depend on the release and whose image is a value.
func (j *journey) teamChart(defaults string, templates ...string) *chart.Chart {
	parameters := strings.NewReplacer("{app: web}", "{app: {{ .Release.Name }} }", "shop:1", "{{ .Values.image.repository }}:{{ .Values.image.tag }}")
	for n := range templates {
		templates[n] = parameters.Replace(templates[n])
	}
	c := chartOf(templates)
	c.Values = valuesOf(j.WithT, "image: {repository: shop, tag: '1'}", defaults)
	return c
}

func (j *journey) installTeamChart() {
	j.Expect(j.installWith(j.teamChart("", oldManifests), nil, false)).To(Succeed())
	j.recordObjects()
}

func (j *journey) installWith(c *chart.Chart, values common.Values, takesOwnership bool) error {
	install := action.NewInstall(j.release.config)
	install.Namespace, install.ReleaseName, install.TakeOwnership = j.namespace, j.release.name, takesOwnership
	install.ServerSideApply = !j.isClientSide
	install.WaitStrategy, install.Timeout, install.DisableOpenAPIValidation = kube.HookOnlyStrategy, harness.Timeout, true
	_, err := install.RunWithContext(j.t.Context(), c, values)
	return err
}

// upgradeTo runs "helm upgrade --take-ownership --values=FILE --set=SET".
func (j *journey) upgradeTo(c *chart.Chart, file, set string) error {
	return j.upgradeWith(c, valuesOf(j.WithT, file, set), func(upgrade *action.Upgrade) { upgrade.TakeOwnership = true })
}

func (j *journey) upgradeWith(c *chart.Chart, values common.Values, flags func(*action.Upgrade)) error {
	upgrade := action.NewUpgrade(j.release.config)
	upgrade.Namespace, upgrade.WaitStrategy, upgrade.Timeout, upgrade.DisableOpenAPIValidation = j.namespace, kube.HookOnlyStrategy, harness.Timeout, true
	flags(upgrade)
	_, err := upgrade.RunWithContext(j.t.Context(), j.release.name, c, values)
	return err
}

// adoptAsValues adopts the release, and converts the Application to a values file.
func (j *journey) adoptAsValues() string {
	j.Expect(j.adopt("--field-manager=helm")).To(ContainSubstring(helmPage + "#after-import---adopt"))
	j.Expect(j.application).NotTo(ContainSubstring("namespace:"))
	_, spec, _ := strings.Cut(j.application, "\nspec:")
	return "applicationName: web\napplication:" + spec
}

// copiedTemplate returns the example chart's template as v0.1.0-alpha.28 had it. Users have copied it into their charts.
func copiedTemplate(g *WithT) string {
	template, err := os.ReadFile("testdata/copied-template.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	return string(template)
}

func (j *journey) expectImage(image string) {
	j.t.Helper()
	j.run("wait", "web")
	j.Expect(j.deployment().Spec.Template.Spec.Containers).To(ConsistOf(HaveField("Image", image)))
}

func adoptTwoReleases(one *journey) {
	two := one.inNewNamespace("staging")
	template := copiedTemplate(one.WithT)
	const fallback = "applicationFallback=0.yaml"
	both := func() *chart.Chart {
		return one.teamChart(fallback, "{{ if not .Values.application }}"+oldManifests+"{{ end }}", template)
	}
	one.installTeamChart()
	two.installTeamChart()
	values := one.adoptAsValues()
	one.Expect(one.upgradeTo(both(), values, "")).To(Succeed())

	// The second release is not adopted yet. It keeps its objects with the old manifests, and is not upgraded without them.
	two.Expect(two.upgradeTo(both(), "", "")).To(Succeed())
	two.Expect(two.upgradeTo(two.teamChart("", template), "", "")).To(MatchError(ContainSubstring("application is empty")))
	two.Expect(two.upgradeTo(two.teamChart("applicationFallback=deleted.yaml", template), "", "")).To(MatchError(ContainSubstring("deleted.yaml")))
	two.Expect(two.upgradeTo(both(), values, "")).To(MatchError(ContainSubstring("Deployment web is not adopted")))
	two.Expect(two.upgradeTo(both(), values, "applicationName=other")).To(MatchError(ContainSubstring("Deployment web is not adopted")))
	two.expectSameObjects()

	two.Expect(two.upgradeTo(two.teamChart("", template), two.adoptAsValues(), "")).To(Succeed())
	one.expectSameObjects()
	one.Expect(one.upgradeTo(both(), values, "image.tag=20260101")).To(Succeed())
	one.expectImage("shop:20260101")
	one.Expect(one.upgradeTo(both(), values, "image.tag="+digest)).To(Succeed())
	one.expectImage("shop@" + digest)
	rollback := action.NewRollback(one.release.config)
	rollback.ServerSideApply, rollback.WaitStrategy = "auto", kube.HookOnlyStrategy
	one.Expect(rollback.Run(one.release.name)).To(Succeed())
	one.expectImage("shop:20260101")
	two.expectImage("shop:1")
	two.expectSameObjects()
}

func switchToExampleChart(j *journey) {
	j.installTeamChart()
	j.Expect(j.upgradeTo(loadExample(j.WithT), "", "")).To(MatchError(ContainSubstring("application is empty")))
	values := j.adoptAsValues()
	j.kubectl("annotate", "deployment/web", "helm.sh/resource-policy-") // as after an adoption by hand
	j.Expect(j.upgradeTo(loadExample(j.WithT), values, "")).To(MatchError(ContainSubstring("lacks Helm's keep annotation")))
	j.run("import", "web", "--adopt", "--yes", "--field-manager=helm")
	j.Expect(j.upgradeTo(loadExample(j.WithT), values, "")).To(Succeed())
	j.expectImage("shop:1")
	j.expectSameObjects()
	j.Expect(j.upgradeTo(loadExample(j.WithT), values, "image.tag=1.10")).To(Succeed())
	j.expectImage("shop:1.10")

	j.t.Log("uninstalling and installing")
	j.Expect(j.release.uninstall()).To(Succeed())
	j.Eventually(func() []string { return j.uids("appl") }).Should(BeEmpty())
	same := valuesOf(j.WithT, values, "image.tag=1.10")
	j.followRemedy(j.installWith(loadExample(j.WithT), same, false), "import web --adopt")
	j.Expect(j.installWith(loadExample(j.WithT), same, true)).To(Succeed())
	j.Expect(j.upgradeTo(loadExample(j.WithT), values, "image.tag=2")).To(Succeed())
	j.expectImage("shop:2")
}

// followRemedy expects Helm to have failed with a command of the plugin, and runs that command.
func (j *journey) followRemedy(err error, want string) {
	j.t.Helper()
	j.Expect(err).To(MatchError(ContainSubstring("First run: kubectl application " + want)))
	command := regexp.MustCompile(`First run: kubectl application ([^(]*)`).FindStringSubmatch(err.Error())[1]
	j.run(append(strings.Fields(command), "--yes")...)
}

func repeatSkippedChanges(j *journey) {
	const changes = "image.tag=2,application.env[0].name=ADDED,application.env[0].value=a,application.env[0].valueFrom=null"
	j.isClientSide = true
	j.installTeamChart()
	values := j.adoptAsValues()
	j.Expect(j.upgradeTo(loadExample(j.WithT), values, changes)).To(Succeed())
	j.expectImage("shop:1")

	j.Expect(j.upgradeTo(loadExample(j.WithT), values, "")).To(Succeed())
	j.expectSameObjects()
	j.Expect(j.upgradeTo(loadExample(j.WithT), values, changes)).To(Succeed())
	j.expectImage("shop:2")
	j.Expect(j.deployment().Spec.Template.Spec.Containers[0].Env).To(ConsistOf(HaveField("Name", "ADDED")))
}

// rollBackAdoption adopts a client-side release with the given --server-side, and rolls back with the manual's flags.
func rollBackAdoption(j *journey, serverSide string) {
	j.isClientSide = true
	j.installTeamChart()
	values := j.adoptAsValues()
	j.Expect(j.upgradeWith(loadExample(j.WithT), valuesOf(j.WithT, values, ""), func(upgrade *action.Upgrade) {
		upgrade.TakeOwnership = true
		upgrade.ServerSideApply = serverSide
	})).To(Succeed())
	j.Expect(j.upgradeTo(loadExample(j.WithT), values, "image.tag=2")).To(Succeed())
	j.expectImage("shop:2")
	j.kubectl("scale", "deployment/web", "--replicas=4")
	j.kubectl("annotate", "deployment/web", "team=sales")
	expectRelease := func(image string) {
		j.t.Helper()
		live := j.deployment()
		j.Expect(live.Spec.Replicas).To(HaveValue(BeEquivalentTo(4)))
		j.Expect(live.Annotations).To(HaveKeyWithValue("team", "sales"))
		j.Expect(live.Spec.Template.Spec.Containers).To(ConsistOf(HaveField("Image", image)))
	}

	manual, err := os.ReadFile("../../../deploy/docs/reference/move-discouraged.md")
	j.Expect(err).NotTo(HaveOccurred())
	command := regexp.MustCompile(`(?m)^helm rollback .*`).FindString(string(manual))
	rollback := action.NewRollback(j.release.config)
	rollback.Version, rollback.ServerSideApply, rollback.WaitStrategy = 1, "auto", kube.HookOnlyStrategy
	rollback.ForceConflicts = strings.Contains(command, "--force-conflicts")
	if strings.Contains(command, "--server-side=true") {
		rollback.ServerSideApply = "true"
	}
	j.Expect(rollback.Run(j.release.name)).To(Succeed())
	j.Eventually(func() []string { return j.uids("appl") }).Should(BeEmpty())
	expectRelease("shop:1")

	j.Expect(j.upgradeWith(j.teamChart("", oldManifests), valuesOf(j.WithT, "", "image.tag=3"), func(*action.Upgrade) {})).To(Succeed())
	expectRelease("shop:3")
}

func upgradeWithoutReadingApplications(j *journey) {
	j.installTeamChart()
	j.kubectl("create", "role", "ci", "--verb=*", "--resource="+adoptedKinds)
	j.kubectl("create", "rolebinding", "ci", "--role=ci", "--user=ci")
	config := rest.CopyConfig(j.env.Config())
	config.Impersonate.UserName = "ci"
	restricted, err := newHelmCluster(config)
	j.Expect(err).NotTo(HaveOccurred())
	j.release.config.RESTClientGetter = restricted // for the template's lookups
	j.release.config.Capabilities = nil

	template := copiedTemplate(j.WithT)
	j.Eventually(func() error {
		return j.upgradeTo(j.teamChart("applicationFallback=0.yaml", oldManifests, template), "", "image.tag=2")
	}).Should(Succeed())
	j.Expect(j.deployment().Spec.Template.Spec.Containers).To(ConsistOf(HaveField("Image", "shop:2")))
}

func liveWithAnAdoptedChart(j *journey) {
	j.release.config.Capabilities = nil // the template asks for the cluster's kinds
	template := copiedTemplate(j.WithT)
	both := func() *chart.Chart {
		return j.teamChart("applicationFallback=0.yaml", "{{ if not .Values.application }}"+oldManifests+"{{ end }}", template)
	}
	upgrade := func(file, set string) error {
		return j.upgradeWith(both(), valuesOf(j.WithT, file, set), func(*action.Upgrade) {})
	}
	expectRelease := func(tag string) {
		j.t.Helper()
		j.expectImage("shop:" + tag)
		j.Eventually(func() []string { return j.uids("pods") }).Should(HaveLen(1))
		j.before = j.uids(adoptedKinds + ",replicasets,pods")
	}
	expectOrphans := func() {
		j.t.Helper()
		j.Eventually(func() []string { return j.uids("appl") }).Should(BeEmpty())
		j.Expect(j.deployment().OwnerReferences).To(BeEmpty())
		j.expectSameObjects()
	}
	j.installTeamChart()
	values := j.adoptAsValues()
	j.Expect(j.messages).To(MatchRegexp("deletes the workload, .* helm rollback to before the adoption"))
	j.Expect(j.upgradeTo(both(), values, "")).To(Succeed())

	j.t.Log("releasing without deletionPolicy, and then forgetting the values")
	j.Expect(upgrade(strings.Replace(values, "deletionPolicy: Orphan", "", 1), "image.tag=2")).To(Succeed())
	expectRelease("2")
	j.Expect(upgrade("", "image.tag=2")).To(MatchError(ContainSubstring("--set application.deletionPolicy=Orphan")))
	j.expectSameObjects()

	j.t.Log("going back on purpose")
	j.Expect(upgrade(values, "image.tag=2,application.deletionPolicy=Orphan")).To(Succeed())
	j.expectImage("shop:2")
	j.Expect(j.upgradeWith(both(), valuesOf(j.WithT, "", "image.tag=2"), func(u *action.Upgrade) { u.ForceConflicts = !j.isClientSide })).To(Succeed())
	expectOrphans()

	j.t.Log("adopting again")
	j.followRemedy(upgrade(values, "image.tag=3"), "import web --adopt")
	j.expectSameObjects()
	j.Expect(j.upgradeTo(both(), values, "image.tag=2")).To(Succeed())
	j.Expect(upgrade(values, "image.tag=3")).To(Succeed())
	expectRelease("3")

	j.t.Log("uninstalling and installing")
	j.Expect(j.release.uninstall()).To(Succeed())
	expectOrphans()
	next := valuesOf(j.WithT, values, "image.tag=4")
	j.followRemedy(j.installWith(both(), next, false), "import web --adopt")
	j.expectSameObjects()
	j.Expect(j.installWith(both(), valuesOf(j.WithT, values, "image.tag=3"), true)).To(Succeed())
	j.Expect(upgrade(values, "image.tag=4")).To(Succeed())
	expectRelease("4")

	j.t.Log("installing with a template that has no check, and upgrading")
	j.Expect(j.release.uninstall()).To(Succeed())
	expectOrphans()
	j.Expect(j.release.install(j.t.Context(), !j.isClientSide, strings.Replace(j.application, "shop:1", "shop:4", 1))).To(Succeed())
	j.Eventually(func() string { status, _, _ := j.try("status", "web"); return status }).Should(ContainSubstring("kubectl application adopt web"))
	_, refusal, _ := j.try("import", "web", "--adopt", "--yes")
	j.Expect(refusal).To(ContainSubstring("kubectl application adopt web"))
	j.followRemedy(upgrade(values, "image.tag=5"), "adopt web")
	j.expectSameObjects()
	j.Expect(upgrade(values, "image.tag=5")).To(Succeed())
	expectRelease("5")
}

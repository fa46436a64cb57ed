package plugin

import (
	"context"
	"encoding/base64"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/manual"
	"mycompany.io/application-operator/test/support/suite"
)

// helmTeam runs the manual's Helm job on testdata/teamchart, under the sample Role. The chart's three services share one tag and
// one count. It also has a Secret, a ConfigMap, a StatefulSet, a plain Deployment and a hook.
type helmTeam struct {
	helmRelease

	ci       jobAccount
	template teamTemplate
}

// teamTemplate is the way in which the chart renders its Applications.
type teamTemplate string

const (
	movedChart  teamTemplate = "a moved chart"
	ownTemplate teamTemplate = "a team's own template"
)

// teamImage lacks only the tag.
const teamImage = "registry.example/shop:"

// teamSecrets are the values that no log may show.
var teamSecrets = []string{"password-of-the-database", "token-of-the-", "key-in-a-variable"}

// newHelmTeam follows the first step of the manual's pipeline. It installs nothing.
func newHelmTeam(ctx context.Context, template teamTemplate) *helmTeam {
	GinkgoHelper()
	bind := scriptsOf(helmPage, "## In a CI pipeline")[0]
	Expect(paste(ctx, strings.NewReplacer("deploy/", "../../../deploy/", "=shop", "="+namespace).Replace(bind)).code).To(BeZero())
	t := &helmTeam{helmRelease: copyChart(ctx, "testdata/teamchart"), ci: newJobAccount(ctx), template: template}
	t.ci.awaitPermission(ctx, "list secrets")

	if template == ownTemplate {
		t.replace("chart/values.yaml", "ownTemplate: false", "ownTemplate: true")
		return t
	}
	sample, err := os.ReadFile("../../../deploy/samples/helm/applications.yaml")
	Expect(err).NotTo(HaveOccurred())
	t.write("chart/templates/applications.yaml", string(sample))
	return t
}

func (t *helmTeam) write(file, content string) {
	GinkgoHelper()
	Expect(os.WriteFile(filepath.Join(t.folder, file), []byte(content), 0o600)).To(Succeed())
}

// replace changes a text that a file must have.
func (t *helmTeam) replace(file, old, next string) {
	GinkgoHelper()
	content, err := os.ReadFile(filepath.Join(t.folder, file))
	Expect(err).NotTo(HaveOccurred())
	Expect(string(content)).To(ContainSubstring(old))
	t.write(file, strings.Replace(string(content), old, next, 1))
}

// allowOverrides copies the two lines of "Change only one service" into the template that the services share.
func (t *helmTeam) allowOverrides() {
	GinkgoHelper()
	section, err := manual.Section(helmPage, "## Change only one service")
	Expect(err).NotTo(HaveOccurred())
	shown := func(key string) string {
		return strings.Replace(regexp.MustCompile("(?m)^"+key+": .*").FindString(section), `"web"`, ".name", 1)
	}
	const file = "chart/templates/_deployment.yaml"
	t.replace(file, "replicas: {{ .Values.replicaCount }}", shown("replicas"))
	t.replace(file, `image: "`+teamImage+`{{ .Values.tag }}"`, shown("image"))
}

// job returns the manual's job, with further flags on its line with "set".
func (*helmTeam) job(flags ...string) string {
	GinkgoHelper()
	values := strings.Join(append([]string{"--values values.yaml"}, flags...), " ")
	return strings.NewReplacer("--values values.yaml", values, "=15m", "=2m").Replace(scriptsOf(helmPage, "## In a CI pipeline")[1])
}

// tryAsCI runs a script under the Role, and checks that its output has no secret.
func (t *helmTeam) tryAsCI(ctx context.Context, values, script string) result {
	GinkgoHelper()
	r := t.try(ctx, values, t.ci.as(script))
	for _, secret := range teamSecrets {
		encoded := base64.StdEncoding.EncodeToString([]byte(secret[:12]))
		Expect(r.stdout + r.stderr).NotTo(Or(ContainSubstring(secret), ContainSubstring(encoded)))
	}
	return r
}

func (t *helmTeam) runAsCI(ctx context.Context, values, script string) {
	GinkgoHelper()
	r := t.tryAsCI(ctx, values, script)
	Expect(r.code).To(BeZero(), r.stdout+r.stderr)
}

// release expects the job to pass.
func (t *helmTeam) release(ctx context.Context, values string, flags ...string) {
	GinkgoHelper()
	t.runAsCI(ctx, values, t.job(flags...))
}

// expectStop expects a script to fail without a write to the cluster, and returns its errors.
func (t *helmTeam) expectStop(ctx context.Context, values, script string) string {
	GinkgoHelper()
	start := suite.Mark(env)
	r := t.tryAsCI(ctx, values, script)
	writes, err := env.Audit().Since(start, cluster.ByUser(t.ci.user), cluster.Writes(), cluster.Except(cluster.Event.DryRun))
	Expect(err).NotTo(HaveOccurred())
	Expect(writes).To(BeEmpty(), "a stopped job should change nothing")
	Expect(r.code).NotTo(BeZero(), "the job should stop")
	return oneLine(r.stderr)
}

// pods waits until no pod is terminating, and returns the images of the service web and the names of all other pods.
func (*helmTeam) pods(ctx context.Context) (imagesOfWeb, others []string) {
	GinkgoHelper()
	pods := &corev1.PodList{}
	Eventually(ctx, func(g Gomega) {
		g.Expect(env.Client.List(ctx, pods, client.InNamespace(namespace))).To(Succeed())
		g.Expect(pods.Items).To(HaveEach(HaveField("DeletionTimestamp", BeNil())))
	}).Should(Succeed())
	for _, pod := range pods.Items {
		if pod.Labels["app"] == "web" {
			imagesOfWeb = append(imagesOfWeb, pod.Spec.Containers[0].Image)
		} else {
			others = append(others, pod.Name+" "+string(pod.UID))
		}
	}
	return imagesOfWeb, others
}

// expectWeb waits until the service web has a number of pods, which all have a tag.
func (t *helmTeam) expectWeb(ctx context.Context, count int, tag string) {
	GinkgoHelper()
	Eventually(ctx, func(g Gomega) {
		images, _ := t.pods(ctx)
		g.Expect(images).To(HaveLen(count))
		g.Expect(images).NotTo(ContainElement(Not(Equal(teamImage + tag))))
	}).Should(Succeed())
}

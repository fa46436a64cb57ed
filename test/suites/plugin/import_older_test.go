package plugin

import (
	"context"
	"fmt"
	"path/filepath"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/harness"
)

// withCompanions is a Deployment with the operator's default selector, pod labels and container name, a Service of another name, an
// autoscaler and a disruption budget.
const withCompanions = `
{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {app: web, owner: application-operator}}, template: {
  metadata: {labels: {app: web, owner: application-operator, app.kubernetes.io/name: web, app.kubernetes.io/instance: web, app.kubernetes.io/managed-by: application-operator}},
  spec: {containers: [{name: app, image: "a:1", ports: [{name: app, containerPort: 80}]}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: front}, spec: {selector: {app: web}, ports: [{port: 80}]}}
---
{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web},
  spec: {maxReplicas: 4, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}}
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web},
  spec: {maxUnavailable: 1, selector: {matchLabels: {app: web, owner: application-operator}}}}
`

// withNamedPort needs spec.portName and spec.servicePort, or else spec.expose without spec.port.
const withNamedPort = `
{apiVersion: apps/v1, kind: Deployment, metadata: {name: api}, spec: {selector: {matchLabels: {app: api, owner: application-operator}}, template: {
  metadata: {labels: {app: api, owner: application-operator, app.kubernetes.io/name: api, app.kubernetes.io/instance: api, app.kubernetes.io/managed-by: application-operator}},
  spec: {containers: [{name: app, image: "a:1", ports: [{name: http, containerPort: 8080}]}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: api}, spec: {selector: {app: api, owner: application-operator}, ports: [{name: http, port: 80, targetPort: http}]}}
`

// switchToRelease points env and namespace, for the rest of the spec, at a new cluster that has the CRD of a recorded
// release and no operator.
func switchToRelease(ctx context.Context, release string) {
	GinkgoHelper()
	older, err := harness.Start(ctx, harness.Options{Shipped: true, Manifests: filepath.Join("..", "upgrade", "testdata", release, "install.yaml")})
	Expect(err).NotTo(HaveOccurred())
	suiteEnv, suiteNamespace := env, namespace
	DeferCleanup(func() {
		env, namespace = suiteEnv, suiteNamespace
		Expect(older.Stop()).To(Succeed())
	})
	env = older
	namespace, err = env.CreateNamespace(ctx)
	Expect(err).NotTo(HaveOccurred())
	Eventually(ctx, func(ctx context.Context) int {
		return kubectl(ctx, "", "get", "--raw=/openapi/v3/apis/application.mycompany.io/v1alpha1").code
	}).Should(BeZero())
}

var _ = DescribeTable("An import uses only the fields that the cluster's CRD has", func(ctx SpecContext, release string, hasNames bool) {
	switchToRelease(ctx, release)
	file := writeFile(withCompanions)
	mustKubectl(ctx, "apply", "--filename="+file, "--filename="+writeFile(withNamedPort))
	leftOut := func(object string) OmegaMatcher { return ContainSubstring(object + " is not part of the Application") }

	for _, args := range [][]string{
		{"web"}, {"web", "--dry-run=none"}, {"deployment/web", "service/front"}, {"--all"}, {"--filename=" + file, "--dry-run=server"},
	} {
		By(fmt.Sprint("importing ", args))
		imported := succeeds(ctx, append([]string{"import"}, args...)...)
		Expect(imported).To(And(leftOut("Service front"), leftOut("HorizontalPodAutoscaler web"), leftOut("PodDisruptionBudget web")))
		Expect(imported).To(And(ContainSubstring("spec.serviceName"), ContainSubstring("spec.autoscaling"),
			ContainSubstring("spec.disruptionBudget")))
		mustKubectl(ctx, "apply", "--dry-run=server", "--validate=strict", "--filename="+writeFile(imported))
	}

	By("using the plugin's own CRD for a file without a dry run")
	Expect(succeeds(ctx, "import", "--filename="+file)).To(And(ContainSubstring("serviceName: front"), ContainSubstring("autoscaling:")))

	By("adopting only the objects that the Application has")
	adopted := succeeds(ctx, "import", "--all", "--adopt", "--yes", "--timeout=0s")
	spec := theApplication(ctx).Spec
	Expect(spec.Expose).To(BeEmpty())
	Expect(spec.Replicas).To(BeNil(), "the autoscaler keeps the count")
	Expect(kubectl(ctx, "", "get", "service/front", "hpa/web", "pdb/web", "--output=yaml", "--namespace="+namespace)).To(
		WithTransform(func(r result) string { return r.stdout }, And(ContainSubstring("name: front"), Not(ContainSubstring("/adopt")))))

	mustKubectl(ctx, "create", "deployment", "plain", "--image=a:1")
	plain := plugin(ctx, "import", "plain")
	if hasNames {
		Expect(adopted).To(ContainSubstring("portName: http"))
		Expect(plain.code).To(BeZero(), plain.stderr)
		return
	}
	By("moving a named port to spec.deployment, and rejecting a Deployment that the older CRD cannot express")
	Expect(adopted).To(And(Not(ContainSubstring("portName:")), ContainSubstring("name: http"), leftOut("Service api")))
	Expect(plain.code).To(Equal(1))
	Expect(plain.stdout).To(BeEmpty())
	Expect(plain.stderr).To(And(ContainSubstring("spec.containerName"), ContainSubstring("spec.selector"), ContainSubstring("upgrade the operator")))
},
	Entry("with the CRD of v0.1.0-alpha.2", "v0.1.0-alpha.2", true),
	Entry("with the CRD of v0.1.0-alpha.1", "v0.1.0-alpha.1", false),
)

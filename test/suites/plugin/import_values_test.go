package plugin

import (
	"context"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admission/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

var _ = It("After an import, the clients keep their ports through a failing release of other ports", withControllers, func(ctx SpecContext) {
	kubectlInNamespace(ctx, `---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}},
  spec: {containers: [{name: app, image: 'a:1', ports: [{name: http, containerPort: 8080}, {name: grpc, containerPort: 9000}]}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web},
  ports: [{name: http, port: 8080, targetPort: http}, {name: grpc, port: 9000, targetPort: grpc}]}}`, "apply", "--filename=-")
	file := succeeds(ctx, "import", "web", "--adopt", "--yes")
	awaitRollout(ctx)

	release := strings.NewReplacer("image: a:1", "image: "+unpullableImage, " port: 8080", " port: 8081", " port: 9000", " port: 9001")
	kubectlInNamespace(ctx, release.Replace(file), "apply", "--filename=-")
	Eventually(ctx, containerPort).Should(BeEquivalentTo(8081))
	Eventually(ctx, synced).Should(BeEquivalentTo("True"))
	Expect(portsOf(ctx)).To(Equal("grpc 9000 TCP, http 8080 TCP"))
	Eventually(ctx, readyEndpoints).ShouldNot(BeEmpty())
})

// placePods registers a webhook that sets a priority class, an entry of nodeSelector and a toleration, as the manifest of the spec
// below does. It also sets a runtime class and a second entry, which that manifest lacks.
func placePods(ctx context.Context) {
	GinkgoHelper()
	webhook, err := env.ServeMutating(ctx, namespace, func(request *admissionv1.AdmissionRequest) *admissionv1.AdmissionResponse {
		if request.Kind.Kind != "Deployment" || request.SubResource != "" {
			return &admissionv1.AdmissionResponse{Allowed: true}
		}
		const patch = `[
{"op": "add", "path": "/spec/template/spec/priorityClassName", "value": "high"},
{"op": "add", "path": "/spec/template/spec/runtimeClassName", "value": "sandbox"},
{"op": "add", "path": "/spec/template/spec/nodeSelector", "value": {"pool": "shop", "zone": "a"}},
{"op": "add", "path": "/spec/template/spec/tolerations", "value": [{"key": "shop", "operator": "Exists"}]}]`
		return &admissionv1.AdmissionResponse{Allowed: true, PatchType: new(admissionv1.PatchTypeJSONPatch), Patch: []byte(patch)}
	})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(webhook.Close)
	Eventually(ctx, func(ctx context.Context) string {
		return kubectlInNamespace(ctx, "", "create", "deployment", "probe", "--image=a:1", "--dry-run=server", "--output=yaml")
	}).Should(ContainSubstring("sandbox"))
}

var _ = It("An import keeps the fields of a manifest that a policy sets too, and omits the policy's own values", func(ctx SpecContext) {
	const original = `---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}},
  spec: {priorityClassName: high, nodeSelector: {pool: shop}, tolerations: [{key: shop, operator: Exists}], dnsPolicy: ClusterFirst,
    containers: [{name: app, image: 'a:1'}]}}}}`
	expectValuesOfManifest := func(nodeSelector v1alpha1.NodeSelector, args ...string) {
		GinkgoHelper()
		file := succeeds(ctx, args...)
		Expect(file).To(ContainSubstring("priorityClassName: high"))
		Expect(file).NotTo(Or(ContainSubstring("sandbox"), ContainSubstring("dnsPolicy")))
		app := &v1alpha1.Application{}
		Expect(yaml.Unmarshal([]byte(file), app)).To(Succeed())
		Expect(app.Spec.NodeSelector).To(Equal(nodeSelector))
		Expect(app.Spec.Tolerations).To(ConsistOf(corev1.Toleration{Key: "shop", Operator: corev1.TolerationOpExists}))
	}
	placePods(ctx)

	By("importing the file")
	expectValuesOfManifest(v1alpha1.NodeSelector{"pool": "shop"}, "import", "--filename="+writeFile(original), "--dry-run=server")

	By("importing the applied Deployment, with whose whole nodeSelector the manifest's entry would conflict")
	kubectlInNamespace(ctx, original, "apply", "--filename=-")
	expectValuesOfManifest(nil, "import", "web")

	By("importing a saved copy of that Deployment")
	saved := kubectlInNamespace(ctx, "", "get", "deployment/web", "--output=yaml")
	expectValuesOfManifest(nil, "import", "--filename="+writeFile(saved), "--dry-run=server")

	By("adopting that Deployment, and releasing another image")
	file := succeeds(ctx, "import", "web", "--adopt", "--yes")
	kubectlInNamespace(ctx, strings.Replace(file, "image: a:1", "image: a:2", 1), "apply", "--filename=-")
	Eventually(ctx, theContainer).Should(HaveField("Image", "a:2"))
	Expect(theDeployment(ctx).Spec.Template.Spec.NodeSelector).To(Equal(map[string]string{"pool": "shop", "zone": "a"}))
})

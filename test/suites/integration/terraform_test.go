package integration

import (
	"os"
	"path/filepath"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/terraform"
)

// specSchema returns the schema of an Application's spec from the installed CRD, where Terraform's provider reads it.
func specSchema(ctx SpecContext) map[string]any {
	GinkgoHelper()
	definition := &unstructured.Unstructured{}
	definition.SetGroupVersionKind(schema.GroupVersionKind{Group: "apiextensions.k8s.io", Version: "v1", Kind: "CustomResourceDefinition"})
	Expect(env.Client.Get(ctx, client.ObjectKey{Name: "applications.application.mycompany.io"}, definition)).To(Succeed())
	versions, _, err := unstructured.NestedSlice(definition.Object, "spec", "versions")
	Expect(err).NotTo(HaveOccurred())
	spec, found, err := unstructured.NestedMap(versions[0].(map[string]any), "schema", "openAPIV3Schema", "properties", "spec")
	Expect(err).NotTo(HaveOccurred())
	Expect(found).To(BeTrue())
	return spec
}

// parseApplication decodes a manifest as Kubernetes clients do, so that integers become int64 rather than float64.
func parseApplication(manifest []byte) *unstructured.Unstructured {
	GinkgoHelper()
	raw, err := yaml.YAMLToJSON(manifest)
	Expect(err).NotTo(HaveOccurred())
	object := &unstructured.Unstructured{}
	Expect(object.UnmarshalJSON(raw)).To(Succeed())
	return object
}

var _ = Describe("Terraform's kubernetes_manifest resource", func() {
	It("can plan the Applications that were converted from well-known workloads", func(ctx SpecContext) {
		spec := specSchema(ctx)
		files, err := filepath.Glob("../../../cmd/kubectl-application/internal/model/migrate/conversion/testdata/*.yaml")
		Expect(err).NotTo(HaveOccurred())
		planned := 0
		for _, file := range files {
			manifest, err := os.ReadFile(file)
			Expect(err).NotTo(HaveOccurred())
			if app := parseApplication(manifest); app.GetKind() == v1alpha1.Kind {
				Expect(terraform.Plan(spec, app.Object["spec"])).To(Succeed(), file)
				planned++
			}
		}
		Expect(planned).To(BeNumerically(">=", 20))
		Expect(terraform.Plan(spec, map[string]any{"image": "a", "imagee": "b"})).To(MatchError(".imagee: unsupported attribute"))
	})

	It("finds the planned values after an apply, provided that each port states its protocol", func(ctx SpecContext) {
		schema := specSchema(ctx)
		for _, c := range []struct {
			protocol string
			outcome  OmegaMatcher
		}{
			{"protocol: TCP, ", Succeed()},
			{"", MatchError(ContainSubstring("protocol:TCP"))}, // a limit that deploy/docs/adopt-terraform.md documents
		} {
			manifest := manifest(`{image: "registry.example/web:1", port: 8080, expose: ClusterIP, resources: {limits: {cpu: 1, memory: 1Gi}}, deployment: {metadata: {labels: {team: a}},
				spec: {minReadySeconds: 5, template: {spec: {nodeSelector: {disk: fast}, containers: [{name: exporter, image: "registry.example/exporter:1", ports: [{` + c.protocol + `containerPort: 9102}]}]}}}}}`)
			planned := parseApplication([]byte(manifest)).Object["spec"]
			Expect(terraform.Plan(schema, planned)).To(Succeed())
			Expect(env.ApplyYAML(ctx, "Terraform", namespace, manifest, client.ForceOwnership)).To(Succeed())
			live := &unstructured.Unstructured{}
			live.SetGroupVersionKind(v1alpha1.SchemeGroupVersion.WithKind(v1alpha1.Kind))
			Expect(env.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: web}, live)).To(Succeed())
			Expect(terraform.Applied(schema, planned, live.Object["spec"])).To(c.outcome)
		}
		eventuallySynced(ctx)
	})
})

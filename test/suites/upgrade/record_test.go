package upgrade

import (
	"context"
	"maps"
	"os"
	"path/filepath"
	"slices"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/harness"
)

// `make record-release` sets these variables.
const (
	envRelease  = "RECORD_RELEASE"
	envSource   = "RECORD_SOURCE"
	envOperator = "RECORD_OPERATOR"
)

var _ = Describe("Recording a released version for the upgrade tests", func() {
	It("stores its manifests, its chart values and the objects that its operator wrote", func(ctx SpecContext) {
		r, deploy := release(os.Getenv(envRelease)), filepath.Join(os.Getenv(envSource), "deploy")
		if r == "" {
			Skip("runs only when " + envRelease + " names a release")
		}
		start(ctx, harness.Options{Controllers: true, Binary: os.Getenv(envOperator), Manifests: r.recordManifests(ctx, deploy)})
		Expect(env.StartOperator(ctx)).To(Succeed())
		if r != firstRelease { // the first release had no chart
			values, err := os.ReadFile(filepath.Join(deploy, "chart", "values.yaml"))
			Expect(err).NotTo(HaveOccurred())
			Expect(os.WriteFile(r.values(), values, 0o644)).To(Succeed())
		}

		By("applying the samples client-side, and the scenarios server-side")
		createNamespace(ctx, scenarioNamespace)
		_, err := env.Kubectl(ctx, "apply", "--kustomize", filepath.Join(deploy, "samples"))
		Expect(err).NotTo(HaveOccurred())
		fields, err := filepath.Glob(filepath.Join(deploy, "samples", "fields", "*.yaml"))
		Expect(err).NotTo(HaveOccurred())
		for _, sample := range fields {
			_, err := env.Kubectl(ctx, "apply", "--filename", sample)
			Expect(err).NotTo(HaveOccurred())
		}
		all := scenarios()
		maps.DeleteFunc(all, func(_ string, s scenario) bool { return slices.Contains(s.NotIn, r) })
		for name, s := range all {
			Expect(applyScenario(ctx, name, s.Spec)).To(Succeed(), name)
		}
		eventuallySettled(ctx)

		By("applying the edit and the kubectl commands of each scenario")
		for name, s := range all {
			Expect(applyScenario(ctx, name, s.lastSpec())).To(Succeed(), name)
			runKubectl(ctx, s.Kubectl)
		}
		eventuallySettled(ctx)

		var lines []byte
		for _, kind := range storedKinds {
			for _, object := range listStored(ctx, kind) {
				lines = append(append(lines, encode(object.Object)...), '\n')
			}
		}
		Expect(os.WriteFile(r.objects(), lines, 0o644)).To(Succeed())
	})
})

// recordManifests stores the default installation of a release, and returns the name of the file.
func (r release) recordManifests(ctx context.Context, deploy string) string {
	GinkgoHelper()
	Expect(os.MkdirAll(filepath.Dir(r.manifests()), 0o755)).To(Succeed())
	Expect(os.WriteFile(r.manifests(), kustomize(ctx, filepath.Join(deploy, "default")), 0o644)).To(Succeed())
	return r.manifests()
}

// listStored returns the Applications, or their children of one kind, exactly as the API server stores them.
func listStored(ctx context.Context, kind schema.GroupVersionKind) []unstructured.Unstructured {
	GinkgoHelper()
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(kind)
	var options []client.ListOption
	if kind.Kind != v1alpha1.Kind {
		options = append(options, client.MatchingLabels{v1alpha1.LabelOwner: v1alpha1.LabelOwnerValue})
	}
	Expect(env.Client.List(ctx, list, options...)).To(Succeed())
	return list.Items
}

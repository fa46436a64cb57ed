package plugin

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// copyingDiff is a program for KUBECTL_EXTERNAL_DIFF that keeps the predicted objects in the directory of the program.
const copyingDiff = "#!/bin/sh\ncp -R \"$2\" \"$(dirname \"$0\")/predicted/\"\nexit 1\n"

// diffHistory is a random series of specs and of edits by other managers.
type diffHistory struct {
	random *rand.Rand
	// program is the path of copyingDiff.
	program string
}

func (h *diffHistory) oneOf(choices ...string) string { return choices[h.random.IntN(len(choices))] }

func (h *diffHistory) spec() string {
	return "selector: {matchLabels: {a: b}}, " +
		h.oneOf("image: 'a:1'", "image: 'a:2'", "image: 'a:3'") +
		h.oneOf("", ", replicas: 0", ", replicas: 2", ", autoscaling: {minReplicas: 4, maxReplicas: 8}", ", autoscaling: {maxReplicas: 3}") +
		h.oneOf("", ", env: [{name: MODE, value: calm}]", ", env: [{name: OLD, value: '2'}]") +
		h.oneOf("", ", port: 8080, expose: ClusterIP", ", port: 8080, servicePort: 80, expose: ClusterIP, disruptionBudget: {}") +
		h.oneOf("", "", ", deployment: {spec: {strategy: {type: Recreate}}}") +
		h.oneOf("", ", conflictPolicy: Yield")
}

// createDeployment creates a Deployment by POST, as an older operator or a person would.
func (h *diffHistory) createDeployment(ctx context.Context, manager, metadata string) {
	GinkgoHelper()
	Expect(env.CreateYAML(ctx, manager, namespace, `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, `+metadata+`},
 spec: {replicas: 3, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}},
  spec: {containers: [{name: app, image: 'a:1', env: [{name: OLD, value: '1'}]}]}}}}`)).To(Succeed())
}

// interfere may edit the Deployment as another manager.
func (h *diffHistory) interfere(ctx context.Context) {
	GinkgoHelper()
	switch h.random.IntN(6) {
	case 0:
		edit(ctx, "kubectl-set", theDeployment(ctx), "{spec: {template: {spec: {containers: [{name: app, image: 'a:hot'}]}}}}")
	case 1:
		scale(ctx, "kubectl", 5)
	case 2:
		scale(ctx, "kube-controller-manager", 6) // as an autoscaler does
	}
}

// release compares the prediction of diff for a spec with the children after the operator has applied that spec. If
// paused is set, the prediction is made for the paused spec, and must hold once it is resumed.
func (h *diffHistory) release(ctx context.Context, spec string, paused bool) {
	GinkgoHelper()
	By(fmt.Sprintf("releasing {%s}, paused: %t", spec, paused))
	folder := filepath.Join(filepath.Dir(h.program), "predicted")
	Expect(os.RemoveAll(folder)).To(Succeed())
	Expect(os.Mkdir(folder, 0o700)).To(Succeed())
	expected := childSpecs(ctx)
	r := pluginWithInput(ctx, manifest(fmt.Sprintf("{%s, paused: %t}", spec, paused)), "diff", "--filename=-", "--field-manager=author")
	if !strings.Contains(r.stderr, "a conflict would block the file") {
		Expect(r.code).To(BeElementOf(0, 1), r.stderr)
	}
	for line := range strings.Lines(r.stdout) {
		if reference, isDeleted := strings.CutSuffix(line, "/web in namespace "+namespace+" would be deleted\n"); isDeleted {
			delete(expected, strings.TrimPrefix(reference, "# "))
		}
	}
	Expect(filepath.WalkDir(folder, func(path string, entry os.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := os.ReadFile(path)
		if object := (&unstructured.Unstructured{}); err == nil && len(content) > 0 {
			err = yaml.Unmarshal(content, object)
			expected[strings.ToLower(object.GetKind())] = comparableSpec(object)
		}
		return err
	})).To(Succeed())

	applySpec(ctx, "{"+spec+", paused: false}")
	Eventually(ctx, func(g Gomega, ctx context.Context) {
		app := theApplication(ctx)
		g.Expect(synced(ctx)).NotTo(Equal(metav1.ConditionUnknown))
		g.Expect(childSpecs(ctx)).To(BeComparableTo(expected), r.stdout)
		if strings.Contains(r.stdout, "conflict: ") {
			g.Expect(app.Status.Conflicts).NotTo(BeEmpty(), r.stdout)
		}
		for _, conflict := range app.Status.Conflicts {
			g.Expect(r.stdout).To(ContainSubstring(conflict.Field))
		}
	}).Should(Succeed())
}

// childSpecs returns the spec of each existing child as YAML, by its kind in lower case.
func childSpecs(ctx context.Context) map[string]string {
	GinkgoHelper()
	specs := map[string]string{}
	for kind, version := range map[string]string{
		"Deployment": "apps/v1", "Service": "v1", "HorizontalPodAutoscaler": "autoscaling/v2", "PodDisruptionBudget": "policy/v1",
	} {
		object := &unstructured.Unstructured{}
		object.SetAPIVersion(version)
		object.SetKind(kind)
		err := env.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: "web"}, object)
		if Expect(client.IgnoreNotFound(err)).To(Succeed()); err == nil {
			specs[strings.ToLower(kind)] = comparableSpec(object)
		}
	}
	return specs
}

// comparableSpec returns the spec of a child without the addresses that the API server allocates.
func comparableSpec(object *unstructured.Unstructured) string {
	GinkgoHelper()
	unstructured.RemoveNestedField(object.Object, "spec", "clusterIP")
	unstructured.RemoveNestedField(object.Object, "spec", "clusterIPs")
	spec, err := yaml.Marshal(object.Object["spec"])
	Expect(err).NotTo(HaveOccurred())
	return string(spec)
}

var _ = DescribeTable("In a random series of releases, diff -f predicts the children that the operator writes",
	func(ctx SpecContext, seed uint64) {
		h := &diffHistory{random: rand.New(rand.NewPCG(seed, 0)), program: filepath.Join(GinkgoT().TempDir(), "diff")}
		Expect(os.WriteFile(h.program, []byte(copyingDiff), 0o700)).To(Succeed())
		GinkgoT().Setenv("KUBECTL_EXTERNAL_DIFF", h.program)
		pause := func(spec string) {
			applySpec(ctx, "{"+spec+", paused: true}")
			Eventually(ctx, synced).ShouldNot(Equal(metav1.ConditionUnknown))
		}

		spec := h.spec()
		switch seed % 4 {
		case 0:
			By("creating an Application with an autoscaler")
			spec = "selector: {matchLabels: {a: b}}, image: 'a:1', autoscaling: {minReplicas: 4, maxReplicas: 8}"
		case 1:
			By("adopting a Deployment")
			h.createDeployment(ctx, "kubectl-create", "annotations: {"+v1alpha1.AnnotationAdopt+": web}")
		case 2:
			By("releasing a new image to the Deployment of an older operator")
			pause(spec)
			h.createDeployment(ctx, v1alpha1.FieldManager, fmt.Sprintf(
				"ownerReferences: [{apiVersion: %s, kind: Application, name: web, uid: %s, controller: true, blockOwnerDeletion: true}]",
				v1alpha1.SchemeGroupVersion, theApplication(ctx).UID))
			spec = strings.Replace(h.spec(), "'a:1'", "'a:2'", 1)
		case 3:
			By("resuming an Application that has no children yet")
			pause(spec)
		}
		h.release(ctx, spec, false)
		for range 5 {
			pause(spec)
			h.interfere(ctx)
			spec = h.spec()
			h.release(ctx, spec, h.random.IntN(3) == 0)
		}
	},
	seedEntries("DIFF_SEEDS", "1-4", "1"),
)

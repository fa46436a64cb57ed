package upgrade

import (
	"context"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/harness"
)

// latestRelease is the release that the upgrade page goes back to.
const latestRelease release = "571a6ade"

// newerFields has a value for each field of the spec that latestRelease lacks. Some are false or zero, because the
// upgrade page's command must find those as well.
const newerFields = `
serviceAccountName: default
automountServiceAccountToken: false
imagePullSecrets: [{name: registry}]
podLabels: {team: shop}
podAnnotations: {team: shop}
podSecurityContext: {runAsNonRoot: true}
securityContext: {allowPrivilegeEscalation: false}
lifecycle: {preStop: {sleep: {seconds: 5}}}
volumes: [{name: data, emptyDir: {}}]
volumeMounts: [{name: data, mountPath: /data}]
initContainers: [{name: first, image: "registry.example/first:1"}]
nodeSelector: {kubernetes.io/os: linux}
tolerations: [{key: pool, operator: Exists}]
affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, labelSelector: {matchLabels: {a: b}}}]}}
topologySpreadConstraints: [{topologyKey: zone, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway}]
terminationGracePeriodSeconds: 0
minReadySeconds: 1
`

var _ = Describe("A downgrade to an operator that ignores newer fields", func() {
	It("restarts no pod and loses no value if it follows the upgrade page", func(ctx SpecContext) {
		start(ctx, harness.Options{Controllers: true})
		t := newTerminal(ctx, nil)
		pause, resume := documentedCommands("Going back to an older release"), documentedCommands("Resuming after a downgrade")
		olderCRD := crdIn(latestRelease.manifests())
		currentCRD := crdIn(filepath.Join(repository, "deploy", "crd", v1alpha1.GroupName+"_"+v1alpha1.Resource+".yaml"))

		By("creating an Application for each newer field")
		var values specFields
		Expect(yaml.Unmarshal([]byte(newerFields), &values)).To(Succeed())
		Expect(slices.Collect(maps.Keys(values))).To(ConsistOf(slices.DeleteFunc(specFieldsOf(currentCRD), func(field string) bool {
			return slices.Contains(specFieldsOf(olderCRD), field)
		})), "add each new field of the spec to newerFields, and to the command on the upgrade page")
		specs := map[string]specFields{}
		for field, value := range values {
			specs[strings.ToLower(field)] = specFields{field: value}
		}
		specs["volumemounts"]["deployment"] = []byte(`{"spec": {"template": {"spec": {"volumes": ` + string(values["volumes"]) + `}}}}`)
		affected := slices.Collect(maps.Keys(specs))
		specs["unaffected"] = specFields{}
		specs["already-paused"] = specFields{"volumes": values["volumes"]}
		applyManifestsOfUsers := func() {
			for name, spec := range specs {
				Expect(env.ApplyYAML(ctx, "gitops", t.namespace, applicationOf(t.namespace, name, spec.withImage("registry.example/web:1")))).To(Succeed())
			}
		}
		applyManifestsOfUsers()
		Expect(env.StartOperator(ctx)).To(Succeed())
		eventuallyAll(ctx, "every Application should be ready", (*workload).isReady)
		t.expect(ctx, command{script: `kubectl patch appl/already-paused --type=merge --patch='{"spec": {"paused": true}}'`})
		before := snapshot(ctx)

		By("pausing the affected Applications")
		t.expect(ctx, command{script: pause})
		Expect(pausedApplications(ctx)).To(ConsistOf(append(affected, "already-paused")))

		By("running the older operator, which replaces the pods of an Application that was not paused")
		Expect(env.ApplyYAML(ctx, "gitops", t.namespace, applicationOf(t.namespace, "forgotten", specs["volumes"].withImage("registry.example/web:1")))).To(Succeed())
		forgotten := client.ObjectKey{Namespace: t.namespace, Name: "forgotten"}
		Eventually(snapshot).WithContext(ctx).Should(HaveKeyWithValue(forgotten, Satisfy((*workload).isReady)))
		Expect(env.StopOperator()).To(Succeed())
		older := os.Getenv(envOlderOperator)
		if older != "" {
			env.UseBinary(older)
		} else {
			// Under the older CRD, the current operator reads the same specs as the older one. This is also the worst case for the
			// stored values, which each write of the status then erases.
			useCRD(ctx, t.namespace, olderCRD)
		}
		Expect(env.StartOperator(ctx)).To(Succeed())
		eventuallyAll(ctx, "the older operator should ignore the newer fields", func(w *workload) bool {
			if w.app.Name == forgotten.Name {
				return len(w.deployment.Spec.Template.Spec.Volumes) == 0
			}
			return !w.app.Spec.Paused || w.condition(v1alpha1.ConditionSynced).Status == metav1.ConditionFalse
		})
		expectSamePods(ctx, before)

		By("trying to resume too early")
		t.expect(ctx, command{script: resume + "true"})
		Expect(pausedApplications(ctx)).To(HaveLen(len(affected) + 1))

		By("upgrading again")
		Expect(env.StopOperator()).To(Succeed())
		if older == "" {
			useCRD(ctx, t.namespace, currentCRD)
			Expect(read(ctx, t.namespace, "volumes")).To(HaveField("Spec.Volumes", BeEmpty()), "the older CRD should have erased the value")
			t.expect(ctx, command{script: "grep -q emptyDir applications.yaml"})
			applyManifestsOfUsers()
		}
		Expect(env.UseReleaseBuild(ctx, true)).To(Succeed())
		Expect(env.StartOperator(ctx)).To(Succeed())
		eventuallyAll(ctx, "every Application should match its children", func(w *workload) bool {
			return w.condition(v1alpha1.ConditionSynced).Status == metav1.ConditionTrue
		})

		By("resuming")
		t.expect(ctx, command{script: resume})
		Expect(pausedApplications(ctx)).To(ConsistOf("already-paused"))
		eventuallyAll(ctx, "every resumed Application should be ready", func(w *workload) bool { return w.app.Spec.Paused || w.isReady() })
		expectSamePods(ctx, before)
		after := snapshot(ctx)
		for key, was := range before {
			Expect(after[key].app.Spec).To(Equal(was.app.Spec), key.Name)
			Expect(after[key].app.Labels).To(BeEmpty(), key.Name)
		}
	})
})

// documentedCommands returns the first shell block of a section of the upgrade page.
func documentedCommands(title string) string {
	GinkgoHelper()
	page, err := os.ReadFile(filepath.Join(repository, "deploy", "docs", "upgrade.md"))
	Expect(err).NotTo(HaveOccurred())
	match := regexp.MustCompile("(?s)# " + title + "\n.*?```sh\n(.*?)```").FindSubmatch(page)
	Expect(match).NotTo(BeNil(), title)
	return string(match[1])
}

// crdIn returns the CRD among the manifests of a file.
func crdIn(file string) *apiextensionsv1.CustomResourceDefinition {
	GinkgoHelper()
	content, err := os.ReadFile(file)
	Expect(err).NotTo(HaveOccurred())
	documents := strings.Split(string(content), "\n---\n")
	i := slices.IndexFunc(documents, func(document string) bool { return strings.Contains(document, "\nkind: CustomResourceDefinition\n") })
	Expect(i).NotTo(Equal(-1), file)
	crd := &apiextensionsv1.CustomResourceDefinition{}
	Expect(yaml.Unmarshal([]byte(documents[i]), crd)).To(Succeed())
	return crd
}

func specFieldsOf(crd *apiextensionsv1.CustomResourceDefinition) []string {
	return slices.Collect(maps.Keys(crd.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"].Properties))
}

// useCRD installs the schema of a CRD, and waits until the API server validates requests with it.
func useCRD(ctx context.Context, namespace string, crd *apiextensionsv1.CustomResourceDefinition) {
	GinkgoHelper()
	changeVersions(ctx, func([]apiextensionsv1.CustomResourceDefinitionVersion) []apiextensionsv1.CustomResourceDefinitionVersion {
		return crd.Spec.Versions
	})
	probe := applicationOf(namespace, "probe", specFields{"minReadySeconds": encode(1)}.withImage("registry.example/web:1"))
	Eventually(func(ctx context.Context) bool {
		return env.ApplyYAML(ctx, "gitops", namespace, probe, client.DryRunAll) == nil
	}).WithContext(ctx).Should(Equal(slices.Contains(specFieldsOf(crd), "minReadySeconds")))
}

// pausedApplications returns the names of the paused Applications.
func pausedApplications(ctx context.Context) (names []string) {
	GinkgoHelper()
	for key, w := range snapshot(ctx) {
		if w.app.Spec.Paused {
			names = append(names, key.Name)
		}
	}
	return names
}

// expectSamePods checks that the spec of no Deployment has been written since a snapshot, and that the same pods run.
func expectSamePods(ctx context.Context, before map[client.ObjectKey]*workload) {
	GinkgoHelper()
	after := snapshot(ctx)
	for key, was := range before {
		Expect(after[key].deployment.Generation).To(Equal(was.deployment.Generation), key.Name)
		Expect(after[key].pods).To(Equal(was.pods), key.Name)
	}
}

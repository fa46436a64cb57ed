package plugin

import (
	"context"
	"fmt"
	"slices"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// gatedFile is an Application's manifest. Each part is the content of a YAML map.
type gatedFile struct{ labels, annotations, spec string }

// String renders an absent part as null, as a template does.
func (f gatedFile) String() string {
	orNull := func(entries string) string {
		if entries == "" {
			return "null"
		}
		return "{" + entries + "}"
	}
	return fmt.Sprintf("---\n{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: web, labels: %s, annotations: %s}, "+
		"spec: {image: 'a:1', resources: {requests: {cpu: '0.5'}}, args: null, %s}}", orNull(f.labels), orNull(f.annotations), f.spec)
}

// gatedTool applies files with the flags of kubectl that imitate a tool, and adds that tool's marks.
type gatedTool struct {
	flags               []string
	labels, annotations string
}

func (t gatedTool) deploy(ctx context.Context, file gatedFile) {
	GinkgoHelper()
	file.labels, file.annotations = t.labels+file.labels, t.annotations+file.annotations
	applyAs(ctx, t.flags, file.String())
	Eventually(ctx, synced).ShouldNot(Equal(metav1.ConditionUnknown))
}

func gate(ctx context.Context, file gatedFile, flags ...string) result {
	GinkgoHelper()
	return pluginWithInput(ctx, file.String(), slices.Concat([]string{"diff", "--filename=-"}, flags)...)
}

// expectOwnChanges expects the one line that names the fields.
func expectOwnChanges(r result, fields string) {
	GinkgoHelper()
	Expect(r.code).To(Equal(1), "%s\n%s", fields, r.stderr)
	Expect(r.stdout).To(MatchRegexp(`^# Application %s/web would change its own fields \Q(%s)\E, assuming .*\n$`, namespace, fields))
}

var _ = Describe("A pipeline that applies a file only if diff exits with 1", func() {
	const (
		wave         = "argocd.argoproj.io/sync-wave"
		argoTracking = "argocd.argoproj.io/tracking-id: 'shop:application.mycompany.io/Application:shop/web', argocd.argoproj.io/installation-id: a, "
		helmRelease  = "meta.helm.sh/release-name: shop, meta.helm.sh/release-namespace: shop, "
	)
	serverSide := func(manager string) []string { return []string{"--server-side", "--field-manager=" + manager} }

	DescribeTable("skips an unchanged file, and applies a change of the Application alone, under", func(ctx SpecContext, tool gatedTool) {
		file := gatedFile{annotations: "kustomize.toolkit.fluxcd.io/prune: disabled", spec: "deletionPolicy: Orphan"}
		tool.deploy(ctx, file)
		Eventually(ctx, theApplication).Should(HaveField("Finalizers", HaveLen(1)))
		kubectlInNamespace(ctx, "", "annotate", "appl/web", "note=foreign")
		kubectlInNamespace(ctx, "", "scale", "appl/web", "--replicas=3")
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		Expect(gate(ctx, file)).To(Equal(result{}))

		file = gatedFile{spec: "deletionPolicy: Delete"}
		expectOwnChanges(gate(ctx, file), ".metadata.annotations.kustomize.toolkit.fluxcd.io/prune, .spec.deletionPolicy")
		tool.deploy(ctx, file)
		Expect(gate(ctx, file)).To(Equal(result{}))
	},
		Entry("client-side kubectl", gatedTool{}),
		Entry("server-side kubectl", gatedTool{flags: []string{"--server-side"}}),
		Entry("Helm", gatedTool{flags: serverSide("helm"), labels: "app.kubernetes.io/managed-by: Helm, ", annotations: helmRelease}),
		Entry("Helm's manager without a release", gatedTool{flags: serverSide("helm")}),
		Entry("Flux", gatedTool{flags: serverSide("kustomize-controller"), labels: "kustomize.toolkit.fluxcd.io/name: a, kustomize.toolkit.fluxcd.io/namespace: b, "}),
		Entry("a HelmRelease", gatedTool{
			flags: serverSide("helm-controller"), annotations: helmRelease,
			labels: "app.kubernetes.io/managed-by: Helm, helm.toolkit.fluxcd.io/name: a, helm.toolkit.fluxcd.io/namespace: b, ",
		}),
		Entry("client-side Argo CD with its label", gatedTool{flags: []string{"--field-manager=argocd-controller"}, labels: "app.kubernetes.io/instance: shop, "}),
		Entry("Flux with commonMetadata", gatedTool{
			flags: serverSide("kustomize-controller"), labels: "kustomize.toolkit.fluxcd.io/name: a, team: shop, ", annotations: "example.com/owner: shop, ",
		}),
		Entry("Argo CD with a tracking label of its own", gatedTool{flags: serverSide("argocd-controller"), labels: "example.com/argo: shop, "}),
		Entry("server-side Argo CD with its label and annotations", gatedTool{
			flags: serverSide("argocd-controller"), labels: "app.kubernetes.io/instance: shop, ", annotations: argoTracking,
		}),
	)

	It("applies each kind of change that reaches no child", func(ctx SpecContext) {
		gatedTool{}.deploy(ctx, gatedFile{})
		for _, step := range []struct {
			file   gatedFile
			fields string
		}{
			{gatedFile{annotations: wave + ": '1'"}, ".metadata.annotations." + wave},
			{gatedFile{annotations: wave + ": '2'", labels: "team: a"}, ".metadata.annotations." + wave + ", .metadata.labels.team"},
			{gatedFile{spec: "conflictPolicy: Yield"}, ".metadata.annotations." + wave + ", .metadata.labels.team, .spec.conflictPolicy"},
			{gatedFile{spec: "hotfixPolicy: Share, paused: true"}, ".spec.conflictPolicy, .spec.hotfixPolicy, .spec.paused"},
			{gatedFile{spec: "containerName: app"}, ".spec.containerName, .spec.hotfixPolicy, .spec.paused"},
		} {
			expectOwnChanges(gate(ctx, step.file), step.fields)
			gatedTool{}.deploy(ctx, step.file)
			Expect(gate(ctx, step.file).code).To(BeZero(), step.fields)
		}
	})

	It("skips an unchanged client-side file whose count is null beside an autoscaler", func(ctx SpecContext) {
		file := gatedFile{spec: "replicas: null"}
		gatedTool{}.deploy(ctx, file)
		kubectlInNamespace(ctx, "", "label", "appl/web", "note=foreign")
		kubectlInNamespace(ctx, "", "scale", "appl/web", "--replicas=3")
		gatedTool{}.deploy(ctx, file)
		Expect(theApplication(ctx).Spec.Replicas).To(HaveValue(BeEquivalentTo(3)), "kubectl should keep the count")
		Expect(gate(ctx, file)).To(Equal(result{}))
	})

	It("skips an unchanged file before a switch to server-side, and after Helm has taken over from kubectl", func(ctx SpecContext) {
		gatedTool{}.deploy(ctx, gatedFile{labels: "team: a"})
		Expect(gate(ctx, gatedFile{labels: "team: a"}, "--server-side")).To(Equal(result{}))

		// Unlike kubectl, Helm leaves the fields of a client-side apply alone.
		Expect(env.ApplyYAML(ctx, "helm", namespace, gatedFile{}.String())).To(Succeed())
		Expect(gate(ctx, gatedFile{}, "--field-manager=helm")).To(Equal(result{}))
	})

	It("applies the removal of fields from a release that Helm upgrades client-side", func(ctx SpecContext) {
		h := copyChart(ctx, sampleChart)
		const before = "applicationName: web, application: {image: 'a:1', deletionPolicy: Orphan, replicas: null}"
		const after = "applicationName: web, application: {image: 'a:1', replicas: null}"
		const diff = "helm template" + helmArguments + " | kubectl application diff -n shop -f -"
		upgrade := "helm upgrade --install" + helmArguments + " --server-side=false"
		h.run(ctx, before, upgrade)
		kubectlInNamespace(ctx, "", "scale", "appl/web", "--replicas=3")
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		Expect(h.try(ctx, before, diff)).To(Equal(result{}))

		expectOwnChanges(h.try(ctx, after, diff), ".spec.deletionPolicy")
		expectOwnChanges(h.try(ctx, after, diff+" --field-manager=helm --server-side=false"), ".spec.deletionPolicy")
		h.run(ctx, after, upgrade)
		Expect(h.try(ctx, after, diff)).To(Equal(result{}))
	})

	It("sees a policy beside a release, and no field that the diff of a child shows", func(ctx SpecContext) {
		gatedTool{}.deploy(ctx, gatedFile{})
		Expect(gate(ctx, gatedFile{spec: "replicas: 2"}).stdout).To(HavePrefix("# Application " + namespace + "/web, assuming"))
		Expect(gate(ctx, gatedFile{spec: "replicas: 2, deletionPolicy: Orphan"}).stdout).To(
			HavePrefix("# Application " + namespace + "/web would change its own fields (.spec.deletionPolicy), assuming"))
	})
})

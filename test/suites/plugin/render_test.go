package plugin

import (
	"regexp"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/test/support/suite"
)

var _ = Describe("The render command", suite.Core, func() {
	It("prints the objects that the operator applies, so applying them under its manager name changes nothing", func(ctx SpecContext) {
		givenSynced(ctx, strings.Replace(ourSpec, "}]}", "}], port: 80, expose: ClusterIP}", 1))
		// Compare only the generation and the operator's entry with its time, because controllers may write other
		// fields meanwhile.
		claim := func(object client.Object) []any {
			owned := slices.DeleteFunc(entries(object), func(e managedfields.Entry) bool { return e.Manager != operator })
			Expect(owned).To(HaveLen(1))
			return []any{object.GetGeneration(), owned[0].Time, owned[0].Fields.String()}
		}
		before := [][]any{claim(theDeployment(ctx)), claim(theService(ctx))}
		live := kubectl(ctx, "", "get", "applications.application.mycompany.io", "web", "--output=yaml", "--namespace="+namespace).stdout
		rendered := pluginWithInput(ctx, live, "render", "--filename=-")
		Expect(rendered.code).To(BeZero(), rendered.stderr)
		applied := kubectl(ctx, rendered.stdout, "apply", "--server-side", "--field-manager=application-operator", "--filename=-")
		Expect(applied.code).To(BeZero(), applied.stderr)
		Expect([][]any{claim(theDeployment(ctx)), claim(theService(ctx))}).To(Equal(before))
	})

	It("prints valid manifests without access to a cluster", func(ctx SpecContext) {
		rendered := kubectl(ctx, manifest("{image: 'registry.example/web:1', port: 80, expose: NodePort}"),
			"application", "render", "--filename=-", "--kubeconfig=/dev/null")
		Expect(rendered.code).To(BeZero(), rendered.stderr)
		Expect(rendered.stdout).NotTo(ContainSubstring("\n  ownerReferences:"))
		applied := kubectl(ctx, rendered.stdout, "apply", "--server-side", "--field-manager=application-operator", "--dry-run=server", "--filename=-")
		Expect(applied.code).To(BeZero(), applied.stderr)
		Expect(applied.stdout).To(ContainSubstring("deployment.apps/web serverside-applied (server dry run)\nservice/web serverside-applied (server dry run)\n"))
	})
})

var _ = Describe("The render command", func() {
	It("rejects a container without an image in the words of the operator", func(ctx SpecContext) {
		const spec = `{image: "a:1", deployment: {spec: {template: {spec: {containers: [{name: ap, stdin: true}]}}}}}`
		rendered := pluginWithInput(ctx, manifest(spec), "render", "--filename=-")
		Expect(rendered.code).To(Equal(1))
		message := regexp.MustCompile(`Container ap .*`).FindString(rendered.stderr)
		Expect(message).NotTo(BeEmpty(), rendered.stderr)

		applySpec(ctx, spec)
		Eventually(ctx, func(g Gomega) {
			g.Expect(meta.FindStatusCondition(theApplication(ctx).Status.Conditions, v1alpha1.ConditionSynced)).To(And(Not(BeNil()),
				HaveField("Reason", v1alpha1.ReasonInvalid), HaveField("Message", ContainSubstring(message))))
		}).Should(Succeed())
	})
})

var _ = DescribeTable("render and the status both name the spec's field for", func(ctx SpecContext, fields, name string) {
	spec := "{image: a:1, port: 80, expose: ClusterIP, " + fields + "}"
	r := pluginWithInput(ctx, manifest(spec), "render", "--filename=-")
	givenHandled(ctx, spec)
	if name == "" {
		Expect(r.code).To(BeZero(), r.stderr)
		Expect(synced(ctx)).To(BeEquivalentTo("True"))
		return
	}
	Expect(r.code).To(Equal(1))
	Expect(r.stdout).To(BeEmpty())
	Expect(r.stderr).To(ContainSubstring(": " + name + ": Invalid value"))
	Expect(theApplication(ctx).Status.Message).To(MatchRegexp(`The API server rejects \w+ web: ` + name + ": Invalid value"))
},
	Entry("the value of a pod label", "podLabels: {version: 1.2.0+ab12}", "spec.podLabels"),
	Entry("a pod label beside valid ones in spec.deployment",
		"podLabels: {version: 1+a}, deployment: {spec: {template: {metadata: {labels: {a: b}}}}}", "spec.podLabels"),
	Entry("a pod label in spec.deployment beside valid short ones",
		"podLabels: {a: b}, deployment: {spec: {template: {metadata: {labels: {version: 1+a}}}}}", "spec.deployment.spec.template.metadata.labels"),
	Entry("the key of a pod annotation", "podAnnotations: {a/b/c: d}", "spec.podAnnotations"),
	Entry("a label of all children", "labels: {team: a b}", "spec.labels"),
	Entry("a label of the Service", "labels: {a: b}, serviceLabels: {team: a b}", "spec.serviceLabels"),
	Entry("the key of an annotation of the Service", "serviceAnnotations: {a b: c}", "spec.serviceAnnotations"),
	Entry("a node selector", "nodeSelector: {pool: a b}", "spec.nodeSelector"),
	Entry("no unusual but valid value", "podLabels: {example.com/a: ''}, podAnnotations: {Example.com/A: 1.2+a b}", ""),
)

var _ = DescribeTable("render and the status name the short field for a Helm chart's", func(ctx SpecContext, mistake, shortField string) {
	spec := "{image: a:1, port: 8080, expose: ClusterIP, " + mistake + "}"
	hint := ContainSubstring("did you mean " + shortField + "?")
	Expect(pluginWithInput(ctx, manifest(spec), "render", "--filename=-").stderr).To(hint)
	givenHandled(ctx, spec)
	Expect(theApplication(ctx).Status.Message).To(hint)
},
	Entry("type of the Service", "service: {type: NodePort}", "spec.expose"),
	Entry("port of the Service", "service: {port: 80}", "spec.servicePort"),
)

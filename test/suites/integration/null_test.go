package integration

import (
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
)

// nullSpec is a spec whose optional fields are all null, as a Helm template renders them from missing values.
var nullSpec = func() string {
	lines := []string{"image: registry.example/web:1", "conflictPolicy:", "hotfixPolicy:", "deletionPolicy:", "paused:", "deployment:", "service:"}
	for _, field := range desired.ShortFields(&v1alpha1.Application{}) {
		if field.Name != "image" && field.Name != "replicas" { // a server-side apply rejects null replicas
			lines = append(lines, field.Name+":")
		}
	}
	return strings.Join(lines, "\n  ")
}()

var _ = Describe("A null in the spec", func() {
	const inner = `image: registry.example/web:1
  port: 80
  env: [{name: A, value: }, {name: B, value: b, valueFrom: }]
  resources: {limits: {cpu: , memory: 1Gi}, requests: }
  livenessProbe: {exec: , httpGet: {port: 80, path: , scheme: , httpHeaders: }, periodSeconds: }
  deployment: {metadata: , spec: {strategy: , template: {metadata: {annotations: {a: }}, spec: {containers: [{name: app, ports: , securityContext: }]}}}}`
	DescribeTable("is treated as an absent field, as in built-in kinds, when written by",
		func(ctx SpecContext, spec string, args ...string) {
			kubectl(ctx, append(args, "--filename="+writeFile(specManifest(spec)))...)
			eventuallySynced(ctx)
			Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers).To(ConsistOf(HaveField("Image", "registry.example/web:1")))
			Expect(ownedLeaves(ctx, ".spec.replicas")).To(BeEmpty())

			By("setting some of the fields, then setting them to null again")
			kubectl(ctx, "apply", "--server-side", "--force-conflicts", "--filename="+writeFile(specManifest("image: registry.example/web:1\n  port: 80\n  expose: ClusterIP\n  env: [{name: A, value: a}]")))
			eventuallySynced(ctx)
			kubectl(ctx, "apply", "--server-side", "--filename="+writeFile(specManifest(strings.TrimSuffix(spec, "replicas:"))))
			eventuallySynced(ctx)
			Eventually(ctx, deployment).Should(HaveField("Spec.Template.Spec.Containers",
				ConsistOf(HaveField("Env", Not(ContainElement(HaveField("Value", "a")))))))
		},
		Entry("a server-side apply", nullSpec, "apply", "--server-side"),
		Entry("a client-side apply", nullSpec, "apply"),
		Entry("kubectl create", nullSpec, "create"),
		Entry("kubectl create, with null replicas", nullSpec+"\n  replicas:", "create"),
		Entry("a client-side apply, with null replicas", nullSpec+"\n  replicas:", "apply"),
		Entry("a server-side apply, with nulls in nested fields", inner, "apply", "--server-side"),
		Entry("a client-side apply, with nulls in nested fields", inner, "apply"),
	)

	It("is rejected for replicas in a server-side apply, because of the scale subresource", func(ctx SpecContext) {
		_, err := env.Kubectl(ctx, "apply", "--namespace="+namespace, "--server-side", "--filename="+writeFile(specManifest("image: a\n  replicas:")))
		Expect(err).To(MatchError(ContainSubstring(".spec.replicas")),
			"if the API server now accepts null replicas, remove this test")
	})
})

var _ = Describe("A resource quantity in the spec", func() {
	It("may be an integer, a fraction or a number with an exponent, as in a Deployment", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, resources: {requests: {cpu: 0.5, memory: 1e9}, limits: {cpu: 1.5, memory: 2000000000}}}")
		Expect(podSpec(ctx).Containers[0].Resources.Requests.Cpu().String()).To(Equal("500m"))
		Expect(podSpec(ctx).Containers[0].Resources.Requests.Memory().Value()).To(BeEquivalentTo(1e9))
		Expect(podSpec(ctx).Containers[0].Resources.Limits.Cpu().String()).To(Equal("1500m"))
		expectQuietRestart(ctx)
	})

	It("is rejected when it is neither a number nor a quantity string", func(ctx SpecContext) {
		for _, quantity := range []string{"true", "half", "{a: b}", "[1]", "[]", "{}", "''"} {
			Expect(env.ApplyYAML(ctx, author, namespace, manifest("{image: a, resources: {limits: {cpu: "+quantity+"}}}"))).
				To(MatchError(ContainSubstring("spec.resources.limits.cpu")), quantity)
		}
		for _, limits := range []string{"true", "half", "3", "[a]", "[]", "''", "0", "-1"} {
			Expect(env.ApplyYAML(ctx, author, namespace, manifest("{image: a, resources: {limits: "+limits+"}}"))).
				To(MatchError(ContainSubstring("spec.resources.limits")), limits)
		}
	})
})

var _ = Describe("An Application that has not been reconciled yet", func() {
	It("has observedGeneration -1, so that kstatus, Helm and Flux see it as in progress", func(ctx SpecContext) {
		whileOperatorIsDown(ctx, func() {
			write(ctx, "{image: registry.example/web:1}")
			Expect(mustGet(ctx, application).Status).To(Equal(v1alpha1.ApplicationStatus{ObservedGeneration: -1}))
		})
		eventuallySynced(ctx)
	})
})

package integration

import (
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// blanks is a spec as a template renders it from nothing.
const blanks = `image: registry.example/web:1
  imagePullPolicy:
  command:
  args:
  env:
  envFrom:
  resources:
  livenessProbe:
  readinessProbe:
  startupProbe:
  port:
  expose:
  conflictPolicy:
  deletionPolicy:
  paused:
  deployment:
  service:`

func specManifest(spec string) string {
	return fmt.Sprintf("apiVersion: application.mycompany.io/v1alpha1\nkind: Application\nmetadata:\n  name: %s\nspec:\n  %s\n", web, spec)
}

var _ = Describe("R12: null in a spec is as if absent, as in the API server's own kinds", func() {
	const inner = `image: registry.example/web:1
  port: 80
  env: [{name: A, value: }, {name: B, value: b, valueFrom: }]
  resources: {limits: {cpu: , memory: 1Gi}, requests: }
  livenessProbe: {exec: , httpGet: {port: 80, path: , scheme: , httpHeaders: }, periodSeconds: }
  deployment: {metadata: , spec: {strategy: , template: {metadata: {annotations: {a: }}, spec: {containers: [{name: app, ports: , securityContext: }]}}}}`
	DescribeTable("by server-side apply, by client-side apply, and by a plain create",
		func(ctx SpecContext, spec string, args ...string) {
			kubectl(ctx, append(args, "--filename="+writeFile(specManifest(spec)))...)
			eventuallySynced(ctx)
			Expect(the(ctx, deployment).Spec.Template.Spec.Containers).To(ConsistOf(HaveField("Image", "registry.example/web:1")))
			Expect(leaves(ctx, ".spec.replicas")).To(BeEmpty())

			By("filling some, and emptying them again")
			kubectl(ctx, "apply", "--server-side", "--force-conflicts", "--filename="+writeFile(specManifest("image: registry.example/web:1\n  port: 80\n  expose: ClusterIP\n  env: [{name: A, value: a}]")))
			eventuallySynced(ctx)
			kubectl(ctx, "apply", "--server-side", "--filename="+writeFile(specManifest(strings.TrimSuffix(spec, "replicas:"))))
			eventuallySynced(ctx)
			Eventually(ctx, deployment).Should(HaveField("Spec.Template.Spec.Containers", ConsistOf(HaveField("Env", Not(ContainElement(HaveField("Value", "a")))))))
		},
		Entry("server-side", blanks, "apply", "--server-side"),
		Entry("client-side", blanks, "apply"),
		Entry("create", blanks, "create"),
		Entry("create, with no count either", blanks+"\n  replicas:", "create"),
		Entry("client-side, with no count either", blanks+"\n  replicas:", "apply"),
		Entry("server-side, inside of fields", inner, "apply", "--server-side"),
		Entry("client-side, inside of fields", inner, "apply"),
	)

	It("but for the count in a server-side apply, which the scale subresource does not allow", func(ctx SpecContext) {
		_, err := env.Kubectl(ctx, "apply", "--namespace="+namespace, "--server-side", "--filename="+writeFile(specManifest("image: a\n  replicas:")))
		Expect(err).To(MatchError(ContainSubstring(".spec.replicas")), "the API server has mended it: this can go, and a sentence in apis/README.md")
	})
})

var _ = Describe("R13: a quantity may be a number", func() {
	It("of any kind, as in a Deployment", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, resources: {requests: {cpu: 0.5, memory: 1e9}, limits: {cpu: 1.5, memory: 2000000000}}}")
		Expect(podSpec(ctx).Containers[0].Resources.Requests.Cpu().String()).To(Equal("500m"))
		Expect(podSpec(ctx).Containers[0].Resources.Requests.Memory().Value()).To(BeEquivalentTo(1e9))
		Expect(podSpec(ctx).Containers[0].Resources.Limits.Cpu().String()).To(Equal("1500m"))
		expectRest(ctx)
	})

	It("but nothing else", func(ctx SpecContext) {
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

var _ = Describe("R17: an Application that no operator has seen yet", func() {
	It("is in progress for kstatus, and so for Helm and Flux", func(ctx SpecContext) {
		whileOperatorIsDown(ctx, func() {
			write(ctx, "{image: registry.example/web:1}")
			Expect(the(ctx, application).Status).To(Equal(v1alpha1.ApplicationStatus{ObservedGeneration: -1}))
		})
		eventuallySynced(ctx)
	})
})

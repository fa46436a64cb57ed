package integration

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// freezeServices adds a policy that denies each write of a Service, until lift is called.
func freezeServices(ctx context.Context) (lift func()) {
	GinkgoHelper()
	policy := addPolicyFor(ctx, corev1.Resource("services"), "Validating", `
  validations: [{expression: "false", message: "Services are frozen"}]`)
	tryUpdate := func() error { return env.Client.Update(ctx, mustGet(ctx, service), client.DryRunAll) }
	Eventually(tryUpdate).Should(MatchError(ContainSubstring("Services are frozen")))
	return func() {
		kubectl(ctx, "delete", "validatingadmissionpolicybinding", policy)
		Eventually(tryUpdate).Should(Succeed())
	}
}

var _ = Describe("While a policy delays the patch that drops claims", func() {
	exposed := func(fields string) string { return "{" + absorb + "port: 8080, expose: ClusterIP, " + fields + "}" }
	pinTargetPort := func(ctx context.Context) { applyService(ctx, "mesh", "spec: {ports: [{port: 8080, targetPort: web}]}") }
	expectPods := func(ctx context.Context, image, portName string) {
		GinkgoHelper()
		catchUp()
		container := podSpec(ctx).Containers[0]
		Expect(container.Image).To(Equal(image))
		Expect(container.Ports).To(ConsistOf(HaveField("Name", portName)))
	}

	// endServiceHotfix copies a hotfix of the Service's annotation into the spec, after a policy has frozen the Service.
	endServiceHotfix := func(ctx context.Context, fields string) (lift func()) {
		GinkgoHelper()
		given(ctx, exposed(fields+"image: 'a:1', portName: web, serviceAnnotations: {note: first}"))
		pinTargetPort(ctx)
		kubectl(ctx, "annotate", "service/web", "note=fix", "--overwrite")
		lift = freezeServices(ctx)
		given(ctx, exposed(fields+"image: 'a:1', portName: web, serviceAnnotations: {note: fix}"))
		return lift
	}

	It("on the Deployment, a release waits only if the Service cannot follow it", func(ctx SpecContext) {
		given(ctx, exposed("image: 'a:0', portName: web"))
		pinTargetPort(ctx)
		kubectl(ctx, "set", "image", "deployment/web", "app=a:1")
		addPodLabel(ctx)
		given(ctx, exposed("image: 'a:1', portName: web"))

		write(ctx, exposed("image: 'a:2', portName: http"))
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonFieldConflict))
		expectPods(ctx, "a:1", "web")

		given(ctx, exposed("image: 'a:2', portName: web"))
		expectPods(ctx, "a:2", "web")
	})

	It("on the Service, a release waits only if the Service cannot follow it", func(ctx SpecContext) {
		const yield = "conflictPolicy: Yield, "
		lift := endServiceHotfix(ctx, yield)

		write(ctx, exposed(yield+"image: 'a:2', portName: http, serviceAnnotations: {note: second}"))
		Eventually(ctx, application).Should(beForbidden("Service", "Services are frozen"))
		lift()
		Eventually(ctx, service).Should(HaveField("Annotations", HaveKeyWithValue("note", "second")))
		expectPods(ctx, "a:1", "web")

		given(ctx, exposed(yield+"image: 'a:2', portName: web, serviceAnnotations: {note: second}"))
		expectPods(ctx, "a:2", "web")
	})

	It("on the Service, only a valid spec releases its image", func(ctx SpecContext) {
		const release = "image: 'a:2', portName: web, serviceAnnotations: {note: second}"
		lift := endServiceHotfix(ctx, "")

		write(ctx, exposed(release+", service: {spec: {sessionAffinity: Wrong}}"))
		Eventually(ctx, application).Should(HaveField("Status.ObservedGeneration", mustGet(ctx, application).Generation))
		expectPods(ctx, "a:1", "web")
		Expect(mustGet(ctx, application)).To(
			haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonInvalid, ContainSubstring("sessionAffinity")))

		write(ctx, exposed(release))
		Eventually(ctx, liveImage).Should(Equal("a:2"))
		lift()
		eventuallySynced(ctx)
		Expect(mustGet(ctx, service).Annotations).To(HaveKeyWithValue("note", "second"))
	})
})

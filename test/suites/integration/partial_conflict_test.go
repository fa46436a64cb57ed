package integration

import (
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

var _ = Describe("A field of spec.deployment or spec.service that another manager owns with another value", func() {
	const (
		proxyImage = `.spec.template.spec.containers[name="proxy"].image`
		affinity   = ".spec.sessionAffinity"
		spec       = `{image: "registry.example/web:1", port: 8080, expose: ClusterIP, conflictPolicy: %,
			deployment: {spec: {minReadySeconds: 3, template: {spec: {containers: [{name: proxy, image: "registry.example/proxy:ours"}]}}}},
			service: {spec: {sessionAffinity: ClientIP}}}`
	)
	under := func(policy string) string { return strings.Replace(spec, "%", policy, 1) }
	causeConflicts := func(ctx SpecContext) {
		edit(ctx, "kubectl-edit", deploymentStub(),
			`{spec: {template: {spec: {containers: [{name: proxy, image: "registry.example/proxy:theirs"}]}}}}`)
		edit(ctx, "kubectl-patch", serviceStub(), "{spec: {sessionAffinity: None}}")
	}

	It("is left unchanged under Abort, and the message names the remedy for each child", func(ctx SpecContext) {
		given(ctx, under("Abort"))
		causeConflicts(ctx)
		Eventually(ctx, application).Should(And(
			haveConflicts(onDeployment(proxyImage, "kubectl-edit", byUpdate), onService(affinity, "kubectl-patch", byUpdate)),
			haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonFieldConflict,
				ContainSubstring(`"kubectl-edit" owns `+proxyImage),
				ContainSubstring("blocked: in Deployment web"),
				ContainSubstring(`"kubectl-patch" owns `+affinity),
				ContainSubstring("blocked: in Service web"))))
		before := mustGet(ctx, deployment)
		write(ctx, strings.Replace(under("Abort"), "minReadySeconds: 3", "minReadySeconds: 4", 1))
		Eventually(ctx, application).Should(haveConflicts(onDeployment(proxyImage, "kubectl-edit", byUpdate),
			onService(affinity, "kubectl-patch", byUpdate)))
		Expect(mustGet(ctx, deployment).Spec).To(Equal(before.Spec))

		By("setting one field to the live value and removing the other, as the message advises")
		given(ctx, strings.NewReplacer("proxy:ours", "proxy:theirs", "sessionAffinity: ClientIP", "").Replace(under("Abort")))
		Expect(ownedByOperator(mustGet(ctx, deployment))).To(ContainElement(proxyImage))
		Expect(ownedByOperator(mustGet(ctx, service))).NotTo(ContainElement(affinity))
		Expect(mustGet(ctx, service).Spec.SessionAffinity).To(BeEquivalentTo("None"))
	})

	It("is yielded under Yield while the other fields are applied, and is owned again once the values match", func(ctx SpecContext) {
		given(ctx, under("Yield"))
		deploymentFields, serviceFields := ownedByOperator(mustGet(ctx, deployment)), ownedByOperator(mustGet(ctx, service))
		causeConflicts(ctx)
		yielded := haveYielded(onDeployment(proxyImage, "kubectl-edit", byUpdate), onService(affinity, "kubectl-patch", byUpdate))
		Eventually(ctx, application).Should(yielded)
		write(ctx, strings.Replace(under("Yield"), "minReadySeconds: 3", "minReadySeconds: 4", 1))
		Eventually(ctx, application).Should(yielded)
		Expect(mustGet(ctx, deployment).Spec.MinReadySeconds).To(BeEquivalentTo(4))
		Expect(ownedByOperator(mustGet(ctx, deployment))).To(Equal(without(deploymentFields, proxyImage)))
		Expect(ownedByOperator(mustGet(ctx, service))).To(Equal(without(serviceFields, affinity)))
		expectQuietRestart(ctx)

		edit(ctx, "kubectl-edit", deploymentStub(), `{spec: {template: {spec: {containers: [{name: proxy, image: "registry.example/proxy:ours"}]}}}}`)
		edit(ctx, "kubectl-patch", serviceStub(), "{spec: {sessionAffinity: ClientIP}}")
		eventuallySynced(ctx)
		Expect(ownedByOperator(mustGet(ctx, deployment))).To(Equal(deploymentFields))
		Expect(ownedByOperator(mustGet(ctx, service))).To(Equal(serviceFields))
		expectNoFailures()
	})
})

package integration

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/suite"
)

var _ = Describe("When spec.expose is removed from an Application, the operator", suite.Core, func() {
	const (
		exposed   = "{image: registry.example/web:1, port: 8080, expose: ClusterIP}"
		unexposed = "{image: registry.example/web:1, port: 8080}"
	)

	It("deletes the Service with UID and resourceVersion preconditions", func(ctx SpecContext) {
		given(ctx, exposed)
		before := mustGet(ctx, service)
		mark := auditMark()

		By("removing spec.expose")
		given(ctx, unexposed)
		eventuallyGone(ctx, serviceStub())

		By("checking the delete request")
		deletes := writesSince(mark, cluster.WithVerb("delete"))
		Expect(deletes).To(HaveLen(1))
		Expect(deletes[0].RequestBody()).To(And(
			ContainSubstring(`"preconditions":{`),
			ContainSubstring(`"uid":"%s"`, before.UID),
			ContainSubstring(`"resourceVersion":"%s"`, before.ResourceVersion),
		))
		Expect(appliesTo("deployments", mark)).To(BeZero())
	})

	It("creates a new Service once spec.expose is set again", func(ctx SpecContext) {
		given(ctx, exposed)
		first := mustGet(ctx, service)
		given(ctx, unexposed)
		given(ctx, exposed)
		Expect(mustGet(ctx, service).UID).NotTo(Equal(first.UID))
	})

	It("deletes the Service even if the removal happened while the operator was down", func(ctx SpecContext) {
		given(ctx, exposed)

		By("removing spec.expose while the operator is down")
		whileOperatorIsDown(ctx, func() { write(ctx, unexposed) })
		eventuallySynced(ctx)
		eventuallyGone(ctx, serviceStub())
	})

	It("deletes the Service even if it is missing from the cache", func(ctx SpecContext) {
		given(ctx, exposed)

		By("pausing, and removing the label by which the operator's cache selects")
		write(ctx, "{image: registry.example/web:1, port: 8080, expose: ClusterIP, paused: true}")
		Eventually(ctx, application).Should(haveCondition("Synced", "True", "Paused"))
		edit(ctx, "somebody", serviceStub(), "{metadata: {labels: {owner: null}}}")
		Eventually(ctx, application).Should(haveCondition("Synced", "False", "Paused"))

		By("resuming without spec.expose")
		given(ctx, unexposed)
		eventuallyGone(ctx, serviceStub())
	})

	It("deletes the Service even if it is missing from the cache and the first attempt fails", func(ctx SpecContext) {
		given(ctx, exposed)
		var grant func()
		whileOperatorIsDown(ctx, func() {
			edit(ctx, "somebody", serviceStub(), "{metadata: {labels: {owner: null}}}")
			write(ctx, unexposed)
			grant = revoke(ctx, "delete", "", "services")
		})
		Eventually(ctx, application).Should(beForbidden("Service", `cannot delete resource "services"`))

		By("checking that the failure is still reported after the maximum back-off")
		Consistently(ctx, application).WithTimeout(maxBackoff + quietPeriod).Should(beForbidden("Service", `cannot delete resource "services"`))
		grant()
		eventuallySynced(ctx)
		eventuallyGone(ctx, serviceStub())
	})

	It("does not delete a Service of the same name that the Application does not own", func(ctx SpecContext) {
		By("creating a Service of the Application's name by hand")
		applyService(ctx, "somebody", "spec: {ports: [{port: 80}]}")
		before := snapshot(mustGet(ctx, service))

		By("applying an Application without spec.expose")
		given(ctx, unexposed)
		Consistently(ctx, service).Should(HaveField("ResourceVersion", before[1]))
	})
})

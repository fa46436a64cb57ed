package integration

import (
	"context"
	"fmt"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

var _ = Describe("A policy that denies a release", func() {
	const message = "Writing Deployment web is forbidden by ValidatingAdmissionPolicy '%s': at most three"
	var policy string

	BeforeEach(func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, replicas: 1}")
		policy = addPolicy(ctx, "Validating", `
  validations: [{expression: "object.spec.replicas <= 3", message: "at most three"}]`)
		eventuallyDryRun(ctx, MatchError(ContainSubstring("at most three")))
		write(ctx, "{image: registry.example/web:2, replicas: 4}")
		Eventually(ctx, application).Should(beForbidden("Deployment", "at most three"))
	})

	It("stalls the Application within seconds, also across a restart, until it is lifted", func(ctx SpecContext) {
		Eventually(ctx, application).WithTimeout(30 * time.Second).Should(
			haveCondition(v1alpha1.ConditionStalled, "True", v1alpha1.ReasonForbidden, Equal(fmt.Sprintf(message, policy))))

		By("restarting the operator")
		mark := auditMark()
		whileOperatorIsDown(ctx, func() {})
		Eventually(appliesTo).WithArguments("deployments", mark).Should(BeNumerically(">=", 2))
		Expect(appliesTo("applications/status", mark)).To(BeZero())

		kubectl(ctx, "delete", "validatingadmissionpolicybinding", policy)
		Eventually(ctx, application).Should(And(beSynced(), notBeStalled()))
		Expect(liveImage(ctx)).To(Equal("registry.example/web:2"))
	})

	It("never stalls the Application if it is lifted at once", func(ctx SpecContext) {
		kubectl(ctx, "delete", "validatingadmissionpolicybinding", policy)
		Eventually(ctx, func(ctx context.Context) *v1alpha1.Application {
			app := mustGet(ctx, application)
			Expect(app).To(notBeStalled())
			return app
		}).Should(beSynced())
	})
})

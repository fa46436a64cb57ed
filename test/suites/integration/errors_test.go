package integration

import (
	"net/http"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/types"
	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

var _ = Describe("A spec that the CRD accepts but that yields an invalid Deployment", func() {
	DescribeTable("is reported with the API server's message until it is corrected:",
		func(ctx SpecContext, invalid, text string) {
			By("applying the invalid spec")
			written := time.Now()
			write(ctx, "{image: registry.example/web:1, port: 8080, expose: ClusterIP, "+invalid+"}")
			Eventually(ctx, application).Should(beInvalid("Deployment", text))

			By("counting the attempts: the first, one per reconcile that the operator's own writes trigger, and the retries")
			waitForQuiet()
			Expect(appliesTo("deployments", begin)).To(BeNumerically("<=", 6+int(time.Since(written)/maxBackoff)))

			By("checking that the Service was created anyway")
			Expect(mustGet(ctx, service)).To(beControlledBy(mustGet(ctx, application)))

			By("correcting the spec")
			given(ctx, exposedSpec)
			Expect(mustGet(ctx, application).Status.Conditions).NotTo(ContainElement(HaveField("Type", v1alpha1.ConditionStalled)))
			Expect(mustGet(ctx, deployment)).To(beControlledBy(mustGet(ctx, application)))
		},
		Entry("an invalid variable name", `env: [{name: "A=B", value: c}]`, "environment variable name"),
		Entry("an invalid probe header", `livenessProbe: {httpGet: {port: 8080, httpHeaders: [{name: "not valid", value: a}]}}`, "httpHeaders"),
		Entry("an invalid ConfigMap name", "envFrom: [{configMapRef: {name: Not_Valid}}]", "envFrom[0].configMapRef.name"),
		Entry("an invalid resource name", `resources: {limits: {"not a resource": 1}}`, "not a resource"),
	)

	It("leaves the existing Deployment unchanged", func(ctx SpecContext) {
		given(ctx, exposedSpec)
		before := mustGet(ctx, deployment)

		write(ctx, `{image: registry.example/web:2, port: 8080, expose: ClusterIP, env: [{name: "A=B", value: c}]}`)
		Eventually(ctx, application).Should(beInvalid("Deployment", "environment variable name"))
		Expect(mustGet(ctx, application).Status.Phase).To(Equal(v1alpha1.PhaseFailed))
		Expect(snapshot(mustGet(ctx, deployment))).To(Equal(snapshot(before)))

		By("waiting for two retries, and checking that the rejected applies are the only writes")
		mark := auditMark()
		Eventually(func() int { return appliesTo("deployments", mark) }).Should(BeNumerically(">=", 2))
		Expect(writesSince(mark)).To(HaveEach(And(
			HaveField("Code()", http.StatusUnprocessableEntity), HaveField("Verb", "patch"), HaveField("ObjectRef.Resource", "deployments"))))

		given(ctx, "{image: registry.example/web:2, port: 8080, expose: ClusterIP}")
		Expect(mustGet(ctx, deployment).UID).To(Equal(before.UID))
	})

	It("is retried after an operator restart without a new status write", func(ctx SpecContext) {
		write(ctx, `{image: registry.example/web:1, env: [{name: "A=B", value: c}]}`)
		Eventually(ctx, application).Should(beInvalid("Deployment", "environment variable name"))
		status := snapshot(mustGet(ctx, application))

		whileOperatorIsDown(ctx, func() {})
		mark := auditMark()
		Eventually(func() int { return appliesTo("deployments", mark) }).Should(BeNumerically(">=", 2))
		Expect(codes(writesSince(mark))).To(HaveEach(http.StatusUnprocessableEntity))
		Expect(snapshot(mustGet(ctx, application))).To(Equal(status), "the status should not be rewritten")
	})
})

var _ = Describe("A namespace that is being deleted", func() {
	It("gets no Events, and the creation of a child is retried only at the maximum back-off", func(ctx SpecContext) {
		given(ctx, exposedSpec)

		By("deleting the namespace, which stays in Terminating, and then the Deployment")
		Expect(env.Client.Delete(ctx, &corev1.Namespace{Name: namespace})).To(Succeed())
		mark := auditMark()
		Expect(env.Client.Delete(ctx, deploymentStub())).To(Succeed())
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonTerminating))

		By("waiting for two retries, and checking that they are the only writes and a maximum back-off apart")
		reported := auditMark()
		Eventually(func() int { return appliesTo("deployments", reported) }).Should(BeNumerically(">=", 2))
		tries := writesSince(reported)
		for i, try := range tries {
			Expect(try.ObjectRef.Resource).To(Equal("deployments"), try.String())
			if i > 0 {
				// Jitter can shorten each delay by up to a fifth.
				earliest := tries[i-1].RequestReceivedTimestamp.Add(maxBackoff * 4 / 5)
				Expect(try.RequestReceivedTimestamp.Time).To(BeTemporally(">=", earliest), tries.String())
			}
		}
		Expect(eventWritesSince(mark)).To(BeZero())
	})
})

// beInvalid matches an Application whose child of the given kind the API server rejects with an error that contains
// text.
func beInvalid(kind, text string) types.GomegaMatcher {
	message := And(ContainSubstring("The API server rejects "+kind+" web"), ContainSubstring(text))
	return And(
		haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonInvalid, message),
		haveCondition(v1alpha1.ConditionReady, "False", v1alpha1.ReasonInvalid),
		haveCondition(v1alpha1.ConditionStalled, "True", v1alpha1.ReasonInvalid),
	)
}

package integration

import (
	"context"
	"encoding/pem"
	"net/http"
	"net/http/httptest"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
)

var _ = Describe("A validating webhook for Deployments", func() {
	It("has its denial reported as Forbidden until it admits the Deployment", func(ctx SpecContext) {
		webhook := serveWebhook(ctx)
		webhook.deny("not on a Friday", 0)
		write(ctx, exposedSpec)
		Eventually(ctx, application).Should(beForbidden("Deployment", "not on a Friday"))
		Expect(mustGet(ctx, service)).To(beControlledBy(mustGet(ctx, application)))

		By("denying with a different message, which must not cause a status write")
		before, mark := webhook.reviews(), auditMark()
		webhook.deny("not on a Saturday either", http.StatusUnprocessableEntity)
		Eventually(webhook.reviews).Should(BeNumerically(">", before+1))
		Expect(writesSince(mark, cluster.OnResource("applications/status"))).To(BeEmpty())
		Expect(mustGet(ctx, application)).To(beForbidden("Deployment", "not on a Friday"))

		By("admitting the Deployment")
		webhook.allow()
		eventuallySynced(ctx)
	})

	It("has its server error reported as ApplyFailed and retried until the webhook works", func(ctx SpecContext) {
		webhook := serveWebhook(ctx)
		webhook.breakDown()
		write(ctx, exposedSpec)
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonApplyFailed,
			ContainSubstring("failed calling webhook")))
		Expect(mustGet(ctx, application).Status.Conditions).NotTo(ContainElement(HaveField("Type", v1alpha1.ConditionStalled)),
			"a retried error should not stall the Application")
		Expect(mustGet(ctx, service)).To(beControlledBy(mustGet(ctx, application)))

		webhook.allow()
		eventuallySynced(ctx)
	})
})

// serveWebhook registers a webhook for the Deployments in the test namespace until the test ends. It initially denies
// all requests.
func serveWebhook(ctx context.Context) *webhook {
	GinkgoHelper()
	w := &webhook{}
	w.deny("still starting", 0)
	server := httptest.NewTLSServer(w)
	DeferCleanup(server.Close)
	configuration := &admissionregistrationv1.ValidatingWebhookConfiguration{
		Name: namespace,
		Webhooks: []admissionregistrationv1.ValidatingWebhook{{
			Name: "deployments.review.example",
			ClientConfig: admissionregistrationv1.WebhookClientConfig{
				URL:      new(server.URL),
				CABundle: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}),
			},
			Rules: []admissionregistrationv1.RuleWithOperations{{
				Operations: []admissionregistrationv1.OperationType{admissionregistrationv1.Create, admissionregistrationv1.Update},
				APIGroups:  []string{"apps"}, APIVersions: []string{"v1"}, Resources: []string{"deployments"},
			}},
			NamespaceSelector:       &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: namespace}},
			SideEffects:             new(admissionregistrationv1.SideEffectClassNone),
			AdmissionReviewVersions: []string{"v1"},
		}},
	}
	Expect(env.Client.Create(ctx, configuration)).To(Succeed())
	DeferCleanup(func(ctx SpecContext) { Expect(env.Client.Delete(ctx, configuration)).To(Succeed()) })
	eventuallyDryRun(ctx, MatchError(ContainSubstring("still starting")))
	return w
}

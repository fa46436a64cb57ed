package faults

import (
	"sync/atomic"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admission/v1"
)

var _ = Describe("A webhook that hangs in one namespace", func() {
	It("does not delay Applications in other namespaces", func(ctx SpecContext) {
		const applications = 40
		runWith(ctx)
		givenSynced(ctx, []string{"bystander"}, exposed)
		elsewhere := createNamespace(ctx)
		var reviews atomic.Int32
		release := make(chan struct{})
		webhook, err := env.ServeValidating(ctx, elsewhere, func(*admissionv1.AdmissionRequest) *admissionv1.AdmissionResponse {
			reviews.Add(1)
			<-release
			return &admissionv1.AdmissionResponse{Allowed: true}
		})
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(func(ctx SpecContext) {
			close(release)
			Expect(webhook.Close(ctx)).To(Succeed())
		})
		forEach(numbered(applications), func(name string) {
			Expect(env.ApplyYAML(ctx, author, elsewhere,
				"{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: "+name+"}, spec: {image: a}}")).To(Succeed())
		})
		Eventually(reviews.Load).ShouldNot(BeZero())

		By("editing an Application in another namespace")
		apply(ctx, "bystander", "{image: 'registry.example/web:2', port: 8080, expose: ClusterIP}")
		Eventually(ctx, unsettledProblems).Should(BeEmpty())
		Expect(reviews.Load()).To(BeNumerically("<", applications/2), "the edit must not queue behind the blocked Applications")
	})
})

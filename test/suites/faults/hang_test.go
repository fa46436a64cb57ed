package faults

import (
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admission/v1"

	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/faultproxy"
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

var _ = Describe("An operator that starts with a backlog on a slow API server", func() {
	It("applies edits first, also if the Applications use an optional kind", func(ctx SpecContext) {
		const withBudget = "{image: 'registry.example/web:%d', replicas: 3, port: 8080, expose: ClusterIP, disruptionBudget: {}}"
		names := numbered(16)
		runWith(ctx)
		givenSynced(ctx, names, fmt.Sprintf(withBudget, 1))
		Expect(env.StopOperator()).To(Succeed())
		forEach(names, func(name string) { apply(ctx, name, fmt.Sprintf(withBudget, 2)) })
		delayed := proxy.Add(faultproxy.Match{Resource: "applications/status"}, faultproxy.Slow(2200*time.Millisecond))
		started := now()
		start(ctx, "--max-concurrent-reconciles=1")
		Eventually(delayed.Hits).Should(BeNumerically(">=", 2))

		By("editing three Applications that are still waiting")
		isWritten := func(name string) bool { return len(requests(started, cluster.Named(name), childWrites)) > 0 }
		waiting := slices.DeleteFunc(names, isWritten)
		edited := waiting[len(waiting)-3:]
		forEach(edited, func(name string) { apply(ctx, name, fmt.Sprintf(withBudget, 3)) })
		mark := now()
		Eventually(func() []string { return edited }).Should(HaveEach(Satisfy(isWritten)))
		Expect(len(requests(mark, childWrites))).To(BeNumerically("<=", len(edited)+2), "the edits must not wait for the backlog")

		proxy.Remove(delayed)
		Eventually(ctx, unsettledProblems).Should(BeEmpty())
	})
})

package faults

import (
	"fmt"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
)

// observationPeriod is how long a spec counts requests. The back-off allows five attempts in that time.
const observationPeriod = 8 * time.Second

var _ = Describe("A child that the API server rejects as invalid", func() {
	It("is applied without an edit once another Service frees its node port", func(ctx SpecContext) {
		other := &corev1.Service{
			Namespace: namespace, Name: "other",
			Spec: corev1.ServiceSpec{
				Type:  corev1.ServiceTypeNodePort,
				Ports: []corev1.ServicePort{{Port: 80, NodePort: 30080}},
			},
		}
		Expect(env.Client.Create(ctx, other)).To(Succeed())
		apply(ctx, "web", "{image: 'registry.example/web:1', port: 8080, expose: NodePort, service: {spec: {ports: [{port: 8080, nodePort: 30080}]}}}")
		Eventually(ctx, syncedStates).Should(HaveExactElements("False/" + v1alpha1.ReasonInvalid))
		Consistently(ctx, syncedStates).WithTimeout(holdPeriod).Should(HaveExactElements(HavePrefix("False/")))

		Expect(env.Client.Delete(ctx, other)).To(Succeed())
		Eventually(ctx, unsettledProblems).Should(BeEmpty())
	})

	It("is reported once and retried only with back-off, although the order of the errors varies", func(ctx SpecContext) {
		runWith(ctx)
		var keys []string
		for _, letter := range "abcdefghij" {
			keys = append(keys, fmt.Sprintf("'bad key %c': x", letter))
		}
		mark := now()
		apply(ctx, "web", "{image: 'registry.example/web:1', deployment: {metadata: {annotations: {"+strings.Join(keys, ", ")+"}}}}")
		Eventually(ctx, syncedStates).Should(HaveExactElements("False/" + v1alpha1.ReasonInvalid))
		Consistently(func(g Gomega) {
			g.Expect(len(requests(mark, childWrites))).To(BeNumerically("<=", 7), "writes of the children")
			g.Expect(len(requests(mark, statusWrites))).To(BeNumerically("<=", 2), "writes of the status")
			g.Expect(len(requests(mark, cluster.OnResource("events")))).To(BeNumerically("<=", 2), "Events")
			g.Expect(len(requests(mark))).To(BeNumerically("<=", 25), "requests of all kinds")
		}).WithTimeout(observationPeriod).Should(Succeed())
		Expect(len(requests(mark, childWrites))).To(BeNumerically(">", 1), "the operator must retry")

		By("correcting the spec")
		apply(ctx, "web", exposed)
		Eventually(ctx, unsettledProblems).Should(BeEmpty())
	})
})

package faults

import (
	"context"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/faultproxy"
)

var _ = Describe("When etcd has no space left, the operator", func() {
	It("retries with back-off, and applies the edits once there is space", func(ctx SpecContext) {
		restartAfterSpec()
		names := numbered(5)
		givenSynced(ctx, names, exposed)
		Expect(env.LimitStore(ctx, 1<<20)).To(Succeed())
		DeferCleanup(func(ctx SpecContext) {
			if CurrentSpecReport().Failed() {
				Expect(env.LimitStore(ctx, 0)).To(Succeed())
			}
		})

		By("editing, and filling etcd before the operator can write")
		held := proxy.Add(faultproxy.Match{Verbs: []string{"apply"}, Namespace: namespace}, faultproxy.CutBefore())
		applyAll(ctx, names, newImage)
		Eventually(func() []string { return unaffected(names, held) }).Should(BeEmpty())
		Eventually(ctx, fill).Should(MatchError(ContainSubstring("space exceeded")))
		mark, begun := now(), time.Now()
		proxy.Clear()
		rejected := func(name string) int { return len(requests(mark, cluster.Named(name), cluster.WithCode(500))) }
		for _, name := range names {
			Eventually(rejected).WithArguments(name).ShouldNot(BeZero(), name)
		}
		Consistently(func(g Gomega) {
			g.Expect(countByKind(requests(mark))).To(HaveEach(BeNumerically("<=", len(names)*maxAttempts(begun))))
		}).WithTimeout(holdPeriod).Should(Succeed(), "the number of retries must be bounded")

		By("lifting etcd's size limit")
		Expect(env.LimitStore(ctx, 0)).To(Succeed())
		Eventually(ctx, unsettledProblems).Should(BeEmpty())
	})
})

// countByKind counts requests by verb and resource, because maxAttempts is the limit for one kind of request. Besides its
// applies of a child and of the status, the operator reads the child from the API server while its cache is stale.
func countByKind(events cluster.Events) map[string]int {
	counts := map[string]int{}
	for _, e := range events {
		counts[e.Verb+" "+e.ObjectRef.Resource]++
	}
	return counts
}

// fill stores a ConfigMap of half a megabyte in etcd.
func fill(ctx context.Context) error {
	return env.Client.Create(ctx, &corev1.ConfigMap{
		Namespace: namespace, GenerateName: "filler-", Data: map[string]string{"filler": strings.Repeat("x", 1<<19)},
	})
}

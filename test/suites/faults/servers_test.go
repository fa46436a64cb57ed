package faults

import (
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/cluster"
)

var _ = Describe("When the API server and etcd crash while all Applications are being edited, the operator", func() {
	It("loses no edit, and stops writing afterwards", func(ctx SpecContext) {
		restartAfterSpec()
		crashes := 2
		if long() {
			crashes = 50
		}
		names := numbered(applicationCount)
		givenSynced(ctx, names, exposed)
		for n := range crashes {
			applyAll(ctx, names, fmt.Sprintf("{image: 'registry.example/web:%d', port: %d, expose: ClusterIP}", n, 8080+n%2))
			if n%2 == 0 {
				Expect(env.StopAPIServer()).To(Succeed())
				Expect(env.StartAPIServer(ctx)).To(Succeed())
			} else {
				Expect(env.CrashStore(ctx)).To(Succeed())
			}
		}
		Eventually(ctx, unsettledProblems).Should(BeEmpty())
		catchUp(ctx)
		mark := now()
		// Ignore Events, because client-go resends a lost Event ten seconds later.
		sent := func() cluster.Events {
			return requests(mark, cluster.Writes(), cluster.Except(cluster.OnResource("events")))
		}
		Consistently(sent).WithTimeout(2*maxBackoff).Should(BeEmpty(), "the operator must not write at rest")
	})
})

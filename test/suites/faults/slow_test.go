package faults

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/faultproxy"
)

var _ = Describe("While one of its writes hangs, the operator", func() {
	It("still serves its metrics", func(ctx SpecContext) {
		givenSynced(ctx, []string{"web"}, exposed)
		hanging := proxy.Add(faultproxy.Match{Resource: "applications/status"}, faultproxy.Hang(time.Minute))
		apply(ctx, "web", newImage)
		Eventually(hanging.Hits).ShouldNot(BeZero())
		Expect(env.Metric(ctx, "application_operator_applications")).NotTo(BeZero())
	})
})

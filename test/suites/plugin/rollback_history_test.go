package plugin

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/podlives"
)

var _ = DescribeTable("In a random history of releases, a rollback and the CI job return to the last pod template that worked", withControllers,
	func(ctx SpecContext, seed uint64) {
		for _, name := range []string{"c-1", "c-2"} {
			Expect(env.Client.Create(ctx, configMap(name))).To(Succeed())
		}
		h := newReleaseHistory(seed)
		if h.random.IntN(4) == 0 {
			h.adopt(ctx)
		}
		h.editFile("a")
		h.release(ctx)
		for range 1 + h.random.IntN(4) {
			h.step(ctx)
		}
		if h.random.IntN(4) == 0 {
			h.blockRelease(ctx)
		}
		released := h.specOnServer(ctx)
		h.rollBack(ctx)

		By("applying the file again")
		applyFile(ctx, h.mode, h.spec())
		Expect(h.specOnServer(ctx)).To(MatchJSON(released))

		p := &pipeline{releaseHistory: h, pods: startPodDriver(ctx)}
		p.releaseServing(ctx, podlives.Healthy)
		for range 1 + h.random.IntN(2) {
			p.step(ctx)
		}
		p.releaseServing(ctx, podlives.Healthy)
	},
	seedEntries("ROLLBACK_SEEDS", "1-6", "1-2"),
)

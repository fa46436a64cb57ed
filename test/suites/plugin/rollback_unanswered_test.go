package plugin

import (
	"net/http"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/faultproxy"
)

var _ = DescribeTable("If a rollback's patch is stored, the next server-side apply succeeds, although", withControllers,
	func(ctx SpecContext, fault faultproxy.Fault, isUnknown bool) {
		releaseWorkingRevision(ctx, "{image: 'a:1'}")
		releaseWorkingRevision(ctx, "{image: 'a:2'}")
		proxy, kubeconfig := startWaitProxy()
		proxy.Add(faultproxy.Match{Verbs: []string{"patch"}}, faultproxy.InTurn(fault))

		r := plugin(ctx, "rollback", "web", "--yes", kubeconfig)
		if isUnknown {
			Expect(r.code).To(Equal(1))
			Expect(r.stderr).To(MatchRegexp("the result of the rollback of .* is unknown.*\n.*--to-revision=1"))
		} else {
			Expect(r.code).To(BeZero(), r.stderr)
		}
		Expect(theApplication(ctx).Spec.Image).To(Equal("a:1"))
		expectNextRelease(ctx, "")
	},
	Entry("its answer is lost", faultproxy.CutAfter(), true),
	Entry("its answer is a 503", faultproxy.StatusAfter(http.StatusServiceUnavailable, false), true),
	Entry("client-go sends it again after a 504", faultproxy.StatusAfter(http.StatusGatewayTimeout, true), false),
)

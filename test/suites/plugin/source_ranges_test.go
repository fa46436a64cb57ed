package plugin

import (
	"context"
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

var _ = Describe("While a release waits behind a hotfix,", withControllers, func() {
	const waits = "waits until Deployment web has the pods of the spec"
	spec := func(image, ranges string, more ...string) string {
		return fmt.Sprintf("{image: '%s', port: 8080, expose: LoadBalancer, service: {spec: {loadBalancerSourceRanges: [%s]}}, %s}",
			image, ranges, strings.Join(more, ", "))
	}
	liveRanges := func(ctx context.Context) string {
		return strings.Join(theService(ctx).Spec.LoadBalancerSourceRanges, ", ")
	}

	BeforeEach(func(ctx SpecContext) {
		releaseWorkingRevision(ctx, spec("a:1", "10.0.0.0/8"))
		mustKubectl(ctx, "set", "image", "deployment/web", "app=a:fix")
		givenHandled(ctx, spec("a:2", "10.0.0.0/8"))
		awaitConflicts(ctx)
	})

	DescribeTable("the operator, the gate and the screens agree on new source ranges:", func(ctx SpecContext, file, want string) {
		mustWait := want == "10.0.0.0/8"
		gate := plugin(ctx, "diff", "--server-side", "--field-manager=author", "--filename="+writeFile(manifest(file)))
		Expect(strings.Contains(gate.stdout, waits)).To(Equal(mustWait), gate.stdout)

		givenHandled(ctx, file)
		Expect(liveRanges(ctx)).To(Equal(want))
		Expect(theContainer(ctx).Image).To(Equal("a:fix"))
		Expect(strings.Contains(syncedMessage(ctx), waits)).To(Equal(mustWait))
		for _, command := range []string{"status", "conflicts"} {
			screen := oneLine(plugin(ctx, command, "web").stdout)
			Expect(strings.Contains(screen, "New settings of Service web wait")).To(Equal(mustWait), screen)
		}
	},
		Entry("narrower ones apply", spec("a:2", "10.1.0.0/16"), "10.1.0.0/16"),
		Entry("wider ones wait", spec("a:2", "0.0.0.0/0"), "10.0.0.0/8"),
		Entry("their removal waits", spec("a:2", ""), "10.0.0.0/8"),
		Entry("narrower ones wait beside a new target", spec("a:2", "10.1.0.0/16", "targetPortsByNumber: true"), "10.0.0.0/8"),
	)

	It("ranges that somebody has removed return", func(ctx SpecContext) {
		mustKubectl(ctx, "patch", "service/web", `--patch={"spec": {"loadBalancerSourceRanges": null}}`)
		Eventually(ctx, liveRanges).Should(Equal("10.0.0.0/8"))
	})

	It("the revert of a mistaken narrowing waits, and the message names a way out", func(ctx SpecContext) {
		givenHandled(ctx, spec("a:2", "10.1.0.0/16"))
		givenHandled(ctx, spec("a:2", "10.0.0.0/8"))
		Expect(liveRanges(ctx)).To(Equal("10.1.0.0/16"))
		Expect(syncedMessage(ctx)).To(ContainSubstring("deploy the same manifest with the running image and pod settings"))

		givenSynced(ctx, spec("a:fix", "10.0.0.0/8"))
		Expect(liveRanges(ctx)).To(Equal("10.0.0.0/8"))
		givenSynced(ctx, spec("a:2", "10.0.0.0/8"))
		expectPods(ctx, isSynced, "a:2")
	})
})

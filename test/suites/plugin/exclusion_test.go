package plugin

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// portOfPartialEdited changes the UDP port of partialPorts, which has the same number as its TCP port.
var portOfPartialEdited = exclusion{
	spec: partialPorts,
	provoke: func(ctx context.Context) {
		Expect(kubectl(ctx, "", "patch", "service/web", "--namespace="+namespace, "--field-manager=kubectl-edit", "--type=json",
			`--patch=[{"op": "test", "path": "/spec/ports/2/protocol", "value": "UDP"}, {"op": "replace", "path": "/spec/ports/2/port", "value": 5353}]`).code).To(BeZero())
	},
	excludes:  `.spec.ports[port=53,protocol="UDP"]`,
	desired:   map[string]any{"name": "dns-udp", "port": 53.0, "protocol": "UDP"},
	read:      portsOf,
	afterKeep: "app 8080 TCP, dns 53 TCP, dns-udp 5353 UDP", afterTake: "app 8080 TCP, dns 53 TCP, dns-udp 53 UDP",
}

var _ = Describe("Another manager's field that is mutually exclusive with a desired field", func() {
	DescribeTable("is reported as a conflict, and a printed command ends it by", func(ctx SpecContext, e exclusion, outcome string, n int) {
		givenSynced(ctx, e.spec)
		e.provoke(ctx)
		awaitConflicts(ctx)
		found := listConflicts(ctx, "web")
		Expect(found).To(HaveLen(1))
		Expect(found[0].Excludes).To(Equal(e.excludes))
		Expect(found[0].Wanted).To(Equal(e.desired))
		Expect(found[0].Owners).To(ConsistOf(HaveField("Manager", "kubectl-edit")))

		By("running only the printed commands of one resolution")
		var resolutions []resolution
		for _, r := range found[0].Resolutions {
			if r.Outcome == outcome && len(r.Commands) > 0 {
				resolutions = append(resolutions, r)
			}
		}
		Expect(len(resolutions)).To(BeNumerically(">", n))
		for _, command := range resolutions[n].Commands {
			Expect(paste(ctx, command).code).To(BeZero(), command)
		}
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		Expect(listConflicts(ctx, "web")).To(BeEmpty())
		want := map[string]any{"KeepLive": e.afterKeep, "GetWanted": e.afterTake}[outcome]
		Expect(e.read(ctx)).To(BeEquivalentTo(want))
		if e.otherPort != nil {
			Expect(e.otherPort(ctx)).To(BeEquivalentTo(8080))
		}
		Expect(plugin(ctx, "diff", "web")).To(Equal(result{}))
	},
		Entry("keeping an edited Service port", portEdited, "KeepLive", 0),
		Entry("restoring an edited Service port", portEdited, "GetWanted", 0),
		Entry("keeping an edited port of spec.service", portOfPartialEdited, "KeepLive", 0),
		Entry("removing an edited port from spec.service", portOfPartialEdited, "KeepLive", 1),
		Entry("restoring a UDP port of spec.service beside a TCP port with the same number", portOfPartialEdited, "GetWanted", 0),
		Entry("keeping an edited container port", containerPortEdited, "KeepLive", 0),
		Entry("keeping a valueFrom that replaced a variable's value", sourceForValue, "KeepLive", 0),
		Entry("removing a variable from the spec after a valueFrom replaced its value", sourceForValue, "KeepLive", 1),
		Entry("restoring a variable's value that a valueFrom replaced", sourceForValue, "GetWanted", 0),
		Entry("keeping another handler of a probe", otherHandler, "KeepLive", 0),
	)
})

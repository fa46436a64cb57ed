package integration

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

var _ = Describe("A Service value that persists after its field is removed from the spec", func() {
	DescribeTable("is reported with advice that removes the value:",
		func(ctx SpecContext, spec, kept string, end func(SpecContext)) {
			given(ctx, partialService("ClusterIP", spec))
			given(ctx, partialService("ClusterIP", "{sessionAffinity: ClientIP}"))
			keeps := haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonSynced,
				ContainSubstring("left over from an earlier spec, or set by a webhook or policy: "+kept))
			Eventually(ctx, application).Should(keeps)
			expectQuietRestart(ctx)
			Expect(mustGet(ctx, application)).To(keeps)

			By("following the remedy")
			end(ctx)
			Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonSynced,
				Not(ContainSubstring("keeps"))))
		},
		Entry("clusterIP None", "{clusterIP: None}", ".spec.clusterIP None", func(ctx SpecContext) { kubectl(ctx, "delete", "service/web") }),
		Entry("clusterIP None, also set in clusterIPs", "{clusterIPs: [None], clusterIP: None}", ".spec.clusterIP None", func(ctx SpecContext) { kubectl(ctx, "delete", "service/web") }),
		Entry("a dual-stack ipFamilyPolicy", "{ipFamilyPolicy: PreferDualStack}", ".spec.ipFamilyPolicy PreferDualStack",
			func(ctx SpecContext) { write(ctx, partialService("ClusterIP", "{ipFamilyPolicy: SingleStack}")) }),
	)

	It("is reported for node ports after allocateLoadBalancerNodePorts becomes false", func(ctx SpecContext) {
		given(ctx, partialService("LoadBalancer", "{sessionAffinity: ClientIP}"))
		given(ctx, partialService("LoadBalancer", "{allocateLoadBalancerNodePorts: false}"))
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonSynced,
			ContainSubstring("remove each nodePort with kubectl edit")))
		kubectl(ctx, "patch", "service/web", "--patch={\"spec\": {\"ports\": [{\"port\": 8080, \"nodePort\": null}]}}")
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonSynced, Not(ContainSubstring("keeps"))))
		Expect(mustGet(ctx, service).Spec.Ports).To(HaveExactElements(HaveField("NodePort", BeZero())))
	})

	It("stays in place for a node port number until the spec sets another number", func(ctx SpecContext) {
		numbered := func(number string) string { return partialService("NodePort", "{ports: [{port: 8080"+number+"}]}") }
		for _, c := range []struct {
			set  string
			want int32
		}{{", nodePort: 30031", 30031}, {"", 30031}, {", nodePort: 30032", 30032}} {
			given(ctx, numbered(c.set))
			Expect(mustGet(ctx, service).Spec.Ports).To(HaveExactElements(HaveField("NodePort", c.want)))
		}
	})

	It("is reported as Invalid, with advice, when it prevents a change of the Service type", func(ctx SpecContext) {
		given(ctx, partialService("ClusterIP", "{clusterIP: None}"))
		write(ctx, partialService("LoadBalancer", "{sessionAffinity: ClientIP}"))
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonInvalid,
			ContainSubstring("delete the Service to recreate it")))
		kubectl(ctx, "delete", "service/web")
		eventuallySynced(ctx)
	})
})

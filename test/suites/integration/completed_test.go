package integration

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

var _ = Describe("R9: what the API server completes in a Service", func() {
	DescribeTable("counts as wanted:",
		func(ctx SpecContext, spec string, families ...corev1.IPFamily) {
			given(ctx, partialService("ClusterIP", spec))
			Expect(the(ctx, service).Spec.IPFamilies).To(Equal(families))
			expectRest(ctx)
			expectNoFailures()

			By("changing something else")
			given(ctx, partialService("NodePort", spec))
			Expect(the(ctx, service).Spec.IPFamilies).To(Equal(families))
			expectNoFailures()
		},
		Entry("the second family", "{ipFamilyPolicy: PreferDualStack, ipFamilies: [IPv4]}", corev1.IPv4Protocol, corev1.IPv6Protocol),
		Entry("the second family, which is required", "{ipFamilyPolicy: RequireDualStack, ipFamilies: [IPv6]}", corev1.IPv6Protocol, corev1.IPv4Protocol),
		Entry("both", "{ipFamilyPolicy: PreferDualStack}", corev1.IPv4Protocol, corev1.IPv6Protocol),
		Entry("the second address", "{ipFamilyPolicy: PreferDualStack, clusterIP: 10.96.77.7, clusterIPs: [10.96.77.7]}", corev1.IPv4Protocol, corev1.IPv6Protocol),
	)

	It("and beside it labels give way, too", func(ctx SpecContext) {
		given(ctx, partialService("ClusterIP", "{ipFamilyPolicy: PreferDualStack, ipFamilies: [IPv4]}"))
		kubectl(ctx, "label", "service", web, v1alpha1.LabelInstance+"=shop", "--overwrite")
		given(ctx, partialService("NodePort", "{ipFamilyPolicy: PreferDualStack, ipFamilies: [IPv4]}"))
		Expect(the(ctx, service).Labels).To(HaveKeyWithValue(v1alpha1.LabelInstance, "shop"))
	})

	It("and is taken away where the spec wants one alone", func(ctx SpecContext) {
		given(ctx, partialService("ClusterIP", "{ipFamilyPolicy: PreferDualStack, ipFamilies: [IPv4]}"))
		given(ctx, partialService("ClusterIP", "{ipFamilyPolicy: SingleStack, ipFamilies: [IPv4]}"))
		Expect(the(ctx, service).Spec.IPFamilies).To(Equal([]corev1.IPFamily{corev1.IPv4Protocol}))
		Expect(the(ctx, service).Spec.ClusterIPs).To(HaveLen(1))
		expectRest(ctx)
	})
})

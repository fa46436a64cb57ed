package integration

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

var _ = Describe("A dual-stack Service whose lists the API server completes", func() {
	DescribeTable("stays synced without further writes when the API server adds",
		func(ctx SpecContext, spec string, families ...corev1.IPFamily) {
			given(ctx, partialService("ClusterIP", spec))
			Expect(mustGet(ctx, service).Spec.IPFamilies).To(Equal(families))
			expectQuietRestart(ctx)
			expectNoFailures()

			By("changing the Service type")
			given(ctx, partialService("NodePort", spec))
			Expect(mustGet(ctx, service).Spec.IPFamilies).To(Equal(families))
			expectNoFailures()
		},
		Entry("the second IP family under PreferDualStack", "{ipFamilyPolicy: PreferDualStack, ipFamilies: [IPv4]}", corev1.IPv4Protocol, corev1.IPv6Protocol),
		Entry("the second IP family under RequireDualStack", "{ipFamilyPolicy: RequireDualStack, ipFamilies: [IPv6]}", corev1.IPv6Protocol, corev1.IPv4Protocol),
		Entry("both IP families", "{ipFamilyPolicy: PreferDualStack}", corev1.IPv4Protocol, corev1.IPv6Protocol),
		Entry("the second cluster IP", "{ipFamilyPolicy: PreferDualStack, clusterIP: 10.96.77.7, clusterIPs: [10.96.77.7]}", corev1.IPv4Protocol, corev1.IPv6Protocol),
	)

	It("keeps another manager's value for a default label", func(ctx SpecContext) {
		given(ctx, partialService("ClusterIP", "{ipFamilyPolicy: PreferDualStack, ipFamilies: [IPv4]}"))
		kubectl(ctx, "label", "service", web, v1alpha1.LabelInstance+"=shop", "--overwrite")
		given(ctx, partialService("NodePort", "{ipFamilyPolicy: PreferDualStack, ipFamilies: [IPv4]}"))
		Expect(mustGet(ctx, service).Labels).To(HaveKeyWithValue(v1alpha1.LabelInstance, "shop"))
	})

	It("loses its second IP family and address when the spec changes to SingleStack", func(ctx SpecContext) {
		given(ctx, partialService("ClusterIP", "{ipFamilyPolicy: PreferDualStack, ipFamilies: [IPv4]}"))
		given(ctx, partialService("ClusterIP", "{ipFamilyPolicy: SingleStack, ipFamilies: [IPv4]}"))
		Expect(mustGet(ctx, service).Spec.IPFamilies).To(Equal([]corev1.IPFamily{corev1.IPv4Protocol}))
		Expect(mustGet(ctx, service).Spec.ClusterIPs).To(HaveLen(1))
		expectQuietRestart(ctx)
	})
})

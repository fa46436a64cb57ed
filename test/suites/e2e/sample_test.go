package e2e

import (
	"context"
	"os"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/support/suite"
)

var _ = It("The hardened sample becomes Ready under the restricted Pod Security level, without a partial object", suite.Core, func(ctx context.Context) {
	s := newTestNamespace(ctx)
	Expect(env.MergeYAML(ctx, "platform", s.namespace(), "{metadata: {labels: {pod-security.kubernetes.io/enforce: restricted}}}")).To(Succeed())
	unhardened := &corev1.Pod{
		Namespace: s.name, Name: "rejected",
		Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "app", Image: goodImage}}},
	}
	Eventually(func() error { return env.Client.Create(ctx, unhardened.DeepCopy(), client.DryRunAll) }).WithContext(ctx).
		Should(MatchError(ContainSubstring("violates PodSecurity")))

	sample, err := os.ReadFile("../../../deploy/samples/checkout.yaml")
	Expect(err).NotTo(HaveOccurred())
	for document := range strings.SplitSeq(strings.ReplaceAll(string(sample), "  namespace: shop\n", ""), "---\n") {
		Expect(env.ApplyYAML(ctx, userManager, s.name, document)).To(Succeed())
	}

	app := s.expectReady(ctx, "checkout")
	Expect(app.Spec).To(And(HaveField("Deployment", BeNil()), HaveField("Service", BeNil())))
	Expect(app.Status.OptionalChildren).To(ConsistOf("HorizontalPodAutoscaler"))
	Expect(s.pods(ctx, "checkout")).To(And(HaveLen(2), HaveEach(HaveField("Spec.ServiceAccountName", "checkout"))))
})

package e2e

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/suite"
)

// autoscaler is the field manager under which kube-controller-manager's HorizontalPodAutoscaler scales.
const autoscaler = "kube-controller-manager"

var _ = Describe("An Application with replicas: 0", suite.Core, func() {
	It("makes the operator own the replica count, runs no pods and is Ready", func(ctx context.Context) {
		s := newTestNamespace(ctx)
		w := s.watch()
		s.apply(ctx, "web", "image: '"+goodImage+"', replicas: 2, port: 80, expose: ClusterIP")
		s.expectReady(ctx, "web")

		s.apply(ctx, "web", "image: '"+goodImage+"', replicas: 0, port: 80, expose: ClusterIP")
		app := s.expectReady(ctx, "web")
		s.kubectl(ctx, "wait", "--for=condition=Ready", "--timeout=3m", webApplication)
		Expect(app.Status.Message).To(ContainSubstring("scaled to zero"))
		Eventually(s.pods).WithContext(ctx).WithArguments("web").Should(BeEmpty())
		Eventually(s.readyEndpoints).WithContext(ctx).WithArguments("web").Should(BeEmpty())
		deployment := s.deployment(ctx, "web")
		Expect(deployment.Spec.Replicas).To(HaveValue(BeZero()))
		Expect(managersOf(deployment, "spec", "replicas")).To(ContainElement(v1alpha1.FieldManager + " Apply"))

		By("scaling up again")
		s.apply(ctx, "web", "image: '"+goodImage+"', replicas: 1, port: 80, expose: ClusterIP")
		s.expectReady(ctx, "web")
		Expect(s.pods(ctx, "web")).To(HaveLen(1))
		w.expectAccurateStatus(ctx, s, "web")
	})
})

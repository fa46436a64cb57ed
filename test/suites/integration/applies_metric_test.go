package integration

import (
	"context"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"mycompany.io/application-operator/test/support/cluster"
)

var _ = It("The metric applies_total counts each apply in the audit log, also an autoscaler's pin and a Service's move", func(ctx SpecContext) {
	const exposed = "{image: a, expose: ClusterIP, servicePort: 80, "
	const renamed = exposed + "replicas: 2, port: 9090, portName: http"
	var mark cluster.Mark
	whileOperatorIsDown(ctx, func() { mark = auditMark() }) // the metric starts at 0

	By("switching from autoscaling to replicas")
	given(ctx, exposed+"port: 8080, autoscaling: {maxReplicas: 4}}")
	given(ctx, exposed+"port: 8080, replicas: 2}")
	Eventually(ctx, func(ctx context.Context) error {
		return env.Client.Get(ctx, key(), &autoscalingv2.HorizontalPodAutoscaler{})
	}).Should(Satisfy(apierrors.IsNotFound))

	By("renaming the port, and ending that rollout while the spec is invalid")
	rollOut(ctx)
	given(ctx, renamed+"}")
	write(ctx, renamed+", deployment: {spec: {template: {spec: {containers: [{name: app, image: b}]}}}}}")
	Eventually(ctx, application).Should(HaveField("Status.Message", ContainSubstring("The spec is invalid")))
	Expect(mustGet(ctx, service).Spec.Ports).To(ConsistOf(HaveField("TargetPort.StrVal", "app")))
	rollOut(ctx)
	Eventually(ctx, service).Should(HaveField("Spec.Ports", ConsistOf(HaveField("TargetPort.StrVal", "http"))))

	isApply := func(e cluster.Event) bool { return !strings.HasPrefix(e.RequestBody(), "[") } // the others are JSON patches
	Eventually(ctx, func(g Gomega, ctx context.Context) {
		applies, err := env.OperatorWrites(mark, cluster.WithVerb("patch"), isApply)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(env.Metric(ctx, "application_operator_applies_total")).To(BeEquivalentTo(len(applies)))
	}).Should(Succeed())
})

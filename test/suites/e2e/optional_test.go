package e2e

import (
	"context"
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

var _ = It("spec.autoscaling follows the load, and can be replaced by spec.replicas without a conflict", func(ctx context.Context) {
	const image = "image: '" + goodImage + "', "
	Expect(env.ApplyYAML(ctx, "metrics", "", metricsAPI)).To(Succeed())
	s := newTestNamespace(ctx)
	w := s.watch()
	startAutoscaler()
	s.apply(ctx, "web", image+`autoscaling: {minReplicas: 2, maxReplicas: 5, behavior: {scaleDown: {stabilizationWindowSeconds: 0}, scaleUp: {policies: [{type: Pods, value: 5, periodSeconds: 1}]}},
		metrics: [{type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 100Mi}}}]}`)
	s.expectReady(ctx, "web")
	Eventually(func() string { return s.application(ctx, "web").Status.Message }).WithContext(ctx).
		Should(ContainSubstring("cannot scale (FailedGetResourceMetric)"))

	for _, load := range []struct {
		memory string
		pods   int
	}{{"400Mi", 5}, {"10Mi", 2}, {"400Mi", 5}} {
		Eventually(s.reportMemory).WithContext(ctx).WithArguments("web", load.memory).Should(Succeed())
		Eventually(s.pods).WithContext(ctx).WithArguments("web").Should(HaveLen(load.pods))
		s.expectReady(ctx, "web")
	}

	s.apply(ctx, "web", image+"replicas: 3")
	s.expectReady(ctx, "web")
	Expect(s.exists(ctx, "web", &autoscalingv2.HorizontalPodAutoscaler{})).To(BeFalse())
	Expect(managersOf(s.deployment(ctx, "web"), "spec", "replicas")).To(HaveExactElements(v1alpha1.FieldManager + " Apply"))
	Expect(w.replicaHistory(ctx, s, "web")[3:]).To(HaveEach(BeNumerically(">=", 3)))
	Expect(w.conditionHistory(ctx, s, "web", v1alpha1.ConditionSynced)).NotTo(ContainElement("False FieldConflict"))
})

var _ = DescribeTable("spec.disruptionBudget", func(ctx context.Context, replicas int, budget string, allowed int) {
	s := newTestNamespace(ctx)
	s.apply(ctx, "web", fmt.Sprintf("image: '%s', replicas: %d, disruptionBudget: %s", goodImage, replicas, budget))
	app := s.expectReady(ctx, "web")
	if allowed == 0 {
		Expect(app.Status.Message).To(ContainSubstring("PodDisruptionBudget web never allows the eviction"))
	} else {
		Expect(app.Status.Message).NotTo(ContainSubstring("never"))
	}
	Eventually(func() int32 { return get(ctx, s, "web", &policyv1.PodDisruptionBudget{}).Status.CurrentHealthy }).WithContext(ctx).
		Should(BeEquivalentTo(replicas))
	pods, err := s.pods(ctx, "web")
	Expect(err).NotTo(HaveOccurred())
	// A quota of zero pods prevents the replacement of evicted pods.
	Expect(env.ApplyYAML(ctx, userManager, s.name,
		"{apiVersion: v1, kind: ResourceQuota, metadata: {name: none}, spec: {hard: {pods: 0}}}")).To(Succeed())
	Eventually(s.kubectl).WithContext(ctx).WithArguments("get", "quota/none", "--output=jsonpath={.status.hard.pods}").Should(Equal("0"))
	for i := range pods {
		if err := env.Client.SubResource("eviction").Create(ctx, &pods[i], &policyv1.Eviction{}); i < allowed {
			Expect(err).NotTo(HaveOccurred())
		} else {
			Expect(err).To(MatchError(apierrors.IsTooManyRequests, "is too many requests"))
		}
	}
	s.apply(ctx, "web", "image: '"+goodImage+"'")
	Eventually(s.exists).WithContext(ctx).WithArguments("web", &policyv1.PodDisruptionBudget{}).Should(BeFalse())
},
	Entry("allows the eviction of a single replica", 1, "{}", 1),
	Entry("allows the eviction of one of three replicas", 3, "{}", 1),
	Entry("causes a warning when it allows no eviction", 1, "{minAvailable: 1}", 0),
)

package e2e

import (
	"context"
	"errors"
	"fmt"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// metricsAPI is a CRD that stands in for metrics-server, so that tests can write the pod metrics that autoscalers read.
const metricsAPI = `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: pods.metrics.k8s.io,
	annotations: {api-approved.kubernetes.io: "unapproved, for tests"}}, spec: {group: metrics.k8s.io, scope: Namespaced,
	names: {plural: pods, singular: pod, kind: PodMetrics, listKind: PodMetricsList}, versions: [{name: v1beta1, served: true, storage: true,
	schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}`

// reportMemory sets the memory usage metric of each pod of an Application, and deletes the metrics of pods that are
// gone.
func (s *testNamespace) reportMemory(ctx context.Context, name, memory string) error {
	pods, err := s.pods(ctx, name)
	if err != nil {
		return err
	}
	// The autoscaler may read the metrics at any time, and estimates missing ones. So write the new metrics before
	// deleting the stale ones.
	present := map[string]bool{}
	for _, pod := range pods {
		present[pod.Name] = true
		err = errors.Join(err, env.ApplyYAML(ctx, "metrics", s.name, fmt.Sprintf(`{apiVersion: metrics.k8s.io/v1beta1, kind: PodMetrics,
			metadata: {name: %s, labels: {%s: %s, %s: %s}}, timestamp: %q, window: 1s, containers: [{name: app, usage: {memory: %s}}]}`,
			pod.Name, v1alpha1.LabelApp, name, v1alpha1.LabelOwner, v1alpha1.LabelOwnerValue, time.Now().UTC().Format(time.RFC3339), memory)))
	}
	all := &unstructured.UnstructuredList{}
	all.SetGroupVersionKind(schema.GroupVersionKind{Group: "metrics.k8s.io", Version: "v1beta1", Kind: "PodMetricsList"})
	err = errors.Join(err, env.Client.List(ctx, all, client.InNamespace(s.name)))
	for i := range all.Items {
		if !present[all.Items[i].GetName()] {
			err = errors.Join(err, env.Client.Delete(ctx, &all.Items[i]))
		}
	}
	return err
}

var _ = Describe("An autoscaler that follows the load", func() {
	It("scales the pods up and down, and keeps its count when the Application is edited", func(ctx context.Context) {
		Expect(env.ApplyYAML(ctx, "metrics", "", metricsAPI)).To(Succeed())
		s := newTestNamespace(ctx)
		w := s.watch()
		s.apply(ctx, "web", "image: '"+goodImage+"'")
		s.expectReady(ctx, "web")
		startAutoscaler()
		Expect(env.ApplyYAML(ctx, userManager, s.name, `{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, spec: {
			scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, minReplicas: 1, maxReplicas: 4, behavior: {scaleDown: {stabilizationWindowSeconds: 0}},
			metrics: [{type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 100Mi}}}]}}`)).To(Succeed())

		By("reporting a high load")
		Eventually(s.reportMemory).WithContext(ctx).WithArguments("web", "400Mi").Should(Succeed(), "the metrics API should become available")
		Eventually(s.pods).WithContext(ctx).WithArguments("web").Should(HaveLen(4))
		s.expectReady(ctx, "web")

		By("changing the image")
		s.apply(ctx, "web", "image: 'registry.example/web:2'")
		s.expectReady(ctx, "web")
		Expect(w.replicaHistory(ctx, s, "web")).To(HaveExactElements(int32(1), int32(4)))

		By("reporting a low load")
		Expect(s.reportMemory(ctx, "web", "10Mi")).To(Succeed())
		Eventually(s.pods).WithContext(ctx).WithArguments("web").Should(HaveLen(1))
		s.expectReady(ctx, "web")
		Expect(w.replicaHistory(ctx, s, "web")).To(HaveExactElements(int32(1), int32(4), int32(1)))
		Expect(w.conditionHistory(ctx, s, "web", v1alpha1.ConditionSynced)).To(HaveExactElements("True Synced"), "there should never be a conflict")

		By("setting spec.replicas, which overwrites the unrecorded count and conflicts with the autoscaler's next scale")
		Expect(s.reportMemory(ctx, "web", "95Mi")).To(Succeed(), "reporting a load at which the autoscaler keeps any count should succeed")
		s.apply(ctx, "web", "image: 'registry.example/web:2', replicas: 2")
		s.expectReady(ctx, "web")
		Expect(s.reportMemory(ctx, "web", "400Mi")).To(Succeed())
		s.expectConflict(ctx, "web", ".spec.replicas", autoscaler, "scale")
		Expect(w.replicaHistory(ctx, s, "web")).To(HaveExactElements(int32(1), int32(4), int32(1), int32(2), int32(4)),
			"the operator should not revert the autoscaler's count")
	})
})

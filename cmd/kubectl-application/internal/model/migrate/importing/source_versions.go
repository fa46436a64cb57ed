package importing

import (
	"cmp"
	"fmt"

	autoscalingv1 "k8s.io/api/autoscaling/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/serverdefault"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
)

// decodeOptional returns an object of an optional kind as the API server would serve it to the operator. An adoption takes that
// object whichever API version its manifest has, so the next apply would delete it if the import of the files had skipped it.
func decodeOptional(object *unstructured.Unstructured) (ownership.Object, error) {
	if object.GroupVersionKind() != kube.AutoscalerKind {
		typed := desired.RowOf(object.GetKind()).Kind.New()
		return typed, runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, typed)
	}
	v1 := &autoscalingv1.HorizontalPodAutoscaler{}
	err := runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, v1)

	spec := serverdefault.Autoscaler()
	spec.ScaleTargetRef = autoscalingv2.CrossVersionObjectReference(v1.Spec.ScaleTargetRef)
	spec.MinReplicas = cmp.Or(v1.Spec.MinReplicas, spec.MinReplicas)
	spec.MaxReplicas = v1.Spec.MaxReplicas
	cpu := &spec.Metrics[0].Resource.Target
	cpu.AverageUtilization = cmp.Or(v1.Spec.TargetCPUUtilizationPercentage, cpu.AverageUtilization)
	return &autoscalingv2.HorizontalPodAutoscaler{ObjectMeta: v1.ObjectMeta, Spec: spec}, err
}

// checkAnnotatedSettings rejects an autoscaler of autoscaling/v1 that has settings of autoscaling/v2 in its annotations.
func checkAnnotatedSettings(object *unstructured.Unstructured) error {
	for _, key := range []string{"autoscaling.alpha.kubernetes.io/metrics", "autoscaling.alpha.kubernetes.io/behavior"} {
		if object.GroupVersionKind() == kube.AutoscalerKind && object.GetAnnotations()[key] != "" {
			return fmt.Errorf("HorizontalPodAutoscaler %s has the annotation %s: first rewrite its manifest as autoscaling/v2", object.GetName(), key)
		}
	}
	return nil
}

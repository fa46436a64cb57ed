package serverdefault

import (
	"encoding/json"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

// HasDefault reports whether a field of a live object is an empty map, or has the value that the API server fills in. It knows
// the defaults of Deployments, Services and HorizontalPodAutoscalers. For other kinds, it knows those of [MayBeDefault].
func HasDefault(live *unstructured.Unstructured, path fieldpath.Path) bool {
	return In(live.GroupVersionKind().GroupKind(), live.Object).HasDefault(path)
}

// Autoscaler returns the minimum and the CPU target that the API server gives a HorizontalPodAutoscaler that has neither.
func Autoscaler() (spec autoscalingv2.HorizontalPodAutoscalerSpec) {
	_ = json.Unmarshal([]byte(AutoscalerSpec), &spec) // the constant is valid
	return spec
}

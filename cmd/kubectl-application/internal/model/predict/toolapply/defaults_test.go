package toolapply

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

func TestPullPolicyCountsAsDefaultOnlyIfTheAPIServerWouldChooseIt(t *testing.T) {
	path := fieldpath.MakePathOrDie("spec", "containers", fieldpath.KeyByFields("name", "app"), "imagePullPolicy")
	for image, want := range map[string]string{
		"web": "Always", "web:1": "IfNotPresent", "web:latest@sha256:" + strings.Repeat("0", 64): "Always", "Web": "IfNotPresent",
	} {
		for _, policy := range []string{"Always", "IfNotPresent", "Never"} {
			pod := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": "Pod", "spec": map[string]any{
				"containers": []any{map[string]any{"name": "app", "image": image, "imagePullPolicy": policy}},
			}}}
			if got := IsDefault(pod, path); got != (policy == want) {
				t.Errorf("%s with %s: default is %t", image, policy, got)
			}
		}
	}
}

func TestDefaultsOfOtherWorkloadsDoNotCountInADeployment(t *testing.T) {
	for _, c := range []struct {
		kind, field string
		value       int64
		want        bool
	}{
		{kind: "DaemonSet", field: "maxUnavailable", value: 1, want: true},
		{kind: "DaemonSet", field: "maxUnavailable", value: 2},
		{kind: "StatefulSet", field: "partition", value: 0, want: true},
		{kind: "Deployment", field: "maxUnavailable", value: 1},
	} {
		strategy := "updateStrategy"
		if c.kind == "Deployment" {
			strategy = "strategy"
		}
		live := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "apps/v1", "kind": c.kind}}
		if err := unstructured.SetNestedField(live.Object, c.value, "spec", strategy, "rollingUpdate", c.field); err != nil {
			t.Fatal(err)
		}
		if got := IsDefault(live, fieldpath.MakePathOrDie("spec", strategy, "rollingUpdate", c.field)); got != c.want {
			t.Errorf("%s with %s %d: default is %t", c.kind, c.field, c.value, got)
		}
	}
}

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
			if got := isDefault(pod, path); got != (policy == want) {
				t.Errorf("%s with %s: default is %t", image, policy, got)
			}
		}
	}
}

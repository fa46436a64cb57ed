package conflicts_test

import (
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children/childtest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
)

func TestAdviceOnAHotfixSaysWhetherTheCountMustBeSettledToo(t *testing.T) {
	const both = "put the same value into the live object and into the manifest."
	for name, tc := range map[string]struct {
		count           int64
		policy          string
		isInHelmRelease bool
		wantEnding      string
	}{
		"the count of the spec": {count: 3, wantEnding: "in the spec of your fix."},
		"a lower count":         {count: 1, wantEnding: both},
		"a yielded count":       {count: 1, policy: "conflictPolicy: Yield", wantEnding: "in the spec of your fix."},
		"a stop":                {count: 0, wantEnding: "with replicas: 0."},
		"a lower count under Share": {
			count: 1, policy: "hotfixPolicy: Share",
			wantEnding: both + " Also set hotfixPolicy: Absorb, or they can return.",
		},
		"a lower count under Helm": {
			count: 1, isInHelmRelease: true,
			wantEnding: both + " Then run kubectl application take web --shared, or they can return.",
		},
	} {
		world := childtest.New(t).Update("kubectl-edit", func(deployment map[string]any) {
			_ = unstructured.SetNestedField(deployment, tc.count, "spec", "replicas")
			containers, _, _ := unstructured.NestedFieldNoCopy(deployment, "spec", "template", "spec", "containers")
			containers.([]any)[0].(map[string]any)["image"] = "hotfix"
		})
		s := childtest.StateOf(t, world.Child(strings.TrimSuffix(childtest.Spec, "}")+", "+tc.policy+"}"))
		s.Deployment = &appsv1.Deployment{}
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(s.Children[0].Live.Object, s.Deployment); err != nil {
			t.Fatal(err)
		}
		if tc.isInHelmRelease {
			s.App.Annotations = map[string]string{fieldmanager.HelmReleaseAnnotation: "shop"}
		}
		found, err := conflicts.Of(s)
		if err != nil {
			t.Fatal(err)
		}
		if got := conflicts.Replacement(shell.Target{}, s, found); len(got) != 1 || !strings.HasSuffix(got[0].Text, tc.wantEnding) {
			t.Errorf("%s: got %q, want one caution that ends with %q", name, got, tc.wantEnding)
		}
	}
}

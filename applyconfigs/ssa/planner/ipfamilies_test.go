package planner_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/managedfields/managedfieldstest"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/planner"
)

// A second IP family that the API server has added is no conflict, for typed objects (the operator) and for unstructured
// ones (the plugin). A different first family is a conflict.
func TestSecondIPFamilyIsNoConflict(t *testing.T) {
	manager := managedfieldstest.NewTestFieldManager(types, corev1.SchemeGroupVersion.WithKind("Service"))
	if err := manager.Update(serviceOf(t, "{ipFamilyPolicy: PreferDualStack, ipFamilies: [IPv4, IPv6]}"), "kubectl-client-side-apply"); err != nil {
		t.Fatal(err)
	}
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(manager.Live())
	if err != nil {
		t.Fatal(err)
	}
	typed := &corev1.Service{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(content, typed); err != nil {
		t.Fatal(err)
	}
	for form, live := range map[string]ownership.Object{"typed": typed, "unstructured": &unstructured.Unstructured{Object: content}} {
		for desired, conflicts := range map[string]int{
			"{ipFamilyPolicy: PreferDualStack, ipFamilies: [IPv4]}": 0,
			"{ipFamilyPolicy: PreferDualStack, ipFamilies: [IPv6]}": 1,
			"{ipFamilyPolicy: SingleStack, ipFamilies: [IPv4]}":     2,
		} {
			intent, err := ownership.NewIntent(types, operator, serviceOf(t, desired))
			if err != nil {
				t.Fatal(err)
			}
			planned, err := planner.New(intent, live, operatorOptions(v1alpha1.ConflictAbort))
			if err != nil {
				t.Fatal(err)
			}
			if len(planned.Conflicts) != conflicts {
				t.Errorf("%s, %s: %v", form, desired, planned.Conflicts)
			}
		}
	}
}

func TestEditKeepsTheSecondIPFamily(t *testing.T) {
	intent := func(affinity string) *ownership.Intent {
		config := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{
			"ipFamilyPolicy": "PreferDualStack", "ipFamilies": []any{"IPv4"}, "sessionAffinity": affinity,
		}}}
		config.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Service"))
		config.SetName("web")
		intent, err := ownership.NewIntent(types, operator, config)
		if err != nil {
			t.Fatal(err)
		}
		return intent
	}
	manager := managedfieldstest.NewTestFieldManager(types, corev1.SchemeGroupVersion.WithKind("Service"))
	if err := manager.Apply(intent("None").Object(), operator.Name, false); err != nil {
		t.Fatal(err)
	}
	live := &corev1.Service{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(manager.Live().(*unstructured.Unstructured).Object, live); err != nil {
		t.Fatal(err)
	}
	live.Spec.IPFamilies = append(live.Spec.IPFamilies, corev1.IPv6Protocol) // as the API server does
	planned, err := planner.New(intent("ClientIP"), live, operatorOptions(v1alpha1.ConflictAbort))
	if err != nil || len(planned.Steps) != 1 {
		t.Fatalf("%+v, error %v", planned, err)
	}
	families, _, _ := unstructured.NestedStringSlice(planned.Steps[0].Object().Object, "spec", "ipFamilies")
	if len(families) != 2 {
		t.Errorf("the apply has only the IP families %v", families)
	}
}

package ssa_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"mycompany.io/application-operator/applyconfigs/ssa"
)

// These tests follow the steps that testing.md gives for the fake client.

func TestExistingChildInTheFakeClientNeedsBothStepsOfThePage(t *testing.T) {
	for name, c := range map[string]struct {
		hasReference, hasManager bool
		wantReason, wantValue    string
	}{
		"no step":        {wantReason: "NotControlled", wantValue: "old"},
		"the first step": {hasReference: true, wantReason: "FieldConflict", wantValue: "old"},
		"both steps":     {hasReference: true, hasManager: true, wantReason: "Applied", wantValue: "new"},
	} {
		t.Run(name, func(t *testing.T) {
			owner := ownerNamed("owner")
			child := &corev1.ConfigMap{Namespace: "shop", Name: "settings", Data: map[string]string{"key": "old"}}
			if c.hasReference {
				must(t, controllerutil.SetControllerReference(owner, child, scheme.Scheme))
			}
			builder := fake.NewClientBuilder().WithReturnManagedFields().WithObjects(owner)
			if !c.hasManager {
				builder.WithObjects(child)
			}
			cluster := builder.Build()
			if c.hasManager {
				must(t, cluster.Create(t.Context(), child, client.FieldOwner("manager")))
			}

			applier := &ssa.Applier{Client: cluster, APIReader: cluster, FieldManager: fieldManager}
			children := []runtime.ApplyConfiguration{corev1ac.ConfigMap("settings", "shop").WithData(map[string]string{"key": "new"})}
			result, err := applier.ApplySet(t.Context(), owner, children, ssa.Options{FormerManagers: []string{"manager"}, AbsorbHotfixes: true})
			if got := *result.Condition("Synced", nil).Reason; got != c.wantReason {
				t.Errorf("got the reason %s and the error %v, want %s", got, err, c.wantReason)
			}
			must(t, cluster.Get(t.Context(), client.ObjectKeyFromObject(child), child))
			if got := child.Data["key"]; got != c.wantValue {
				t.Errorf("got the value %q, want %q", got, c.wantValue)
			}
		})
	}
}

func TestDeducedConverterServesACustomResourceBesideABuiltInKind(t *testing.T) {
	owner := ownerNamed("owner")
	kinds := runtime.NewScheme() // the fake client registers the custom kind
	must(t, corev1.AddToScheme(kinds))
	cluster := fake.NewClientBuilder().WithScheme(kinds).WithReturnManagedFields().WithObjects(owner).Build()
	applier := &ssa.Applier{Client: cluster, FieldManager: fieldManager, Types: apimanagedfields.NewDeducedTypeConverter()}
	for _, release := range []string{"first", "second"} {
		labels := map[string]string{"release": release}
		custom := &unstructured.Unstructured{}
		custom.SetAPIVersion("example.com/v1")
		custom.SetKind("Monitor")
		custom.SetName("web")
		custom.SetLabels(labels)

		children := []runtime.ApplyConfiguration{client.ApplyConfigurationFromUnstructured(custom), corev1ac.ConfigMap("web", "shop").WithLabels(labels)}
		result, err := applier.ApplySet(t.Context(), owner, children, ssa.Options{})
		must(t, err)
		for _, child := range result.Children {
			if got := child.Object.GetLabels()["release"]; got != release {
				t.Errorf("the %T has the release %q, want %q", child.Object, got, release)
			}
		}
	}
}

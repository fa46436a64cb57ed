package ssa_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/ssa"
)

func TestApplyRequiresAFieldManager(t *testing.T) {
	_, err := new(ssa.Applier).Apply(t.Context(), desiredDeployment(), liveDeployment(), ssa.Options{})
	if err == nil || !strings.Contains(err.Error(), "FieldManager is empty") {
		t.Errorf("got error %v, want one about the FieldManager", err)
	}
}

func TestIntentCopiesAnUnstructuredConfiguration(t *testing.T) {
	desired := &unstructured.Unstructured{}
	must(t, desired.UnmarshalJSON([]byte(`{"apiVersion": "v1", "kind": "ResourceQuota", "spec": {"hard": {"cpu": "1000m"}}}`)))
	before := desired.DeepCopy()
	intent, err := (&ssa.Applier{FieldManager: fieldManager}).Intent(client.ApplyConfigurationFromUnstructured(desired))
	must(t, err)
	if diff := cmp.Diff(before, desired); diff != "" {
		t.Errorf("the configuration changed (-before +after):\n%s", diff)
	}
	desired.SetName("later")
	if name := intent.Object().GetName(); name != "" {
		t.Errorf("a later change of the configuration set the intent's name to %q", name)
	}
}

func TestApplyRejectsALiveObjectThatIsNotTheDesiredOne(t *testing.T) {
	for want, change := range map[string]func(*appsv1.Deployment){
		`is Deployment "default/other"`: func(d *appsv1.Deployment) { d.Name = "other" },
		`is Deployment "other/web"`:     func(d *appsv1.Deployment) { d.Namespace = "other" },
		"Kind=StatefulSet":              func(d *appsv1.Deployment) { d.Kind = "StatefulSet" },
		"apps/v1beta1":                  func(d *appsv1.Deployment) { d.APIVersion = "apps/v1beta1" },
	} {
		forEachForm(t, want, func(t *testing.T, as form) {
			live := liveDeployment()
			change(live)
			result, err := (&ssa.Applier{FieldManager: fieldManager}).Apply(t.Context(), desiredDeployment(), as(live), ssa.Options{})
			if err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("got action %q and error %v, want an error with %q", result.Action, err, want)
			}
		})
	}
}

func TestApplyRejectsALiveObjectOfAnotherGoType(t *testing.T) {
	for name, live := range map[string]*appsv1.ReplicaSet{
		"empty":                   {},
		"with the desired fields": {ObjectMeta: liveDeployment().ObjectMeta, Spec: appsv1.ReplicaSetSpec{Replicas: new(int32(2))}},
	} {
		t.Run(name, func(t *testing.T) {
			result, err := (&ssa.Applier{FieldManager: fieldManager}).Apply(t.Context(), desiredDeployment(), live, ssa.Options{})
			if err == nil || !strings.Contains(err.Error(), "Kind=ReplicaSet") {
				t.Errorf("got action %q and error %v, want an error about the kind", result.Action, err)
			}
		})
	}
}

func TestErrorForAnUnknownKindNamesTheMissingSetting(t *testing.T) {
	for kind, want := range map[string]string{"Gadget": "Applier.Types is nil", "": "needs an apiVersion and a kind"} {
		desired := &unstructured.Unstructured{}
		desired.SetGroupVersionKind(gadgets.WithKind(kind))
		_, err := (&ssa.Applier{FieldManager: fieldManager}).Intent(client.ApplyConfigurationFromUnstructured(desired))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("kind %q: got error %v, want one with %q", kind, err, want)
		}
	}
}

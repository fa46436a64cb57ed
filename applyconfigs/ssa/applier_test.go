package ssa_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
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

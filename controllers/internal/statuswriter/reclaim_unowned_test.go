package statuswriter

import (
	"encoding/json"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/test/support/fixture"
)

// TestReclaimTakesUnownedStatusFields checks that reclaimPatch takes the status fields that have no owner, as happens if the
// spec is applied after managedFields were cleared.
func TestReclaimTakesUnownedStatusFields(t *testing.T) {
	app := &v1alpha1.Application{}
	if err := json.Unmarshal([]byte(`{"metadata": {"name": "web"}, "status": {
		"phase": "Running", "selector": "app=web",
		"serviceStatus": {"loadBalancer": {}},
		"deploymentStatus": {"conditions": [{"type": "Available", "status": "True"}]},
		"conflicts": [{"kind": "Deployment", "name": "web", "field": ".spec.replicas", "manager": "kubectl"}],
		"conditions": [
			{"type": "Stalled", "status": "True", "reason": "FieldConflict", "message": "", "lastTransitionTime": "2026-01-01T00:00:00Z"},
			{"type": "Audited", "status": "True", "reason": "Seen", "message": "", "lastTransitionTime": "2026-01-01T00:00:00Z"}]}}`), app); err != nil {
		t.Fatal(err)
	}
	scheme := runtime.NewScheme()
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	config, err := desired.Status(app, &app.Status)
	if err != nil {
		t.Fatal(err)
	}
	live, err := ownership.NewIntent(applyconfigs.NewTypeConverter(scheme), fieldmanager.Status, config)
	if err != nil {
		t.Fatal(err)
	}
	entry := func(manager, fields string) metav1.ManagedFieldsEntry {
		return metav1.ManagedFieldsEntry{
			Manager: manager, Operation: metav1.ManagedFieldsOperationApply, Subresource: "status",
			APIVersion: "application.mycompany.io/v1alpha1", FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(fields),
		}
	}
	app.ManagedFields = []metav1.ManagedFieldsEntry{
		entry("other", `{"f:status":{"f:selector":{}}}`),
		entry(v1alpha1.FieldManagerStatus, `{"f:status":{"f:phase":{}}}`),
	}
	patch, err := reclaimPatch(app, live.Fields())
	if err != nil || patch == nil {
		t.Fatalf("patch %s, %v", patch, err)
	}
	if err := json.Unmarshal(fixture.PatchOperations(t, string(patch))["/metadata/managedFields"], &app.ManagedFields); err != nil || len(app.ManagedFields) != 2 {
		t.Fatalf("%v, %v", app.ManagedFields, err)
	}
	const item = `k:{\"type\":\"Stalled\"}`
	want := `{"f:status":{"f:conditions":{"` + item + `":{".":{},"f:lastTransitionTime":{},"f:message":{},"f:reason":{},"f:status":{},"f:type":{}}},"f:conflicts":{},` +
		`"f:deploymentStatus":{"f:conditions":{"k:{\"type\":\"Available\"}":{".":{},"f:status":{},"f:type":{}}}},"f:phase":{}}}`
	if diff := cmp.Diff(want, app.ManagedFields[1].FieldsV1.GetRawString()); diff != "" {
		t.Errorf("the operator's entry (-want +got):\n%s", diff)
	}
	if patch, err := reclaimPatch(app, live.Fields()); patch != nil || err != nil {
		t.Errorf("a second reclaimPatch returned %s, %v, want no patch", patch, err)
	}
}

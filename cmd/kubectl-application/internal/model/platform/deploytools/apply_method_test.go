package deploytools

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func TestApplyMethodIsInferredFromManagedFields(t *testing.T) {
	const marked, unmarked = `{"f:metadata":{"f:annotations":{"f:meta.helm.sh/release-name":{}}}}`, `{"f:data":{"f:a":{}}}`
	type write struct {
		operation metav1.ManagedFieldsOperationType
		second    int64
		fields    string
	}
	for name, c := range map[string]struct {
		tool           *Tool
		writes         []write
		syncOptions    string
		serverSide     *bool
		wantClientSide bool
	}{
		"Helm installed server-side":       {tool: Helm, writes: []write{{apply, 1, marked}}},
		"Helm installed client-side":       {tool: Helm, writes: []write{{update, 1, marked}}, wantClientSide: true},
		"Helm switched to client-side":     {tool: Helm, writes: []write{{apply, 1, marked}, {update, 1, unmarked}}, wantClientSide: true},
		"Helm applied after an update":     {tool: Helm, writes: []write{{apply, 2, marked}, {update, 1, unmarked}}},
		"a transfer to client-side Helm":   {tool: Helm, writes: []write{{apply, 2, unmarked}, {update, 1, marked}}, wantClientSide: true},
		"the user chooses server-side":     {tool: Helm, writes: []write{{update, 1, marked}}, serverSide: new(true)},
		"the user chooses client-side":     {tool: Helm, writes: []write{{apply, 1, marked}}, serverSide: new(false), wantClientSide: true},
		"Argo CD synced client-side":       {tool: ArgoCD, writes: []write{{update, 1, unmarked}}, wantClientSide: true},
		"Argo CD has a sync option":        {tool: ArgoCD, writes: []write{{update, 1, unmarked}}, syncOptions: "Prune=false,ServerSideApply=true"},
		"Flux never applies client-side":   {tool: Flux, writes: []write{{update, 1, unmarked}}},
		"a HelmRelease corrected drift":    {tool: FluxHelm, writes: []write{{apply, 1, marked}, {update, 2, unmarked}}},
		"a client-side HelmRelease":        {tool: FluxHelm, writes: []write{{update, 1, marked}}, wantClientSide: true},
		"Helm has not written this object": {tool: Helm},
	} {
		live, manifest := &unstructured.Unstructured{}, &metav1.ObjectMeta{Annotations: map[string]string{"argocd.argoproj.io/sync-options": c.syncOptions}}
		for _, w := range c.writes {
			live.SetManagedFields(append(live.GetManagedFields(), metav1.ManagedFieldsEntry{
				Manager: c.tool.Manager, Operation: w.operation, Time: &metav1.Time{Time: time.Unix(w.second, 0)},
				APIVersion: "v1", FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(w.fields),
			}))
		}
		if got := c.tool.MethodFor(manifest, live, c.tool.AppliedClientSide(live), c.serverSide).ClientSide; got != c.wantClientSide {
			t.Errorf("%s: client-side is %t, want %t", name, got, c.wantClientSide)
		}
	}
}

package write

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/test/support/fieldserver"
)

// TestApplierCanOverwriteFieldsThatWereGivenBackToIt checks that the Application's applier can change the fields that the
// plugin has patched without a conflict, and that applying the old file restores the old values.
func TestApplierCanOverwriteFieldsThatWereGivenBackToIt(t *testing.T) {
	const old = "{image: a, args: [b], env: [{name: A, value: x}], livenessProbe: {httpGet: {port: 80}}}"
	for name, c := range map[string]struct {
		applied string
		want    map[string]any
	}{
		"an apply of new values": {"{image: newer, replicas: 4}", map[string]any{"image": "newer", "replicas": int64(4)}},
		"an apply of the old file": {old, map[string]any{
			"image": "a", "args": []any{"b"}, "replicas": int64(3), "env": []any{map[string]any{"name": "A", "value": "x"}},
			"livenessProbe": map[string]any{"httpGet": map[string]any{"port": int64(80)}},
		}},
	} {
		t.Run(name, func(t *testing.T) {
			server := fieldserver.New(appobject.TypesOf(appobject.Application), appobject.Application.GroupVersionKind())
			must := func(err error) {
				t.Helper()
				if err != nil {
					t.Fatal(err)
				}
			}
			apply := func(spec string) { must(server.Apply("kubectl", "{metadata: {name: web}, spec: "+spec+"}")) }
			apply(old)
			before, err := server.Live()
			must(err)
			must(server.Update(kube.PluginManager, editLikeKeep))
			live, err := server.Live()
			must(err)
			rewrite, err := planRestoreOwners(before, live, nearestAppliers)
			must(err)
			entries, err := rewrite.Entries()
			must(err)
			if len(entries) != 1 {
				t.Errorf("the applier is not the only manager: %v", entries)
			}
			must(server.Rewrite(entries))
			apply(c.applied)
			live, err = server.Live()
			must(err)
			if diff := cmp.Diff(c.want, live.Object["spec"]); diff != "" {
				t.Errorf("spec differs (-want +got):\n%s", diff)
			}
		})
	}
}

// editLikeKeep changes a value, adds a field, and replaces two fields with mutually exclusive alternatives.
func editLikeKeep(content map[string]any) {
	spec := content["spec"].(map[string]any)
	spec["image"], spec["replicas"] = "kept", int64(3)
	source := map[string]any{"fieldRef": map[string]any{"fieldPath": "metadata.name"}}
	spec["env"] = []any{map[string]any{"name": "A", "valueFrom": source}}
	spec["livenessProbe"] = map[string]any{"exec": map[string]any{"command": []any{"true"}}}
}

package ownership_test

import (
	"errors"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	apitypes "k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

func TestDeprecatedFunctionsWorkOnRealAPIServer(t *testing.T) {
	server := startServer(t)
	replicas := fieldpath.NewSet(fieldpath.MakePathOrDie("spec", "replicas"))
	config := deployment{spec: "replicas: 2,", container: "image: web:1"}.yaml()
	label := mergePatch("labeller", `{"metadata":{"labels":{"a":"b"}}}`)
	scaledObject := func(t *testing.T, name string) *testObject {
		w := server.newObject(t, name, "Deployment")
		apply(us, config)(w)
		scale("autoscaler", 5)(w)
		return w
	}

	t.Run("yield to the conflicts in the response", func(t *testing.T) {
		w := scaledObject(t, "yield")
		intent, err := ownership.NewIntent(builtInTypes, ownership.Applier(us), w.object(config))
		w.must(intent, err)
		conflicts, _ := ownership.FromError(w.send(intent.Object(), intent.Manager()))
		wantEqual(t, "conflicts", conflicts, []ownership.Conflict{
			{Field: ".spec.replicas", Manager: "autoscaler", Operation: metav1.ManagedFieldsOperationUpdate, Subresource: "scale", APIVersion: "apps/v1"},
		})
		intent, err = intent.Without(conflicts)
		w.must(intent, err)
		w.must(nil, w.send(intent.Object(), intent.Manager()))
	})

	for _, test := range []struct {
		name      string
		patch     func(*ownership.Rewrite) ([]byte, error)
		meanwhile []step
		succeeds  bool
	}{
		{"patch", (*ownership.Rewrite).Patch, nil, true},
		{"patch-after-unrelated-write", (*ownership.Rewrite).Patch, []step{label}, false},
		{"later-after-unrelated-write", (*ownership.Rewrite).PatchLater, []step{label}, true},
		{"later-after-new-owner", (*ownership.Rewrite).PatchLater, []step{scale("other", 6)}, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			w := scaledObject(t, test.name)
			live, _ := w.live()
			rewrite, err := ownership.NewRewrite(live)
			w.must(rewrite, err)
			rewrite.Drop(replicas, func(ownership.Manager) bool { return true })
			rewrite.Add(replicas, ownership.Applier(us), "apps/v1", metav1.Now())
			rewrite.Add(replicas, ownership.Applier("new"), "apps/v1", metav1.Now())
			body, err := test.patch(rewrite)
			w.must(body, err)
			for _, step := range test.meanwhile {
				step(w)
			}
			patched, err := w.objects.Patch(t.Context(), w.name, apitypes.JSONPatchType, body, metav1.PatchOptions{})
			if (err == nil) != test.succeeds {
				t.Fatalf("got the error %v, want success: %t", err, test.succeeds)
			}
			if err != nil {
				return
			}
			managed, err := ownership.Parse(patched.GetManagedFields())
			w.must(managed, err)
			var owners []string
			for _, owner := range managed.Owners(fieldpath.MakePathOrDie("spec", "replicas")) {
				owners = append(owners, owner.Name)
			}
			wantEqual(t, "owners of the replicas", owners, []string{us, "new"})
		})
	}

	t.Run("removal of all entries", func(t *testing.T) {
		live, _ := scaledObject(t, "all").live()
		managed, _ := ownership.Parse(live.GetManagedFields())
		rewrite, err := ownership.NewRewrite(live)
		if err != nil {
			t.Fatal(err)
		}
		rewrite.Drop(managed.AllFields(), func(ownership.Manager) bool { return true })
		if _, err := rewrite.Patch(); !errors.Is(err, ownership.ErrLastClaim) {
			t.Errorf("got the error %v, want ErrLastClaim", err)
		}
	})
}

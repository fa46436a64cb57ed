package ownership

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"k8s.io/apimachinery/pkg/util/managedfields/managedfieldstest"
	applyconfigurations "k8s.io/client-go/applyconfigurations"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/applyconfigs/managedfields"
)

const (
	imageOnly     = `{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"app\"}":{"f:image":{}}}}}}}`
	imageAndItem  = `{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"app\"}":{".":{},"f:image":{},"f:name":{}}}}}}}`
	itemOnly      = `{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"app\"}":{".":{},"f:name":{}}}}}}}`
	replicasOnly  = `{"f:spec":{"f:replicas":{}}}`
	imagePath     = `.spec.template.spec.containers[name="app"].image`
	replicasPath  = ".spec.replicas"
	notAnEntry    = `{"f:spec":`
	untouchedDate = "2026-01-02T03:04:05Z"
)

func updater(name string) managedfields.Manager {
	return managedfields.Manager{Name: name, Operation: updated}
}

var others = func(m managedfields.Manager) bool { return m != us }

func TestRewriteChangesOnlySelectedClaims(t *testing.T) {
	at, err := time.Parse(time.RFC3339, untouchedDate)
	if err != nil {
		t.Fatal(err)
	}
	dated := entry("old", updated, "", imageOnly)
	dated.Time = &metav1.Time{Time: at}
	older := entry("kubectl", updated, "", replicasOnly)
	older.APIVersion = "apps/v1beta2"
	kubectl := entry("kubectl", updated, "", imageOnly)
	kubectl.Time = dated.Time

	for name, tc := range map[string]struct {
		entries []metav1.ManagedFieldsEntry
		rewrite func(*Rewrite)
		want    []metav1.ManagedFieldsEntry
	}{
		"Drop leaves unselected managers unchanged": {
			entries: []metav1.ManagedFieldsEntry{entry(us.Name, applied, "", replicasOnly)},
			rewrite: func(r *Rewrite) { r.Drop(set(t, replicasPath), others) },
			want:    []metav1.ManagedFieldsEntry{entry(us.Name, applied, "", replicasOnly)},
		},
		"Drop removes an entry that loses its last field": {
			entries: []metav1.ManagedFieldsEntry{entry("kubectl", updated, "scale", replicasOnly), entry(us.Name, applied, "", imageAndItem)},
			rewrite: func(r *Rewrite) { r.Drop(set(t, replicasPath), others) },
			want:    []metav1.ManagedFieldsEntry{entry(us.Name, applied, "", imageAndItem)},
		},
		"Drop keeps the list item and its keys": {
			entries: []metav1.ManagedFieldsEntry{entry(us.Name, applied, "", replicasOnly), entry("helm", applied, "", imageAndItem)},
			rewrite: func(r *Rewrite) { r.Drop(set(t, imagePath), others) },
			want:    []metav1.ManagedFieldsEntry{entry(us.Name, applied, "", replicasOnly), entry("helm", applied, "", itemOnly)},
		},
		"Drop removes the field from all owners at every API version": {
			entries: []metav1.ManagedFieldsEntry{older, entry("kubectl", updated, "", replicasOnly), entry("helm", applied, "", replicasOnly), dated},
			rewrite: func(r *Rewrite) { r.Drop(set(t, replicasPath), others) },
			want:    []metav1.ManagedFieldsEntry{dated},
		},
		"Drop removes the field from duplicate entries": {
			entries: []metav1.ManagedFieldsEntry{entry("kubectl", updated, "", replicasOnly), entry("kubectl", updated, "", replicasOnly), dated},
			rewrite: func(r *Rewrite) { r.Drop(set(t, replicasPath), others) },
			want:    []metav1.ManagedFieldsEntry{dated},
		},
		"Add extends an existing entry": {
			entries: []metav1.ManagedFieldsEntry{entry(us.Name, applied, "", replicasOnly), entry("helm", applied, "", itemOnly)},
			rewrite: func(r *Rewrite) {
				r.Add(set(t, imagePath), managedfields.Applier("helm"), "apps/v1", metav1.Now())
			},
			want: []metav1.ManagedFieldsEntry{entry(us.Name, applied, "", replicasOnly), entry("helm", applied, "", imageAndItem)},
		},
		"Add ignores a field that the manager already owns": {
			entries: []metav1.ManagedFieldsEntry{entry("helm", applied, "", imageAndItem)},
			rewrite: func(r *Rewrite) {
				r.Add(set(t, imagePath), managedfields.Applier("helm"), "apps/v1", metav1.Now())
			},
			want: []metav1.ManagedFieldsEntry{entry("helm", applied, "", imageAndItem)},
		},
		"Add creates an entry for a new Update manager": {
			entries: []metav1.ManagedFieldsEntry{entry("helm", applied, "", imageAndItem)},
			rewrite: func(r *Rewrite) {
				r.Add(set(t, imagePath), updater("old"), "apps/v1", metav1.Time{Time: at})
			},
			want: []metav1.ManagedFieldsEntry{entry("helm", applied, "", imageAndItem), dated},
		},
		"Add creates an entry for another API version": {
			entries: []metav1.ManagedFieldsEntry{older},
			rewrite: func(r *Rewrite) {
				r.Add(set(t, imagePath), updater("kubectl"), "apps/v1", metav1.Time{Time: at})
			},
			want: []metav1.ManagedFieldsEntry{older, kubectl},
		},
		"Drop keeps an entry that was already empty": {
			entries: []metav1.ManagedFieldsEntry{entry("idle", applied, "", "{}"), entry("kubectl", updated, "", replicasOnly)},
			rewrite: func(r *Rewrite) { r.Drop(set(t, replicasPath), others) },
			want:    []metav1.ManagedFieldsEntry{entry("idle", applied, "", "{}")},
		},
		"Add and Drop transfer a field": {
			entries: []metav1.ManagedFieldsEntry{entry(us.Name, applied, "", replicasOnly)},
			rewrite: func(r *Rewrite) {
				r.Add(set(t, replicasPath), updater("old"), "apps/v1", metav1.Time{Time: at})
				r.Drop(set(t, replicasPath), func(m managedfields.Manager) bool { return m == us })
			},
			want: []metav1.ManagedFieldsEntry{{
				Manager: "old", Operation: updated, APIVersion: "apps/v1", FieldsType: "FieldsV1", Time: &metav1.Time{Time: at}, FieldsV1: metav1.NewFieldsV1(replicasOnly),
			}},
		},
		"dropping the last claim leaves no entries": {
			entries: []metav1.ManagedFieldsEntry{entry("kubectl", updated, "", replicasOnly)},
			rewrite: func(r *Rewrite) { r.Drop(set(t, replicasPath), others) },
			want:    []metav1.ManagedFieldsEntry{},
		},
	} {
		t.Run(name, func(t *testing.T) {
			live := &appsv1.Deployment{ManagedFields: tc.entries}
			before := live.DeepCopy()
			rewrite, err := NewRewrite(live)
			if err != nil {
				t.Fatal(err)
			}
			tc.rewrite(rewrite)
			entries, err := rewrite.Entries()
			if err != nil {
				t.Fatal(err)
			}
			wantEqual(t, "the live object", live, before)
			wantEqual(t, "managedFields", entries, tc.want)
		})
	}
}

func TestDropReturnsAffectedManagers(t *testing.T) {
	live := &appsv1.Deployment{ManagedFields: []metav1.ManagedFieldsEntry{
		entry("kubectl", updated, "scale", replicasOnly), entry(us.Name, applied, "", replicasOnly),
		entry("helm", applied, "", replicasOnly), entry("idle", applied, "", imageOnly),
		entry("kubectl", updated, "scale", replicasOnly), // a duplicate entry, which a scale to the same count leaves
	}}
	rewrite, err := NewRewrite(live)
	if err != nil {
		t.Fatal(err)
	}
	wantEqual(t, "losers", rewrite.Drop(set(t, replicasPath), others),
		[]managedfields.Manager{managedfields.Applier("helm"), {Name: "kubectl", Operation: updated, Subresource: "scale"}})
	if again := rewrite.Drop(set(t, replicasPath), others); len(again) > 0 {
		t.Errorf("a second Drop returned %v, want no managers", again)
	}
}

func TestRewriteNeedsManagedFields(t *testing.T) {
	for name, entries := range map[string][]metav1.ManagedFieldsEntry{
		"no entries": nil,
		"unreadable": {entry("helm", applied, "", imageOnly), entry("kubectl", updated, "", notAnEntry)},
	} {
		_, err := NewRewrite(&metav1.ObjectMeta{ManagedFields: entries})
		if !errors.Is(err, ErrNoRecord) {
			t.Errorf("%s: got %v, want ErrNoRecord", name, err)
		}
		if namesEntry := strings.Contains(err.Error(), "managedFields[1]"); namesEntry != (name == "unreadable") {
			t.Errorf("%s: the error must name an entry exactly if it is unreadable: %v", name, err)
		}
	}
}

// TestRewriteResolvesConflicts sends a rewrite through the API server's field manager code. The dropped fields must no
// longer conflict, and the rewriting client must own nothing.
func TestRewriteResolvesConflicts(t *testing.T) {
	server := managedfieldstest.NewTestFieldManager(applyconfigurations.NewTypeConverter(scheme.Scheme), appsv1.SchemeGroupVersion.WithKind("Deployment"))
	apply := func(manager, config string) {
		t.Helper()
		object := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte("{apiVersion: apps/v1, kind: Deployment, "+config+"}"), &object.Object); err != nil {
			t.Fatal(err)
		}
		if err := server.Apply(object, manager, false); err != nil {
			t.Fatalf("apply by %s: %v", manager, err)
		}
	}
	apply("helm", "metadata: {name: web}, spec: {replicas: 5, template: {spec: {containers: [{name: app, image: theirs}]}}}")
	apply(us.Name, "metadata: {name: web, labels: {app: web}}")
	live := server.Live().(*unstructured.Unstructured)
	rewrite, err := NewRewrite(live)
	if err != nil {
		t.Fatal(err)
	}
	rewrite.Drop(set(t, imagePath, replicasPath), others)
	entries, err := rewrite.Entries()
	if err != nil {
		t.Fatal(err)
	}
	live.SetManagedFields(entries)
	if err := server.Update(live, "kubectl-application"); err != nil {
		t.Fatal(err)
	}
	managed, err := managedfields.Parse(server.ManagedFields())
	if err != nil {
		t.Fatal(err)
	}
	var left []string
	managed.Fields(managedfields.Applier("helm")).Iterate(func(path fieldpath.Path) { left = append(left, path.String()) })
	slices.Sort(left)
	wantEqual(t, "helm's fields", left, []string{`.spec.template.spec.containers[name="app"]`, `.spec.template.spec.containers[name="app"].name`})
	for _, e := range managed {
		if e.Name == "kubectl-application" {
			t.Errorf("the rewriting client owns %v", e.Fields)
		}
	}
	apply(us.Name, "metadata: {name: web, labels: {app: web}}, spec: {replicas: 2, template: {spec: {containers: [{name: app, image: ours}]}}}")
}

// FuzzRewrite checks that, for any managedFields, Drop removes exactly the given fields and the result can be decoded.
func FuzzRewrite(f *testing.F) {
	for _, fields := range []string{imageOnly, imageAndItem, itemOnly, replicasOnly, notAnEntry, `{"f:spec":{".":{},"f:replicas":{},"v:1":{},"i:3":{}}}`} {
		f.Add("helm", "Apply", "", "apps/v1", fields, replicasOnly)
		f.Add(us.Name, "Update", "scale", "", replicasOnly, fields)
	}
	f.Fuzz(func(t *testing.T, manager, operation, subresource, version, fields, more string) {
		first := entry(manager, metav1.ManagedFieldsOperationType(operation), subresource, fields)
		first.APIVersion = version
		// Round-trip the entries through JSON, as they would arrive from an API server.
		sent, err := json.Marshal(metav1.ObjectMeta{ResourceVersion: "1", ManagedFields: []metav1.ManagedFieldsEntry{first, entry("kubectl", updated, "", more)}})
		if err != nil {
			return
		}
		live := &metav1.ObjectMeta{}
		if err := json.Unmarshal(sent, live); err != nil {
			t.Fatal(err)
		}
		rewrite, err := NewRewrite(live)
		if err != nil {
			return
		}
		before, err := managedfields.Parse(live.ManagedFields)
		if err != nil {
			t.Fatalf("NewRewrite accepted entries that Parse rejects: %v", err)
		}
		taken := set(t, replicasPath, imagePath)
		losers := rewrite.Drop(taken, others)
		rewrite.Add(set(t, imagePath), us, "apps/v1", metav1.Unix(1, 0).Rfc3339Copy())
		entries, err := rewrite.Entries()
		if err != nil {
			t.Fatal(err)
		}
		if err := apimanagedfields.ValidateManagedFields(entries); err != nil {
			t.Fatalf("the API server cannot decode the rewritten entries: %v", err)
		}
		after, err := managedfields.Parse(entries)
		if err != nil {
			t.Fatal(err)
		}
		for _, e := range before {
			want := e.Fields
			if e.Manager != us {
				want = want.Difference(taken)
			}
			if e.Manager == us {
				continue
			}
			if got := fieldsOf(after, e); !got.Equals(want) {
				t.Errorf("%s had %v, has %v", e.Manager, e.Fields, got)
			}
			if lost := !want.Equals(e.Fields); lost != slices.Contains(losers, e.Manager) && lost {
				t.Errorf("%s lost a field, but is not among %v", e.Manager, losers)
			}
		}
	})
}

// fieldsOf returns the fields of the entries that have the given entry's identity. An applier's identity ignores the
// API version.
func fieldsOf(managed managedfields.Entries, like managedfields.Entry) *fieldpath.Set {
	owned := fieldpath.NewSet()
	for _, e := range managed {
		if e.Manager == like.Manager && (e.Operation == metav1.ManagedFieldsOperationApply || e.APIVersion == like.APIVersion) {
			owned = owned.Union(e.Fields)
		}
	}
	return owned
}

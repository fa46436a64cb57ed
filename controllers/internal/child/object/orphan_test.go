package object

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/test/support/fixture"
)

// TestOrphanedChildLosesOnlyOwnerReferenceAndOperatorEntries checks that an orphaned child loses its owner reference and
// the operator's entries, and nothing else.
func TestOrphanedChildLosesOnlyOwnerReferenceAndOperatorEntries(t *testing.T) {
	const some = `{"f:spec":{"f:replicas":{}}}`
	own, handover := fixture.OwnedFields(v1alpha1.FieldManager, metav1.ManagedFieldsOperationApply, some), fixture.OwnedFields(v1alpha1.FieldManagerHandover, metav1.ManagedFieldsOperationApply, some)
	gitops, edited := fixture.OwnedFields("gitops", metav1.ManagedFieldsOperationApply, some), fixture.OwnedFields(v1alpha1.FieldManager, metav1.ManagedFieldsOperationUpdate, some)
	scaled := fixture.OwnedFields(v1alpha1.FieldManagerHandover, metav1.ManagedFieldsOperationApply, some)
	scaled.Subresource = "scale"
	labelOnly := fixture.OwnedFields(v1alpha1.FieldManager, metav1.ManagedFieldsOperationApply, ownerLabelOnly)
	backup := metav1.OwnerReference{APIVersion: "example.com/v1", Kind: "Backup", Name: "b", UID: "backup"}
	for _, c := range []struct {
		name         string
		before, want []metav1.ManagedFieldsEntry
	}{
		{"other managers' entries are kept", []metav1.ManagedFieldsEntry{own, handover, gitops, edited, scaled}, []metav1.ManagedFieldsEntry{gitops, edited, scaled}},
		{"the operator keeps the owner label if no other entry remains", []metav1.ManagedFieldsEntry{handover, own}, []metav1.ManagedFieldsEntry{labelOnly}},
		{"managedFields are empty", nil, nil},
	} {
		child := fixture.Deployment()
		child.OwnerReferences = append(child.OwnerReferences, backup)
		child.ManagedFields = c.before
		patch, err := OrphanPatch(child, fixture.App(), nil)
		if err != nil {
			t.Fatal(err)
		}
		got := fixture.PatchOperations(t, string(patch))
		var references []metav1.OwnerReference
		var entries []metav1.ManagedFieldsEntry
		for path, into := range map[string]any{"/metadata/ownerReferences": &references, "/metadata/managedFields": &entries} {
			if err := json.Unmarshal(got[path], into); err != nil {
				t.Fatalf("%s: %s: %v", c.name, patch, err)
			}
		}
		if diff := cmp.Diff([]metav1.OwnerReference{backup}, references); diff != "" {
			t.Errorf("%s: owner references (-want +got):\n%s", c.name, diff)
		}
		if diff := cmp.Diff(describeEntries(c.want), describeEntries(entries)); diff != "" {
			t.Errorf("%s: managedFields (-want +got):\n%s", c.name, diff)
		}
		if string(got["/metadata/resourceVersion"]) != `"200"` || len(got) != 3 {
			t.Errorf("%s: patch %s", c.name, patch)
		}
	}
}

// TestOrphanedChildLosesOperatorLabels checks that the operator's own labels are removed, unless another manager owns
// them or their value has changed.
func TestOrphanedChildLosesOperatorLabels(t *testing.T) {
	child := fixture.Deployment()
	child.Labels = map[string]string{"owner": "operator", "example.com/ours": "a", "shared": "a", "changed": "b", "asked": "a"}
	child.ManagedFields = []metav1.ManagedFieldsEntry{
		fixture.OwnedFields(v1alpha1.FieldManager, metav1.ManagedFieldsOperationApply,
			`{"f:metadata":{"f:labels":{"f:owner":{},"f:example.com/ours":{},"f:shared":{},"f:changed":{},"f:asked":{}}}}`),
		fixture.OwnedFields("gitops", metav1.ManagedFieldsOperationApply, `{"f:metadata":{"f:labels":{"f:shared":{},"f:changed":{}}}}`),
	}
	own := map[string]string{"owner": "operator", "example.com/ours": "a", "shared": "a", "changed": "a", "gone": "a"}
	for _, c := range []struct {
		alone bool
		want  []string
	}{
		{false, []string{"/metadata/labels/example.com~1ours", "/metadata/labels/owner"}},
		{true, []string{"/metadata/labels/example.com~1ours", "/metadata/labels/shared"}}, // the owner label stays, so that managedFields keep one entry
	} {
		if c.alone {
			child.ManagedFields = child.ManagedFields[:1]
		}
		patch, err := OrphanPatch(child, fixture.App(), own)
		if err != nil {
			t.Fatal(err)
		}
		var removed []string
		for path, value := range fixture.PatchOperations(t, string(patch)) {
			if len(value) == 0 {
				removed = append(removed, path)
			}
		}
		slices.Sort(removed)
		if diff := cmp.Diff(c.want, removed); diff != "" {
			t.Errorf("alone: %t (-want +got):\n%s", c.alone, diff)
		}
	}
}

func TestClaimedForReportsWhetherChildWasAppliedForApplication(t *testing.T) {
	const replicas = `{"f:spec":{"f:replicas":{}}}`
	oversized := `{"v:[` + strings.Repeat("0,", 100_000) + `0]":{}}`
	app := fixture.App()
	app.CreationTimestamp = metav1.NewTime(fixture.Start)
	entry := func(manager, fields string, age time.Duration) metav1.ManagedFieldsEntry {
		entry := fixture.OwnedFields(manager, metav1.ManagedFieldsOperationApply, fields)
		entry.Time = new(metav1.NewTime(fixture.Start.Add(-age)))
		return entry
	}
	for name, c := range map[string]struct {
		ours metav1.ManagedFieldsEntry
		want bool
	}{
		"applied for this Application":              {entry(v1alpha1.FieldManager, replicas, 0), true},
		"applied for an earlier Application":        {entry(v1alpha1.FieldManager, replicas, time.Second), false},
		"oversized entry under the operator's name": {entry(v1alpha1.FieldManager, oversized, 0), false},
		"already released":                          {entry(v1alpha1.FieldManager, ownerLabelOnly, 0), false},
	} {
		live := &metav1.ObjectMeta{ManagedFields: []metav1.ManagedFieldsEntry{entry("made-up", oversized, time.Hour), c.ours}}
		if got := claimedFor(live, app); got != c.want {
			t.Errorf("%s: %t", name, got)
		}
	}
}

func describeEntries(entries []metav1.ManagedFieldsEntry) []string {
	var lines []string
	for i := range entries {
		lines = append(lines, managedfields.ManagerOf(&entries[i]).String()+" "+entries[i].FieldsV1.GetRawString())
	}
	return lines
}

package record

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"mycompany.io/application-operator/test/support/fixture"
)

func TestEntriesOfFormerOperatorManagersAreRecognized(t *testing.T) {
	entry := func(name string, operation metav1.ManagedFieldsOperationType, subresource string) metav1.ManagedFieldsEntry {
		return metav1.ManagedFieldsEntry{Manager: name, Operation: operation, Subresource: subresource}
	}
	const update, apply = metav1.ManagedFieldsOperationUpdate, metav1.ManagedFieldsOperationApply
	for _, c := range []struct {
		name    string
		entries []metav1.ManagedFieldsEntry
		want    []string
	}{
		{"no entries", nil, nil},
		{"an update under the operator's name before its first apply", []metav1.ManagedFieldsEntry{entry("application-operator", update, "")}, []string{"application-operator"}},
		{"an update under the operator's name after its first apply", []metav1.ManagedFieldsEntry{entry("application-operator", apply, ""), entry("application-operator", update, "")}, nil},
		{"a legacy manager before the operator's first apply", []metav1.ManagedFieldsEntry{entry("old", update, "")}, []string{"old"}},
		{"a legacy manager after the operator's first apply", []metav1.ManagedFieldsEntry{entry("application-operator", apply, ""), entry("old", update, "")}, []string{"old"}},
		{"a legacy manager's entry for a subresource", []metav1.ManagedFieldsEntry{entry("old", update, "scale")}, nil},
		{"a legacy manager's Apply entry", []metav1.ManagedFieldsEntry{entry("old", apply, "")}, nil},
		{"a manager that the flag does not name", []metav1.ManagedFieldsEntry{entry("kubectl", update, "")}, nil},
	} {
		got := Former(&metav1.ObjectMeta{ManagedFields: c.entries}, []string{"old"})
		if diff := cmp.Diff(c.want, sets.List(got), cmp.Transformer("empty", func(s []string) []string { return append([]string{}, slices.Clone(s)...) })); diff != "" {
			t.Errorf("%s (-want +got):\n%s", c.name, diff)
		}
	}
	// An older operator has written the object again after this one applied it.
	both := &metav1.ObjectMeta{ManagedFields: []metav1.ManagedFieldsEntry{entry("application-operator", apply, ""), entry("application-operator", update, "")}}
	if got := Former(both, []string{"application-operator"}); !got.Has("application-operator") {
		t.Error("the operator's own name is not folded although the flag lists it")
	}
}

// TestFoldDoesNotModifyLiveObject checks that Fold does not modify its argument, which may belong to a cache.
func TestFoldDoesNotModifyLiveObject(t *testing.T) {
	entry := func(name string, operation metav1.ManagedFieldsOperationType, fields string) metav1.ManagedFieldsEntry {
		return metav1.ManagedFieldsEntry{Manager: name, Operation: operation, APIVersion: "apps/v1", FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(fields)}
	}
	live := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Name: "web", ManagedFields: []metav1.ManagedFieldsEntry{
		entry("application-operator", metav1.ManagedFieldsOperationApply, `{"f:spec":{"f:replicas":{}}}`),
		entry("old", metav1.ManagedFieldsOperationUpdate, `{"f:spec":{"f:paused":{}}}`),
	}}}
	before := live.DeepCopy()
	if patch, err := Fold(live, sets.New("old")); err != nil || len(patch) == 0 {
		t.Fatalf("patch %s, %v", patch, err)
	}
	if diff := cmp.Diff(before, live, cmp.Comparer(func(a, b metav1.FieldsV1) bool { return a.GetRawString() == b.GetRawString() })); diff != "" {
		t.Errorf("changed (-before +after):\n%s", diff)
	}
}

// TestFoldLeavesPullPoliciesUnowned checks that the operator does not inherit the default imagePullPolicy from the
// Deployment's creator.
func TestFoldLeavesPullPoliciesUnowned(t *testing.T) {
	live := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Name: "web", ManagedFields: []metav1.ManagedFieldsEntry{{
		Manager: "old", Operation: metav1.ManagedFieldsOperationUpdate, APIVersion: "apps/v1", FieldsType: "FieldsV1",
		FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"app\"}":{".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{}}}}}}}`),
	}}}}
	patch, err := Fold(live, sets.New("old"))
	if err != nil || !strings.Contains(string(patch), "f:image") || strings.Contains(string(patch), "f:imagePullPolicy") {
		t.Errorf("patch %s, %v", patch, err)
	}
}

func TestFoldKeepsPullPoliciesOfOthers(t *testing.T) {
	const policy = `{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"app\"}":{"f:imagePullPolicy":{}}}}}}}`
	live := fixture.Deployment()
	live.ManagedFields = []metav1.ManagedFieldsEntry{
		fixture.OwnedFields("old", metav1.ManagedFieldsOperationUpdate, `{"f:spec":{"f:paused":{}}}`),
		fixture.OwnedFields("old", metav1.ManagedFieldsOperationApply, policy),
		fixture.OwnedFields("other", metav1.ManagedFieldsOperationUpdate, policy),
	}
	if patch, err := Fold(live, sets.New("old")); err != nil || strings.Count(string(patch), "f:imagePullPolicy") != 2 {
		t.Errorf("patch %s, %v", patch, err)
	}
}

package statuswriter

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/test/support/fixture"
)

// TestReclaimRestoresStatusOwnershipAfterManagedFieldsWereCleared checks the patch for cleared managedFields. After
// they are cleared, the next status apply makes "before-first-apply" an owner of the whole status, including the
// applied fields.
func TestReclaimRestoresStatusOwnershipAfterManagedFieldsWereCleared(t *testing.T) {
	const (
		ready   = `"k:{\"type\":\"Ready\"}":{".":{},"f:status":{}}`
		audited = `"k:{\"type\":\"Audited\"}":{".":{},"f:status":{}}`
		status  = `{"f:status":{"f:conditions":{` + audited + `,` + ready + `},"f:message":{},"f:phase":{}}}`
		ofOurs  = `{"f:status":{"f:conditions":{` + ready + `},"f:message":{},"f:phase":{}}}`
	)
	entry := func(m managedfields.Manager, fields string) metav1.ManagedFieldsEntry {
		e := fixture.OwnedFields(m.Name, m.Operation, fields)
		e.Subresource = m.Subresource
		return e
	}
	user := fixture.OwnedFields("kubectl", metav1.ManagedFieldsOperationUpdate, `{"f:spec":{"f:image":{}}}`)
	wipedSpec := fixture.OwnedFields(managedfields.BeforeFirstApply, metav1.ManagedFieldsOperationUpdate, `{"f:spec":{"f:image":{}}}`)
	wiped, own := entry(beforeFirstStatusApply, status), entry(fieldmanager.Status, ofOurs)
	othersOnly := entry(beforeFirstStatusApply, `{"f:status":{"f:conditions":{`+audited+`}}}`)
	live := &fieldpath.Set{}
	if err := live.FromJSON(strings.NewReader(status)); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		name         string
		before, want []metav1.ManagedFieldsEntry
	}{
		{"before-first-apply shares the whole status", []metav1.ManagedFieldsEntry{user, wiped, own}, []metav1.ManagedFieldsEntry{user, own}},
		{"before-first-apply alone owns part of the status", []metav1.ManagedFieldsEntry{wiped, entry(fieldmanager.Status, `{"f:status":{"f:phase":{}}}`), user}, []metav1.ManagedFieldsEntry{user, own}},
		{"before-first-apply owns only other controllers' conditions", []metav1.ManagedFieldsEntry{own, othersOnly}, []metav1.ManagedFieldsEntry{own}},
		{"the status has no owner", []metav1.ManagedFieldsEntry{wipedSpec}, []metav1.ManagedFieldsEntry{wipedSpec, own}},
		{"the operator still owns its status", []metav1.ManagedFieldsEntry{user, own}, nil},
		{"managedFields are empty", nil, nil},
		{"an entry cannot be decoded", []metav1.ManagedFieldsEntry{wiped, {Manager: "odd"}}, nil},
	} {
		patch, err := reclaimPatch(&v1alpha1.Application{ManagedFields: c.before}, live)
		if err != nil || (patch == nil) != (c.want == nil) {
			t.Errorf("%s: patch %s, %v", c.name, patch, err)
		}
		if patch == nil {
			continue
		}
		var got []metav1.ManagedFieldsEntry
		if err := json.Unmarshal(fixture.PatchOperations(t, string(patch))["/metadata/managedFields"], &got); err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(describeEntries(c.want), describeEntries(got)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", c.name, diff)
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

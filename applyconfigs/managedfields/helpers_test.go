package managedfields

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

func parseAll(t testing.TB, entries ...metav1.ManagedFieldsEntry) Entries {
	t.Helper()
	managed, err := Parse(entries)
	if err != nil {
		t.Fatal(err)
	}
	return managed
}

func entry(manager string, operation metav1.ManagedFieldsOperationType, subresource, fields string) metav1.ManagedFieldsEntry {
	return metav1.ManagedFieldsEntry{
		Manager: manager, Operation: operation, Subresource: subresource, APIVersion: "apps/v1",
		FieldsType: fieldsV1, FieldsV1: metav1.NewFieldsV1(fields),
	}
}

func paths(s *fieldpath.Set) []string {
	var all []string
	s.Iterate(func(path fieldpath.Path) { all = append(all, path.String()) })
	slices.Sort(all)
	return all
}

func wantEqual[T any](t testing.TB, subject string, got, want T) {
	t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("%s differs (-want +got):\n%s", subject, diff)
	}
}

package managedfields_test

import (
	"fmt"
	"testing"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/test/support/fixture"
)

// TestAllFieldsScalesLinearlyWithManagerCount checks that AllFields scales linearly, because the API server does not
// limit the number of appliers.
func TestAllFieldsScalesLinearlyWithManagerCount(t *testing.T) {
	fixture.ExpectLinear(t, 1000, func(size int) func() *fieldpath.Set {
		entries := make(managedfields.Entries, size)
		for i := range entries {
			entries[i].Fields = fieldpath.NewSet(fieldpath.MakePathOrDie("metadata", "labels", fmt.Sprintf("l%06d", i)))
		}
		return entries.AllFields
	})
}

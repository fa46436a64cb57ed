package managedfields

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Wiped reports whether the object has no entries other than those of [BeforeFirstApply], as after a client cleared
// managedFields.
//
// Deprecated: Use [Entries.Filter].
func (m Entries) Wiped() bool {
	return len(m.Filter(func(e Entry) bool { return e.Name != BeforeFirstApply })) == 0
}

// Legacy returns the Update entries of the named managers on the main resource.
//
// Deprecated: Use [Entries.Filter].
func (m Entries) Legacy(names ...string) Entries {
	return m.Filter(func(e Entry) bool {
		return slices.Contains(names, e.Name) && e.Manager == Manager{Name: e.Name, Operation: metav1.ManagedFieldsOperationUpdate}
	})
}

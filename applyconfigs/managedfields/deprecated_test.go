package managedfields

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestDeprecatedFiltersDetectWipedAndLegacyEntries(t *testing.T) {
	update := func(name, subresource string) Entry {
		return Entry{Manager: Manager{Name: name, Operation: metav1.ManagedFieldsOperationUpdate, Subresource: subresource}}
	}
	for _, test := range []struct {
		name    string
		entries Entries
		wiped   bool
		legacy  int
	}{
		{"no entries", nil, true, 0},
		{"before-first-apply only", Entries{update(BeforeFirstApply, "")}, true, 0},
		{"legacy update", Entries{update(BeforeFirstApply, ""), update("old", "")}, false, 1},
		{"apply, subresource and other name", Entries{{Manager: Applier("old")}, update("old", "scale"), update("other", "")}, false, 0},
	} {
		if wiped, legacy := test.entries.Wiped(), len(test.entries.Legacy("old")); wiped != test.wiped || legacy != test.legacy {
			t.Errorf("%s: wiped %t with %d legacy entries, want %t with %d", test.name, wiped, legacy, test.wiped, test.legacy)
		}
	}
}

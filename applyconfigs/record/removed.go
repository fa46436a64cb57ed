package record

import (
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/internal/takeover"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Removed returns the fields that a child has lost in an apply, although only other managers owned them and their values
// were no defaults. The API server removes a list item whole when it leaves the apply, unless another manager owns the item
// itself. It returns an error if an object cannot be converted to unstructured content.
func Removed(before, after ownership.Object) (managedfields.Entries, error) {
	if !HasOtherWriters(before) {
		return nil, nil
	}
	was, beforeErr := runtime.DefaultUnstructuredConverter.ToUnstructured(before)
	is, afterErr := runtime.DefaultUnstructuredConverter.ToUnstructured(after)
	if err := errors.Join(beforeErr, afterErr); err != nil {
		return nil, fmt.Errorf("reading the values of %s: %w", before.GetName(), err)
	}
	valueBefore := func(path fieldpath.Path) (any, bool) {
		value := ownership.ValueAt(was, path)
		return value, value != nil
	}

	managed := managedfields.Recorded(before)
	own := managed.Fields(Operator)
	var removed managedfields.Entries
	for _, entry := range managed {
		lost := fieldpath.NewSet()
		for _, path := range managedfields.LeavesWithin(entry.Fields, fieldpath.MakePathOrDie("spec")) {
			if ownership.IsKey(path) || managedfields.Holds(own, path) || !lacksItemOf(is, path) {
				continue
			}
			if ownership.ValueAt(was, path) != nil && !takeover.HasDefault(path, valueBefore) {
				lost.Insert(path)
			}
		}
		if !lost.Empty() {
			entry.Fields = lost
			removed = append(removed, entry)
		}
	}
	return removed, nil
}

// lacksItemOf reports whether an object lacks one of the list items on a path.
func lacksItemOf(object map[string]any, path fieldpath.Path) bool {
	for i, element := range path {
		if element.Key != nil && ownership.ValueAt(object, path[:i+1]) == nil {
			return true
		}
	}
	return false
}

package partial

import (
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

// ValueAt returns the value at a path in unstructured content, or nil.
//
// Deprecated: Use [ownership.ValueAt].
func ValueAt(content any, path fieldpath.Path) any { return ownership.ValueAt(content, path) }

// IndexOf returns the index of the list item that a path element selects, or -1.
//
// Deprecated: Use [ownership.IndexOf].
func IndexOf(items []any, element fieldpath.PathElement) int {
	return ownership.IndexOf(items, element)
}

package fieldtree

import (
	"strings"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

// Selects reports whether a path from the command line names a field or one of its ancestors. The leading dot and the
// quotes are optional.
func Selects(text string, field fieldpath.Path) bool {
	plain := func(path string) string { return strings.ReplaceAll(strings.TrimPrefix(path, "."), `"`, "") }
	for n := range field {
		if plain(field[:n+1].String()) == plain(text) {
			return true
		}
	}
	return false
}

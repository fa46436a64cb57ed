package partial

import (
	"fmt"
	"slices"
	"strings"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	smdschema "sigs.k8s.io/structured-merge-diff/v6/schema"
)

// maxSuggested is the length of the longest field name that gets a suggestion. No Kubernetes field has a longer name.
const maxSuggested = 64

// maxNesting is how many levels deep the search for a misplaced field goes.
const maxNesting = 4

// suggest returns a "did you mean" hint for an unknown field of a type, or "" if it finds none. It looks for a field
// with a similar spelling, then for the same name nested in this type, then for the same name from the root of the
// object, and last for the same name in the items of nested lists. The type is that of the field at parent.
func (c *checker) suggest(parent fieldpath.Path, name string, t *smdschema.Map) string {
	if len(name) > maxSuggested {
		return ""
	}
	if nearest, ok := Nearest(name, fieldNames(t)); ok {
		return fmt.Sprintf("; did you mean %s?", nearest)
	}
	if path, ok := c.find(name, t, false); ok {
		return fmt.Sprintf("; did you mean %s.%s?", c.root+PathString(parent), path)
	}
	if top, _ := c.schema.Resolve(c.ref); top.Map != nil {
		if path, ok := c.find(name, top.Map, false); ok {
			return fmt.Sprintf("; did you mean %s.%s?", c.root, path)
		}
	}
	if path, ok := c.find(name, t, true); ok {
		return fmt.Sprintf("; did you mean %s.%s?", c.root+PathString(parent), path)
	}
	return ""
}

// find returns the shortest path to a field of this name that is nested in the fields of a type.
func (c *checker) find(name string, t *smdschema.Map, searchesLists bool) (string, bool) {
	for depth := 1; depth <= maxNesting; depth++ {
		if path, found := c.findAt(depth, name, t, searchesLists); found {
			return path, true
		}
	}
	return "", false
}

// findAt is like find for one level of nesting. It builds a path only for a match, because a spec can have many unknown fields.
func (c *checker) findAt(depth int, name string, t *smdschema.Map, searchesLists bool) (string, bool) {
	if depth == 0 {
		_, found := t.FindField(name)
		return name, found
	}
	for i := range t.Fields {
		field := &t.Fields[i]
		separator := "."
		atom, _ := c.schema.Resolve(field.Type)
		if atom.List != nil && searchesLists {
			atom, _ = c.schema.Resolve(atom.List.ElementType)
			separator = "[]."
		}
		if atom.Map == nil || field.Name == "status" { // users do not set the status
			continue
		}
		if rest, found := c.findAt(depth-1, name, atom.Map, searchesLists); found {
			return field.Name + separator + rest, true
		}
	}
	return "", false
}

func fieldNames(t *smdschema.Map) []string {
	names := make([]string, 0, len(t.Fields))
	for i := range t.Fields {
		names = append(names, t.Fields[i].Name)
	}
	slices.Sort(names)
	return names
}

// Nearest returns the candidate in names with the smallest edit distance from name, ignoring case. It returns false if
// even that distance is too large for a name of this length.
func Nearest(name string, names []string) (string, bool) {
	best, fewest := "", max(1, len(name)/4)+1
	for _, candidate := range names {
		if edits := distance(strings.ToLower(name), strings.ToLower(candidate), fewest); edits < fewest {
			best, fewest = candidate, edits
		}
	}
	return best, best != ""
}

// distance returns the optimal string alignment distance: the number of insertions, deletions, replacements and swaps
// of adjacent letters that turn a into b. It returns enough at once if the lengths alone differ by that much.
func distance(a, b string, enough int) int {
	if max(len(a)-len(b), len(b)-len(a)) >= enough {
		return enough
	}
	// Only three rows of the matrix are needed: the current row and the two before it.
	before, last, row := make([]int, len(b)+1), make([]int, len(b)+1), make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := 1; i <= len(a); i++ {
		before, last, row = last, row, before
		row[0] = i
		for j := 1; j <= len(b); j++ {
			replaced := last[j-1]
			if a[i-1] != b[j-1] {
				replaced++
			}
			row[j] = min(last[j]+1, row[j-1]+1, replaced)
			if i > 1 && j > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1] {
				row[j] = min(row[j], before[j-2]+1)
			}
		}
	}
	return row[len(b)]
}

package planner

import (
	"slices"
	"strings"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

// pattern matches all paths of one shape. An element is a field name or anyItem.
type pattern []string

// anyItem matches each item of a keyed list.
const anyItem = "*"

// at parses a pattern such as spec.ports.*.
func at(path string) pattern { return strings.Split(path, ".") }

func (p pattern) with(more ...string) pattern { return append(slices.Clip(p), more...) }

// in returns the matching paths that are in the set or have children in it, sorted.
func (p pattern) in(fields *fieldpath.Set) []fieldpath.Path { return p.under(nil, fields) }

// under returns the matching paths below parent. fields is the part of the set that is below parent.
func (p pattern) under(parent fieldpath.Path, fields *fieldpath.Set) (found []fieldpath.Path) {
	if len(p) == 0 {
		return []fieldpath.Path{parent.Copy()}
	}
	if p[0] != anyItem {
		field := fieldpath.FieldNameElement(p[0])
		if fields.Members.Has(field) || !fields.WithPrefix(field).Empty() {
			return p[1:].under(append(parent, field), fields.WithPrefix(field))
		}
		return nil
	}
	fields.Members.Iterate(func(element fieldpath.PathElement) {
		if element.Key != nil {
			found = append(found, p[1:].under(append(parent, element), fields.WithPrefix(element))...)
		}
	})
	return found
}

// child returns the path of a field of a struct.
func child(parent fieldpath.Path, field string) fieldpath.Path {
	return append(parent.Copy(), fieldpath.FieldNameElement(field))
}

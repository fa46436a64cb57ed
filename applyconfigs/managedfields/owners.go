package managedfields

import (
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

// Fields returns the fields that the manager owns, in all API versions. The result is never nil.
func (m Entries) Fields(manager Manager) *fieldpath.Set {
	return m.union(func(e Entry) bool { return e.Manager == manager })
}

// OtherFields returns the fields that any manager except the given one owns. The result is never nil.
func (m Entries) OtherFields(manager Manager) *fieldpath.Set {
	return m.union(func(e Entry) bool { return e.Manager != manager })
}

// AllFields returns the fields that any manager owns. The result is never nil.
func (m Entries) AllFields() *fieldpath.Set {
	return m.union(func(Entry) bool { return true })
}

func (m Entries) union(selected func(Entry) bool) *fieldpath.Set {
	return fieldpath.NewSet().Union(unite(m.Filter(selected)))
}

// unite returns the union of the entries' fields. It divides and conquers, because each union copies both sets and
// there may be thousands of managers.
func unite(m Entries) *fieldpath.Set {
	switch len(m) {
	case 0:
		return fieldpath.NewSet()
	case 1:
		return m[0].Fields
	}
	half := len(m) / 2
	return unite(m[:half]).Union(unite(m[half:]))
}

// Owners returns the entries that contain exactly this path, in the order of m. A field inside an atomic list or map
// has no owners of its own: pass the path of the list or map instead.
func (m Entries) Owners(path fieldpath.Path) Entries {
	if len(path) == 0 {
		return nil
	}
	return m.Filter(func(e Entry) bool { return e.Fields.Has(path) })
}

// Holds reports whether a field, or any field inside it, is in the set.
func Holds(fields *fieldpath.Set, path fieldpath.Path) bool {
	if len(path) == 0 {
		return !fields.Empty()
	}
	parent, last := Inside(fields, path[:len(path)-1]), path[len(path)-1]
	return parent.Members.Has(last) || !parent.WithPrefix(last).Empty()
}

// Inside returns the members of a set that lie inside the field at path, as paths relative to that field.
func Inside(fields *fieldpath.Set, path fieldpath.Path) *fieldpath.Set {
	for _, element := range path {
		fields = fields.WithPrefix(element)
	}
	return fields
}

// Filter returns the entries for which keep returns true. The result is a new slice, which the caller may modify.
func (m Entries) Filter(keep func(Entry) bool) Entries {
	return slices.DeleteFunc(slices.Clone(m), func(e Entry) bool { return !keep(e) })
}

// IsWithin reports whether path equals part or lies inside it.
func IsWithin(path, part fieldpath.Path) bool {
	return len(path) >= len(part) && path[:len(part)].Equals(part)
}

// LeavesWithin returns the full paths of the leaves of a set that equal part or lie inside it.
func LeavesWithin(fields *fieldpath.Set, part fieldpath.Path) (leaves []fieldpath.Path) {
	for n, element := range part {
		below := fields.WithPrefix(element)
		if n == len(part)-1 && below.Empty() && fields.Members.Has(element) {
			return []fieldpath.Path{part.Copy()}
		}
		fields = below
	}
	fields.Leaves().Iterate(func(path fieldpath.Path) { leaves = append(leaves, append(part.Copy(), path...)) })
	return leaves
}

// Select returns the members of a set for which keep returns true. keep must not retain the path, whose array is reused.
func Select(fields *fieldpath.Set, keep func(fieldpath.Path) bool) *fieldpath.Set {
	selected := fieldpath.NewSet()
	fields.Iterate(func(path fieldpath.Path) {
		if keep(path) {
			selected.Insert(path)
		}
	})
	return selected
}

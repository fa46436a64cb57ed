package ownership

import (
	"strconv"
	"strings"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
)

// Locate reads a field's path as the API server's validation writes it, with the indexes of list items and the keys of maps in
// brackets: spec.template.spec.containers[0].image. It is that of this very object. What the object does not have is read
// as names of fields, and what lies inside an atomic list or map as that list or map.
func (m *Merged) Locate(written string) fieldpath.Path {
	var path fieldpath.Path
	content := m.content
	for _, part := range splitWritten(written) {
		if m.fields.Has(path) && m.isAtomic(path, content) {
			return path // atomic
		}
		switch container := content.(type) {
		case []any:
			index, err := strconv.Atoi(part)
			if err != nil || index < 0 || index >= len(container) {
				return path
			}
			element, found := m.itemOf(path, container[index])
			if !found {
				return path
			}
			path, content = append(path, element), container[index]
		case map[string]any:
			part = nameIn(container, part)
			path, content = append(path, fieldpath.FieldNameElement(part)), container[part]
		default:
			path, content = append(path, fieldpath.FieldNameElement(part)), nil
		}
	}
	return path
}

// nameIn returns the name that a written field has in an object. The API server writes a few as Go does: HostPID.
func nameIn(object map[string]any, written string) string {
	if _, found := object[written]; !found && written != "" {
		name := strings.ToLower(written[:1]) + written[1:]
		if _, found := object[name]; found {
			return name
		}
	}
	return written
}

// maxDepth bounds the parts of a written path that are read. No field is nested that deeply, but a webhook may name any path, and the
// search for its owners grows with the square of its length.
const maxDepth = 32

// splitWritten splits a path into names, and what stands in brackets.
func splitWritten(written string) (parts []string) {
	for written != "" && len(parts) < maxDepth {
		switch end := strings.IndexAny(written, ".["); {
		case written[0] == '[':
			inside, rest, _ := strings.Cut(written[1:], "]")
			parts, written = append(parts, inside), strings.TrimPrefix(rest, ".")
		case end < 0:
			return append(parts, written)
		default:
			parts, written = append(parts, written[:end]), strings.TrimPrefix(written[end:], ".")
		}
	}
	return parts
}

// itemOf returns the element by which the item of a list is known.
func (m *Merged) itemOf(list fieldpath.Path, item any) (fieldpath.PathElement, bool) {
	var found *fieldpath.PathElement
	items := []any{item}
	managedfields.Inside(m.fields, list).Members.Iterate(func(element fieldpath.PathElement) {
		if found == nil && IndexOf(items, element) == 0 {
			found = &element
		}
	})
	if found == nil {
		return fieldpath.PathElement{}, false
	}
	return *found, true
}

// isAtomic reports whether a list or map is one field, whatever it holds.
func (m *Merged) isAtomic(path fieldpath.Path, content any) bool {
	switch content.(type) {
	case []any, map[string]any:
		return !IsEmpty(content) && managedfields.Inside(m.fields, path).Empty()
	default:
		return false
	}
}

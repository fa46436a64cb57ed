package ownership

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
)

// Merged is the result of an unforced apply to a live object, before the API server defaults and validates it. Use it
// to check whether other managers' fields can coexist with the applied ones.
type Merged struct {
	content any
	fields  *fieldpath.Set
	owners  managedfields.Entries
}

// Merge predicts the result of an unforced apply of the intent, with the API server's own merge code. It returns either
// the merged object, or the same conflicts as [Intent.Conflicts].
//
// It returns an error if live is nil or does not match the schema of the intent's kind.
func (i *Intent) Merge(live Object) (*Merged, []Conflict, error) {
	if isNil(live) {
		return nil, nil, errors.New("merging: there is no live object")
	}
	object, owners, conflicts, err := i.merge(live)
	if err != nil || len(conflicts) > 0 {
		return nil, conflicts, err
	}
	fields, err := object.ToFieldSet()
	if err != nil {
		return nil, nil, fmt.Errorf("fields of merged %s: %w", i.kind.gvk.Kind, err)
	}
	return &Merged{content: object.AsValue().Unstructured(), fields: fields, owners: owners}, nil, nil
}

// Alone returns the result of applying the intent when no live object exists.
func (i *Intent) Alone() *Merged { return &Merged{content: i.content(), fields: i.fields} }

// Fields returns every field of the object, regardless of its owner. The set must not be modified.
func (m *Merged) Fields() *fieldpath.Set { return m.fields }

// Object returns a copy of the object, without managedFields.
func (m *Merged) Object() *unstructured.Unstructured {
	content, _ := m.content.(map[string]any) // the root is always a map
	return (&unstructured.Unstructured{Object: content}).DeepCopy()
}

// Owners returns the managedFields entries before the apply, like [Intent.Owners].
func (m *Merged) Owners() managedfields.Entries { return m.owners }

// Value returns the value at a path, or nil if there is none.
func (m *Merged) Value(path fieldpath.Path) any {
	if !m.fields.Has(path) {
		return nil
	}
	return ValueAt(m.content, path)
}

// Locate converts a path from a validation error about this object to a field path. Validation errors put list indexes
// and map keys in brackets: spec.template.spec.containers[0].image. Parts that the object lacks are treated as field
// names. A path inside an atomic list or map resolves to that list or map.
func (m *Merged) Locate(errorPath string) fieldpath.Path {
	var path fieldpath.Path
	content := m.content
	for _, part := range splitErrorPath(errorPath) {
		if m.fields.Has(path) && m.isAtomic(path, content) {
			return path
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
			part = jsonName(container, part)
			path, content = append(path, fieldpath.FieldNameElement(part)), container[part]
		default:
			path, content = append(path, fieldpath.FieldNameElement(part)), nil
		}
	}
	return path
}

// jsonName returns the JSON name of a field that a validation error names. Some errors use the Go name, such as HostPID.
func jsonName(object map[string]any, errorPath string) string {
	if _, found := object[errorPath]; !found && errorPath != "" {
		name := strings.ToLower(errorPath[:1]) + errorPath[1:]
		if _, found := object[name]; found {
			return name
		}
	}
	return errorPath
}

// maxDepth limits how many parts of a path are read. No field is nested that deeply, but a webhook may name any path,
// and the search for its owners takes quadratic time.
const maxDepth = 32

// splitErrorPath splits the path of a validation error into field names and bracketed indexes or keys.
func splitErrorPath(errorPath string) (parts []string) {
	for errorPath != "" && len(parts) < maxDepth {
		switch end := strings.IndexAny(errorPath, ".["); {
		case errorPath[0] == '[':
			inside, rest, _ := strings.Cut(errorPath[1:], "]")
			parts, errorPath = append(parts, inside), strings.TrimPrefix(rest, ".")
		case end < 0:
			return append(parts, errorPath)
		default:
			parts, errorPath = append(parts, errorPath[:end]), strings.TrimPrefix(errorPath[end:], ".")
		}
	}
	return parts
}

// itemOf returns the path element that selects an item of the list, and false if there is none.
func (m *Merged) itemOf(list fieldpath.Path, item any) (fieldpath.PathElement, bool) {
	items := []any{item}
	for element := range managedfields.Inside(m.fields, list).Members.All() {
		if IndexOf(items, element) == 0 {
			return element, true
		}
	}
	return fieldpath.PathElement{}, false
}

// isAtomic reports whether content is a non-empty list or map that is owned as a single field.
func (m *Merged) isAtomic(path fieldpath.Path, content any) bool {
	switch content.(type) {
	case []any, map[string]any:
		return !IsEmpty(content) && managedfields.Inside(m.fields, path).Empty()
	default:
		return false
	}
}

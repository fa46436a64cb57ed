package ownership

import (
	"errors"
	"fmt"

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

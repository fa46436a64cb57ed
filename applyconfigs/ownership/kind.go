package ownership

import (
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	smdschema "sigs.k8s.io/structured-merge-diff/v6/schema"
	"sigs.k8s.io/structured-merge-diff/v6/typed"
	"sigs.k8s.io/structured-merge-diff/v6/value"
)

// kind is the type of an object as structured-merge-diff sees it: which lists and maps are atomic, which lists have keys.
type kind struct {
	gvk schema.GroupVersionKind
	// empty is an empty object of the kind, which carries the schema.
	empty *typed.TypedValue
	// afterNulls is set by Intent.AfterNulls. It is kept here so that every derived intent inherits it.
	afterNulls bool
}

func resolveKind(types apimanagedfields.TypeConverter, gvk schema.GroupVersionKind) (kind, error) {
	empty, err := Empty(types, gvk)
	return kind{gvk: gvk, empty: empty}, err
}

// Empty returns an empty typed value of a kind, which is the only way to get the kind's schema from a TypeConverter.
// structured-merge-diff requires all values that it compares to use the same schema instance.
func Empty(types apimanagedfields.TypeConverter, gvk schema.GroupVersionKind) (*typed.TypedValue, error) {
	object := &unstructured.Unstructured{}
	object.SetGroupVersionKind(gvk)
	empty, err := types.ObjectToTyped(object)
	if err != nil {
		return nil, fmt.Errorf("schema of %s: %w", gvk, err)
	}
	return empty, nil
}

func (k kind) schema() *smdschema.Schema { return k.empty.Schema() }

func (k kind) ref() smdschema.TypeRef { return k.empty.TypeRef() }

// typed validates content against the kind's schema, and returns it as a typed value. A duplicate list key is an error
// unless the options allow it.
func (k kind) typed(content value.Value, options ...typed.ValidationOptions) (*typed.TypedValue, error) {
	return typed.AsTyped(content, k.schema(), k.ref(), options...)
}

// TypeAt returns the type of the field at a path. The result is empty if the schema has no such field.
func (i *Intent) TypeAt(path fieldpath.Path) smdschema.Atom {
	return TypeIn(i.kind.schema(), i.kind.ref(), path)
}

// TypeIn is like [Intent.TypeAt], for a path below any type of a schema.
func TypeIn(schema *smdschema.Schema, root smdschema.TypeRef, path fieldpath.Path) smdschema.Atom {
	atom, _ := schema.Resolve(root)
	for _, element := range path {
		var next smdschema.TypeRef
		switch {
		case element.FieldName != nil && atom.Map != nil:
			next = FieldType(atom.Map, *element.FieldName)
		case atom.List != nil:
			next = atom.List.ElementType
		}
		atom, _ = schema.Resolve(next)
	}
	return atom
}

// FieldType returns the type of a field of a struct, or of an entry of a map. It is empty if t is nil.
func FieldType(t *smdschema.Map, name string) smdschema.TypeRef {
	if t == nil {
		return smdschema.TypeRef{}
	}
	if field, declared := t.FindField(name); declared {
		return field.Type
	}
	return t.ElementType
}

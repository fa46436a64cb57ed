package partial

import (
	"cmp"
	"fmt"
	"reflect"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/typed"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/printable"
)

// Kind is the Kubernetes kind of a partial object.
type Kind struct {
	schema.GroupVersionKind
	// New returns an empty object of the kind's Go type.
	New func() ownership.Object
}

// Metadata returns an empty PartialObjectMetadata of the kind, for reading only the metadata of an object.
func (k *Kind) Metadata() *metav1.PartialObjectMetadata {
	object := &metav1.PartialObjectMetadata{}
	object.SetGroupVersionKind(k.GroupVersionKind)
	return object
}

// Object is a partial object. It is immutable and safe for concurrent use.
type Object struct {
	config *typed.TypedValue
	fields *fieldpath.Set
}

// Parse reads a partial object from JSON. The root is its path in error messages, such as "spec.deployment". The result
// is nil if the object is empty.
//
// The error is an *InvalidError if the object does not match the kind's schema. Where possible, the valid part is still
// returned, so that the caller can look for further problems. Any other error means that types does not know the kind.
func Parse(types apimanagedfields.TypeConverter, kind Kind, root string, raw []byte) (*Object, error) {
	empty, err := ownership.Empty(types, kind.GroupVersionKind)
	if err != nil {
		return nil, err
	}
	if err := checkSize(root, raw); err != nil {
		return nil, err
	}
	var content any
	if err := utiljson.Unmarshal(raw, &content); err != nil {
		return nil, invalid(Problem{Path: root, Message: "it is not valid JSON"})
	}
	valid, problems := check(empty.Schema(), empty.TypeRef(), root, content)
	fields, ok := valid.(map[string]any)
	if !ok || len(fields) == 0 {
		return nil, problems
	}
	object, err := newObject(empty, kind, root, fields)
	return object, cmp.Or(problems, err)
}

func newObject(empty *typed.TypedValue, kind Kind, root string, fields map[string]any) (*Object, error) {
	normal, err := normalize(empty, kind, root, fields)
	if ownership.IsEmpty(normal) || err != nil {
		return nil, err
	}
	config, err := typed.AsTyped(value.NewValueInterface(normal), empty.Schema(), empty.TypeRef())
	if err != nil {
		return nil, invalid(Problem{Path: root, Message: printable.Bound(err.Error(), maxMessage)})
	}
	set, err := config.ToFieldSet()
	if err != nil {
		return nil, invalid(Problem{Path: root, Message: printable.Bound(err.Error(), maxMessage)})
	}
	return &Object{config: config, fields: set}, nil
}

// normalize returns the content in normal form.
func normalize(empty *typed.TypedValue, kind Kind, root string, content any) (any, error) {
	for {
		stored, err := decode(kind, root, content)
		if err != nil {
			return nil, err
		}
		storedWithoutEmpties := stored
		if rest := ownership.Omit(content, ownership.IsEmpty); !reflect.DeepEqual(rest, content) {
			storedWithoutEmpties, err = decode(kind, root, rest)
			if err != nil {
				return nil, err
			}
		}
		normal := normalizer{schema: empty.Schema()}.value(content, stored, storedWithoutEmpties, empty.TypeRef())
		if reflect.DeepEqual(normal, content) {
			return normal, nil
		}
		content = normal // an object that has become empty may have to be dropped too
	}
}

// Fields returns all fields of the object, including its identity, except for the nulls and empty values that count as
// unset. The set must not be modified.
func (o *Object) Fields() *fieldpath.Set { return o.fields }

// Value returns the object's value at a path, or nil.
func (o *Object) Value(path fieldpath.Path) any {
	return ownership.ValueAt(o.config.AsValue().Unstructured(), path)
}

// MergeOver returns the apply configuration base with the object merged over it. The base must be of the same kind,
// typed or *unstructured.Unstructured, and is not modified. If both set a field, the partial object wins; see
// [Object.Overlap].
func (o *Object) MergeOver(base any) (*unstructured.Unstructured, error) {
	typedBase, err := o.typed(base)
	if err != nil {
		return nil, err
	}
	merged, err := typedBase.Merge(o.config)
	if err != nil {
		return nil, fmt.Errorf("merging the partial object: %w", err)
	}
	content, _ := merged.AsValue().Unstructured().(map[string]any)
	return &unstructured.Unstructured{Object: runtime.DeepCopyJSON(content)}, nil
}

// Overlap returns the fields that both base and the object set, whether or not the values are equal. The keys of list
// entries are excluded, because they only identify the entry.
func (o *Object) Overlap(base any) (*fieldpath.Set, error) {
	typedBase, err := o.typed(base)
	if err != nil {
		return nil, err
	}
	fields, err := typedBase.ToFieldSet()
	if err != nil {
		return nil, fmt.Errorf("fields of the apply configuration: %w", err)
	}
	return ownership.WithoutKeys(fields.Leaves().Intersection(o.fields)), nil
}

func (o *Object) typed(config any) (*typed.TypedValue, error) {
	content, err := ownership.ToContent(config)
	if err != nil {
		return nil, err
	}
	t, err := typed.AsTyped(value.NewValueInterface(content), o.config.Schema(), o.config.TypeRef())
	if err != nil {
		return nil, fmt.Errorf("apply configuration: %w", err)
	}
	return t, nil
}

package ownership

import (
	"encoding/json"
	"errors"
	"fmt"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/typed"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"mycompany.io/application-operator/applyconfigs/managedfields"
)

// ErrInvalid reports that an apply configuration does not match the schema of its kind, for example because of an
// unknown field or a duplicate list key. The API server rejects such a patch, so a retry does not help.
var ErrInvalid = errors.New("invalid apply configuration")

// Intent is an apply configuration together with the manager that applies it. It is immutable and safe for concurrent
// use.
type Intent struct {
	kind    kind
	manager managedfields.Manager
	config  *typed.TypedValue
	fields  *fieldpath.Set
	// recorded returns the fields encoded as FieldsV1. It is a pointer so that Intent is a comparable type.
	recorded *func() []byte
	// defaults are the fields that give way if another manager sets a different value. It may be nil.
	defaults *fieldpath.Set
}

// NewIntent returns the intent for an apply configuration, which is either typed or an *unstructured.Unstructured.
// Quantities are converted to the API server's canonical form. The manager's Subresource is the subresource to which
// the configuration is applied. Neither the configuration nor types is modified or retained.
//
// The error wraps [ErrInvalid] if the configuration does not match its schema. Any other error means that types does
// not know the kind, or that the argument is not an apply configuration.
func NewIntent(types apimanagedfields.TypeConverter, manager managedfields.Manager, applyConfiguration any) (*Intent, error) {
	content, err := ToContent(applyConfiguration)
	if err != nil {
		return nil, err
	}
	gvk := (&unstructured.Unstructured{Object: content}).GroupVersionKind()
	kind, err := resolveKind(types, gvk)
	if err != nil {
		return nil, err
	}
	config, err := kind.typed(value.NewValueInterface(kind.normalize(content)))
	if err != nil {
		return nil, fmt.Errorf("%w: %s: %w", ErrInvalid, gvk.Kind, err)
	}
	return newIntent(kind, manager, config)
}

func newIntent(kind kind, manager managedfields.Manager, config *typed.TypedValue) (*Intent, error) {
	fields, err := config.ToFieldSet()
	if err != nil {
		return nil, fmt.Errorf("%w: %s: %w", ErrInvalid, kind.gvk.Kind, err)
	}
	fields = resetFilter(manager).Filter(fields).Difference(unownedFields)
	recorded := sync.OnceValue(func() []byte {
		encoded, _ := fields.ToJSON() // writing to memory cannot fail
		return encoded
	})
	return &Intent{kind: kind, manager: manager, config: config, fields: fields, recorded: &recorded}, nil
}

// ToContent converts an apply configuration, typed or *unstructured.Unstructured, to the unstructured content that the
// API server would receive. Any value other than a typed apply configuration is converted through JSON.
func ToContent(config any) (map[string]any, error) {
	switch given := config.(type) {
	case runtime.Unstructured: // also client.ApplyConfigurationFromUnstructured, whose content the converter would not copy
		config = given.UnstructuredContent()
	case runtime.ApplyConfiguration:
		content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(given)
		if err != nil {
			return nil, fmt.Errorf("apply configuration: %w", err)
		}
		return content, nil
	}
	encoded, err := json.Marshal(config)
	if err != nil {
		return nil, fmt.Errorf("apply configuration: %w", err)
	}
	var content map[string]any
	if err := utiljson.Unmarshal(encoded, &content); err != nil {
		return nil, fmt.Errorf("apply configuration: %w", err)
	}
	return content, nil
}

// Manager returns the manager that applies the intent.
func (i *Intent) Manager() managedfields.Manager { return i.manager }

// Kind returns the kind of the object.
func (i *Intent) Kind() string { return i.kind.gvk.Kind }

// GroupVersionKind returns the API version and kind of the object.
func (i *Intent) GroupVersionKind() schema.GroupVersionKind { return i.kind.gvk }

// Fields returns the fields that the manager owns once the intent is applied. The set must not be modified.
func (i *Intent) Fields() *fieldpath.Set { return i.fields }

// Object returns the object to send to the API server. Each call returns a new copy.
func (i *Intent) Object() *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: runtime.DeepCopyJSON(i.content())}
}

// content returns the configuration itself, not a copy. The zero Intent has none.
func (i *Intent) content() map[string]any {
	if i.config == nil {
		return nil
	}
	content, _ := i.config.AsValue().Unstructured().(map[string]any)
	return content
}

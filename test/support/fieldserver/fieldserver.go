// Package fieldserver stores one object in memory and updates it with the API server's own field management code, so
// that unit tests get real managedFields and conflicts. It has no defaulting, admission, validation or subresources.
package fieldserver

import (
	"encoding/json"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"k8s.io/apimachinery/pkg/util/managedfields/managedfieldstest"
	"sigs.k8s.io/yaml"
)

// Server stores one object and tracks the owners of its fields.
type Server struct {
	manager managedfieldstest.TestFieldManager
	gvk     schema.GroupVersionKind
}

// New returns a server for an object of that kind, which does not exist yet.
func New(types apimanagedfields.TypeConverter, gvk schema.GroupVersionKind) *Server {
	return &Server{manager: managedfieldstest.NewTestFieldManager(types, gvk), gvk: gvk}
}

// Apply applies a configuration in YAML, without apiVersion and kind.
func (s *Server) Apply(manager, config string) error {
	object, err := s.parse(config)
	if err != nil {
		return err
	}
	return s.manager.Apply(object, manager, false)
}

// ForceApply is like Apply, but forces conflicts. Tests use it to simulate other managers.
func (s *Server) ForceApply(manager, config string) error {
	object, err := s.parse(config)
	if err != nil {
		return err
	}
	return s.manager.Apply(object, manager, true)
}

// ApplyObject is like Apply, but takes a complete object instead of YAML.
func (s *Server) ApplyObject(manager string, object *unstructured.Unstructured) error {
	return s.manager.Apply(object.DeepCopy(), manager, false)
}

// Update changes the object with a non-apply write, which managedFields records as an Update operation.
func (s *Server) Update(manager string, change func(content map[string]any)) error {
	live, err := s.Live()
	if err != nil {
		return err
	}
	live.SetManagedFields(nil)
	change(live.Object)
	return s.manager.Update(live, manager)
}

// Rewrite replaces managedFields and changes nothing else.
func (s *Server) Rewrite(entries []metav1.ManagedFieldsEntry) error {
	live, err := s.Live()
	if err != nil {
		return err
	}
	live.SetManagedFields(entries)
	return s.manager.Update(live, "rewriter")
}

// Live returns the object as a client would read it, with every managedFields timestamp set to Timestamp.
func (s *Server) Live() (*unstructured.Unstructured, error) {
	encoded, err := json.Marshal(s.manager.Live())
	if err != nil {
		return nil, fmt.Errorf("encoding the object: %w", err)
	}
	live := &unstructured.Unstructured{}
	if err := live.UnmarshalJSON(encoded); err != nil {
		return nil, fmt.Errorf("decoding the object: %w", err)
	}
	entries := live.GetManagedFields()
	for i := range entries {
		entries[i].Time = &metav1.Time{Time: Timestamp}
	}
	live.SetManagedFields(entries)
	return live, nil
}

// Timestamp is the fixed timestamp of all managedFields entries that Live returns.
var Timestamp = time.Date(2026, time.March, 1, 12, 0, 0, 0, time.UTC)

func (s *Server) parse(config string) (*unstructured.Unstructured, error) {
	object := &unstructured.Unstructured{}
	encoded, err := yaml.YAMLToJSON([]byte(config))
	if err != nil {
		return nil, fmt.Errorf("reading the configuration: %w", err)
	}
	content := map[string]any{}
	if err := json.Unmarshal(encoded, &content); err != nil {
		return nil, fmt.Errorf("reading the configuration: %w", err)
	}
	content["apiVersion"], content["kind"] = s.gvk.GroupVersion().String(), s.gvk.Kind
	if encoded, err = json.Marshal(content); err != nil {
		return nil, fmt.Errorf("reading the configuration: %w", err)
	}
	return object, object.UnmarshalJSON(encoded)
}

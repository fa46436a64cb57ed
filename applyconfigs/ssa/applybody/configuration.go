package applybody

import (
	"bytes"
	"encoding/json"
	"fmt"
	"regexp"
	"unicode/utf8"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	utiljson "k8s.io/apimachinery/pkg/util/json"
)

// Configuration is an apply configuration of any kind.
//
// It replaces client.ApplyConfigurationFromUnstructured. controller-runtime tracks a write through that one as
// unstructured, so a later read of the Go type from the cache would not wait for the write to appear.
type Configuration struct {
	object   *unstructured.Unstructured
	response metav1.Object
	// ResourceVersion is the resourceVersion of the response. controller-runtime reads it from a field of this name.
	ResourceVersion *string
}

var _ runtime.ApplyConfiguration = &Configuration{}

// New wraps object as an apply configuration. The API server's response is decoded into the second
// argument; fields that its Go type lacks are dropped.
func New(object *unstructured.Unstructured, response metav1.Object) *Configuration {
	return &Configuration{object: object, response: response}
}

// Object returns the object to apply. After an apply through controller-runtime's fake client, it returns the response instead.
func (c *Configuration) Object() *unstructured.Unstructured { return c.object }

// IsApplyConfiguration implements runtime.ApplyConfiguration.
func (*Configuration) IsApplyConfiguration() {}

// GetName returns the name of the object, as a generated apply configuration does.
func (c *Configuration) GetName() *string { return new(c.object.GetName()) }

// GetNamespace returns the namespace of the object.
func (c *Configuration) GetNamespace() *string { return new(c.object.GetNamespace()) }

// WithNamespace sets the namespace of the object, and returns the receiver. controller-runtime's namespaced client calls
// a method of this name, and ignores its result.
func (c *Configuration) WithNamespace(namespace string) *Configuration {
	c.object.SetNamespace(namespace)
	return c
}

// GetKind returns the kind of the object.
func (c *Configuration) GetKind() *string { return new(c.object.GetKind()) }

// GetAPIVersion returns the API version of the object.
func (c *Configuration) GetAPIVersion() *string { return new(c.object.GetAPIVersion()) }

// MarshalJSON implements json.Marshaler.
func (c *Configuration) MarshalJSON() ([]byte, error) {
	encoded, err := json.Marshal(c.object.Object)
	if err != nil || !bytes.ContainsFunc(encoded, func(r rune) bool { return r > '~' }) {
		return encoded, err // fast path: the regular expression is slow, and rarely needed
	}
	return yamlUnsafe.ReplaceAllFunc(encoded, func(found []byte) []byte {
		r, _ := utf8.DecodeRune(found)
		return fmt.Appendf(nil, `\u%04x`, r)
	}), nil
}

// yamlUnsafe matches the characters that json.Marshal does not escape but a YAML parser rejects or changes: control
// characters, U+0085, which YAML folds into a space, the byte order mark, and noncharacters.
var yamlUnsafe = regexp.MustCompile(`[\x{7F}-\x{9F}\x{FEFF}\x{FFFE}\x{FFFF}]`)

// UnmarshalJSON implements json.Unmarshaler. It decodes the API server's response.
func (c *Configuration) UnmarshalJSON(response []byte) error {
	if c.response == nil { // the fake client zeroes a configuration before it decodes the response
		c.object = &unstructured.Unstructured{}
		c.response = c.object
	}
	if err := utiljson.Unmarshal(response, c.response); err != nil {
		return err
	}
	c.ResourceVersion = new(c.response.GetResourceVersion())
	return nil
}

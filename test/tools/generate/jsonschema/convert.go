package main

import (
	"encoding/json"
	"slices"
	"strings"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/utils/ptr"
)

// schema has the keywords of JSON Schema that the CRD uses. Of the rules in CEL, only a list of values has an equivalent.
type schema struct {
	Dialect     string                 `json:"$schema,omitempty"`
	Description string                 `json:"description,omitempty"`
	Type        []string               `json:"type,omitempty"`
	Enum        []apiextensionsv1.JSON `json:"enum,omitempty"`
	Pattern     string                 `json:"pattern,omitempty"`

	Minimum       *float64 `json:"minimum,omitempty"`
	Maximum       *float64 `json:"maximum,omitempty"`
	MinLength     *int64   `json:"minLength,omitempty"`
	MaxLength     *int64   `json:"maxLength,omitempty"`
	MinItems      *int64   `json:"minItems,omitempty"`
	MaxItems      *int64   `json:"maxItems,omitempty"`
	MinProperties *int64   `json:"minProperties,omitempty"`
	MaxProperties *int64   `json:"maxProperties,omitempty"`

	Not                  *schema            `json:"not,omitempty"`
	Items                *schema            `json:"items,omitempty"`
	Required             []string           `json:"required,omitempty"`
	Properties           map[string]*schema `json:"properties,omitempty"`
	AdditionalProperties *otherFields       `json:"additionalProperties,omitempty"`
}

// otherFields is the schema of a map's values. Without one, it forbids fields that the object does not list.
type otherFields struct{ values *schema }

// MarshalJSON implements json.Marshaler.
func (o otherFields) MarshalJSON() ([]byte, error) {
	if o.values == nil {
		return []byte("false"), nil
	}
	return json.Marshal(o.values)
}

func convert(from *apiextensionsv1.JSONSchemaProps) *schema {
	s := &schema{
		Description: from.Description, Enum: enumOf(from), Pattern: from.Pattern,
		Minimum: from.Minimum, Maximum: from.Maximum,
		MinLength: from.MinLength, MaxLength: from.MaxLength,
		MinItems: from.MinItems, MaxItems: from.MaxItems,
		MinProperties: from.MinProperties, MaxProperties: from.MaxProperties,
	}
	if from.XIntOrString {
		s.Type = []string{"integer", "string"}
	} else if from.Type != "" {
		s.Type = []string{from.Type}
	}
	if from.Not != nil {
		s.Not = convert(from.Not)
	}
	if from.Items != nil {
		s.Items = convert(from.Items.Schema)
	}

	// The API server rejects or drops a field that an object does not list, unless the object preserves unknown fields.
	if values := from.AdditionalProperties; values != nil && values.Schema != nil {
		s.AdditionalProperties = &otherFields{values: convert(values.Schema).orNull()}
	} else if len(from.Properties) > 0 && !ptr.Deref(from.XPreserveUnknownFields, false) {
		s.AdditionalProperties = &otherFields{}
	}

	// The API server takes null for an absent field, and fills in defaults before it validates.
	s.Properties = map[string]*schema{}
	for name, property := range from.Properties {
		s.Properties[name] = convert(&property)
		if slices.Contains(from.Required, name) && property.Default == nil {
			s.Required = append(s.Required, name)
		} else {
			s.Properties[name].orNull()
		}
	}
	slices.Sort(s.Required)
	return s
}

// enumOf returns the values that a field allows. The CRD lists most of them in a rule.
func enumOf(from *apiextensionsv1.JSONSchemaProps) []apiextensionsv1.JSON {
	for _, validation := range from.XValidations {
		list, isList := strings.CutPrefix(validation.Rule, "self in ")
		if !isList {
			continue
		}
		var values []apiextensionsv1.JSON
		if err := json.Unmarshal([]byte(list), &values); err == nil { // otherwise the rule has further conditions
			return values
		}
	}
	return from.Enum
}

// orNull makes a schema accept null too, and returns it.
func (s *schema) orNull() *schema {
	if len(s.Type) > 0 {
		s.Type = append(s.Type, "null")
	}
	if len(s.Enum) > 0 {
		s.Enum = append(slices.Clone(s.Enum), apiextensionsv1.JSON{Raw: []byte("null")})
	}
	return s
}

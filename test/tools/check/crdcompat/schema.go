package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"reflect"
	"slices"
	"strings"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
)

// schemaDiff collects the differences between two schemas that can break stored objects or clients.
type schemaDiff struct {
	broken []string
}

func (s *schemaDiff) add(path, format string, args ...any) {
	s.broken = append(s.broken, path+": "+fmt.Sprintf(format, args...))
}

// compare records the breaking changes between the old and the new schema of the field at path.
func (s *schemaDiff) compare(path string, was, is *apiextensionsv1.JSONSchemaProps) {
	if was.Type != is.Type || was.XIntOrString != is.XIntOrString {
		s.add(path, "the type was %s and is %s", typeOf(was), typeOf(is))
		return // any other difference is a consequence of the type change
	}
	s.compareValues(path, was, is)
	s.compareLimits(path, was, is)
	s.compareMerging(path, was, is)
	s.compareRules(path, was, is)
	s.compareProperties(path, was, is)

	if was.Items != nil && was.Items.Schema != nil && is.Items != nil && is.Items.Schema != nil {
		s.compare(path+"[]", was.Items.Schema, is.Items.Schema)
	}
	switch wasMap, isMap := valuesOf(was), valuesOf(is); {
	case wasMap != nil && isMap != nil:
		s.compare(path+"{}", wasMap, isMap)
	case wasMap != nil && !allowsAny(is):
		s.add(path, "additional properties are no longer allowed")
	}
}

func (s *schemaDiff) compareProperties(path string, was, is *apiextensionsv1.JSONSchemaProps) {
	for _, name := range sortedKeys(was.Properties) {
		before := was.Properties[name]
		after, found := is.Properties[name]
		switch {
		case found:
			s.compare(path+"."+name, &before, &after)
		case !allowsAny(is):
			s.add(path+"."+name, "was removed")
		}
	}
	for _, name := range sortedKeys(is.Properties) {
		// The API server would add the field to every stored object, and an older operator stops at a spec with an unknown field.
		if _, existed := was.Properties[name]; !existed && is.Properties[name].Default != nil && isInSpec(path) {
			s.add(path+"."+name, "is new and has a default, so an older operator would not reconcile stored objects")
		}
	}
	for _, name := range is.Required {
		if !slices.Contains(was.Required, name) && is.Properties[name].Default == nil {
			s.add(path+"."+name, "is newly required")
		}
	}
	if allowsAny(was) && !allowsAny(is) {
		s.add(path, "unknown fields are no longer kept")
	}
	if was.XEmbeddedResource != is.XEmbeddedResource {
		s.add(path, "x-kubernetes-embedded-resource changed")
	}
}

func (s *schemaDiff) compareValues(path string, was, is *apiextensionsv1.JSONSchemaProps) {
	if was.Nullable && !is.Nullable {
		s.add(path, "null is no longer allowed")
	}
	if before, after := text(was.Default), text(is.Default); before != after {
		s.add(path, "the default was %s and is %s", before, after)
	}
	if len(is.Enum) > 0 && len(was.Enum) == 0 {
		s.add(path, "is newly limited to an enumeration")
	}
	for i := range was.Enum {
		if len(is.Enum) > 0 && !slices.ContainsFunc(is.Enum, func(j apiextensionsv1.JSON) bool { return string(j.Raw) == string(was.Enum[i].Raw) }) {
			s.add(path, "the value %s is no longer allowed", was.Enum[i].Raw)
		}
	}
	for _, word := range []struct{ name, was, is string }{{"pattern", was.Pattern, is.Pattern}, {"format", was.Format, is.Format}} {
		if word.is != "" && word.was != word.is {
			s.add(path, "the %s was %q and is %q", word.name, word.was, word.is)
		}
	}
	for _, of := range []struct {
		name    string
		was, is any
	}{{"allOf", was.AllOf, is.AllOf}, {"anyOf", was.AnyOf, is.AnyOf}, {"oneOf", was.OneOf, is.OneOf}, {"not", was.Not, is.Not}} {
		if !reflect.DeepEqual(of.was, of.is) && !empty(of.is) {
			s.add(path, "%s changed", of.name)
		}
	}
}

func (s *schemaDiff) compareLimits(path string, was, is *apiextensionsv1.JSONSchemaProps) {
	for _, limit := range []struct {
		name    string
		was, is *int64
		upper   bool
	}{
		{"maxLength", was.MaxLength, is.MaxLength, true},
		{"maxItems", was.MaxItems, is.MaxItems, true},
		{"maxProperties", was.MaxProperties, is.MaxProperties, true},
		{"minLength", was.MinLength, is.MinLength, false},
		{"minItems", was.MinItems, is.MinItems, false},
		{"minProperties", was.MinProperties, is.MinProperties, false},
	} {
		if limit.is != nil && *limit.is == 0 && !limit.upper {
			continue // a lower limit of 0 excludes no value
		}
		if narrower(limit.was, limit.is, limit.upper) {
			s.add(path, "%s was %s and is %s", limit.name, number(limit.was), number(limit.is))
		}
	}
	minimum, maximum := limitsOf(was)
	for _, limit := range []struct {
		name      string
		was, is   *float64
		wasX, isX bool
		upper     bool
	}{
		{"maximum", maximum, is.Maximum, was.ExclusiveMaximum, is.ExclusiveMaximum, true},
		{"minimum", minimum, is.Minimum, was.ExclusiveMinimum, is.ExclusiveMinimum, false},
	} {
		if narrower(limit.was, limit.is, limit.upper) {
			s.add(path, "%s was %s and is %s", limit.name, number(limit.was), number(limit.is))
		} else if limit.is != nil && limit.isX && !limit.wasX {
			s.add(path, "%s itself is no longer allowed", limit.name)
		}
	}
	if is.MultipleOf != nil && !reflect.DeepEqual(was.MultipleOf, is.MultipleOf) {
		s.add(path, "multipleOf was %s and is %s", number(was.MultipleOf), number(is.MultipleOf))
	}
	if is.UniqueItems && !was.UniqueItems {
		s.add(path, "equal items are no longer allowed")
	}
}

// limitsOf returns the minimum and maximum of a numeric field, or nil if there is none. The format int32 implies limits,
// because typed clients cannot read larger numbers.
func limitsOf(p *apiextensionsv1.JSONSchemaProps) (minimum, maximum *float64) {
	if p.Format != "int32" {
		return p.Minimum, p.Maximum
	}
	return cmp.Or(p.Minimum, new(float64(math.MinInt32))), cmp.Or(p.Maximum, new(float64(math.MaxInt32)))
}

// compareMerging compares the markers that control how Server-Side Apply merges a field. Changing them changes ownership.
func (s *schemaDiff) compareMerging(path string, was, is *apiextensionsv1.JSONSchemaProps) {
	for _, word := range []struct {
		name    string
		was, is string
	}{
		{"x-kubernetes-list-type", deref(was.XListType, "atomic"), deref(is.XListType, "atomic")},
		{"x-kubernetes-map-type", deref(was.XMapType, "granular"), deref(is.XMapType, "granular")},
		{"x-kubernetes-list-map-keys", strings.Join(was.XListMapKeys, " "), strings.Join(is.XListMapKeys, " ")},
	} {
		if word.was != word.is {
			s.add(path, "%s was %q and is %q, which moves ownership", word.name, word.was, word.is)
		}
	}
}

// compareRules records new CEL validation rules. Removing a rule is compatible, because it only allows more values.
func (s *schemaDiff) compareRules(path string, was, is *apiextensionsv1.JSONSchemaProps) {
	for i := range is.XValidations {
		rule := is.XValidations[i].Rule
		if !slices.ContainsFunc(was.XValidations, func(v apiextensionsv1.ValidationRule) bool { return v.Rule == rule }) {
			s.add(path, "the rule %q is new", rule)
		}
	}
}

// isInSpec reports whether a path, which begins with the version, is that of the spec or of a field in it.
func isInSpec(path string) bool {
	_, field, _ := strings.Cut(path, ".")
	return field == "spec" || strings.HasPrefix(field, "spec.")
}

// allowsAny reports whether the schema preserves unknown fields.
func allowsAny(p *apiextensionsv1.JSONSchemaProps) bool {
	return p.XPreserveUnknownFields != nil && *p.XPreserveUnknownFields
}

// valuesOf returns the schema of a map's values, or nil if p is not a map.
func valuesOf(p *apiextensionsv1.JSONSchemaProps) *apiextensionsv1.JSONSchemaProps {
	if p.AdditionalProperties == nil {
		return nil
	}
	return p.AdditionalProperties.Schema
}

// narrower reports whether the new limit allows fewer values than the old one. nil means no limit.
func narrower[T int64 | float64](was, is *T, upper bool) bool {
	switch {
	case is == nil:
		return false
	case was == nil:
		return true
	case upper:
		return *is < *was
	default:
		return *is > *was
	}
}

func typeOf(p *apiextensionsv1.JSONSchemaProps) string {
	if p.XIntOrString {
		return "integer or string"
	}
	if p.Type == "" {
		return "any"
	}
	return p.Type
}

func text(value *apiextensionsv1.JSON) string {
	if value == nil {
		return "none"
	}
	var parsed any
	if json.Unmarshal(value.Raw, &parsed) != nil {
		return string(value.Raw)
	}
	return fmt.Sprintf("%#v", parsed)
}

func number[T int64 | float64](value *T) string {
	if value == nil {
		return "none"
	}
	return fmt.Sprint(*value)
}

func deref(value *string, fallback string) string {
	if value == nil {
		return fallback
	}
	return *value
}

func empty(value any) bool {
	v := reflect.ValueOf(value)
	return v.IsNil() || v.Kind() == reflect.Slice && v.Len() == 0
}

func sortedKeys[V any](m map[string]V) []string {
	keys := make([]string, 0, len(m))
	for key := range m {
		keys = append(keys, key)
	}
	slices.Sort(keys)
	return keys
}

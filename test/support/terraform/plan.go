// Package terraform checks whether Terraform's kubernetes_manifest resource can plan a custom resource. The provider
// derives a closed type from the CRD's schema, and requires the manifest to fit it. This package reimplements those rules.
package terraform

import (
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
)

// Plan returns an error for each part of value that does not fit the type that the provider derives from schema.
func Plan(schema map[string]any, value any) error {
	return plan("", schema, value)
}

func plan(path string, schema map[string]any, value any) error {
	properties, closed := schema["properties"].(map[string]any)
	values, isMap := schema["additionalProperties"].(map[string]any)
	items, _ := schema["items"].(map[string]any)
	switch value := value.(type) {
	case nil:
		return nil
	case map[string]any:
		switch {
		case schema["type"] == nil && schema["x-kubernetes-int-or-string"] == nil:
			return nil // without a type in the schema, the provider infers one from the value
		case schema["type"] != "object":
			return fmt.Errorf("%s is not an object", path)
		case closed:
			return planFields(path, properties, value)
		case isMap:
			return planMap(path, values, value)
		}
	case []any:
		if schema["type"] == nil && schema["x-kubernetes-int-or-string"] == nil {
			return nil
		}
		if schema["type"] != "array" {
			return fmt.Errorf("%s is not a list", path)
		}
		var failed []error
		for n, item := range value {
			failed = append(failed, plan(fmt.Sprintf("%s[%d]", path, n), items, item))
		}
		return errors.Join(failed...)
	default:
		if schema["type"] == "object" || schema["type"] == "array" {
			return fmt.Errorf("%s is an %s", path, schema["type"])
		}
	}
	return nil
}

// planFields checks that an object has only the properties in its schema, even if the API server preserves unknown ones.
func planFields(path string, properties, value map[string]any) error {
	var failed []error
	for _, name := range slices.Sorted(maps.Keys(value)) {
		property, known := properties[name].(map[string]any)
		if !known {
			failed = append(failed, fmt.Errorf("%s.%s: unsupported attribute", path, name))
			continue
		}
		failed = append(failed, plan(path+"."+name, property, value[name]))
	}
	return errors.Join(failed...)
}

// planMap checks the values of a map. If the schema specifies no type, all values must still have the same one.
func planMap(path string, schema, value map[string]any) error {
	var failed []error
	var first reflect.Type
	for _, key := range slices.Sorted(maps.Keys(value)) {
		failed = append(failed, plan(path+"."+key, schema, value[key]))
		valueType := reflect.TypeOf(value[key])
		if first == nil {
			first = valueType
		}
		if schema["type"] == nil && schema["x-kubernetes-int-or-string"] == nil && valueType != first {
			failed = append(failed, fmt.Errorf("%s: values of several types in one map", path))
		}
	}
	return errors.Join(failed...)
}

// Applied returns an error for each difference between the planned and the applied value, which Terraform reports as a
// provider bug. An untyped field must not gain any content either, because its type was inferred from the manifest.
func Applied(schema map[string]any, planned, actual any) error {
	return applied("", schema, planned, actual)
}

func applied(path string, schema map[string]any, planned, actual any) error {
	properties, _ := schema["properties"].(map[string]any)
	values, _ := schema["additionalProperties"].(map[string]any)
	items, _ := schema["items"].(map[string]any)
	if schema["type"] == nil && schema["x-kubernetes-int-or-string"] == nil {
		if !reflect.DeepEqual(planned, actual) {
			return fmt.Errorf("%s: %v was planned, and has become %v", path, planned, actual)
		}
		return nil
	}
	var failed []error
	switch planned := planned.(type) {
	case map[string]any:
		found, _ := actual.(map[string]any)
		for _, name := range slices.Sorted(maps.Keys(planned)) {
			property, known := properties[name].(map[string]any)
			if !known {
				property = values
			}
			failed = append(failed, applied(path+"."+name, property, planned[name], found[name]))
		}
	case []any:
		found, _ := actual.([]any)
		if len(found) != len(planned) {
			return fmt.Errorf("%s: %d items were planned, and there are %d", path, len(planned), len(found))
		}
		for n := range planned {
			failed = append(failed, applied(fmt.Sprintf("%s[%d]", path, n), items, planned[n], found[n]))
		}
	default:
		if fmt.Sprint(planned) != fmt.Sprint(actual) {
			return fmt.Errorf("%s: %v was planned, and has become %v", path, planned, actual)
		}
	}
	return errors.Join(failed...)
}

// Package terraform tells whether Terraform's kubernetes_manifest can plan a custom resource. The provider makes a closed type of
// the schema in the CustomResourceDefinition, and has the manifest fit into it; the rules of that are told here again.
package terraform

import (
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
)

// Plan returns what in a value does not fit into the type that the provider makes of a schema.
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
			return nil // the type is taken from the value, with all that is in it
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

// planFields: an object has just the properties that its schema names, whatever the API server keeps besides.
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

// planMap: the values of a map are of one type. Where the schema does not tell it, they must have it by themselves.
func planMap(path string, schema, value map[string]any) error {
	var failed []error
	var first reflect.Type
	for _, key := range slices.Sorted(maps.Keys(value)) {
		failed = append(failed, plan(path+"."+key, schema, value[key]))
		its := reflect.TypeOf(value[key])
		if first == nil {
			first = its
		}
		if schema["type"] == nil && schema["x-kubernetes-int-or-string"] == nil && its != first {
			failed = append(failed, fmt.Errorf("%s: values of several types in one map", path))
		}
	}
	return errors.Join(failed...)
}

// Applied returns what differs from a plan once it is applied, for which Terraform blames the provider. Of what has no type in the
// schema, nothing may be added either: the type has been taken from the manifest.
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

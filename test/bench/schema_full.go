package main

import (
	"fmt"
	"path"
)

// definitions holds the schemas in an API server's OpenAPI v3 document, by name.
type definitions map[string]any

// structural converts a schema to the structural form that a CRD requires. It resolves references, and drops descriptions
// and all defaults except those of list keys. Only list keys are required, because the schema describes partial objects.
func (d definitions) structural(schema map[string]any, keys ...any) map[string]any {
	if reference := referenceOf(schema); reference != "" {
		switch name := path.Ext(reference); name {
		case ".ObjectMeta":
			text := map[string]any{"type": "object", "additionalProperties": map[string]any{"type": "string"}}
			return map[string]any{"type": "object", "properties": map[string]any{"labels": text, "annotations": text}}
		case ".Quantity", ".IntOrString":
			return map[string]any{"x-kubernetes-int-or-string": true}
		default:
			named, _ := d[path.Base(reference)].(map[string]any)
			return d.structural(named, keys...)
		}
	}
	result := map[string]any{}
	for _, word := range []string{"type", "x-kubernetes-list-type", "x-kubernetes-list-map-keys", "x-kubernetes-map-type"} {
		if value, ok := schema[word]; ok {
			result[word] = value
		}
	}
	if items, ok := schema["items"].(map[string]any); ok {
		keys, _ := schema["x-kubernetes-list-map-keys"].([]any)
		result["items"] = d.structural(items, keys...)
	}
	if values, ok := schema["additionalProperties"].(map[string]any); ok {
		result["additionalProperties"] = d.structural(values)
	}
	if properties, ok := schema["properties"].(map[string]any); ok {
		d.fields(result, properties, keys)
	}
	return result
}

// fields converts an object's properties and adds them to result. Each list key among them gets its default or is required.
func (d definitions) fields(result, properties map[string]any, keys []any) {
	fields, made := map[string]any{}, map[string]map[string]any{}
	for name := range properties {
		property, _ := properties[name].(map[string]any)
		made[name] = d.structural(property)
		fields[name] = made[name]
	}
	var required []any
	for _, key := range keys {
		name := fmt.Sprint(key)
		property, _ := properties[name].(map[string]any)
		if value, ok := property["default"]; ok && value != "" {
			made[name]["default"] = value
		} else {
			required = append(required, key)
		}
	}
	result["properties"] = fields
	if required != nil {
		result["required"] = required
	}
}

// referenceOf returns a schema's $ref, which may be wrapped in a single allOf, or "" if there is none.
func referenceOf(schema map[string]any) string {
	if all, ok := schema["allOf"].([]any); ok && len(all) == 1 {
		schema, _ = all[0].(map[string]any)
	}
	reference, _ := schema["$ref"].(string)
	return reference
}

package main

import (
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strings"
)

// lenient makes a schema accept the same input as built-in kinds do: null for any optional field, which templates render
// for unset values, and numbers for quantities. It also rejects values that the Go types cannot hold, because one
// undecodable object makes a client's whole list request fail.
func lenient(path string, schema map[string]any) {
	properties := at(schema, "properties")
	required, _ := schema["required"].([]any)
	for name := range properties {
		property := at(properties, name)
		acceptNumbers(property)
		boundNumbers(property)
		_, defaulted := property["default"] // the API server replaces null with the default
		if !defaulted && !slices.Contains(required, any(name)) {
			acceptNull(path+"."+name, property)
		}
		lenient(path+"."+name, property)
	}
	if values := at(schema, "additionalProperties"); values != nil {
		if acceptNumbers(values) {
			mixValues(schema)
		}
		if values["nullable"] == false {
			// The API server does not store "nullable: false", so a second manager's apply of the same CRD would conflict.
			delete(values, "nullable")
		} else {
			values["nullable"] = true
		}
		lenient(path+"{}", values)
	}
	if items := at(schema, "items"); items != nil {
		boundNumbers(items)
		lenient(path+"[]", items)
	}
}

// acceptNull makes a field nullable. An enum would reject null, so it becomes a CEL rule, which is not evaluated for null.
func acceptNull(path string, schema map[string]any) {
	schema["nullable"] = true
	values, isEnumeration := schema["enum"].([]any)
	if !isEnumeration {
		return
	}
	delete(schema, "enum")
	quoted := make([]string, 0, len(values))
	for _, value := range values {
		encoded, _ := json.Marshal(value) // cannot fail for a value decoded from YAML
		quoted = append(quoted, string(encoded))
	}
	supported := strings.Join(quoted, ", ")
	rules, _ := schema["x-kubernetes-validations"].([]any)
	schema["x-kubernetes-validations"] = append(rules, map[string]any{
		"rule":    fmt.Sprintf("self in [%s]", supported),
		"message": fmt.Sprintf("%s must be one of %s", path, supported),
	})
}

// boundNumbers adds explicit limits to an int32 field. API servers before Kubernetes 1.36 do not derive them from the format.
func boundNumbers(schema map[string]any) {
	if schema["format"] != "int32" {
		return
	}
	for limit, number := range map[string]int64{"minimum": math.MinInt32, "maximum": math.MaxInt32} {
		if _, limited := schema[limit]; !limited {
			schema[limit] = number
		}
	}
}

// The syntax of resource.Quantity, without the huge exponents and lengths that take seconds and gigabytes to parse. Any
// JSON number fits, with or without an exponent. applyconfigs/ownership has the same limits.
const (
	quantityPattern   = `^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?[0-9]{1,3})?$`
	quantityMaxLength = 400
)

// acceptNumbers makes a quantity accept 0.5 as well as "0.5" and 1, and reports whether the schema is a quantity.
// x-kubernetes-int-or-string rejects fractions, so the field must be untyped. Lists and objects are then excluded by
// unsatisfiable size limits, and Booleans by a negated enum.
func acceptNumbers(schema map[string]any) bool {
	if schema["x-kubernetes-int-or-string"] != true || schema["pattern"] == nil {
		return false
	}
	delete(schema, "x-kubernetes-int-or-string")
	delete(schema, "anyOf")
	schema["pattern"], schema["maxLength"] = quantityPattern, quantityMaxLength
	schema["x-kubernetes-preserve-unknown-fields"] = true
	schema["minItems"], schema["maxItems"] = 1, 0
	schema["minProperties"], schema["maxProperties"] = 1, 0
	schema["not"] = map[string]any{"enum": []any{true, false}}
	return true
}

// mixValues removes the type from a map of quantities, because Terraform's provider requires all values of a typed map to
// have the same type. Values other than objects are excluded by unsatisfiable limits, as in acceptNumbers.
func mixValues(schema map[string]any) {
	delete(schema, "type")
	schema["x-kubernetes-preserve-unknown-fields"] = true
	schema["minItems"], schema["maxItems"] = 1, 0
	schema["minLength"], schema["maxLength"] = 1, 0
	schema["minimum"], schema["maximum"] = 1, 0
	schema["not"] = map[string]any{"enum": []any{true, false}}
}

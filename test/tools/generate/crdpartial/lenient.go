package main

import (
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strings"
)

// lenient makes the schema of an object accept what the API server accepts in its own kinds: null for any field that need not
// be there, as templates render it from nothing, and numbers for quantities. What no Go type can hold it refuses: a client that
// cannot read one object of a list reads none.
func lenient(path string, schema map[string]any) {
	properties := at(schema, "properties")
	required, _ := schema["required"].([]any)
	for name := range properties {
		property := at(properties, name)
		acceptNumbers(property)
		boundNumbers(property)
		_, defaulted := property["default"] // which null is replaced by
		if !defaulted && !slices.Contains(required, any(name)) {
			acceptNull(path+"."+name, property)
		}
		lenient(path+"."+name, property)
	}
	if values := at(schema, "additionalProperties"); values != nil {
		if acceptNumbers(values) {
			mixValues(schema)
		}
		values["nullable"] = true
		lenient(path+"{}", values)
	}
	if items := at(schema, "items"); items != nil {
		lenient(path+"[]", items)
	}
}

// acceptNull makes a field nullable. Null is in no enumeration, so that becomes a rule: rules are not asked about null.
func acceptNull(path string, schema map[string]any) {
	schema["nullable"] = true
	values, isEnumeration := schema["enum"].([]any)
	if !isEnumeration {
		return
	}
	delete(schema, "enum")
	quoted := make([]string, 0, len(values))
	for _, value := range values {
		encoded, _ := json.Marshal(value) // it comes from YAML
		quoted = append(quoted, string(encoded))
	}
	supported := strings.Join(quoted, ", ")
	rules, _ := schema["x-kubernetes-validations"].([]any)
	schema["x-kubernetes-validations"] = append(rules, map[string]any{
		"rule":    fmt.Sprintf("self in [%s]", supported),
		"message": fmt.Sprintf("%s must be one of %s", path, supported),
	})
}

// boundNumbers gives a number of 32 bits its limits. API servers before Kubernetes 1.36 do not take them from the format.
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

// Quantities as resource.Quantity reads them, but for exponents and lengths that take it seconds and gigabytes. Any number of
// JSON fits, written out or not. applyconfigs/ownership has the same limits.
const (
	quantityPattern   = `^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?[0-9]{1,3})?$`
	quantityMaxLength = 400
)

// acceptNumbers makes a quantity accept 0.5 beside "0.5" and 1, and tells whether it is one. What may be an integer or a string
// may be no other number, so it must do without a type. Without one, lists, objects and truth values have to be ruled out by
// what they never are.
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

// mixValues takes the type from a map of quantities. Terraform's provider wants all values of a map to be of one type, but where
// there is none. What is no object is ruled out as above.
func mixValues(schema map[string]any) {
	delete(schema, "type")
	schema["x-kubernetes-preserve-unknown-fields"] = true
	schema["minItems"], schema["maxItems"] = 1, 0
	schema["minLength"], schema["maxLength"] = 1, 0
	schema["minimum"], schema["maximum"] = 1, 0
	schema["not"] = map[string]any{"enum": []any{true, false}}
}

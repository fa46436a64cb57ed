package main

import (
	"math"
	"slices"
	"strings"
)

// unadapted are the fields of the spec that were released with Kubernetes' descriptions and defaults, or that have
// schemas of their own.
var unadapted = []string{
	"additionalPorts", "autoscaling", "deployment", "disruptionBudget", "env", "envFrom", "livenessProbe", "readinessProbe",
	"resources", "route", "selector", "service", "startupProbe",
}

// adaptBorrowedTypes adapts the schemas that controller-gen derives from Kubernetes' Go types.
//
// A client-side `kubectl apply` stores the whole CRD in an annotation of at most 256 KiB. So the direct properties of a
// spec field keep only the first sentence of their descriptions, and deeper ones have no description.
func adaptBorrowedTypes(spec map[string]any) {
	for name := range at(spec, "properties") {
		if !slices.Contains(unadapted, name) {
			adapt(at(spec, "properties", name), 0, nil)
		}
	}
}

// adapt adapts a schema at the given depth below a spec field. If it describes the items of a list, keys are the list's keys.
func adapt(schema map[string]any, depth int, keys []any) {
	if description, isDescribed := schema["description"].(string); isDescribed && depth == 1 {
		schema["description"] = firstSentence(description)
	} else if depth > 1 {
		delete(schema, "description")
	}
	if schema["x-kubernetes-int-or-string"] == true && schema["pattern"] == nil { // not a quantity
		schema["minimum"], schema["maximum"] = math.MinInt32, math.MaxInt32
	}
	for name := range at(schema, "properties") {
		property := at(schema, "properties", name)
		// The operator would own a defaulted field, unlike in a partial object. Only a list key needs its default.
		if !slices.Contains(keys, any(name)) || property["default"] == "" {
			delete(property, "default")
		}
		adapt(property, depth+1, nil)
	}
	if items := at(schema, "items"); items != nil {
		delete(items, "description")
		itemKeys, _ := schema["x-kubernetes-list-map-keys"].([]any)
		adapt(items, depth, itemKeys)
	}
	if values := at(schema, "additionalProperties"); values != nil {
		delete(values, "description")
		adapt(values, depth, nil)
	}
}

// firstSentence returns the first sentence of a text, on one line.
func firstSentence(text string) string {
	words := strings.Fields(text)
	last := slices.IndexFunc(words, func(word string) bool {
		return strings.HasSuffix(word, ".") && strings.Count(word, ".") == 1 // not "e.g."
	})
	if last >= 0 {
		words = words[:last+1]
	}
	return strings.Join(words, " ")
}

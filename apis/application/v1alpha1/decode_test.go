package v1alpha1_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	structuralschema "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	utiljson "k8s.io/apimachinery/pkg/util/json"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// edgeCaseValues are JSON values that some Go type fails to decode or decodes slowly, and a few ordinary ones.
var edgeCaseValues = []string{
	`null`, `true`, `{}`, `{"a": null}`, `[]`, `[null]`, `80`, `-1`, `0.5`, `80.0`, `2147483648`, `1e10`, `9223372036854775808`, `1e300`, `1e-300`,
	`""`, `"a"`, `"80"`, `" 1"`, `"1\n"`, `"+1"`, `"."`, `"1."`, `"+.5Ei"`, `"1e"`, `"1E"`, `"1Ee5"`, `"1Ei5"`, `"1e.5"`, `"1e1."`, `"1e1.5"`, `"1e+05"`, `"1e-999"`,
	`"1e99999999999999999999"`, `"1e-999999"`, `"` + strings.Repeat("7", 500_000) + `"`,
	`"2026-01-02T03:04:05Z"`, `"2026-01-02t03:04:05z"`, `"2026-01-02T03:04:05"`, `"2026-01-02 03:04:05Z"`, `"2026-01-02T24:00:00Z"`, `"2026-01-02T03:04:60Z"`,
	`"2026-01-02T03:04:05+99:99"`, `"2026-01-02T03:04:05,5Z"`, `"2026-01-02"`,
}

// Typed clients must be able to decode, quickly, every value that the API server accepts in any one field. A single
// Application that cannot be decoded fails the whole list, so the operator's cache would stop updating.
func TestTypedClientsCanDecodeEveryAcceptedValue(t *testing.T) {
	c := readCRD(t)
	var walk func(template string, schema *structuralschema.Structural)
	walk = func(template string, schema *structuralschema.Structural) {
		if limits := schema.ValueValidation; limits != nil && limits.Format == "int32" && (limits.Minimum == nil || limits.Maximum == nil) {
			t.Errorf("%s is bounded only by its format, which API servers before Kubernetes 1.36 do not enforce", template)
		}
		errorCounts := make([]int, len(edgeCaseValues))
		stored := make([][]byte, len(edgeCaseValues))
		for i, value := range edgeCaseValues {
			object := map[string]any{}
			if err := utiljson.Unmarshal([]byte(strings.Replace(template, "%", value, 1)), &object); err != nil {
				t.Fatal(err)
			}
			errorCounts[i] = len(c.validationErrors(t, object))
			stored[i], _ = json.Marshal(object)
		}
		for i, value := range edgeCaseValues {
			// Errors that every value gets are about other, missing fields, so the values with the fewest errors count as
			// accepted. That does not work for objects and lists with required content: an empty one has errors too.
			needsItems := schema.Type == "array" && schema.ValueValidation != nil && schema.ValueValidation.MinItems != nil
			if schema.Type == "object" || needsItems || errorCounts[i] > slices.Min(errorCounts) {
				continue
			}
			elapsed, err := time.Hour, error(nil)
			for try := 0; try < 3 && elapsed > time.Second; try++ { // retry in case the machine stalled
				start := time.Now()
				err = utiljson.Unmarshal(stored[i], &v1alpha1.Application{})
				elapsed = time.Since(start)
			}
			if err != nil || elapsed > time.Second {
				t.Errorf("%s with the value %.30s is accepted, but decoding it fails or is slow (%s): %.200v", template, value, elapsed, err)
			}
		}
		for name, property := range schema.Properties {
			if testing.Short() && strings.Count(template, "{") > 2 {
				break // the sample leaves out deeply nested fields
			}
			walk(strings.Replace(template, "%", `{"`+name+`": %}`, 1), &property)
		}
		if schema.AdditionalProperties != nil {
			walk(strings.Replace(template, "%", `{"a": %}`, 1), schema.AdditionalProperties.Structural)
		}
		if schema.Items != nil {
			walk(strings.Replace(template, "%", "[%]", 1), schema.Items)
		}
	}
	spec := c.structural.Properties["spec"]                 // only the operator writes the status
	for _, raw := range []string{"deployment", "service"} { // these are decoded as raw JSON
		delete(spec.Properties, raw)
	}
	walk(`{"spec": %}`, &spec)
}

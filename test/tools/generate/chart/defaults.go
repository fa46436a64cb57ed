package main

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"sigs.k8s.io/yaml"
)

// defaultsName names the template that sets absent values. Every other template includes it first.
const defaultsName = "application-operator.defaults"

// valueSchema is the part of values.schema.json that distinguishes named values from the keys of a free-form map, such as
// nodeSelector.
type valueSchema struct {
	Properties map[string]valueSchema `json:"properties"`
}

// values is one level of a chart's values.
type values map[string]json.RawMessage

// defaultsTemplate returns a template that defaults the absent values that were added after the first released chart.
//
// "helm upgrade --reuse-values" replaces values.yaml with the values of the installed release, and a template cannot read
// the file. Values of the first chart are not defaulted, because they are absent only if the user has set them to null.
func defaultsTemplate(chart, firstValues string) (string, error) {
	schema, err := readYAML[valueSchema](filepath.Join(chart, "values.schema.json"))
	if err != nil {
		return "", err
	}
	current, err := readYAML[values](filepath.Join(chart, "values.yaml"))
	if err != nil {
		return "", err
	}
	first, err := readYAML[values](firstValues)
	if err != nil {
		return "", err
	}
	lines, err := setDefaults("$.Values", schema, current, first)
	if err != nil {
		return "", err
	}
	return header + "{{- /* Sets the values that `helm upgrade --reuse-values` omits, because an earlier chart lacked them. */ -}}\n" +
		fmt.Sprintf("{{- define %q }}\n%s{{- end }}\n", defaultsName, lines), nil
}

// setDefaults returns the directives for the values in parent, which is a template expression, and for all values below them.
func setDefaults(parent string, schema valueSchema, current, first values) (string, error) {
	var out strings.Builder
	for _, key := range slices.Sorted(maps.Keys(current)) {
		// A key that a null may remove, such as runAsUser for OpenShift, is among the schema's patternProperties instead.
		if _, isNamed := schema.Properties[key]; !isNamed {
			continue
		}
		if _, released := first[key]; !released {
			literal := strconv.Quote(`{"value":` + string(current[key]) + `}`)
			fmt.Fprintf(&out, "{{- if not (hasKey %s %q) }}{{ $_ := set %[1]s %[2]q (fromJson %s).value }}{{ end }}\n", parent, key, literal)
		}
		if len(schema.Properties[key].Properties) == 0 {
			continue
		}
		var inner, innerFirst values
		if err := json.Unmarshal(current[key], &inner); err != nil {
			return "", fmt.Errorf("the default of %s is not a map: %w", key, err)
		}
		_ = json.Unmarshal(first[key], &innerFirst) // it stays empty if the first chart had no such map
		lines, err := setDefaults(fmt.Sprintf("(index %s %q)", parent, key), schema.Properties[key], inner, innerFirst)
		if err != nil {
			return "", err
		}
		if lines != "" {
			fmt.Fprintf(&out, "{{- if kindIs \"map\" (index %s %q) }}\n%s{{- end }}\n", parent, key, lines)
		}
	}
	return out.String(), nil
}

func readYAML[T any](file string) (content T, err error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return content, err
	}
	if err := yaml.Unmarshal(text, &content); err != nil {
		return content, fmt.Errorf("%s: %w", file, err)
	}
	return content, nil
}

package main

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strings"

	"sigs.k8s.io/yaml"
)

// defaultsName names the template that sets absent values. Every other template includes it first.
const defaultsName = "application-operator.defaults"

//go:embed _defaults.tpl
var defaults string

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
	newer, err := newerValues("", schema, current, first)
	if err != nil {
		return "", err
	}
	text, err := yaml.Marshal(newer)
	if err != nil {
		return "", err
	}
	filled := strings.Replace(defaults, "NEWER_VALUES\n", escape.Replace(string(text)), 1)
	return header("deploy/chart/values.yaml", generator+"_defaults.tpl") + filled, nil
}

// newerValues returns the defaults that the first chart lacked, by their path. The prefix is the path of their parent with a dot, or empty.
func newerValues(prefix string, schema valueSchema, current, first values) (values, error) {
	newer := values{}
	// A key that a null may remove, such as runAsUser for OpenShift, is among the schema's patternProperties instead.
	for key, property := range schema.Properties {
		path := prefix + key
		value, hasDefault := current[key]
		if !hasDefault {
			continue
		}
		if _, isReleased := first[key]; !isReleased {
			if strings.Count(path, ".") > 1 {
				return nil, fmt.Errorf("the value %s is nested too deeply: extend the loop in %s_defaults.tpl", path, generator)
			}
			newer[path] = value
		}
		if len(property.Properties) == 0 {
			continue
		}

		var inner, innerFirst values
		if err := json.Unmarshal(value, &inner); err != nil {
			return nil, fmt.Errorf("the default of %s is not a map: %w", path, err)
		}
		_ = json.Unmarshal(first[key], &innerFirst) // it stays empty if the first chart had no such map
		below, err := newerValues(path+".", property, inner, innerFirst)
		if err != nil {
			return nil, err
		}
		maps.Copy(newer, below)
	}
	return newer, nil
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

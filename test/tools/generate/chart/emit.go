package main

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"
)

// expression is a value that a template computes, in one line.
type expression string

// block is a map or a list of the chart's values, and left out if that is empty.
type block string

// more is a map or a list of the chart's values, whose entries join those that are there.
type more string

// escape keeps Helm from reading as its own what other templates have, such as those of alerts.
var escape = strings.NewReplacer("{{", `{{ "{{" }}`)

// emit writes a map as YAML, its keys in the order of the alphabet, with directives of a template around what is optional.
func emit(out *bytes.Buffer, fields map[string]any, indent int) error {
	for _, key := range slices.Sorted(maps.Keys(fields)) {
		if err := entry(out, indent, key+":", fields[key]); err != nil {
			return err
		}
	}
	return nil
}

// entry writes a value after its key, or after the dash of a list.
func entry(out *bytes.Buffer, indent int, lead string, value any) error {
	pad := strings.Repeat(" ", indent)
	switch value := value.(type) {
	case optional:
		fmt.Fprintf(out, "%s{{- if %s }}\n", pad, value.condition)
		if err := entry(out, indent, lead, value.value); err != nil {
			return err
		}
		fmt.Fprintf(out, "%s{{- end }}\n", pad)
	case expression:
		fmt.Fprintf(out, "%s%s %s\n", pad, lead, value)
	case block:
		fmt.Fprintf(out, "%s{{- with %s }}\n%s%s\n%s  {{- toYaml . | nindent %d }}\n%s{{- end }}\n", pad, value, pad, lead, pad, indent+2, pad)
	case more:
		fmt.Fprintf(out, "%s{{- with %s }}\n%s{{- toYaml . | nindent %d }}\n%s{{- end }}\n", pad, value, pad, indent, pad)
	case map[string]any:
		if len(value) == 0 {
			fmt.Fprintf(out, "%s%s {}\n", pad, lead)
			return nil
		}
		if lead != "-" {
			fmt.Fprintf(out, "%s%s\n", pad, lead)
			return emit(out, value, indent+2)
		}
		// The first key stands beside the dash, unless a directive comes first.
		var inner bytes.Buffer
		if err := emit(&inner, value, indent+2); err != nil {
			return err
		}
		text := inner.String()
		if strings.HasPrefix(strings.TrimSpace(text), "{{") {
			return fmt.Errorf("an entry of a list begins with an optional field: %.60s", text)
		}
		fmt.Fprintf(out, "%s- %s", pad, text[indent+2:])
	case []any:
		if len(value) == 0 {
			fmt.Fprintf(out, "%s%s []\n", pad, lead)
			return nil
		}
		fmt.Fprintf(out, "%s%s\n", pad, lead)
		for _, item := range value {
			if err := entry(out, indent, "-", item); err != nil {
				return err
			}
		}
	default:
		encoded, err := yaml.Marshal(value)
		if err != nil {
			return err
		}
		// Lines of a text follow their key, one step in.
		text := strings.ReplaceAll(strings.TrimSuffix(string(encoded), "\n"), "\n", "\n"+pad)
		fmt.Fprintf(out, "%s%s %s\n", pad, lead, escape.Replace(text))
	}
	return nil
}

package main

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"
)

// expression is a one-line Helm template expression, which is emitted verbatim.
type expression string

// block names a map or list in the chart's values that becomes a field's value. The field is omitted if it is empty.
type block string

// blockWithoutNulls is like block for a map, and omits its null entries. Helm itself removes only those that have a default,
// and "helm upgrade --reuse-values" has the defaults of an earlier chart.
type blockWithoutNulls string

// extraEntries names a map or list in the chart's values whose entries are added to the surrounding map or list.
type extraEntries string

// escape stops Helm from interpreting template syntax that is meant for another tool, such as in Prometheus alerts.
var escape = strings.NewReplacer("{{", `{{ "{{" }}`)

// emit writes a map as YAML with sorted keys, and wraps optional fields in template directives.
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
	case blockWithoutNulls:
		fmt.Fprintf(out, "%s{{- range $key, $value := %s }}{{ if kindIs \"invalid\" $value }}{{ $_ := unset $%[2]s $key }}{{ end }}{{ end }}\n", pad, value)
		return entry(out, indent, lead, block(value))
	case extraEntries:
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
		// The first key goes on the same line as the dash, which is impossible if a directive precedes it.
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
		// Indent the lines of a multi-line string below their key.
		text := strings.ReplaceAll(strings.TrimSuffix(string(encoded), "\n"), "\n", "\n"+pad)
		fmt.Fprintf(out, "%s%s %s\n", pad, lead, escape.Replace(text))
	}
	return nil
}

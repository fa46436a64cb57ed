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

// blockWithoutNulls is like block for a map, and omits its null entries.
type blockWithoutNulls string

// extraEntries names a map or list in the chart's values whose entries are added to the surrounding map or list.
type extraEntries string

// included is the call of a named template, whose entries are added to the surrounding map.
type included struct{ name, argument string }

// escape stops Helm from interpreting template syntax that is meant for another tool, such as in Prometheus alerts.
var escape = strings.NewReplacer("{{", `{{ "{{" }}`)

// emit writes a map as YAML with sorted keys, and wraps optional fields in template directives.
func emit(out *bytes.Buffer, fields map[string]any, indent int) error {
	entries := conditional{out: out, indent: indent}
	defer entries.end()
	for _, key := range slices.Sorted(maps.Keys(fields)) {
		if err := entries.entry(key+":", fields[key]); err != nil {
			return err
		}
	}
	return nil
}

// conditional writes the if and end directives for a sequence of entries or documents. Neighbours with one condition share them.
type conditional struct {
	out    *bytes.Buffer
	indent int
	// open is the condition of the last if that has no end yet, or empty.
	open string
}

// require makes the following output depend on a condition, or on none if that is empty.
func (c *conditional) require(condition string) {
	if condition == c.open {
		return
	}
	pad := strings.Repeat(" ", c.indent)
	if c.open != "" {
		fmt.Fprintf(c.out, "%s{{- end }}\n", pad)
	}
	if condition != "" {
		fmt.Fprintf(c.out, "%s{{- if %s }}\n", pad, condition)
	}
	c.open = condition
}

func (c *conditional) end() { c.require("") }

// entry writes a value that may be optional.
func (c *conditional) entry(lead string, value any) error {
	wrapped, isOptional := value.(optional)
	if isOptional {
		value = wrapped.value
	}
	c.require(wrapped.condition)
	return entry(c.out, c.indent, lead, value)
}

// entry writes a value after its key, or after the dash of a list.
func entry(out *bytes.Buffer, indent int, lead string, value any) error {
	pad := strings.Repeat(" ", indent)
	switch value := value.(type) {
	case included:
		argument := strings.ReplaceAll(value.argument, "\n", "\n  "+pad)
		fmt.Fprintf(out, "%s{{- include %q %s | nindent %d }}\n", pad, value.name, argument, indent)
	case expression:
		fmt.Fprintf(out, "%s%s %s\n", pad, lead, value)
	case block:
		fmt.Fprintf(out, "%s{{- with %s }}\n%s%s\n%s  {{- toYaml . | nindent %d }}\n%s{{- end }}\n", pad, value, pad, lead, pad, indent+2, pad)
	case blockWithoutNulls:
		fmt.Fprintf(out, "%s{{- include \"application-operator.removeNulls\" %s }}\n", pad, value)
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
		items := conditional{out: out, indent: indent}
		defer items.end()
		for _, item := range value {
			if err := items.entry("-", item); err != nil {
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

// Package encode writes JSON and YAML that contain only printable characters. Other characters are written as escapes,
// so the data is unchanged. The standard encoders are not enough: they do not escape bidirectional marks or, in JSON,
// control characters outside ASCII.
package encode

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"regexp"
	"strings"

	"sigs.k8s.io/yaml"
)

// Write writes a document in the format "json" or "yaml".
func Write(out io.Writer, format string, content any) error {
	encoded := YAML
	if format == "json" {
		encoded = JSON
	}
	document, err := encoded(content)
	if err != nil {
		return fmt.Errorf("encoding: %w", err)
	}
	_, err = out.Write(document)
	return err
}

// JSON returns content as indented JSON, with unprintable characters escaped.
func JSON(content any) ([]byte, error) {
	var b bytes.Buffer
	encoder := json.NewEncoder(&b)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", "  ")
	if err := encoder.Encode(content); err != nil {
		return nil, err
	}
	return []byte(EscapeJSON(b.String())), nil
}

// jsonString matches a JSON string, including the following colon if the string is a key.
var jsonString = regexp.MustCompile(`"(?:[^"\\]|\\.)*":?`)

// NeedsQuotes reports whether the YAML encoder would write a string unsafely. The encoder escapes only some unprintable
// characters. It also leaves "<<" unquoted, which is then read as a merge key:
// https://github.com/go-yaml/yaml/issues/245
func NeedsQuotes(s string) bool { return s == "<<" || EscapeLines(s) != s }

// YAML returns content as YAML, with unprintable characters escaped.
func YAML(content any) ([]byte, error) {
	encoded, err := json.Marshal(content)
	if err != nil {
		return nil, err
	}
	// Each string that needs quotes is replaced by a placeholder before encoding, and by its quoted form afterwards.
	// The placeholder has no spaces and is at least as long as the quoted form, so the encoder lays it out in the same
	// way.
	mark := "quoted"
	for bytes.Contains(encoded, []byte(mark)) {
		mark += "-quoted"
	}
	var pairs []string
	replace := func(quoted []byte) []byte {
		var s string
		if err := json.Unmarshal(quoted, &s); err != nil || !NeedsQuotes(s) {
			return quoted
		}
		placeholder := fmt.Sprintf("%s-%08d-", mark, len(pairs)/2)
		literal := EscapeYAML(string(quoted))
		placeholder += strings.Repeat("x", max(0, len(literal)-len(placeholder)))
		pairs = append(pairs, placeholder, literal)
		return []byte(`"` + placeholder + `"`)
	}
	encoded = jsonString.ReplaceAllFunc(encoded, func(match []byte) []byte {
		if key, isKey := bytes.CutSuffix(match, []byte(":")); isKey {
			// The JSON is read as YAML, which allows a key of more than 1,024 characters only after a question mark.
			return fmt.Appendf(nil, "? %s :", replace(key))
		}
		return replace(match)
	})
	document, err := yaml.JSONToYAML(encoded)
	if err != nil || len(pairs) == 0 {
		return document, err
	}
	return []byte(strings.NewReplacer(pairs...).Replace(string(document))), nil
}

// Package encode writes data as JSON and YAML in which everything can be seen: what could not be stands there as an escape,
// and means the same. The encoders escape a part of it only: neither marks that turn the direction of writing, nor, in JSON,
// the control characters that are no ASCII.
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

// JSON returns a document with indentation.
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

// jsonString matches a string of JSON, and the colon after a key.
var jsonString = regexp.MustCompile(`"(?:[^"\\]|\\.)*":?`)

// NeedsQuotes reports whether the YAML encoder cannot be trusted with a text. It escapes only a part of what cannot be seen, and leaves
// "<<" without quotes, which is read as a merge of maps.
func NeedsQuotes(s string) bool { return s == "<<" || Lines(s) != s }

// YAML returns a document.
func YAML(content any) ([]byte, error) {
	encoded, err := json.Marshal(content)
	if err != nil {
		return nil, err
	}
	// A stand-in takes the place of each text that the encoder would write as it is, or over several lines with what cannot
	// be seen in it. As long as the text, and without a space, the encoder treats it like the quoted text.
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

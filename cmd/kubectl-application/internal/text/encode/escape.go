package encode

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf16"

	"mycompany.io/application-operator/applyconfigs/printable"
)

// EscapeJSON escapes what cannot be seen within the strings of a JSON document, which means the same then. Line feeds and tabs
// stay: encoders write them between strings only. The document is one that an encoder has written, so it is UTF-8.
func EscapeJSON(document string) string {
	return escapeJSON(document, func(r rune) string {
		high, low := utf16.EncodeRune(r)
		return fmt.Sprintf(`\u%04x\u%04x`, high, low)
	})
}

// EscapeYAML is EscapeJSON for a document that is read as YAML, as kubectl reads the value of --patch: YAML has no surrogates.
func EscapeYAML(document string) string {
	return escapeJSON(document, func(r rune) string { return fmt.Sprintf(`\U%08x`, r) })
}

func escapeJSON(document string, escapeSupplementary func(rune) string) string {
	if Lines(document) == document {
		return document
	}
	var b strings.Builder
	for _, r := range document {
		switch {
		case r == '\n' || r == '\t' || unicode.IsPrint(r):
			b.WriteRune(r)
		case r > 0xffff:
			b.WriteString(escapeSupplementary(r))
		default:
			fmt.Fprintf(&b, `\u%04x`, r)
		}
	}
	return b.String()
}

// Lines is printable.Text for text of several lines: line feeds stay, and so do tabs.
func Lines(s string) string {
	var b strings.Builder
	for {
		end := strings.IndexAny(s, "\n\t")
		if end < 0 {
			return b.String() + printable.Text(s)
		}
		b.WriteString(printable.Text(s[:end]) + s[end:end+1])
		s = s[end+1:]
	}
}

// IsText reports whether printable.Text leaves s as it is.
func IsText(s string) bool { return printable.Text(s) == s }

package encode

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf16"

	"mycompany.io/application-operator/applyconfigs/ssa/printable"
)

// EscapeJSON escapes the unprintable characters in the strings of a JSON document, without changing its data. The
// document must come from an encoder: it is then valid UTF-8, and has line feeds and tabs only between strings, so
// these are kept.
func EscapeJSON(document string) string {
	return escapeJSON(document, func(r rune) string {
		high, low := utf16.EncodeRune(r)
		return fmt.Sprintf(`\u%04x\u%04x`, high, low)
	})
}

// EscapeYAML is EscapeJSON for JSON that will be parsed as YAML, as kubectl parses the value of --patch. It writes \U
// escapes, because YAML has no surrogate pairs.
func EscapeYAML(document string) string {
	return escapeJSON(document, func(r rune) string { return fmt.Sprintf(`\U%08x`, r) })
}

func escapeJSON(document string, escapeSupplementary func(rune) string) string {
	if EscapeLines(document) == document {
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

// EscapeLines escapes unprintable characters like printable.Text, but keeps line feeds and tabs.
func EscapeLines(s string) string {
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

// IsPrintable reports whether s has only printable characters, so that printable.Text leaves it unchanged.
func IsPrintable(s string) bool { return printable.Text(s) == s }

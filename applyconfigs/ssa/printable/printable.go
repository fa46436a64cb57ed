// Package printable escapes and truncates text from Kubernetes objects before it reaches a terminal, page, log, message
// or command line. Names, map keys, values and webhook messages are untrusted: they may contain control characters that
// move the cursor, or marks that reverse the text direction.
package printable

import (
	"strconv"
	"strings"
	"unicode/utf8"
)

// Text returns s on one line, with escapes for all unprintable characters: control and format characters, line breaks,
// direction marks and invalid UTF-8. Printable characters are unchanged.
func Text(s string) string {
	quoted := strconv.Quote(s)
	return unescapePrintable.Replace(quoted[1 : len(quoted)-1])
}

// unescapePrintable restores the two printable characters that strconv.Quote escapes.
var unescapePrintable = strings.NewReplacer(`\"`, `"`, `\\`, `\`)

// Bound truncates s to at most limit bytes, at a character boundary, and marks the cut with "…". The limit must be at
// least 3.
func Bound(s string, limit int) string {
	const more = "…"
	if len(s) <= limit {
		return s
	}
	end := limit - len(more)
	for end > 0 && !utf8.RuneStart(s[end]) {
		end--
	}
	return s[:end] + more
}

// Line escapes text with [Text] and truncates it with [Bound], so that it is safe to show and at most limit bytes long.
func Line(text string, limit int) string {
	return Bound(Text(Bound(text, limit+1)), limit)
}

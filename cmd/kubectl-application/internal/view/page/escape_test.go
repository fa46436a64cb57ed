package page_test

import (
	"strings"
	"testing"

	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/encode"
)

func TestPageEscapesUnprintableCharacters(t *testing.T) {
	for _, odd := range []string{"\u202eevil", "\u009b31m\u0085", "a\u2028b\ufeff\u200b", "del\x7f", "\U000e0041", "\x1b[2J"} {
		source := render(t, hostile(odd))
		if shown := encode.EscapeLines(source); shown != source {
			t.Errorf("%q: the page has unprintable characters:\n%s", odd, shown)
		}
		if heading := text(all(parse(t, source), "h1")[0]); !strings.Contains(heading, printable.Text(odd)) {
			t.Errorf("%q is not in the heading", odd)
		}
	}
	// A line break in a name must not start a new line of YAML.
	source := render(t, hostile("a\nspec: {}"))
	for _, code := range all(parse(t, source), "code") {
		if strings.Contains(text(code), "\nspec:") {
			t.Errorf("a name has started a new line: %q", text(code))
		}
	}
}

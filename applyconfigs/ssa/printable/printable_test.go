package printable

import (
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"
)

func TestUnprintableCharactersAreEscaped(t *testing.T) {
	for text, want := range map[string]string{
		"":                            "",
		"plain text, äöü 日本語 😀":       "plain text, äöü 日本語 😀",
		`back\slash "quotes"`:         `back\slash "quotes"`,
		"a\nb\r\n\tc":                 `a\nb\r\n\tc`,
		"\x1b[2Jgone\a":               `\x1b[2Jgone\a`,
		"del\x7f nel\u0085 csi\u009b": `del\x7f nel\u0085 csi\u009b`,
		"evil\u202etxt.exe":           `evil\u202etxt.exe`,
		"iso\u2066late\u2069":         `iso\u2066late\u2069`,
		"zero\u200bwidth\ufeff":       `zero\u200bwidth\ufeff`,
		"lines\u2028 and\u2029":       `lines\u2028 and\u2029`,
		"tag\U000e0041":               `tag\U000e0041`,
		"non\ufffe\uffff":             `non\ufffe\uffff`,
		"private\ue000":               `private\ue000`,
		"no utf8 \xff\xc3":            `no utf8 \xff\xc3`,
		"a replacement \ufffd":        "a replacement \ufffd",
		"nul\x00":                     `nul\x00`,
		"a\u00a0b":                    `a\u00a0b`, // a no-break space looks like a space, but a shell does not split at it
	} {
		if got := Text(text); got != want {
			t.Errorf("Text(%q) = %s, want %s", text, got, want)
		}
	}
}

func TestLongTextIsTruncatedAtACharacterBoundary(t *testing.T) {
	for limit := 3; limit < 60; limit++ {
		text := strings.Repeat("aä日😀", 6)
		got := Bound(text, limit)
		if len(got) < limit-3 || len(got) > limit {
			t.Errorf("limit %d: %q has %d bytes, want %d to %d", limit, got, len(got), limit-3, limit)
		}
		if !utf8.ValidString(got) {
			t.Errorf("limit %d: got %q, want valid UTF-8", limit, got)
		}
		kept, hasEllipsis := strings.CutSuffix(got, "…")
		if !hasEllipsis {
			t.Errorf("limit %d: got %q, want an ellipsis at its end", limit, got)
		}
		if !strings.HasPrefix(text, kept) {
			t.Errorf("limit %d: kept %q, want a prefix of %q", limit, kept, text)
		}
	}
	if got := Bound("abc", 3); got != "abc" {
		t.Errorf("a string within the limit was cut to %q", got)
	}
	if got := Bound(strings.Repeat("\x80", 10), 5); len(got) > 5 {
		t.Errorf("invalid UTF-8 exceeds the limit: %q", got)
	}
}

// FuzzText checks that the result of Text is printable, and is unchanged by a second call.
func FuzzText(f *testing.F) {
	for _, text := range []string{"", "plain", "\x1b[0m", "a\u202eb", "\xff\xfe", "日本語", "\u0085\u2028\U000e0001", `\n`} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		got := Text(text)
		for _, r := range got {
			if !unicode.IsPrint(r) {
				t.Fatalf("Text(%q) has %U in it", text, r)
			}
		}
		if Text(got) != got {
			t.Errorf("Text(%q) is not stable", text)
		}
	})
}

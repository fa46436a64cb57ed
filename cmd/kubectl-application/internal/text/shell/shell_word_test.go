package shell

import (
	"bytes"
	"os/exec"
	"strings"
	"testing"

	"mycompany.io/application-operator/applyconfigs/ssa/printable"
)

// shells lists the shells to test with. Those that are not installed are skipped; sh is always present.
var shells = []string{"sh", "bash", "dash", "zsh", "ksh"}

// read passes quoted words to a shell, and returns the arguments that the shell has parsed.
func read(t *testing.T, shell string, words []string) []string {
	t.Helper()
	script := `for word in ` + strings.Join(words, " ") + `; do printf '%s\0' "$word"; done`
	output, err := exec.CommandContext(t.Context(), shell, "-c", script).Output()
	if err != nil {
		t.Fatalf("%s: %v, for %q", shell, err, script)
	}
	return strings.Split(string(bytes.TrimSuffix(output, []byte{0})), "\x00")
}

func expectRead(t *testing.T, texts []string) {
	t.Helper()
	words := make([]string, 0, len(texts))
	for _, text := range texts {
		words = append(words, quote(text))
	}
	for _, shell := range shells {
		if _, err := exec.LookPath(shell); err != nil {
			continue
		}
		got := read(t, shell, words)
		if len(got) != len(texts) {
			t.Fatalf("%s reads %d words of %q", shell, len(got), words)
		}
		for i := range got {
			if want := printable.Text(texts[i]); got[i] != want {
				t.Errorf("%s reads %q, want %q, of %s", shell, got[i], want, words[i])
			}
		}
	}
}

var hostile = []string{
	"", "plain", "it's", `"$HOME"`, "$HOME", "a b", "`id`", "$(id)", "*", "?", "[a]", "{a,b}", "~", "~root", "=ls", "=", "#x", "a;b|c&d", `\`, `\n`, "!", "!!", "!id", "^a^b",
	"--x=1", "-", "%1", "é日本😀", "a\nb", "\x1b[0m", "\u202e", "\x00", "\xff", "<(id)", ">x", "a=b", "''", `'\''`, "((1))", "\t",
}

func TestShellsReadQuotedWordsLiterally(t *testing.T) { expectRead(t, hostile) }

// FuzzWord checks that real shells parse each quoted word back to the escaped text.
func FuzzWord(f *testing.F) {
	for _, text := range hostile {
		f.Add(text, "x"+text, text+"'")
	}
	f.Fuzz(func(t *testing.T, a, b, c string) { expectRead(t, []string{a, b, c}) })
}

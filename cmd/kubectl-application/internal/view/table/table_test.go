package table

import (
	"strings"
	"testing"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
)

func TestTableOverflowsANarrowTerminal(t *testing.T) {
	row := Row("Pod/lädger-sync-6949fbb9f5-5pt99", "Failed")
	row[1].Colour = cli.Red
	var out strings.Builder
	if err := Write(&out, cli.Terminal{Width: 20, Colour: true}, Row("NAME", "STATUS"), row); err != nil {
		t.Fatal(err)
	}
	const want = "" +
		"NAME                               STATUS\n" +
		"Pod/lädger-sync-6949fbb9f5-5pt99   \x1b[31mFailed\x1b[0m\n"
	if out.String() != want {
		t.Errorf("got\n%swant\n%s", &out, want)
	}
}

func TestOnlyATerminalBoundsProseAndHugeValues(t *testing.T) {
	x := func(n int) string { return strings.Repeat("x", n) }
	terminal, pipe := cli.Terminal{Width: 80}, cli.Terminal{}
	for name, tc := range map[string]struct{ got, want string }{
		"a message in a terminal": {Prose(terminal, x(1000)), x(77) + "…"},
		"a message in a pipe":     {Prose(pipe, x(1000)), x(1000)},
		"an image with a digest":  {Value(terminal, x(150)), x(150)},
		"a huge value":            {Value(terminal, x(1000)), x(397) + "…"},
	} {
		if tc.got != tc.want {
			t.Errorf("%s: got %q, want %q", name, tc.got, tc.want)
		}
	}
}

func TestCellsAreEscaped(t *testing.T) {
	var out strings.Builder
	if err := Write(&out, cli.Terminal{}, Row("a\n\x1b\u202eb", "c\td")); err != nil || out.String() != `a\n\x1b\u202eb   c\td`+"\n" {
		t.Errorf("got %q, %v", out.String(), err)
	}
}

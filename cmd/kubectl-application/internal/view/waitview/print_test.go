package waitview

import (
	"regexp"
	"strings"
	"testing"

	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/release/wait"
)

func TestLogLinesActOnNeitherTerminalNorRunner(t *testing.T) {
	active := regexp.MustCompile(`(?im)^\s*::|##\[|##vso\[|[\x00-\x09\x0b-\x1f\x{85}\x{2028}]`)
	for name, line := range map[string]string{
		"a command of GitHub":      "  ::add-mask::x",
		"a carriage return":        "a\r::error::x",
		"other line breaks":        "a\u0085b\u2028c",
		"an older command":         "a ##[error]x ###[group] ####[x",
		"a command of Azure":       "a ##vso[task.complete]x ##VSO[task.complete]",
		"an escape sequence":       "\x1b[2J",
		"a line that does not end": strings.Repeat("\x00", 1<<20),
	} {
		var out strings.Builder
		p := &Progress{ErrOut: cli.Screen{Out: &out}}
		p.Log("web-1", "app", []string{line, "# [ok] a::b"}, false)
		p.PodEvent("web-1", printable.Bound(line, 100))
		got := out.String()
		if match := active.FindString(got); match != "" {
			t.Errorf("%s: the output has %q, want it escaped: %q", name, match, got)
		}
		if len(got) > 2000 {
			t.Errorf("%s: the output has %d bytes, want at most 2000", name, len(got))
		}
		if want := "\n| # [ok] a::b\n"; !strings.Contains(got, want) {
			t.Errorf("%s: the output lacks the harmless line %q: %q", name, want, got)
		}
	}
}

func TestAdviceIsGivenOnceWhenFoundAndOnceInTheFailure(t *testing.T) {
	var out strings.Builder
	p := &Progress{Out: cli.Screen{Out: &out}, ErrOut: cli.Screen{Out: &out}}
	var failures []wait.PodFailure
	for _, phase := range []string{"has exited once", "runs again", "keeps exiting"} {
		failures = append(failures, wait.PodFailure{Key: phase, Message: "container app " + phase + ". Read its log"})
		p.Print(wait.Verdict{Message: "waiting"}, failures)
	}
	p.Failure(wait.Verdict{Message: "timed out"}, failures)
	if got := out.String(); strings.Count(got, "Read its log") != 2 || strings.Count(got, "keeps exiting") != 2 {
		t.Errorf("got:\n%s", got)
	}
}

func TestScreenBeginsNoLineWithARunnerCommand(t *testing.T) {
	text := " ::error::a" + strings.Repeat(" word ::error::b ##[error]c", 10)
	for width := 20; width <= 80; width++ {
		var out strings.Builder
		screen := cli.Screen{Out: &out, Width: width}
		p := &Progress{}
		p.UseScreen(screen, screen)
		p.Print(wait.Verdict{Message: text}, []wait.PodFailure{{Heading: "Pod web-1:" + text, Details: []string{text}}})
		p.Failure(wait.Verdict{Message: text}, nil)
		if match := regexp.MustCompile(`(?m)^\s*::|##\[`).FindString(out.String()); match != "" {
			t.Fatalf("at %d columns, the screen has %q:\n%s", width, match, &out)
		}
	}
}

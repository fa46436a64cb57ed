package manual

import (
	"os/exec"
	"testing"
)

func TestPastedCommandsContinueAfterAFailureAndReportIt(t *testing.T) {
	for _, c := range []struct {
		name, commands, output string
		code                   int
	}{
		{"no failure", "a=1\n\n# a comment\necho $a", "1\n", 0},
		{"two failed lines", "(exit 3)\nfalse\necho next", "next\n", 3},
		{"a failed precondition", "false &&  # a comment\necho guarded\necho next", "next\n", 1},
		{"a handled failure", "false ||\necho handled", "handled\n", 0},
		{"a line that reads the exit code", "(exit 3)\necho $?", "3\n", 3},
		{"a continued line and a quote", "echo a \\\n'b\nc'", "a b\nc\n", 0},
		{"a loop", "for i in 1 2; do\necho $i\ndone", "1\n2\n", 0},
		{"a here-document", "cat <<END\ntext\nEND", "text\n", 0},
		{"an incomplete command", "true &&", "", 2},
	} {
		t.Run(c.name, func(t *testing.T) {
			shell := exec.CommandContext(t.Context(), "sh", "-c", AsPasted(t.Context(), c.commands))
			output, _ := shell.Output()
			if string(output) != c.output {
				t.Errorf("the output is %q, want %q", output, c.output)
			}
			if code := shell.ProcessState.ExitCode(); code != c.code {
				t.Errorf("the exit code is %d, want %d", code, c.code)
			}
		})
	}
}

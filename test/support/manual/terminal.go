package manual

import (
	"context"
	"os/exec"
	"strings"
)

// recordFailure defines a shell function that remembers the first exit code other than 0, and leaves $? unchanged.
const recordFailure = `first_failure=0
record_failure() {
	last_code=$?
	[ "$first_failure" != 0 ] || first_failure=$last_code
	return "$last_code"
}
`

// AsPasted returns a script for "sh -c" that runs commands as a terminal does: each runs even if an earlier one has failed.
// The script exits with the code of the first failed command, so a later success hides no failure.
func AsPasted(ctx context.Context, commands string) string {
	var script strings.Builder
	script.WriteString(recordFailure)
	pending := ""
	for line := range strings.Lines(commands + "\n") {
		pending += line
		if isComplete(ctx, pending) {
			script.WriteString(pending + "record_failure\n")
			pending = ""
		}
	}
	if pending != "" {
		return "echo 'the last command is incomplete' >&2; exit 2"
	}
	return script.String() + `exit "$first_failure"`
}

// isComplete reports whether a shell would run a command without reading another line. An open quote, loop or here-document
// swallows the closing brace, which is a syntax error.
func isComplete(ctx context.Context, command string) bool {
	return exec.CommandContext(ctx, "sh", "-n", "-c", "{ :\n"+command+"}").Run() == nil
}

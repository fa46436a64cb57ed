package waitview

import (
	"fmt"
	"regexp"

	"mycompany.io/application-operator/applyconfigs/ssa/printable"
)

const (
	// logPrefix marks the lines of a log. It is visible, because GitHub Actions skips white space before the "::" of a command.
	logPrefix = "| "
	// maxLogLine bounds one line of a log, in bytes.
	maxLogLine = 1000
)

// runnerCommand matches the start of the commands that CI runners read anywhere in a line, such as "##[" and "##vso[".
var runnerCommand = regexp.MustCompile(`##(\w*\[)`)

// asText escapes a text from the cluster, so that it acts on neither a terminal nor a CI runner. It must not begin a line.
func (p *Progress) asText(text string) string {
	return runnerCommand.ReplaceAllString(printable.Text(p.Quotes.Hide(text)), `#\#$1`)
}

// Log prints the last lines of a container's log. isCut is set if further lines follow them.
func (p *Progress) Log(pod, container string, lines []string, isCut bool) {
	predicate := "ends with:"
	switch {
	case isCut:
		predicate = "has lines that are too long to read to its end:"
	case len(lines) == 0:
		predicate = "is empty."
	}
	p.ErrOut.Messagef("The log of container %s in pod %s %s", p.asText(container), p.asText(pod), predicate)
	for _, line := range lines {
		p.ErrOut.Line(logPrefix + p.asText(printable.Line(line, maxLogLine)))
	}
}

// LogUnreadable prints why a log is missing, in one line.
func (p *Progress) LogUnreadable(pod, container string, err error) {
	p.Warn(printable.Bound(fmt.Sprintf("cannot read the log of container %s in pod %s: %v", container, pod, err), maxLogLine))
}

// ExplainHidden names the flag that would have printed the hidden texts about pods.
func (p *Progress) ExplainHidden() {
	p.ErrOut.Text("Text that can quote a secret is hidden. To print it, add --logs to this command.")
}

// SuggestLogs names the flag that would have printed the log which a rollback deletes.
func (p *Progress) SuggestLogs() {
	p.ErrOut.Text("The rollback deletes the failed pods and their logs. To print the end of the log first, add --logs to this command.")
}

// LogCommand prints the command that reads the log of a failed container.
func (p *Progress) LogCommand(command string) {
	p.command("To read the log of the failing container", command)
}

// Package rolloutview prints the progress and the failure of a release.
package rolloutview

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/rollout"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
)

// Progress prints the progress of one Application without repeating itself.
type Progress struct {
	Out             io.Writer
	Namespace, Name string

	// last is the previous progress message, and printed holds the keys of the pod failures that were printed.
	last    string
	printed []string
}

// String returns "Application NAMESPACE/NAME", escaped for messages.
func (p *Progress) String() string {
	return printable.Text(fmt.Sprintf("Application %s/%s", p.Namespace, p.Name))
}

// Print prints the verdict if it has changed, and the pod failures that are new.
func (p *Progress) Print(v rollout.Verdict, pods []rollout.PodFailure) {
	if v.Message != p.last {
		p.last = v.Message
		fmt.Fprintf(p.Out, "%s: %s\n", p, printable.Text(v.Message))
	}
	for _, pod := range pods {
		if !slices.Contains(p.printed, pod.Key) {
			p.printed = append(p.printed, pod.Key)
			fmt.Fprintf(p.Out, "%s: %s\n", p, printable.Text(pod.Message))
		}
	}
}

// Failure returns the error for a failed rollout: the cause, the current pod failures, and the command to run next.
func (p *Progress) Failure(target shell.Target, v rollout.Verdict, pods []rollout.PodFailure) error {
	lines := []string{fmt.Sprintf("%s has not rolled out: %s", p, printable.Text(v.Message))}
	for _, pod := range pods {
		lines = append(lines, printable.Text(pod.Message))
	}
	if v.Next == nil {
		v.Next = []string{"application", "status", p.Name}
	}
	return fmt.Errorf("%s\nNext, run:\n  %s", strings.Join(lines, "\n"), target.Kubectl(v.Next...))
}

package waitview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/release/wait"
)

// UseScreen selects the layout for a person who watches one Application. Without it, each line names its Application, as a log needs.
func (p *Progress) UseScreen(out, errOut cli.Screen) {
	p.Out, p.ErrOut = out, errOut
	p.isScreen = true
}

// showVerdict prints a step of the progress, or the last counts and the success.
func (p *Progress) showVerdict(v wait.Verdict) {
	message := cmp.Or(v.Brief, v.Message)
	if v.Outcome != wait.Succeeded {
		p.showStep(message)
		return
	}
	p.showStep(v.Counts)
	p.beginParagraph(p.Out)
	p.Out.Text(p.asText(strings.ToUpper(message[:1]) + message[1:]))
}

func (p *Progress) showStep(message string) {
	if message == "" || message == p.last {
		return
	}
	p.last = message
	if !p.isListOpen {
		p.beginParagraph(p.Out)
		p.Out.Textf("Waiting for %s:", p)
		p.isListOpen = true
	}
	p.Out.Hanging("  ", "    ", p.asLine(p.inProgress.withoutRepeats(message)))
}

func (p *Progress) showPod(screen cli.Screen, pod wait.PodFailure) {
	p.beginParagraph(screen)
	screen.Hanging("", "  ", p.asText(pod.Heading))
	for _, detail := range pod.Details {
		screen.Detail(p.asLine(p.inProgress.withoutRepeats(detail)))
	}
}

// showFailure prints the pod failures that the progress has not shown, and then the verdict.
func (p *Progress) showFailure(result string, v wait.Verdict, pods []wait.PodFailure) {
	for _, pod := range pods {
		if !slices.Contains(p.printed, pod.Key) {
			p.showPod(p.ErrOut, pod)
		}
	}
	p.beginParagraph(p.ErrOut)
	p.ErrOut.Text(strings.TrimSpace(fmt.Sprintf("error: %s %s: %s", p, result, v.Timeout)))
	p.ErrOut.Detail(p.asLine(cmp.Or(v.Brief, v.Message)))
	if v.Timeout == "" {
		return
	}

	// A timeout alone names no cause, and the pods' details may have left the screen.
	for _, pod := range pods {
		p.ErrOut.Hanging("  ", "    ", p.asText(pod.Heading))
	}
}

func (p *Progress) beginParagraph(screen cli.Screen) {
	if p.hasPrinted {
		screen.Blank()
	}
	p.hasPrinted = true
	p.isListOpen = false
}

// asLine is like asText, for a text that begins a line.
func (p *Progress) asLine(text string) string {
	if strings.HasPrefix(strings.TrimSpace(text), "::") {
		return logPrefix + p.asText(text)
	}
	return p.asText(text)
}

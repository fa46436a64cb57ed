package cli

import (
	"fmt"
	"io"
	"strings"
	"sync"
	"time"

	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
)

const (
	// progressDelay is how long a list may take before its progress is shown.
	progressDelay    = 2 * time.Second
	progressInterval = 200 * time.Millisecond
)

// ShowProgress returns a client whose lists show their progress after two seconds, if the standard error is a terminal.
// Until the caller calls stop, which erases the progress, it may print only whole lines.
func (f *Factory) ShowProgress(c *kube.Client) (_ *kube.Client, stop func()) {
	if _, isTerminal := terminal(f.ErrOut); !isTerminal {
		return c, func() {}
	}

	// Until the first response, a credential plugin may be asking for a password on the same line.
	initial := "Waiting for the API server"
	if config, err := f.Config.ToRESTConfig(); err == nil && config.ExecProvider != nil {
		initial = ""
	}
	f.progress.set(initial)

	reporting := *c
	reporting.OnProgress = f.progress.set
	return &reporting, f.progress.start(f.terminalOf(f.ErrOut).Width)
}

// progressLine is a line of a terminal that is overwritten in place. It uses no escape sequences, which some terminals lack.
type progressLine struct {
	out io.Writer

	mutex sync.Mutex
	// text is the latest progress, and shown is the text on the terminal.
	text, shown string
}

func (p *progressLine) set(text string) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	p.text = text
}

// start draws the line repeatedly after progressDelay. A width of 0 means unlimited.
func (p *progressLine) start(width int) (stop func()) {
	stopped := make(chan struct{})
	var drawing sync.WaitGroup
	drawing.Go(func() {
		for delay := progressDelay; ; delay = progressInterval {
			select {
			case <-stopped:
				return
			case <-time.After(delay):
				p.draw(width)
			}
		}
	})
	return func() {
		close(stopped)
		drawing.Wait()
		p.mutex.Lock()
		defer p.mutex.Unlock()
		p.erase()
	}
}

func (p *progressLine) draw(width int) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	text := printable.Text(p.text)
	if width > 0 && len(text) >= width {
		text = text[:width-1] // a wrapped line could not be erased
	}
	if text == p.shown {
		return
	}
	p.erase()
	fmt.Fprint(p.out, text)
	p.shown = text
}

// suspend erases the line, and keeps it from being drawn until resume is called.
func (p *progressLine) suspend() (resume func()) {
	p.mutex.Lock()
	p.erase()
	return p.mutex.Unlock
}

// erase requires the mutex.
func (p *progressLine) erase() {
	if p.shown == "" {
		return
	}
	fmt.Fprint(p.out, "\r"+strings.Repeat(" ", len(p.shown))+"\r")
	p.shown = ""
}

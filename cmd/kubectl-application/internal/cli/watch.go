package cli

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"strings"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
)

// clearScreen clears a terminal.
const clearScreen = "\x1b[H\x1b[2J"

// Watch calls show, and calls it again after changes of these kinds in the client's namespace, until the user ends it. What it prints
// is written if it differs from the last time, after a separator or, on a terminal, in its place. An error of the first call ends it as
// well; later ones pass, as when an API server restarts.
func (f *Factory) Watch(ctx context.Context, c *kube.Client, kinds kube.KindsFunc, separator string, show func() error) error {
	last, err := f.captureOutput(show)
	fmt.Fprint(f.Out, f.fitToTerminal(last))
	fmt.Fprint(f.ErrOut, last.errOut)
	if err != nil && !errors.Is(err, errFound) {
		return err
	}
	_, isTerminal := terminal(f.Out)
	isTerminal = isTerminal && supportsEscapes(runtime.GOOS)
	c.AfterChanges(ctx, kinds, func() {
		next, err := f.captureOutput(show)
		switch {
		case ctx.Err() != nil:
			return
		case err != nil && !errors.Is(err, errFound):
			next.errOut += fmt.Sprintf("Warning: %v\n", err)
		}
		switch {
		case next == last:
			return
		case isTerminal:
			fmt.Fprint(RawWriter(f.Out), clearScreen)
			fmt.Fprint(f.Out, f.fitToTerminal(next))
		case next.out != last.out && next.out != "":
			fmt.Fprint(f.Out, separator+next.out)
		}
		if isTerminal || next.errOut != last.errOut {
			fmt.Fprint(f.ErrOut, next.errOut)
		}
		last = next
	})
	return nil
}

// output is what a command prints.
type output struct{ out, errOut string }

// fitToTerminal returns what there is room for on the terminal, if there is one.
func (f *Factory) fitToTerminal(o output) string {
	return f.Terminal().fit(o.out, strings.Count(o.errOut, "\n"))
}

// captureOutput calls show, and returns what it would print.
func (f *Factory) captureOutput(show func() error) (output, error) {
	out, errOut := f.Out.(*escapingWriter).capture(), f.ErrOut.(*escapingWriter).capture() // as NewFactory has made them
	err := show()
	return output{out(), errOut()}, err
}

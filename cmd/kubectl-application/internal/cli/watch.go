package cli

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strings"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
)

const clearScreen = "\x1b[H\x1b[2J"

// Watch calls show, and calls it again whenever objects of the given kinds change in the client's namespace, until the
// context ends. New output is printed only if it differs from the previous output: on a terminal it replaces that
// output, and elsewhere it follows the separator. An error from the first call ends the watch. Later errors, for
// example during a restart of the API server, are printed as warnings.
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

// output holds the standard output and the standard error of one call of show.
type output struct{ out, errOut string }

// fitToTerminal returns the standard output, shortened so that it fits on the terminal together with the standard
// error.
func (f *Factory) fitToTerminal(o output) string {
	t := f.Terminal()
	return t.fit(o.out, t.rows(slices.Collect(strings.Lines(o.errOut))...))
}

// captureOutput calls show, and returns its output instead of printing it.
func (f *Factory) captureOutput(show func() error) (output, error) {
	out, errOut := f.Out.(*escapingWriter).capture(), f.ErrOut.(*escapingWriter).capture() // NewFactory sets these types
	err := show()
	return output{out(), errOut()}, err
}

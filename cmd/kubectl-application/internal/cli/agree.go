package cli

import (
	"context"
	"fmt"
	"io"
	"strings"
)

// Confirm asks the user whether to proceed, and reports whether the reply is "y" or "yes".
func (f *Factory) Confirm(ctx context.Context) bool {
	fmt.Fprint(f.ErrOut, "Proceed? [y/N] ")
	reply, _ := f.ReadLine(ctx) // a read error counts as "no"
	reply = strings.ToLower(reply)
	return reply == "y" || reply == "yes"
}

// ReadLine returns the user's next line of input, or io.EOF if the context ends first. The underlying read cannot be
// cancelled, so its goroutine lasts until the process exits.
func (f *Factory) ReadLine(ctx context.Context) (string, error) {
	type result struct {
		line string
		err  error
	}
	lines := make(chan result, 1)
	go func() {
		line, err := f.input.ReadString('\n')
		lines <- result{strings.TrimSpace(line), err}
	}()
	select {
	case <-ctx.Done():
		return "", io.EOF
	case r := <-lines:
		return r.line, r.err
	}
}

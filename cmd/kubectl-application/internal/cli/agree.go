package cli

import (
	"context"
	"fmt"
	"io"
	"strings"
)

// Confirm asks the user to agree to what was shown.
func (f *Factory) Confirm(ctx context.Context) bool {
	fmt.Fprint(f.ErrOut, "Proceed? [y/N] ")
	reply, _ := f.ReadLine(ctx) // a line that cannot be read is no agreement
	reply = strings.ToLower(reply)
	return reply == "y" || reply == "yes"
}

// ReadLine returns the next line of the user, unless the context ends before. A read cannot be cancelled: it ends with the process.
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

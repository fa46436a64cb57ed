package cli

import (
	"context"
	"io"
	"slices"
	"strings"
	"testing"

	"k8s.io/cli-runtime/pkg/genericiooptions"
)

// TestConfirmReadsOneLinePerPrompt pipes in all replies at once, so that the reader buffers ahead.
func TestConfirmReadsOneLinePerPrompt(t *testing.T) {
	f := NewFactory(genericiooptions.IOStreams{In: strings.NewReader("y\nn\nYes"), Out: io.Discard, ErrOut: io.Discard})
	var got []bool
	for range 4 {
		got = append(got, f.Confirm(t.Context()))
	}
	if want := []bool{true, false, true, false}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestOnlyAnEndedPipeConfirmsWithoutAnAnswer(t *testing.T) {
	for name, c := range map[string]struct {
		input               string
		isInterrupted, want bool
	}{
		"no input":                {want: true},
		"yes":                     {input: "y\n", want: true},
		"an empty line":           {input: "\n"},
		"no without a line break": {input: "n"},
		"an interrupt":            {isInterrupted: true},
	} {
		ctx, cancel := context.WithCancel(t.Context())
		if c.isInterrupted {
			cancel()
		}
		f := NewFactory(genericiooptions.IOStreams{In: strings.NewReader(c.input), Out: io.Discard, ErrOut: io.Discard})
		if got := f.ConfirmUnlessScripted(ctx); got != c.want {
			t.Errorf("%s: confirmed is %t, want %t", name, got, c.want)
		}
		cancel()
	}
}

package cli

import (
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

package cli

import (
	"bytes"
	"io"
	"regexp"
	"slices"
	"sync"
	"unicode/utf8"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/encode"
)

// colours matches an escape sequence that sets the colour of text, and can do nothing else.
var colours = regexp.MustCompile(`\x1b\[[0-9;]*m`)

// partialColour matches the beginning of such a sequence at the end of a text.
var partialColour = regexp.MustCompile(`\x1b(\[[0-9;]{0,16})?$`)

// escapingWriter is the last door before a terminal: whatever the commands have let through, nothing but lines of text leaves the
// plugin, and colours where they are wanted.
type escapingWriter struct {
	out io.Writer
	// coloured allows colours. It may be nil.
	coloured func() bool
	// pending is the beginning of a character or a colour, the rest of which is still to come.
	pending []byte
	// captured takes what is written, if it is not nil.
	captured *bytes.Buffer
	// mutex is for warnings of requests that run beside each other.
	mutex sync.Mutex
}

// Write passes all of p on, or keeps a small rest of it for the next time.
func (w *escapingWriter) Write(p []byte) (int, error) {
	w.mutex.Lock()
	defer w.mutex.Unlock()
	text := slices.Concat(w.pending, p)
	end := len(text)
	if at := partialColour.FindIndex(text); at != nil {
		end = at[0]
	} else {
		for n := 1; n < utf8.UTFMax && n <= len(text); n++ {
			if tail := text[len(text)-n:]; utf8.RuneStart(tail[0]) {
				if !utf8.FullRune(tail) {
					end -= n
				}
				break
			}
		}
	}
	w.pending = bytes.Clone(text[end:])
	if err := w.send(text[:end]); err != nil {
		return 0, err
	}
	return len(p), nil
}

func (w *escapingWriter) send(text []byte) error {
	if w.captured != nil {
		w.captured.Write(text)
		return nil
	}
	_, err := io.WriteString(w.out, w.escape(text))
	return err
}

// capture keeps what is written instead of passing it on, until the returned func is called, which returns that.
func (w *escapingWriter) capture() func() string {
	w.mutex.Lock()
	defer w.mutex.Unlock()
	w.captured = &bytes.Buffer{}
	return func() string {
		w.mutex.Lock()
		defer w.mutex.Unlock()
		captured := w.captured.String() + string(w.pending)
		w.captured, w.pending = nil, nil
		return captured
	}
}

// Flush writes what was kept.
func (w *escapingWriter) Flush() error {
	w.mutex.Lock()
	defer w.mutex.Unlock()
	text := w.pending
	w.pending = nil
	return w.send(text)
}

func (w *escapingWriter) escape(text []byte) string {
	all := string(text)
	if shown := encode.Lines(all); shown == all || w.coloured == nil || !w.coloured() {
		return shown
	}
	var escaped []byte
	at := 0
	for _, colour := range colours.FindAllStringIndex(all, -1) {
		escaped = append(append(escaped, encode.Lines(all[at:colour[0]])...), all[colour[0]:colour[1]]...)
		at = colour[1]
	}
	return string(escaped) + encode.Lines(all[at:])
}

// RawWriter returns the writer behind the guard.
func RawWriter(w io.Writer) io.Writer {
	if escaping, is := w.(*escapingWriter); is {
		return escaping.out
	}
	return w
}

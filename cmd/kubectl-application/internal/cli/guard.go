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

// unfinished matches the beginning of such a sequence at the end of a text.
var unfinished = regexp.MustCompile(`\x1b(\[[0-9;]{0,16})?$`)

// guard is the last door before a terminal: whatever the commands have let through, nothing but lines of text leaves the
// plugin, and colours where they are wanted.
type guard struct {
	out io.Writer
	// coloured allows colours. It may be nil.
	coloured func() bool
	// held is the beginning of a character or a colour, the rest of which is still to come.
	held []byte
	// kept takes what is written, if it is not nil.
	kept *bytes.Buffer
	// writing is for warnings of requests that run beside each other.
	writing sync.Mutex
}

// Write passes all of p on, or keeps a small rest of it for the next time.
func (g *guard) Write(p []byte) (int, error) {
	g.writing.Lock()
	defer g.writing.Unlock()
	text := slices.Concat(g.held, p)
	end := len(text)
	if at := unfinished.FindIndex(text); at != nil {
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
	g.held = bytes.Clone(text[end:])
	if err := g.send(text[:end]); err != nil {
		return 0, err
	}
	return len(p), nil
}

func (g *guard) send(text []byte) error {
	if g.kept != nil {
		g.kept.Write(text)
		return nil
	}
	_, err := io.WriteString(g.out, g.pass(text))
	return err
}

// keep keeps what is written instead of passing it on, until the returned func is called, which returns that.
func (g *guard) keep() func() string {
	g.writing.Lock()
	defer g.writing.Unlock()
	g.kept = &bytes.Buffer{}
	return func() string {
		g.writing.Lock()
		defer g.writing.Unlock()
		kept := g.kept.String() + string(g.held)
		g.kept, g.held = nil, nil
		return kept
	}
}

// Flush writes what was kept.
func (g *guard) Flush() error {
	g.writing.Lock()
	defer g.writing.Unlock()
	text := g.held
	g.held = nil
	return g.send(text)
}

func (g *guard) pass(text []byte) string {
	all := string(text)
	if shown := encode.Lines(all); shown == all || g.coloured == nil || !g.coloured() {
		return shown
	}
	var passed []byte
	at := 0
	for _, colour := range colours.FindAllStringIndex(all, -1) {
		passed = append(append(passed, encode.Lines(all[at:colour[0]])...), all[colour[0]:colour[1]]...)
		at = colour[1]
	}
	return string(passed) + encode.Lines(all[at:])
}

// Unguarded returns the writer behind the guard.
func Unguarded(w io.Writer) io.Writer {
	if g, is := w.(*guard); is {
		return g.out
	}
	return w
}

package cli

import (
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/term"
)

// Colour is the value of the flag --color.
type Colour string

// When output is coloured.
const (
	ColourAuto   Colour = "auto"
	ColourAlways Colour = "always"
	ColourNever  Colour = "never"
)

// String returns the word. With Set and Type it makes a Colour the value of a flag.
func (c *Colour) String() string { return string(*c) }

// Set accepts auto, always and never.
func (c *Colour) Set(value string) error {
	switch Colour(value) {
	case ColourAuto, ColourAlways, ColourNever:
		*c = Colour(value)
		return nil
	}
	return errors.New("must be auto, always or never")
}

// Type is what the help calls the value.
func (c *Colour) Type() string { return "auto|always|never" }

// Terminal is what output may look like.
type Terminal struct {
	// Colour allows escape sequences for colours.
	Colour bool
	// Width is the number of columns; 0 means that lines may have any length.
	Width int
	// Height is the number of lines; 0 means that there is no end.
	Height int
}

// Colours that can be told apart on dark and on light terminals.
const (
	Faint  = 2
	Red    = 31
	Green  = 32
	Yellow = 33
)

// Paint colours a text, if the terminal shows colours.
func (t Terminal) Paint(colour int, text string) string {
	if !t.Colour || colour == 0 || text == "" {
		return text
	}
	return fmt.Sprintf("\x1b[%dm%s\x1b[0m", colour, text)
}

// Terminal tells what the standard output can show.
func (f *Factory) Terminal() Terminal { return f.terminalOf(f.Out) }

// PromptWriter returns the standard error for text in which all but colours is escaped already, and tells what it can show. What else is
// written there, such as an error, has no colours.
func (f *Factory) PromptWriter() (io.Writer, Terminal) {
	t := f.terminalOf(f.ErrOut)
	return &escapingWriter{out: RawWriter(f.ErrOut), coloured: func() bool { return t.Colour }}, t
}

// terminalOf tells what a stream can show. COLUMNS and NO_COLOR have their usual meaning.
func (f *Factory) terminalOf(stream io.Writer) Terminal {
	fd, isTerminal := terminal(stream)
	t := Terminal{Colour: isTerminal && supportsEscapes(runtime.GOOS) && os.Getenv("NO_COLOR") == ""}
	switch f.Colour {
	case ColourAlways:
		t.Colour = true
	case ColourNever:
		t.Colour = false
	}
	if isTerminal {
		if width, height, err := term.GetSize(fd); err == nil {
			t.Width, t.Height = width, height
		}
	}
	if columns, err := strconv.Atoi(os.Getenv("COLUMNS")); err == nil && columns > 0 {
		t.Width = columns
	}
	return t
}

// supportsEscapes reports whether the terminal heeds escape sequences. The classic console of Windows and Emacs' shell show them as text.
func supportsEscapes(system string) bool {
	return os.Getenv("TERM") != "dumb" && (system != "windows" || os.Getenv("WT_SESSION") != "")
}

// fit shortens a text that is longer than the terminal, of which others take some lines. The beginning stays, where the worst stands, and
// if there is room the last paragraph, which is the next command.
func (t Terminal) fit(text string, reserved int) string {
	lines := strings.Split(strings.TrimSuffix(text, "\n"), "\n")
	available := t.Height - 1 - reserved // the cursor has a line of its own
	if t.Height == 0 || len(lines) <= available {
		return text
	}
	available = max(available-1, 1)
	end := len(lines)
	for n := range available / 2 {
		if at := len(lines) - 1 - n; lines[at] == "" {
			end = at
			break
		}
	}
	begin := available - (len(lines) - end)
	shown := slices.Concat(lines[:begin], []string{fmt.Sprintf("… %d more lines", end-begin)}, lines[end:])
	return strings.Join(shown, "\n") + "\n"
}

func terminal(w io.Writer) (int, bool) {
	file, ok := RawWriter(w).(*os.File)
	if !ok {
		return 0, false
	}
	fd := int(file.Fd())
	return fd, term.IsTerminal(fd)
}

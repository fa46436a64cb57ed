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

// The values of --color.
const (
	ColourAuto   Colour = "auto"
	ColourAlways Colour = "always"
	ColourNever  Colour = "never"
)

// String implements pflag.Value.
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

// Type returns the placeholder for the value in the help text.
func (c *Colour) Type() string { return "auto|always|never" }

// Terminal describes the capabilities and the size of an output stream.
type Terminal struct {
	// Colour allows escape sequences for colours.
	Colour bool
	// Width is the number of columns; 0 means that lines may have any length.
	Width int
	// Height is the number of lines; 0 means unlimited.
	Height int
}

// ANSI colour codes that are legible on both dark and light terminals.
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

// Terminal returns the capabilities of the standard output.
func (f *Factory) Terminal() Terminal { return f.terminalOf(f.Out) }

// PromptWriter returns a writer to the standard error that allows colours, and the capabilities of that stream. The
// caller must escape text from objects itself. All other output to the standard error, such as errors, is uncoloured.
func (f *Factory) PromptWriter() (io.Writer, Terminal) {
	t := f.terminalOf(f.ErrOut)
	return &escapingWriter{out: RawWriter(f.ErrOut), coloured: func() bool { return t.Colour }}, t
}

// terminalOf returns the capabilities of a stream. It honours --color, COLUMNS and NO_COLOR.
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

// supportsEscapes reports whether the terminal interprets escape sequences. The classic Windows console and Emacs'
// shell print them as text.
func supportsEscapes(system string) bool {
	isClassicConsole := system == "windows" && os.Getenv("WT_SESSION") == ""
	return os.Getenv("TERM") != "dumb" && !isClassicConsole
}

// fit shortens a text to the terminal's height, less the lines that are reserved for other output. It keeps the
// beginning, which lists the worst problems, and if possible the last paragraph, which has the next command.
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

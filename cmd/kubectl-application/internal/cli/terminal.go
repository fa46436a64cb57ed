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
	"unicode/utf8"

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
	// IsTerminal is false for a pipe or a file, whose columns and lines scripts rely on. COLUMNS gives those a Width too.
	IsTerminal bool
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

// IsLogged reports whether the output probably ends in a log. Some CI systems give a job a terminal, but they set the variable CI.
func (t Terminal) IsLogged() bool {
	return !t.IsTerminal || !slices.Contains([]string{"", "0", "false"}, strings.ToLower(os.Getenv("CI")))
}

// Paint colours a text, if the terminal shows colours.
func (t Terminal) Paint(colour int, text string) string {
	if !t.Colour || colour == 0 || text == "" {
		return text
	}
	return fmt.Sprintf("\x1b[%dm%s\x1b[0m", colour, text)
}

// Terminal returns the capabilities of the standard output.
func (f *Factory) Terminal() Terminal { return f.terminalOf(f.Out) }

// terminalOf returns the capabilities of a stream. It honours --color, COLUMNS and NO_COLOR.
func (f *Factory) terminalOf(stream io.Writer) Terminal {
	fd, isTerminal := terminal(stream)
	t := Terminal{IsTerminal: isTerminal, Colour: isTerminal && supportsEscapes(runtime.GOOS) && os.Getenv("NO_COLOR") == ""}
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

// fit shortens a text to the terminal's height, less the rows that are reserved for other output. It keeps the
// beginning, which lists the worst problems, and if possible the last paragraph, which has the next command.
func (t Terminal) fit(text string, reserved int) string {
	lines := strings.Split(strings.TrimSuffix(text, "\n"), "\n")
	available := t.Height - 1 - reserved // the cursor has a line of its own
	if t.Height == 0 || t.rows(lines...) <= available {
		return text
	}
	available = max(available-1, 1)
	end := len(lines)
	for at := end - 1; at > 0 && t.rows(lines[at:]...) <= available/2; at-- {
		if lines[at] == "" {
			end = at
			break
		}
	}
	available -= t.rows(lines[end:]...)
	begin := 0
	for begin < end && t.rows(lines[:begin+1]...) <= available {
		begin++
	}
	shown := slices.Concat(lines[:begin], []string{fmt.Sprintf("… %d more lines", end-begin)}, lines[end:])
	return strings.Join(shown, "\n") + "\n"
}

// rows returns the number of rows that lines occupy. The terminal continues a long line on further rows.
func (t Terminal) rows(lines ...string) int {
	rows := len(lines)
	if t.Width == 0 {
		return rows
	}
	for _, line := range lines {
		length := utf8.RuneCountInString(colours.ReplaceAllString(strings.TrimSuffix(line, "\n"), ""))
		rows += max(length-1, 0) / t.Width
	}
	return rows
}

func terminal(w io.Writer) (int, bool) {
	file, ok := RawWriter(w).(*os.File)
	if !ok {
		return 0, false
	}
	fd := int(file.Fd())
	return fd, term.IsTerminal(fd)
}

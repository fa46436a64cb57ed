package cli

import (
	"fmt"
	"io"
	"regexp"
	"strings"
	"unicode/utf8"

	"mycompany.io/application-operator/applyconfigs/ssa/printable"
)

// Screen prints prose, commands and the blocks of fields to one stream. Only prose is wrapped, and nothing is cut.
type Screen struct {
	Terminal

	Out io.Writer
}

// Screen returns the screen of the standard output.
func (f *Factory) Screen() Screen { return Screen{Out: f.Out, Terminal: f.Terminal()} }

// ErrScreen returns the screen of the standard error. It has no colours, and wraps only in a terminal, because scripts search its lines.
func (f *Factory) ErrScreen() Screen {
	t := f.terminalOf(f.ErrOut)
	t.Colour = false
	return Screen{Out: f.ErrOut, Terminal: t}.UnwrappedInPipe()
}

// UnwrappedInPipe returns a screen that ignores COLUMNS unless its stream is a terminal.
func (s Screen) UnwrappedInPipe() Screen {
	if !s.IsTerminal {
		s.Width = 0
	}
	return s
}

// Blank prints an empty line.
func (s Screen) Blank() { fmt.Fprintln(s.Out) }

// Line prints a text on one line, escaped and never wrapped.
func (s Screen) Line(text string) { fmt.Fprintln(s.Out, printable.Text(text)) }

// Text prints a paragraph, escaped and wrapped.
func (s Screen) Text(text string) { s.Hanging("", "", text) }

// Textf is like Text, with a format.
func (s Screen) Textf(format string, args ...any) { s.Text(fmt.Sprintf(format, args...)) }

// Paragraphs prints each text that is not empty, after an empty line.
func (s Screen) Paragraphs(texts ...string) {
	for _, text := range texts {
		if text != "" {
			s.Blank()
			s.Text(text)
		}
	}
}

// Detail prints a paragraph that belongs to the line above it.
func (s Screen) Detail(text string) { s.Hanging("  ", "  ", text) }

// Item prints one item of a list.
func (s Screen) Item(text string) { s.Hanging("  - ", "    ", text) }

// Hanging is like Text. The first line begins with lead, and the others with indent.
func (s Screen) Hanging(lead, indent, text string) {
	fmt.Fprintln(s.Out, Wrap(s.Width, indent, printable.Text(lead+text)))
}

// Command prints the purpose of a command, and then the command on its own line.
func (s Screen) Command(purpose, command string) {
	s.Text(purpose + ":")
	s.Line("  " + command)
}

// Offer is like Command, after an empty line. It prints nothing if the command is empty.
func (s Screen) Offer(purpose, command string) {
	if command != "" {
		s.Blank()
		s.Command(purpose, command)
	}
}

// Warnf prints a warning, as Messagef does.
func (s Screen) Warnf(format string, args ...any) { s.Messagef("Warning: "+format, args...) }

// Messagef prints an error or a warning, which may have several lines. An indented line has a command or a value, and is not wrapped.
// The caller must escape line breaks in text from objects.
func (s Screen) Messagef(format string, args ...any) {
	indent := "  "
	lines := strings.Split(fmt.Sprintf(format, args...), "\n")
	if len(lines) > 1 {
		indent = "" // an indented sentence would look like one of the commands
	}
	for i, line := range lines {
		if !strings.HasPrefix(line, " ") {
			lines[i] = Wrap(s.Width, indent, line)
		}
	}
	fmt.Fprintln(s.Out, strings.Join(lines, "\n"))
}

// Fact is one labelled line in the block of a field.
type Fact struct{ Label, Value string }

// Field prints the block of one field: its path, and below it the aligned facts.
func (s Screen) Field(path string, facts ...Fact) {
	s.Line("  " + path)
	width := 0
	for _, fact := range facts {
		width = max(width, len(fact.Label))
	}
	for _, fact := range facts {
		s.Line(fmt.Sprintf("    %-*s   %s", width, fact.Label, fact.Value))
	}
}

// Change prints the block of a field whose value changes.
func (s Screen) Change(path, from, to string) { s.Field(path, Fact{"From", from}, Fact{"To", to}) }

// unbreakable matches a part of a line that is never broken, with the spaces before it.
var unbreakable = regexp.MustCompile(` *(?:` +
	`kubectl [a-z]+ [^,;"]*--namespace=\S+(?: --\S+)*` + // a command that is ready to run
	`|"(?:kubectl|helm) [^"]*"` + // a quoted command
	`|[^ ])` +
	`(?: +::|[^ ])*`) // the rest of the word; CI runners obey a line that begins with "::"

// Wrap breaks one line of prose at its spaces, and indents the added lines. A width of 0 is unlimited.
func Wrap(width int, indent, text string) string {
	if width == 0 {
		return text
	}
	var b strings.Builder
	used := 0
	for _, word := range unbreakable.FindAllString(text, -1) {
		if used > len(indent) && used+utf8.RuneCountInString(word) > width {
			b.WriteString("\n")
			word = indent + strings.TrimLeft(word, " ")
			used = 0
		}
		b.WriteString(word)
		used += utf8.RuneCountInString(word)
	}
	return b.String()
}

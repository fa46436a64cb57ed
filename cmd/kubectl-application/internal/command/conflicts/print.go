package conflicts

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/encode"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/table"
)

// Format is how conflicts are printed.
type Format string

// The formats. Wide is the table with, for each conflict, the commands that end it.
const (
	Wide  Format = "wide"
	Table Format = "table"
	JSON  Format = "json"
	YAML  Format = "yaml"
)

// list is the document that JSON and YAML show. Items is never null.
//
//apisurface:json conflicts
type list struct {
	Items []Conflict `json:"items"`
}

// Contested has the conflicts of one Application or object, and the commands that end them, each with a title.
type Contested struct {
	Conflicts []Conflict
	Commands  [][2]string

	forces bool
}

// printer writes conflicts.
type printer struct {
	out    io.Writer
	format Format
	// namespaces adds a column for them.
	namespaces bool
	terminal   cli.Terminal
	now        time.Time
}

func (p *printer) print(found []Contested) error {
	var all []Conflict
	for _, one := range found {
		all = append(all, one.Conflicts...)
	}
	switch {
	case p.format == JSON, p.format == YAML:
		return encode.Write(p.out, string(p.format), list{Items: append([]Conflict{}, all...)})
	case len(all) == 0:
		return nil
	}
	if err := p.table(all); err != nil || p.format == Table {
		return err
	}
	for _, one := range found {
		text := one.text()
		if p.namespaces && text != "" && one.Conflicts[0].Application != "" {
			text = fmt.Sprintf("\nApplication %s in namespace %s:%s", one.Conflicts[0].Application, one.Conflicts[0].Namespace, text)
		}
		if _, err := io.WriteString(p.out, text); err != nil {
			return err
		}
	}
	return nil
}

func (p *printer) table(conflicts []Conflict) error {
	from := FromApplication
	if p.namespaces {
		from = FromNamespace
	}
	rows := Rows(conflicts, p.now, from)
	for i := 0; i < len(rows) && conflicts[0].Application == ""; i++ {
		application := int(FromApplication - from)
		rows[i] = slices.Delete(rows[i], application, application+1)
	}
	return table.Write(p.out, p.terminal, rows...)
}

// Column is where a table begins: what is the same in all its rows is left out.
type Column int

// The first columns of a table.
const (
	FromNamespace Column = iota
	FromApplication
	FromObject
)

// Rows returns a header, and a row for each owner of each conflicting field.
func Rows(conflicts []Conflict, now time.Time, from Column) [][]table.Cell {
	rows := [][]table.Cell{table.Row("NAMESPACE", "APPLICATION", "OBJECT", "FIELD", "WANTED", "LIVE", "OWNER", "SINCE")[from:]}
	for i := range conflicts {
		c := &conflicts[i]
		wanted, live := c.Values()
		for _, owner := range c.Owners {
			row := table.Row(c.Namespace, c.Application, c.Reference(), c.Field, wanted, live, owner.String(), owner.age(now))
			row[3].Tail = true
			row[4].Colour, row[5].Colour = cli.Green, cli.Red
			rows = append(rows, row[from:])
		}
	}
	return rows
}

// text says what the conflicts of one Application hold up, and which commands end them.
func (c Contested) text() string {
	var b strings.Builder
	for _, note := range c.Notes() {
		b.WriteString("\n" + printable.Text(note))
	}
	for _, command := range c.Commands {
		fmt.Fprintf(&b, "\n\n  %s:\n    %s", printable.Text(command[0]), command[1])
	}
	if b.Len() > 0 {
		b.WriteString("\n")
	}
	return b.String()
}

// Notes say what the conflicts hold up, and what their owners will do.
func (c Contested) Notes() []string {
	if len(c.Conflicts) > 0 && c.Conflicts[0].Application == "" {
		return c.forecastNotes()
	}
	counts, firm := map[string]int{}, map[string]bool{}
	for i := range c.Conflicts {
		reference := c.Conflicts[i].Reference()
		counts[reference]++
		firm[reference] = firm[reference] || c.Conflicts[i].isFirm
	}
	var notes []string
	for i := range c.Conflicts {
		conflict := &c.Conflicts[i]
		if n := counts[conflict.Reference()]; n > 0 {
			notes = append(notes, conflict.effect(n, firm[conflict.Reference()]))
			counts[conflict.Reference()] = 0
		}
		if conflict.Excludes != "" {
			notes = append(notes, fmt.Sprintf("%s excludes the desired %s", conflict.Field, conflict.Excludes))
		}
		if conflict.isRefused() {
			notes = append(notes, conflict.Field+" excludes another desired field: \"kubectl application status\" says which")
		}
		for _, owner := range conflict.Owners {
			if advice := owner.Advice(); advice != "" && !slices.Contains(notes, advice) {
				notes = append(notes, advice)
			}
		}
	}
	return notes
}

// Reference names the object for people: deployment/web.
func (c *Conflict) Reference() string { return strings.ToLower(c.Kind) + "/" + c.Name }

// wanted renders the wanted value. Of its status only the operator knows what it would say.
func (c *Conflict) wanted() string {
	if c.Leftover {
		return "<removed>"
	}
	if c.Kind == v1alpha1.Kind && c.Application != "" {
		return "<the operator's>"
	}
	if c.Wanted == nil && c.Live == nil {
		return "<unknown>"
	}
	return shown(c.Wanted)
}

// effect says what the n conflicts of an object block. IsFirm is set if no policy yields one of them.
func (c *Conflict) effect(n int, isFirm bool) string {
	switch {
	case c.Kind == v1alpha1.Kind:
		return fmt.Sprintf("%s: other managers have overwritten %s of the status", c.Reference(), words.Count(n, "field"))
	case isFirm:
		return fmt.Sprintf("%s: updates are blocked by %s (not even conflictPolicy Yield gives up a whole container)", c.Reference(), words.Count(n, "conflict"))
	case c.Policy == v1alpha1.ConflictYield:
		return fmt.Sprintf("%s: the operator yields %s, and applies the rest (conflictPolicy Yield)", c.Reference(), words.Count(n, "field"))
	}
	return fmt.Sprintf("%s: updates are blocked by %s (conflictPolicy Abort)", c.Reference(), words.Count(n, "conflict"))
}

// String names an owner and how it writes: kubectl (Update, scale).
func (o Owner) String() string {
	if o.Identity() == managedfields.ScaledToZero {
		return "<nobody> (scaled to zero)"
	}
	how := string(o.Operation)
	if o.Subresource != "" {
		how += ", " + o.Subresource
	}
	if how == "" {
		return "<unknown>"
	}
	return orQuoted(o.Manager) + " (" + how + ")"
}

func (o Owner) age(now time.Time) string {
	if o.Since == nil {
		return "<unknown>"
	}
	return table.Age(now, o.Since.Time)
}

// maxValue is how much of a value a table shows.
const maxValue = 40

// shown renders a value for people: text as it is, all else as JSON.
func shown(value any) string {
	if text, isText := value.(string); isText {
		return orQuoted(text)
	}
	return words.Value(value, "<none>")
}

// cut returns what there is room for of a text, from a place on.
func cut(text string, from int) string {
	runes := []rune(text)
	lead := ""
	if from > 0 {
		runes, lead = runes[min(from, len(runes)):], "…"
	}
	if room := maxValue - len([]rune(lead)); len(runes) > room {
		runes = append(runes[:room-1], '…')
	}
	return lead + string(runes)
}

// Values renders what is wanted and what is there so that they can be told apart: two long ones from shortly before they differ.
func (c *Conflict) Values() (wanted, live string) {
	wanted, live = c.wanted(), shown(c.Live)
	a, b := []rune(wanted), []rune(live)
	same := 0
	for same < len(a) && same < len(b) && a[same] == b[same] {
		same++
	}
	from := 0
	if same > maxValue/2 && max(len(a), len(b)) > maxValue {
		from = same - maxValue/4
	}
	return cut(wanted, from), cut(live, from)
}

// orQuoted quotes text that is empty or holds what a line or a terminal cannot.
func orQuoted(text string) string {
	if text == "" || strings.TrimSpace(text) != text || !encode.IsText(text) {
		return fmt.Sprintf("%q", text)
	}
	return text
}

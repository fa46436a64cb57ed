package page

import (
	"html/template"
	"strings"
	"time"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/tree"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/conflictview"
)

// view is what the template shows.
type view struct {
	Page

	Policy  string
	Style   template.CSS
	Script  template.JS
	Filters []filter
	// Shown are the objects, line by line.
	Shown []object
	// anchors are the names of the lines that show contested fields.
	anchors map[fieldKey]string
}

func newView(page Page) view {
	b := newBuilder(page)
	v := view{Page: page, anchors: b.anchors}
	for _, o := range page.Objects {
		v.Shown = append(v.Shown, b.object(o))
	}
	v.Filters = b.filters()
	v.Style = styleFor(firstManager+len(b.managers), b.indent)
	v.Policy = policy(v.Style, page.Live)
	if page.Live {
		v.Script = template.JS(script) //nolint:gosec // nothing of an object is in it
	}
	return v
}

// Clock tells a moment as people do who look at the page at its time.
func (v view) Clock(t time.Time) string { return clock(t, v.Now) }

func clock(t, now time.Time) string {
	t = t.In(now.Location())
	switch {
	case t.IsZero():
		return ""
	case t.Format(time.DateOnly) == now.Format(time.DateOnly):
		return t.Format("15:04")
	case t.Year() == now.Year():
		return t.Format("2 Jan 15:04")
	}
	return t.Format("2 Jan 2006")
}

// Taken tells the page's own time.
func (v view) Taken() string { return v.Now.Format("2 January 2006, 15:04 MST") }

// row is one owner of a contested field.
type row struct{ Field, Object, Wanted, Live, Owner, Since, Anchor string }

// Rows lists what is contested, each field once for each owner.
func (v view) Rows(of conflicts.Contested) []row {
	var rows []row
	for i := range of.Conflicts {
		c := &of.Conflicts[i]
		desired, live := conflictview.Values(c)
		for _, owner := range c.Owners {
			r := row{Field: c.Field, Object: c.Reference(), Wanted: desired, Live: live, Owner: conflictview.Owner(owner), Anchor: v.anchors[fieldOf(c)]}
			if owner.Since != nil {
				r.Since = v.Clock(owner.Since.Time)
			}
			rows = append(rows, r)
		}
	}
	return rows
}

// Next returns what is to be done, with a title, or nothing.
func (view) Next(a Application) []string {
	if a.Report.Next == nil {
		return nil
	}
	why := a.Report.Next.Why
	return []string{strings.ToUpper(why[:1]) + why[1:], a.Report.Next.Command}
}

// tone returns the CSS class of a severity.
func tone(severity state.Severity) string {
	return map[state.Severity]string{state.Healthy: "good", state.Notice: "passing", state.Failing: "bad"}[severity]
}

// TreeRow is one line of a tree, and how deep it is in it.
type TreeRow struct {
	tree.Row
	Kind, Rest string
	Depth      int
}

// HasConflicts reports whether a field of the object is.
func (l TreeRow) HasConflicts() bool { return l.Contested != "" && l.Contested != "0" }

// TreeRows returns all that came of the Application.
func (a Application) TreeRows() []TreeRow { return appendTreeRows(nil, a.Tree.Children, 0) }

func appendTreeRows(all []TreeRow, rows []tree.Row, depth int) []TreeRow {
	for _, row := range rows {
		l := TreeRow{Row: row, Rest: row.Name, Depth: depth}
		if kind, name, named := strings.Cut(row.Name, "/"); named {
			l.Kind, l.Rest = kind, name
		}
		all = appendTreeRows(append(all, l), row.Children, depth+1)
	}
	return all
}

package page

import (
	"fmt"
	"slices"
	"strings"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/fieldtree"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/yamlview"
)

// builder builds the lines of all objects on a page, and the filters that these objects share.
type builder struct {
	page     Page
	managers []managedfields.Manager
	// counts maps a filter's ID to the number of lines that match it, not counting their parent lines.
	counts map[int]int
	indent int

	conflicts map[fieldKey]*conflicts.Conflict
	anchors   map[fieldKey]string
	// current identifies the object that is being built. Its path is empty.
	current fieldKey
}

func newBuilder(page Page) *builder {
	b := &builder{
		page: page, counts: map[int]int{},
		conflicts: map[fieldKey]*conflicts.Conflict{}, anchors: map[fieldKey]string{},
	}
	for _, o := range page.Objects {
		for _, entry := range o.Tree.Entries {
			b.managers = append(b.managers, entry.Manager)
		}
	}
	slices.SortFunc(b.managers, managedfields.Compare)
	b.managers = slices.Compact(b.managers)
	for _, app := range page.Applications {
		for i := range app.ConflictDetails.Conflicts {
			b.conflicts[fieldOf(&app.ConflictDetails.Conflicts[i])] = &app.ConflictDetails.Conflicts[i]
		}
	}
	return b
}

func (b *builder) id(m managedfields.Manager) int { return firstManager + slices.Index(b.managers, m) }

func (b *builder) filters() []filter {
	filters := []filter{{ID: everything, Label: "everything"}}
	if n := b.counts[inConflict]; n > 0 {
		filters = append(filters, filter{ID: inConflict, Label: "in conflict", Colour: "alarm", Count: n})
	}
	for _, manager := range b.managers {
		id := b.id(manager)
		filters = append(filters, filter{
			ID: id, Colour: colour(id), Label: yamlview.Name(manager.Name),
			Detail: strings.TrimSpace(string(manager.Operation) + " " + manager.Subresource), Count: b.counts[id],
		})
	}
	return append(filters, filter{ID: nobody, Label: yamlview.Nobody, Count: b.counts[nobody]})
}

func (b *builder) object(o Object) object {
	b.current = fieldKey{namespace: o.Namespace, reference: o.Reference}
	v := object{Object: o}
	v.Notes = slices.Clone(o.Notes)
	if !o.Tree.Tracked {
		v.Notes = append(v.Notes, "The object has no managedFields, so its owners are unknown.")
	}
	for _, problem := range o.Tree.Problems {
		v.Notes = append(v.Notes, fmt.Sprintf("Skipped an unreadable managedFields entry: %s", problem))
	}
	var lines []line
	for _, l := range yamlview.Lines(o.Tree) {
		if l.Node == nil && len(lines) > 0 {
			lines[len(lines)-1].Text += "\n" + l.Text
			continue
		}
		next := b.line(o.Tree, l)
		next.Labels = len(lines) == 0 || next.Anchor != "" ||
			!slices.Equal(next.Owners, lines[len(lines)-1].Owners) || next.Nobody != lines[len(lines)-1].Nobody
		lines = append(lines, next)
	}
	v.Parts = partsOf(lines)
	for _, c := range o.Tree.Absent {
		v.Absent = append(v.Absent, claim{Path: words.Path(c.Path), Owner: b.owner(o.Tree, c.Owner)})
	}
	return v
}

func (b *builder) line(tree *fieldtree.Tree, l yamlview.Line) line {
	v := line{Text: l.Text, Path: words.Path(l.Node.Path)}
	v.Indent = len(l.Text) - len(strings.TrimLeft(l.Text, " "))
	b.indent = max(b.indent, v.Indent)
	switch {
	case l.Node.Context:
	case l.Node.State == fieldtree.Unowned:
		v.Nobody = tree.Tracked
	case l.Node.State == fieldtree.Owned:
		for _, index := range l.Node.Owners {
			v.Owners = append(v.Owners, b.owner(tree, index))
		}
	}
	classes := []string{"line"}
	for _, id := range b.idsOf(tree, l.Node) {
		classes = append(classes, fmt.Sprintf("o%d", id))
		b.counts[id]++
	}
	within := l.Node
	if l.Item != nil {
		within = l.Item
	}
	for _, id := range b.idsWithin(tree, within) {
		classes = append(classes, fmt.Sprintf("a%d", id))
	}
	field := b.field(l.Node)
	v.Conflict = b.conflicts[field]
	if v.Conflict != nil {
		v.Anchor = fmt.Sprintf("conflict-%d", len(b.anchors))
		b.anchors[field] = v.Anchor
	}
	switch {
	case v.Conflict != nil:
		classes = append(classes, "conflicting")
	case len(v.Owners) == 1:
		classes = append(classes, v.Owners[0].Colour)
	case len(v.Owners) > 1:
		classes = append(classes, "shared")
	case v.Nobody:
		classes = append(classes, "unowned")
	}
	v.Class = strings.Join(classes, " ")
	return v
}

func (b *builder) field(n *fieldtree.Node) fieldKey {
	return fieldKey{b.current.namespace, b.current.reference, words.Path(n.Path)}
}

// idsOf returns the IDs of the filters that match the field itself.
func (b *builder) idsOf(tree *fieldtree.Tree, n *fieldtree.Node) []int {
	var ids []int
	if len(b.conflicts) > 0 && b.conflicts[b.field(n)] != nil {
		ids = append(ids, inConflict)
	}
	switch {
	case n.Context:
		return ids
	case n.State == fieldtree.Unowned && tree.Tracked:
		return append(ids, nobody)
	}
	for _, index := range n.Owners {
		ids = append(ids, b.id(tree.Entries[index].Manager))
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// idsWithin returns the IDs of the filters that match any descendant of the field.
func (b *builder) idsWithin(tree *fieldtree.Tree, n *fieldtree.Node) []int {
	var ids []int
	for _, child := range n.Children {
		child.Walk(func(inside *fieldtree.Node) bool {
			ids = append(ids, b.idsOf(tree, inside)...)
			return true
		})
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

func (b *builder) owner(tree *fieldtree.Tree, index int) owner {
	entry := tree.Entries[index]
	o := owner{
		Colour: colour(b.id(entry.Manager)), Label: yamlview.Name(entry.Name), Details: yamlview.LabelsFor(tree, b.page.Now).How(entry),
		Operation: string(entry.Operation), Subresource: entry.Subresource, APIVersion: entry.APIVersion,
	}
	if entry.Time != nil && !entry.Time.IsZero() {
		o.Details += ", " + clock(entry.Time.Time, b.page.Now)
		o.Time = entry.Time.In(b.page.Now.Location()).Format("2 January 2006, 15:04:05 MST")
	}
	return o
}

func colour(id int) string { return fmt.Sprintf("c%d", (id-firstManager)%len(hues)) }

// folded lists the top-level fields that are collapsed at first, because few readers need them.
var folded = []string{"metadata:", "status:"}

// partsOf splits the lines into parts. Each field in folded becomes a collapsed part, unless it contains a conflict.
func partsOf(lines []line) []part {
	var parts []part
	for from := 0; from < len(lines); {
		end := from + 1
		for end < len(lines) && lines[end].Indent > 0 {
			end++
		}
		p := part{Lines: lines[from:end:end]}
		from = end
		switch last := len(parts) - 1; {
		case slices.Contains(folded, p.Lines[0].Text) && !slices.ContainsFunc(p.Lines, func(l line) bool { return l.Conflict != nil }):
			p.Folded = p.summary()
		case last >= 0 && parts[last].Folded == "":
			parts[last].Lines = append(parts[last].Lines, p.Lines...)
			continue
		}
		parts = append(parts, p)
	}
	return parts
}

// summary returns the label of a collapsed part: its number of lines and their managers.
func (p part) summary() string {
	var names []string
	for _, l := range p.Lines {
		for _, o := range l.Owners {
			if !slices.Contains(names, o.Label) {
				names = append(names, o.Label)
			}
		}
	}
	summary := words.Count(len(p.Lines)-1, "line")
	if len(names) > 0 {
		summary += " by " + strings.Join(names, " and ")
	}
	return summary
}

package yamlview

import (
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/fieldtree"
)

// palette holds the managers' colours, which are legible on dark and light terminals: green, yellow, blue, magenta,
// cyan and red, followed by their bright variants.
var palette = []int{32, 33, 34, 35, 36, 31, 92, 93, 94, 95, 96, 91}

// paint colours text by its owner.
type paint struct{ cli.Terminal }

func (p paint) faint(text string) string { return p.Paint(cli.Faint, text) }

// owner colours a text in the colour of one manager, given as an index into the tree's entries.
func (p paint) owner(index int, text string) string {
	return p.Paint(palette[index%len(palette)], text)
}

// text colours a line of YAML. A field with one owner gets that owner's colour, a shared field the terminal's default,
// and unowned fields and context lines are faint.
func (p paint) text(node *fieldtree.Node, text string) string {
	switch {
	case node.Context || node.State == fieldtree.Unowned || node.State == fieldtree.Untracked:
		return p.faint(text)
	case len(node.Owners) == 1:
		return p.owner(node.Owners[0], text)
	default:
		return text
	}
}

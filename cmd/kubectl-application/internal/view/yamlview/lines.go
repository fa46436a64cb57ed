package yamlview

import (
	"encoding/json"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/fieldtree"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/encode"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/redact"
)

// Line is one line of YAML.
type Line struct {
	// Text is the line with its indentation.
	Text string
	// Node is the field whose owners belong beside the line. It is nil for the continuation lines of a block scalar.
	Node *fieldtree.Node
	// Item is set if the line begins with the dash of a list item, followed by that item's first field.
	Item *fieldtree.Node
	// Opens is set for the header line of a block scalar. The next line must not be a comment, which would become part
	// of the value.
	Opens bool
}

// Lines returns the object's content as YAML.
func Lines(tree *fieldtree.Tree) []Line {
	var w writer
	w.children(tree.Root, "")
	return w.lines
}

type writer struct{ lines []Line }

func (w *writer) add(text string, node *fieldtree.Node) {
	w.lines = append(w.lines, Line{Text: text, Node: node})
}

func (w *writer) children(node *fieldtree.Node, indent string) {
	for _, child := range node.Children {
		if child.Item {
			w.item(child, indent)
		} else {
			w.field(child, indent, indent)
		}
	}
}

// field writes a field of a map. Its first line begins with lead, which may include the dash of the enclosing list
// item.
func (w *writer) field(node *fieldtree.Node, lead, indent string) {
	lead += key(node.Name) + ":"
	if len(node.Children) == 0 {
		w.value(node, lead+" ", indent+"  ")
		return
	}
	w.add(lead, node)
	if node.Shape == fieldtree.List {
		w.children(node, indent) // kubectl does not indent list items either
		return
	}
	w.children(node, indent+"  ")
}

// item writes an item of a list. Its first field shares the line of the dash if both have the same owners. Otherwise
// the dash gets its own line, so that the owners of both can be shown.
func (w *writer) item(node *fieldtree.Node, indent string) {
	inner := indent + "  "
	switch {
	case len(node.Children) == 0:
		w.value(node, indent+"- ", inner)
	case node.Shape == fieldtree.Map && mayShareLine(node):
		first := len(w.lines)
		w.field(node.Children[0], indent+"- ", inner)
		w.lines[first].Item = node
		for _, child := range node.Children[1:] {
			w.field(child, inner, inner)
		}
	default:
		w.add(indent+"-", node)
		w.children(node, inner)
	}
}

func mayShareLine(item *fieldtree.Node) bool {
	if item.Context || item.State == fieldtree.Structure {
		return true
	}
	first := item.Children[0]
	return slices.Equal(item.Owners, first.Owners) && first.State == item.State
}

// value writes a leaf: a scalar, or an empty map or list.
func (w *writer) value(node *fieldtree.Node, lead, indent string) {
	switch {
	case node.Shape == fieldtree.Map:
		w.add(lead+"{}", node)
		return
	case node.Shape == fieldtree.List:
		w.add(lead+"[]", node)
		return
	case node.Redacted:
		w.add(lead+scalar(redact.Hidden), node)
		return
	}
	text := scalar(node.Scalar)
	first, rest, isBlock := strings.Cut(text, "\n")
	w.lines = append(w.lines, Line{Text: lead + first, Node: node, Opens: isBlock})
	if !isBlock {
		return
	}
	for line := range strings.SplitSeq(rest, "\n") {
		if line != "" {
			line = indent + strings.TrimPrefix(line, blockIndent)
		}
		w.add(line, nil)
	}
}

// blockIndent is the indentation that the encoder gives to the lines of a block scalar.
const blockIndent = "  "

// scalar returns a scalar as YAML: either on one line, or as a block scalar with a header line and indented content.
func scalar(v any) string {
	s, isText := v.(string)
	if isText && encode.NeedsQuotes(s) {
		return quoted(v)
	}
	encoded, err := yaml.Marshal(v)
	if err != nil {
		return quoted(v)
	}
	text := strings.TrimSuffix(string(encoded), "\n")
	header, _, hasSeveralLines := strings.Cut(text, "\n")
	if hasSeveralLines && !slices.Contains([]string{"|", "|-", "|+"}, header) {
		return quoted(v) // a folded long line, or a block scalar with an indentation indicator
	}
	return text
}

// key returns the name of a field as YAML, always on one line.
func key(name string) string {
	text := scalar(name)
	if strings.Contains(text, "\n") {
		return quoted(name)
	}
	return text
}

// quoted returns a scalar as one line of JSON, which is also valid YAML.
func quoted(v any) string {
	var encoded strings.Builder
	encoder := json.NewEncoder(&encoded)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(v); err != nil {
		return "null" // infinity or NaN, which JSON cannot represent
	}
	return encode.EscapeYAML(strings.TrimSuffix(encoded.String(), "\n"))
}

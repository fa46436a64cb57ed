package deploytools

import (
	"bytes"
	"fmt"
	"strings"

	kyaml "sigs.k8s.io/kustomize/kyaml/yaml"

	"mycompany.io/application-operator/applyconfigs/ssa/printable"
)

const markerKey = `"$imagepolicy"`

// Markers has the comments by which Flux's image automation finds the values to update, such as # {"$imagepolicy": "flux-system:shop"}.
// Each key is the path of a value, such as .spec.template.spec.containers[name="web"].image.
type Markers map[string]string

// MarkersIn returns the markers of a YAML document. As in Flux, only the comment of a scalar counts.
func MarkersIn(document []byte) Markers {
	if !bytes.Contains(document, []byte(markerKey)) {
		return nil
	}
	markers := Markers{}
	visitScalars(document, func(path string, value *kyaml.Node) {
		if strings.Contains(value.LineComment, markerKey) {
			markers[path] = strings.TrimSpace(value.LineComment)
		}
	})
	return markers
}

// Move returns the markers whose paths begin with from, and replaces that part of each path.
func (m Markers) Move(from, to string) Markers {
	moved := Markers{}
	for path, comment := range m {
		if rest, isBelow := strings.CutPrefix(path, from); isBelow {
			moved[to+rest] = comment
		}
	}
	return moved
}

// AddTo appends each marker to the line of its value in a document in block style, if the document has that value.
func (m Markers) AddTo(document []byte) []byte {
	if len(m) == 0 {
		return document
	}
	lines := strings.Split(string(document), "\n")
	visitScalars(document, func(path string, value *kyaml.Node) {
		mayWrap := strings.Contains(value.Value, " ") // no name, tag or digest has a space
		if comment := m[path]; comment != "" && !mayWrap {
			lines[value.Line-1] += " " + printable.Text(strings.ReplaceAll(comment, "\t", " "))
		}
	})
	return []byte(strings.Join(lines, "\n"))
}

// visitScalars visits the scalars of a document, whose syntax and size the caller has checked. An alias stands for its anchor's value.
func visitScalars(document []byte, visit func(path string, value *kyaml.Node)) {
	root, err := kyaml.Parse(string(document))
	if err != nil || root.DeAnchor() != nil {
		return
	}
	var walk func(path string, node *kyaml.Node)
	walk = func(path string, node *kyaml.Node) {
		if node.Kind == kyaml.ScalarNode {
			visit(path, node)
		}
		for n, child := range node.Content {
			if node.Kind == kyaml.SequenceNode {
				walk(path+itemPath(n, child), child)
			} else if n%2 == 1 {
				walk(path+"."+node.Content[n-1].Value, child)
			}
		}
	}
	walk("", root.YNode())
}

// itemPath selects an item of a list by its name if it has one, because containers change their positions in an import.
func itemPath(index int, item *kyaml.Node) string {
	if name := kyaml.NewRNode(item).Field("name"); name != nil {
		return fmt.Sprintf("[name=%q]", name.Value.YNode().Value)
	}
	return fmt.Sprintf("[%d]", index)
}

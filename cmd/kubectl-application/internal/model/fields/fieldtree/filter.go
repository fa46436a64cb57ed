package fieldtree

import (
	"slices"
	"strconv"
	"strings"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// KeepManager prunes the tree to the fields of the managers that match a pattern, and their ancestors. It reports
// whether any field is left.
func (t *Tree) KeepManager(pattern string) bool {
	matches := words.Pattern(pattern).MatchString
	t.Absent = slices.DeleteFunc(t.Absent, func(c Claim) bool { return !matches(t.Entries[c.Owner].Name) })
	return keep(t.Root, func(n *Node) bool {
		return slices.ContainsFunc(n.Owners, func(owner int) bool { return matches(t.Entries[owner].Name) })
	})
}

// KeepField prunes the tree to the field at a path, its descendants and its ancestors. It reports whether the field
// exists. The path has the form .spec.containers[name="app"].image. The leading dot and the quotes are optional, and
// list items may also be given by index, as in JSONPath.
func (t *Tree) KeepField(path string) bool {
	if !strings.HasPrefix(path, ".") && !strings.HasPrefix(path, "[") {
		path = "." + path
	}
	found := map[*Node]bool{}
	find(t.Root, "", func(n *Node, byPosition string) bool {
		if path != n.Path.String() && path != withoutQuotes(n.Path) && path != byPosition {
			return false
		}
		n.Walk(func(inside *Node) bool { found[inside] = true; return true })
		return true
	})
	t.Absent = slices.DeleteFunc(t.Absent, func(c Claim) bool { return c.Path.String() != path })
	return keep(t.Root, func(n *Node) bool { return found[n] }) || len(t.Absent) > 0
}

// keep removes the nodes that are neither selected nor ancestors of a selected node, and reports whether any is left. A
// list item retains its key fields, which identify it. A node that an earlier filter marked as Context stays marked.
func keep(node *Node, isSelected func(*Node) bool) bool {
	node.Context = node.Context || !isSelected(node)
	kept := map[*Node]bool{}
	for _, child := range node.Children {
		if keep(child, isSelected) {
			kept[child] = true
		}
	}
	if len(kept) == 0 && node.Context {
		return false
	}
	key := keyNames(node)
	node.Children = slices.DeleteFunc(node.Children, func(child *Node) bool { return !kept[child] && !slices.Contains(key, child.Name) })
	return true
}

// find calls visit for each descendant of the node, with a path that identifies list items by index. It skips the
// children of a node for which visit returns true.
func find(node *Node, path string, visit func(n *Node, byPosition string) bool) {
	for i, child := range node.Children {
		step := "." + child.Name
		if child.Item {
			step = "[" + strconv.Itoa(i) + "]"
		}
		if !visit(child, path+step) {
			find(child, path+step, visit)
		}
	}
}

func withoutQuotes(path fieldpath.Path) string {
	var b strings.Builder
	for _, element := range path {
		switch {
		case element.Key != nil:
			keys := make([]string, 0, len(*element.Key))
			for _, key := range *element.Key {
				keys = append(keys, key.Name+"="+plain(key.Value))
			}
			b.WriteString("[" + strings.Join(keys, ",") + "]")
		case element.Value != nil:
			b.WriteString("[=" + plain(*element.Value) + "]")
		default:
			b.WriteString(element.String())
		}
	}
	return b.String()
}

func plain(v value.Value) string {
	if v.IsString() {
		return v.AsString()
	}
	return value.ToString(v)
}

// Paths returns the paths of all owned and unowned fields, in tree order. An atomic value counts as one field.
func (t *Tree) Paths() []string {
	var paths []string
	t.Root.Walk(func(n *Node) bool {
		if n.State == Owned || n.State == Unowned {
			paths = append(paths, n.Path.String())
		}
		return !n.Whole
	})
	return paths
}

// Selects reports whether a path from the command line names a field or one of its ancestors. The leading dot and the
// quotes are optional.
func Selects(text string, field fieldpath.Path) bool {
	plain := func(path string) string { return strings.ReplaceAll(strings.TrimPrefix(path, "."), `"`, "") }
	for n := range field {
		if plain(field[:n+1].String()) == plain(text) {
			return true
		}
	}
	return false
}

package fieldtree

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/schema"
	"sigs.k8s.io/structured-merge-diff/v6/typed"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
)

// untracked lists the fields that the API server never records in managedFields.
var untracked = func() *fieldpath.Set {
	fields := fieldpath.NewSet(fieldpath.MakePathOrDie("apiVersion"), fieldpath.MakePathOrDie("kind"))
	identity, deletion := []string{"clusterName", "name", "namespace"}, []string{"deletionGracePeriodSeconds", "deletionTimestamp"}
	for _, name := range slices.Concat(identity, deletion, kube.ServerMetadata) {
		fields.Insert(fieldpath.MakePathOrDie("metadata", name))
	}
	return fields
}()

// Build returns the tree of an object's fields with their owners. Content is the object as decoded by encoding/json or
// by Kubernetes' decoders. Its own managedFields are omitted from the tree, and the owners come from entries. Kind is
// any typed value of the object's kind and supplies the schema; it is nil if the schema is unknown.
func Build(content map[string]any, entries []metav1.ManagedFieldsEntry, kind *typed.TypedValue) *Tree {
	managed, err := managedfields.Parse(entries)
	tree := &Tree{Entries: managed, Problems: split(err), Tracked: len(entries) > 0}
	b := builder{found: fieldpath.NewSet()}
	claims := make([]entryClaims, 0, len(managed))
	for i, entry := range managed {
		claims = append(claims, entryClaims{owner: i, set: entry.Fields})
	}
	var ref schema.TypeRef
	if kind != nil {
		b.schema, ref = kind.Schema(), kind.TypeRef()
	}
	tree.Root = &Node{}
	tree.APIVersion, _ = content["apiVersion"].(string)
	b.fill(tree.Root, withoutManagedFields(content), ref, claims)
	setStates(tree.Root)
	for i, entry := range managed {
		for path := range entry.Fields.Difference(b.found).All() {
			tree.Absent = append(tree.Absent, Claim{Owner: i, Path: path.Copy()})
		}
	}
	return tree
}

type builder struct {
	// schema is nil if the kind is not known.
	schema *schema.Schema
	// found collects the claimed paths that exist in the object.
	found *fieldpath.Set
}

// fill builds the node's children from its content. Beneath holds the claims below the node.
func (b *builder) fill(node *Node, content any, ref schema.TypeRef, beneath []entryClaims) {
	atom := b.resolve(ref)
	switch content := content.(type) {
	case map[string]any:
		node.Shape = Map
		for _, name := range fieldNames(node, content) {
			b.add(node, &Node{Name: name}, content[name], fieldpath.FieldNameElement(name), ownership.FieldType(atom.Map, name), beneath)
		}
		if atom.Map != nil {
			node.Whole = len(content) > 0 && atom.Map.ElementRelationship == schema.Atomic
			return
		}
	case []any:
		node.Shape = List
		elements, itemType := b.elements(atom.List, beneath)
		for i, item := range content {
			b.add(node, &Node{Item: true}, item, elements.of(i, item), itemType, beneath)
		}
		if atom.List != nil {
			node.Whole = len(content) > 0 && atom.List.ElementRelationship == schema.Atomic
			return
		}
	default:
		node.Scalar = content
	}
	// Without a schema, a value counts as atomic if it has an owner and no manager claims a part of it. That cannot be
	// distinguished from a map or list of which only the existence is claimed.
	node.Whole = len(node.Children) > 0 && len(node.Owners) > 0 && len(beneath) == 0
}

func (b *builder) add(parent, child *Node, content any, element fieldpath.PathElement, ref schema.TypeRef, beneath []entryClaims) {
	child.Path = append(slices.Clone(parent.Path), element)
	deeper := make([]entryClaims, 0, len(beneath))
	for _, c := range beneath {
		if c.set.Members.Has(element) {
			child.Owners = append(child.Owners, c.owner)
		}
		if set, ok := c.set.Children.Get(element); ok {
			deeper = append(deeper, entryClaims{owner: c.owner, set: set})
		}
	}
	if len(child.Owners) > 0 {
		b.found.Insert(child.Path)
	}
	b.fill(child, content, ref, deeper)
	parent.Children = append(parent.Children, child)
}

// fieldNames returns the sorted field names of a map. The key fields of a list item come first, as in a handwritten
// manifest.
func fieldNames(node *Node, content map[string]any) []string {
	names, key := slices.Sorted(maps.Keys(content)), keyNames(node)
	first := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return !slices.Contains(key, name) })
	rest := slices.DeleteFunc(names, func(name string) bool { return slices.Contains(key, name) })
	return append(first, rest...)
}

// keyNames returns the names of a list item's key fields, or nil if the node is not a keyed item.
func keyNames(node *Node) []string {
	if !node.Item || node.Path[len(node.Path)-1].Key == nil {
		return nil
	}
	var names []string
	for _, field := range *node.Path[len(node.Path)-1].Key {
		names = append(names, field.Name)
	}
	return names
}

// resolve returns the schema of a type, or an empty atom if the schema is unknown.
func (b *builder) resolve(ref schema.TypeRef) schema.Atom {
	if b.schema == nil {
		return schema.Atom{}
	}
	atom, _ := b.schema.Resolve(ref)
	return atom
}

// setStates sets the State of every node, and passes the owners of an atomic value on to the nodes inside it.
func setStates(node *Node) {
	for _, child := range node.Children {
		if node.Whole || node.Inside {
			child.Inside = true
			if len(child.Owners) == 0 {
				child.Owners = node.Owners
			}
		}
		setStates(child)
	}
	switch {
	case len(node.Owners) > 0:
		node.State = Owned
	case untracked.Has(node.Path):
		node.State = Untracked
	case node.Leaf() && len(node.Path) > 0:
		node.State = Unowned
	}
}

// entryClaims holds the paths that one managedFields entry owns below a node.
type entryClaims struct {
	owner int
	set   *fieldpath.Set
}

// withoutManagedFields returns content without metadata.managedFields. It does not modify its argument.
func withoutManagedFields(content map[string]any) map[string]any {
	metadata, ok := content["metadata"].(map[string]any)
	if !ok {
		return content
	}
	content, metadata = maps.Clone(content), maps.Clone(metadata)
	delete(metadata, "managedFields")
	content["metadata"] = metadata
	return content
}

// split returns the errors that errors.Join has combined.
func split(err error) []error {
	if joined, ok := errors.AsType[interface {
		error
		Unwrap() []error
	}](err); ok {
		return joined.Unwrap()
	}
	return nil
}

// asValue converts a scalar to the value type of path elements.
func asValue(v any) value.Value {
	switch v := v.(type) {
	case nil, string, bool, int64, float64:
		return value.NewValueInterface(v)
	case int:
		return value.NewValueInterface(int64(v))
	default:
		return value.NewValueInterface(fmt.Sprint(v))
	}
}

package ownersview

import (
	"bytes"
	"fmt"
	"io"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/fieldtree"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/owners"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/encode"
)

// list is the document that --output=json and yaml print.
//
//apisurface:json owners
type list struct {
	Items []item `json:"items"`
}

type item struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	Namespace  string `json:"namespace,omitempty"`
	Name       string `json:"name"`
	// Fields lists every field that can have owners, in the order of the YAML output.
	Fields []field `json:"fields"`
	// Absent lists the fields that a manager owns but that the object does not have.
	Absent []field `json:"absent,omitempty"`
	// Problems lists the errors from reading managedFields.
	Problems []string `json:"problems,omitempty"`
}

type field struct {
	Path string `json:"path"`
	// Value is absent for maps, lists and items that have fields of their own.
	Value *any `json:"value,omitempty"`
	// Redacted is set if the value, or a part of it, is hidden.
	Redacted bool `json:"redacted,omitempty"`
	// Owners is absent if no manager owns the field.
	Owners []owner `json:"owners,omitempty"`
}

type owner struct {
	Manager     string `json:"manager"`
	Operation   string `json:"operation"`
	Subresource string `json:"subresource,omitempty"`
	APIVersion  string `json:"apiVersion"`
	Time        string `json:"time,omitempty"`
}

// Data prints the objects as one document in the format json or yaml.
func Data(out io.Writer, subjects []*owners.Subject, format string) error {
	l := list{Items: make([]item, 0, len(subjects))}
	for _, s := range subjects {
		l.Items = append(l.Items, dataOf(s))
	}
	return encode.Write(out, format, l)
}

// Stream prints the same document as Data, item by item, so that a long list needs little memory. The callback each
// must call add for every item. If the callback fails, the document is closed after the items printed so far.
func Stream(out io.Writer, format string, each func(add func(*owners.Subject) error) error) error {
	open, separator, end := "items:\n", "", ""
	if format == "json" {
		open, separator, end = "{\n  \"items\": [\n", ",\n", "\n  ]\n}\n"
	}
	lead := open
	err := each(func(s *owners.Subject) error {
		var one bytes.Buffer
		err := Data(&one, []*owners.Subject{s}, format)
		fmt.Fprint(out, lead, strings.TrimSuffix(strings.TrimPrefix(one.String(), open), end))
		lead = separator
		return err
	})
	if lead != open {
		fmt.Fprint(out, end)
	} else if err == nil {
		return Data(out, nil, format)
	}
	return err
}

func dataOf(s *owners.Subject) item {
	data := item{
		APIVersion: s.Object.GetAPIVersion(),
		Kind:       s.Object.GetKind(),
		Namespace:  s.Object.GetNamespace(),
		Name:       s.Object.GetName(),
		Fields:     []field{},
	}
	s.Tree.Root.Walk(func(n *fieldtree.Node) bool {
		isField := n.State == fieldtree.Owned || n.State == fieldtree.Unowned
		if !n.Context && isField {
			data.Fields = append(data.Fields, fieldOf(s.Tree, n))
		}
		return !n.Whole
	})
	for _, claim := range s.Tree.Absent {
		data.Absent = append(data.Absent, field{Path: claim.Path.String(), Owners: []owner{ownerOf(s.Tree.Entries[claim.Owner])}})
	}
	for _, problem := range s.Tree.Problems {
		data.Problems = append(data.Problems, problem.Error())
	}
	return data
}

func fieldOf(tree *fieldtree.Tree, n *fieldtree.Node) field {
	f := field{Path: n.Path.String()}
	if n.Leaf() {
		content := n.Content()
		f.Value = &content
		n.Walk(func(inside *fieldtree.Node) bool { f.Redacted = f.Redacted || inside.Redacted; return true })
	}
	for _, index := range n.Owners {
		f.Owners = append(f.Owners, ownerOf(tree.Entries[index]))
	}
	return f
}

func ownerOf(entry managedfields.Entry) owner {
	return owner{
		Manager:     entry.Name,
		Operation:   string(entry.Operation),
		Subresource: entry.Subresource,
		APIVersion:  entry.APIVersion,
		Time:        formatTime(entry.Time),
	}
}

func formatTime(t *metav1.Time) string {
	if t == nil || t.IsZero() {
		return ""
	}
	return t.UTC().Format(time.RFC3339)
}

package appobject

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
)

// ID identifies an Application, its status, or one of its children. It is the value of the flag --object.
type ID string

// The IDs that code refers to by name. Status identifies the Application too, but selects only its status.
const (
	Deployment  ID = "deployment"
	Service     ID = "service"
	Application ID = "application"
	Status      ID = "status"
)

// Children lists the IDs of all children, in the order in which the operator applies them.
var Children = func() (objects []ID) {
	for _, row := range desired.Table {
		objects = append(objects, ID(row.ID))
	}
	return objects
}()

// All lists every valid value of --object.
var All = append(slices.Clone(Children), Application, Status)

// Row returns the child's row in desired.Table, or nil if the object is not a child.
func (o ID) Row() *desired.Row {
	if n := slices.Index(Children, o); n >= 0 {
		return desired.Table[n]
	}
	return nil
}

// IsChild reports whether the operator creates the object for an Application.
func (o ID) IsChild() bool { return o.Row() != nil }

// GroupVersionKind returns the kind of the object.
func (o ID) GroupVersionKind() schema.GroupVersionKind {
	if o.IsChild() {
		return o.Row().Kind.GroupVersionKind
	}
	return v1alpha1.SchemeGroupVersion.WithKind(v1alpha1.Kind)
}

// Name returns the metadata.name that the object has for the given Application.
func (o ID) Name(app *v1alpha1.Application) string {
	if o.IsChild() {
		return o.Row().Name(app)
	}
	return app.Name
}

// String returns the ID as a flag value. String, Set and Type implement pflag.Value.
func (o *ID) String() string { return string(*o) }

// Set parses a flag value. It rejects a value that is not in All.
func (o *ID) Set(value string) error {
	if !slices.Contains(All, ID(value)) {
		return fmt.Errorf("must be one of %s", strings.Join(Names(All...), ", "))
	}
	*o = ID(value)
	return nil
}

// Type returns the valid values, which the help text prints after the flag's name.
func (o *ID) Type() string { return strings.Join(Names(All...), "|") }

// Names converts IDs to flag values.
func Names(objects ...ID) []string {
	names := make([]string, 0, len(objects))
	for _, object := range objects {
		names = append(names, string(object))
	}
	return names
}

// SameNamespace reports whether two objects may be in the same namespace. A manifest without a namespace matches any.
func SameNamespace(a, b *unstructured.Unstructured) bool {
	return a.GetNamespace() == b.GetNamespace() || a.GetNamespace() == "" || b.GetNamespace() == ""
}

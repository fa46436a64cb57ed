package appobject

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
)

// ID names one of the objects of an Application. It is the value of the flag --object.
type ID string

// The objects of an Application. Status is the Application itself, of which only the status is shown.
const (
	Deployment  ID = "deployment"
	Service     ID = "service"
	Application ID = "application"
	Status      ID = "status"
)

// Children are the objects that the operator makes, in the order in which it applies them.
var Children = func() (objects []ID) {
	for _, row := range desired.Table {
		objects = append(objects, ID(row.ID))
	}
	return objects
}()

// All lists all objects of an Application.
var All = append(slices.Clone(Children), Application, Status)

// Row returns the row of a child in desired.Table, and nil for another object.
func (o ID) Row() *desired.Child {
	if n := slices.Index(Children, o); n >= 0 {
		return desired.Table[n]
	}
	return nil
}

// IsChild reports whether the object is one that the operator makes.
func (o ID) IsChild() bool { return o.Row() != nil }

// GroupVersionKind returns the kind of the object.
func (o ID) GroupVersionKind() schema.GroupVersionKind {
	if o.IsChild() {
		return o.Row().Kind.GroupVersionKind
	}
	return v1alpha1.SchemeGroupVersion.WithKind(v1alpha1.Kind)
}

// Name returns the name of the object.
func (o ID) Name(app *v1alpha1.Application) string {
	if o.IsChild() {
		return o.Row().Name(app)
	}
	return app.Name
}

// String returns the name. With Set and Type it makes an ID the value of a flag.
func (o *ID) String() string { return string(*o) }

// Set accepts the name of any object.
func (o *ID) Set(value string) error {
	if !slices.Contains(All, ID(value)) {
		return fmt.Errorf("must be one of %s", strings.Join(Names(All...), ", "))
	}
	*o = ID(value)
	return nil
}

// Type is what the help calls the value.
func (o *ID) Type() string { return strings.Join(Names(All...), "|") }

// Names returns the objects as values of a flag.
func Names(objects ...ID) []string {
	names := make([]string, 0, len(objects))
	for _, object := range objects {
		names = append(names, string(object))
	}
	return names
}

package cli

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
)

// Object names one of the objects of an Application. It is the value of the flag --object.
type Object string

// The objects of an Application. Status is the Application itself, of which only the status is shown.
const (
	DeploymentObject  Object = "deployment"
	ServiceObject     Object = "service"
	ApplicationObject Object = "application"
	StatusObject      Object = "status"
)

// Children are the objects that the operator makes, in the order in which it applies them.
var Children = func() (objects []Object) {
	for _, row := range desired.Table {
		objects = append(objects, Object(row.ID))
	}
	return objects
}()

// Objects lists all objects of an Application.
var Objects = append(slices.Clone(Children), ApplicationObject, StatusObject)

// ApplicationResource is the resource of Applications by its full name.
var ApplicationResource = schema.GroupResource{Group: v1alpha1.GroupName, Resource: v1alpha1.Resource}

// Row returns the row of a child in desired.Table, and nil for another object.
func (o Object) Row() *desired.Child {
	if n := slices.Index(Children, o); n >= 0 {
		return desired.Table[n]
	}
	return nil
}

// IsChild reports whether the object is one that the operator makes.
func (o Object) IsChild() bool { return o.Row() != nil }

// GroupVersionKind returns the kind of the object.
func (o Object) GroupVersionKind() schema.GroupVersionKind {
	if o.IsChild() {
		return o.Row().Kind.GroupVersionKind
	}
	return v1alpha1.SchemeGroupVersion.WithKind(v1alpha1.Kind)
}

// Name returns the name of the object.
func (o Object) Name(app *v1alpha1.Application) string {
	if o.IsChild() {
		return o.Row().Name(app)
	}
	return app.Name
}

// String returns the name. With Set and Type it makes an Object the value of a flag.
func (o *Object) String() string { return string(*o) }

// Set accepts the names of Objects.
func (o *Object) Set(value string) error {
	if !slices.Contains(Objects, Object(value)) {
		return fmt.Errorf("must be one of %s", joinObjects(", "))
	}
	*o = Object(value)
	return nil
}

// Type is what the help calls the value.
func (o *Object) Type() string { return joinObjects("|") }

func joinObjects(separator string) string {
	names := make([]string, 0, len(Objects))
	for _, object := range Objects {
		names = append(names, string(object))
	}
	return strings.Join(names, separator)
}

package desired

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/partial"
)

// ID identifies a child within its Application, whatever its kind and name.
type ID string

// The children of an Application.
const (
	DeploymentID ID = "deployment"
	ServiceID    ID = "service"
)

// Child is a row of Table.
type Child struct {
	ID   ID
	Kind *Kind
	// Name returns the name of the object.
	Name func(*v1alpha1.Application) string
	// Wanted reports whether the spec asks for the object.
	Wanted func(*v1alpha1.Application) bool

	// build returns the apply configuration without the partial object. Earlier has the children of the rows above.
	build func(app *v1alpha1.Application, earlier builtChildren) (any, error)
	// partial is the field of the spec that is merged over it.
	partial *override
}

// Table lists the children that an Application can have, in the order in which they are applied.
var Table = []*Child{
	{
		ID: DeploymentID, Kind: DeploymentKind, Name: (*v1alpha1.Application).GetName, build: buildDeployment, partial: &deploymentOverride,
		Wanted: func(*v1alpha1.Application) bool { return true },
	},
	{
		ID: ServiceID, Kind: ServiceKind, Name: (*v1alpha1.Application).GetName, build: buildService, partial: &serviceOverride,
		Wanted: func(app *v1alpha1.Application) bool { return app.Spec.Expose != "" },
	},
}

// Kind is a kind of object that Applications have as children.
type Kind = partial.Kind

var (
	// DeploymentKind is the kind of the child that each Application has.
	DeploymentKind = &Kind{GroupVersionKind: appsv1.SchemeGroupVersion.WithKind("Deployment"), New: func() ownership.Object { return &appsv1.Deployment{} }}
	// ServiceKind is the kind of the child that spec.expose asks for.
	ServiceKind = &Kind{GroupVersionKind: corev1.SchemeGroupVersion.WithKind("Service"), New: func() ownership.Object { return &corev1.Service{} }}
	// Kinds are the kinds of Table, in its order.
	Kinds = kindsOf(Table)
)

func kindsOf(table []*Child) (kinds []*Kind) {
	for _, child := range table {
		if !slices.Contains(kinds, child.Kind) {
			kinds = append(kinds, child.Kind)
		}
	}
	return kinds
}

// Wants reports whether the spec asks for a child of a kind.
func Wants(app *v1alpha1.Application, kind *Kind) bool {
	return slices.ContainsFunc(Table, func(child *Child) bool { return child.Kind == kind && child.Wanted(app) })
}

// childOfKind returns the first row of a kind, or nil.
func childOfKind(kind string) *Child {
	for _, child := range Table {
		if child.Kind.Kind == kind {
			return child
		}
	}
	return nil
}

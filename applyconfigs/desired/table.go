package desired

import (
	"errors"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired/partial"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// ID identifies a child within its Application, whatever its kind and name.
type ID string

// The IDs of the children whose kinds are not optional.
const (
	DeploymentID ID = "deployment"
	ServiceID    ID = "service"
)

// Row describes one child that an Application can have; see [Table]. Reading, applying, deleting and showing
// a child needs only its row. Rules on what a kind means, such as the ports of a route, are in the packages that apply them.
type Row struct {
	// ID is also the resource name that kubectl accepts for the kind.
	ID   ID
	Kind *Kind
	// Name returns the name of the object. Renamable is true if the spec can change that name, so that a child with a
	// former name may still exist.
	Name      func(*v1alpha1.Application) string
	Renamable bool
	// Wanted reports whether the spec asks for the object. Field names the field of the spec that enables it.
	Wanted func(*v1alpha1.Application) bool
	Field  string

	// Rights explains how to grant the operator its permissions for an optional kind. It is empty for the required kinds.
	Rights string
	// Observe, if set, describes the live object, which must have the kind's Go type. The Deployment may be nil.
	Observe func(live ownership.Object, deployment *appsv1.Deployment) Observation
	// Needs is the child that this object refers to. The Application must control that child, or this object would act
	// on an unrelated Deployment or Service.
	Needs ID
	// IsEntrance is set for an entrance: an object through which clients reach the Service, such as an HTTPRoute.
	IsEntrance bool
	// Scaler is set if the object's controller scales the Deployment.
	Scaler *Scaler
	// Import, if set, reports whether an existing object belongs to a Deployment. If so, it adds the object to the spec
	// of app, or returns, as obstacle, the reason why it cannot.
	Import func(app *v1alpha1.Application, deployment *appsv1.Deployment, live ownership.Object) (belongs bool, obstacle string)

	// build returns the apply configuration without the partial object.
	build func(app *v1alpha1.Application, in buildInput) (any, error)
	// partial is the field of the spec that is merged over the result of build, or nil.
	partial *partialField
	// copied returns the fields of the object's spec that are copied from Field under the same names. It is set only
	// for a child without a partial object.
	copied      func(*v1alpha1.Application) []string
	addToScheme func(*runtime.Scheme) error
}

// Table lists the children that an Application can have, in the order in which they are applied.
var Table = []*Row{
	{
		ID: DeploymentID, Kind: DeploymentKind, Name: (*v1alpha1.Application).GetName, build: buildDeployment, partial: &deploymentPartial,
		Wanted: func(*v1alpha1.Application) bool { return true }, addToScheme: appsv1.AddToScheme,
	},
	{
		ID: ServiceID, Kind: ServiceKind, Name: (*v1alpha1.Application).ServiceName, Renamable: true, build: buildService, partial: &servicePartial,
		Wanted: func(app *v1alpha1.Application) bool { return app.Spec.Expose != "" }, Field: "expose", addToScheme: corev1.AddToScheme,
	},
	autoscalerRow,
	budgetRow,
	routeRow,
}

// IsOptional reports whether the operator can run without the kind, or without permissions for it.
func (r *Row) IsOptional() bool { return r.Rights != "" }

// InUse reports whether an Application may have the child: an optional one only if the spec asks for it, or the status
// lists it.
func (r *Row) InUse(app *v1alpha1.Application) bool {
	return !r.IsOptional() || r.Wanted(app) || slices.Contains(app.Status.OptionalChildren, r.Kind.Kind)
}

// Former returns a row for the same kind under a former name. Its Wanted function always returns false.
func (r *Row) Former(name string) *Row {
	return &Row{
		ID: "former " + r.ID, Kind: r.Kind, Rights: r.Rights,
		Name: func(*v1alpha1.Application) string { return name }, Wanted: func(*v1alpha1.Application) bool { return false },
	}
}

// AddToScheme registers the Go types of all children.
func AddToScheme(scheme *runtime.Scheme) (err error) {
	for _, child := range Table {
		err = errors.Join(err, child.addToScheme(scheme))
	}
	return err
}

// Kind is a kind of object that Applications have as children.
type Kind = partial.Kind

var (
	// DeploymentKind is the kind of the child that each Application has.
	DeploymentKind = &Kind{
		GroupVersionKind: appsv1.SchemeGroupVersion.WithKind("Deployment"),
		New:              func() ownership.Object { return &appsv1.Deployment{} },
	}
	// ServiceKind is the kind of the child that spec.expose asks for.
	ServiceKind = &Kind{
		GroupVersionKind: corev1.SchemeGroupVersion.WithKind("Service"),
		New:              func() ownership.Object { return &corev1.Service{} },
	}
	// Kinds are the kinds of Table that are not optional.
	Kinds = []*Kind{DeploymentKind, ServiceKind}
)

// RowOf returns the row of a kind, or nil.
func RowOf(kind string) *Row {
	for _, child := range Table {
		if child.Kind.Kind == kind {
			return child
		}
	}
	return nil
}

package desired

import (
	"errors"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"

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

// Child is a row of Table. The operator and the plugin know the optional kinds only by their rows.
type Child struct {
	// ID is also the name of the kind for kubectl.
	ID   ID
	Kind *Kind
	// Name returns the name of the object. Renamable is set if that depends on the spec, so that a child may have a former name.
	Name      func(*v1alpha1.Application) string
	Renamable bool
	// Wanted reports whether the spec asks for the object, and Field is the field of the spec that does.
	Wanted func(*v1alpha1.Application) bool
	Field  string

	// Rights says how the operator gets the rights to an optional kind. It is empty for the kinds without which it does not start.
	Rights string
	// Observe, if set, describes the live object, which has its Go type. The Deployment may be nil.
	Observe func(live ownership.Object, deployment *appsv1.Deployment) Observation
	// Needs is the child that the object refers to. Unless the Application controls that one, the object would act on somebody else's.
	Needs ID
	// IsEntrance is set if clients reach the Service through the object.
	IsEntrance bool
	// Scaler is set if the object's controller scales the Deployment.
	Scaler *Scaler
	// Import, if set, reports whether an existing object belongs to a Deployment. Unless there is an obstacle, it adds it to the spec.
	Import func(app *v1alpha1.Application, deployment *appsv1.Deployment, live ownership.Object) (belongs bool, obstacle string)

	// build returns the apply configuration without the partial object. Earlier has the children of the rows above.
	build func(app *v1alpha1.Application, earlier builtChildren) (any, error)
	// partial is the field of the spec that is merged over it, or nil.
	partial *override
	// copied returns the fields of the object's spec that Field has under the same names, for a child without a partial object.
	copied      func(*v1alpha1.Application) []string
	addToScheme func(*runtime.Scheme) error
}

// Table lists the children that an Application can have, in the order in which they are applied.
var Table = []*Child{
	{
		ID: DeploymentID, Kind: DeploymentKind, Name: (*v1alpha1.Application).GetName, build: buildDeployment, partial: &deploymentOverride,
		Wanted: func(*v1alpha1.Application) bool { return true }, addToScheme: appsv1.AddToScheme,
	},
	{
		ID: ServiceID, Kind: ServiceKind, Name: (*v1alpha1.Application).ServiceName, Renamable: true, build: buildService, partial: &serviceOverride,
		Wanted: func(app *v1alpha1.Application) bool { return app.Spec.Expose != "" }, Field: "expose", addToScheme: corev1.AddToScheme,
	},
	autoscalerRow,
	budgetRow,
	routeRow,
}

// IsOptional reports whether the operator also runs without the kind, or without the rights to it.
func (c *Child) IsOptional() bool { return c.Rights != "" }

// InUse reports whether an Application may have the child: an optional one only if the spec asks for it, or the status lists it.
func (c *Child) InUse(app *v1alpha1.Application) bool {
	return !c.IsOptional() || c.Wanted(app) || slices.Contains(app.Status.OptionalChildren, c.Kind.Kind)
}

// Former returns the row for a child with a former name, which is never wanted.
func (c *Child) Former(name string) *Child {
	return &Child{
		ID: "former " + c.ID, Kind: c.Kind, Rights: c.Rights,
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
	DeploymentKind = &Kind{GroupVersionKind: appsv1.SchemeGroupVersion.WithKind("Deployment"), New: func() ownership.Object { return &appsv1.Deployment{} }}
	// ServiceKind is the kind of the child that spec.expose asks for.
	ServiceKind = &Kind{GroupVersionKind: corev1.SchemeGroupVersion.WithKind("Service"), New: func() ownership.Object { return &corev1.Service{} }}
	// Kinds are the kinds of Table that are not optional.
	Kinds = []*Kind{DeploymentKind, ServiceKind}
)

// Wants reports whether the spec asks for a child of a kind.
func Wants(app *v1alpha1.Application, kind *Kind) bool {
	return slices.ContainsFunc(Table, func(child *Child) bool { return child.Kind == kind && child.Wanted(app) })
}

// RowOf returns the row of a kind, or nil.
func RowOf(kind string) *Child {
	for _, child := range Table {
		if child.Kind.Kind == kind {
			return child
		}
	}
	return nil
}

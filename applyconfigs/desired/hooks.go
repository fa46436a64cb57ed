package desired

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Observation describes a live child for the status and the plugin.
type Observation struct {
	// Summary describes the child in a few words, for a table cell.
	Summary string
	// Warning says why the child does not work, or is empty. It continues a sentence that begins with the child's name.
	Warning string
	// Address is where clients reach the child, and Unreachable is the reason for Reachable=False. Both are set only
	// for an entrance; see [Row.IsEntrance].
	Address, Unreachable string
	// ServicePorts are the ports of the Service to which an entrance sends traffic.
	ServicePorts []int32
}

// maxReason is the maximum length, in bytes, of a condition's reason that a warning quotes.
const maxReason = 128

// observer adapts a function for one Go type to the signature of Row.Observe. importer does the same for Row.Import.
func observer[T ownership.Object](observe func(T, *appsv1.Deployment) Observation) func(ownership.Object, *appsv1.Deployment) Observation {
	return func(live ownership.Object, deployment *appsv1.Deployment) Observation {
		typed, _ := live.(T)
		return observe(typed, deployment)
	}
}

type importFunc[T ownership.Object] = func(*v1alpha1.Application, *appsv1.Deployment, T) (belongs bool, obstacle string)

func importer[T ownership.Object](adopt importFunc[T]) importFunc[ownership.Object] {
	return func(app *v1alpha1.Application, deployment *appsv1.Deployment, live ownership.Object) (bool, string) {
		typed, _ := live.(T)
		return adopt(app, deployment, typed)
	}
}

// Scaler describes a child whose controller sets the replicas of the Deployment.
type Scaler struct {
	// Minimum returns the replica count with which a new Deployment starts.
	Minimum func(*v1alpha1.Application) int32

	// pin changes a spec so that the scaler keeps the Deployment at a fixed replica count.
	pin func(spec *v1alpha1.ApplicationSpec, replicas int32)
}

// ReplicasPath is the path of the replica count in a Deployment.
var ReplicasPath = fieldpath.MakePathOrDie("spec", "replicas")

// Pinned returns an intent for the child that keeps the Deployment at a fixed replica count. The child must have a Scaler.
func (r *Row) Pinned(types apimanagedfields.TypeConverter, app *v1alpha1.Application, replicas int32) (*ownership.Intent, error) {
	pinned := &v1alpha1.Application{ObjectMeta: app.ObjectMeta}
	r.Scaler.pin(&pinned.Spec, replicas)
	config, err := r.build(pinned, buildInput{})
	if err != nil {
		return nil, err
	}
	_, defaults := operatorDefaults(app, r.Kind.Kind)
	return intentOf(types, config, defaults)
}

// HasRetiredScaler reports whether the status lists an autoscaler that the spec no longer asks for. The operator then
// drops that autoscaler's claim on the replicas.
func HasRetiredScaler(app *v1alpha1.Application) bool {
	return slices.ContainsFunc(Table, func(c *Row) bool { return c.Scaler != nil && c.InUse(app) && !c.Wanted(app) })
}

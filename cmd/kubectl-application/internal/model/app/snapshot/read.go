package snapshot

import (
	"context"
	"errors"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/controllers/decode"
)

// EachSelected visits the named Applications by name, or none if one cannot be read. Without names, it is like Each.
func EachSelected(ctx context.Context, c *kube.Client, names []string, scope kube.Scope, visit func(*State)) error {
	if len(names) == 0 {
		return Each(ctx, c, scope, visit)
	}
	var all []*State
	for _, name := range slices.Compact(slices.Sorted(slices.Values(names))) {
		s, err := Read(ctx, c, name)
		if err != nil {
			return err
		}
		all = append(all, s)
	}
	slices.SortFunc(all, byName)

	// "web" and "application/web" name the same Application.
	for _, s := range slices.CompactFunc(all, func(a, b *State) bool { return byName(a, b) == 0 }) {
		visit(s)
	}
	return nil
}

func byName(a, b *State) int {
	return compareKeys(client.ObjectKeyFromObject(a.App), client.ObjectKeyFromObject(b.App))
}

// Read reads an Application with its children.
func Read(ctx context.Context, c *kube.Client, name string) (*State, error) {
	_, application, err := c.Application(ctx, name)
	if err != nil {
		return nil, err
	}
	return Load(ctx, c, application)
}

// Load reads the children of an Application together, in the client's namespace. The Application need not exist. A child
// that cannot be read and an invalid spec are not errors: see State.Err and State.Invalid.
func Load(ctx context.Context, c *kube.Client, application *unstructured.Unstructured) (*State, error) {
	app, unread, err := decode.Unstructured(application)
	if err != nil {
		return nil, err
	}
	named := slices.DeleteFunc(slices.Clone(appobject.Children), func(object appobject.ID) bool { return hasUnknownName(object, unread) })
	read := kube.Concurrently(named, func(object appobject.ID) (*unstructured.Unstructured, error) {
		return readLive(ctx, c, application, object)
	})
	return of(application, app, unread, func(object appobject.ID) (*unstructured.Unstructured, error) {
		result := read[slices.Index(named, object)]
		return result.Value, result.Err
	})
}

// ChildReader reads one child again, for a caller that retries. The result may have neither an intent nor a live object.
type ChildReader func(context.Context, appobject.ID) (*children.Child, error)

// NewChildReader returns a reader for the children of an Application. App is the typed form of application. The reader
// fails for an Application that was not read whole, whose intents would be incomplete.
func NewChildReader(c *kube.Client, app *v1alpha1.Application, application *unstructured.Unstructured) ChildReader {
	_, unread, err := decode.Unstructured(application)
	incomplete := errors.Join(err, kube.UnreadError(app, unread))
	want := children.DesiredOf(app)
	return func(ctx context.Context, object appobject.ID) (*children.Child, error) {
		if incomplete != nil {
			return nil, incomplete
		}
		live, err := readLive(ctx, c, application, object)
		if err != nil && !isDispensable(err, want, object) {
			return nil, err
		}
		return want.Child(object, live)
	}
}

// readLive returns nil for a child that does not exist. A 404 from a proxy does not prove that, and stays an error.
func readLive(ctx context.Context, c *kube.Client, application *unstructured.Unstructured, object appobject.ID) (*unstructured.Unstructured, error) {
	live, err := ReadObject(ctx, c, application, object)
	if apierrors.IsNotFound(err) && !apierrors.HasStatusCause(err, metav1.CauseTypeUnexpectedServerResponse) {
		return nil, nil
	}
	return live, err
}

// isDispensable reports whether a failed read can be ignored: the spec does not ask for the child, and the user may not
// read its kind.
func isDispensable(err error, want *children.Desired, object appobject.ID) bool {
	intent, invalid := want.Intent(object)
	return apierrors.IsForbidden(err) && intent == nil && invalid == nil
}

// errNotGiven marks a desired child that is missing from the objects passed to FromObjects. The child may still exist
// in the cluster.
var errNotGiven = errors.New("it is not in the given files")

// FromObjects finds the children of an Application among objects from files, and needs no cluster.
func FromObjects(application *unstructured.Unstructured, objects []*unstructured.Unstructured) (*State, error) {
	app, _, err := decode.Unstructured(application)
	if err != nil {
		return nil, err
	}
	return Of(application, func(child appobject.ID) (*unstructured.Unstructured, error) {
		for _, object := range objects {
			if object.GroupVersionKind() == child.GroupVersionKind() && object.GetName() == child.Name(app) && object.GetNamespace() == app.Namespace {
				return object, nil
			}
		}
		if !child.Row().Wanted(app) {
			return nil, nil
		}
		return nil, errNotGiven
	})
}

// ReadObject reads one object of an Application. For the IDs Application and Status it returns the application argument, so
// that all of a command's output is based on one version. It returns NotFound for an optional child that is not in use,
// or whose kind is not installed in the cluster.
func ReadObject(ctx context.Context, c *kube.Client, application *unstructured.Unstructured, object appobject.ID) (*unstructured.Unstructured, error) {
	if !object.IsChild() {
		return application, nil
	}
	app, _, err := decode.Unstructured(application)
	if err != nil {
		return nil, err
	}
	if object.Row().InUse(app) {
		if live, err := c.Read(ctx, kube.Reference{Kind: object.GroupVersionKind(), Name: object.Name(app)}); !meta.IsNoMatchError(err) {
			return live, err
		}
	}
	return nil, apierrors.NewNotFound(schema.GroupResource{Resource: string(object)}, object.Name(app))
}

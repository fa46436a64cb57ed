package cli

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"k8s.io/client-go/discovery"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// KubectlManager is the field manager of "kubectl apply --server-side".
const KubectlManager = "kubectl"

// Client talks to the user's cluster with the user's rights. Objects are read as the API server sends them, since a Go type
// would hide empty values and fields of other versions, all of which have owners.
type Client struct {
	client.WithWatch
	// Namespace is the one that the flags or the context choose.
	Namespace string
	// flags choose the cluster and the user, for commands that are suggested.
	flags []string
	// discovery reads the schemas, and types has those that were read.
	discovery func() (discovery.CachedDiscoveryInterface, error)
	types     map[schema.GroupVersion]apimanagedfields.TypeConverter
}

// In returns the client for another namespace, or for all if it is empty.
func (c *Client) In(namespace string) *Client {
	there := *c
	there.Namespace = namespace
	return &there
}

// Application reads the Application that NAME or TYPE/NAME means, and returns it as its Go type, and as the API server sent it. It
// asks for our group by name: other kinds called Application may exist beside it.
func (c *Client) Application(ctx context.Context, arg string) (*v1alpha1.Application, *unstructured.Unstructured, error) {
	name, err := applicationName(arg)
	if err != nil {
		return nil, nil, err
	}
	object, err := c.read(ctx, v1alpha1.SchemeGroupVersion.WithKind(v1alpha1.Kind), name)
	if err != nil {
		if apierrors.IsNotFound(err) && !isAbsentKind(err) {
			known, _ := c.Names(ctx, v1alpha1.SchemeGroupVersion.WithKind(v1alpha1.Kind)) // who may not list gets no suggestion
			err = suggested(err, DidYouMean(name, known))
		}
		return nil, nil, err
	}
	app, err := AsApplication(object)
	return app, object, err
}

// AsApplication converts an object as the API server sent it.
func AsApplication(object *unstructured.Unstructured) (*v1alpha1.Application, error) {
	app := &v1alpha1.Application{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, app); err != nil {
		return nil, fmt.Errorf("reading Application %s: %w", object.GetName(), err)
	}
	return app, nil
}

// Object reads one object of an Application. For ApplicationObject and StatusObject that is the Application as it was
// given, so that all parts of an answer stem from one read. An optional child that is not in use, or whose kind the cluster lacks, is not
// found.
func (c *Client) Object(ctx context.Context, application *unstructured.Unstructured, which Object) (*unstructured.Unstructured, error) {
	if !which.IsChild() {
		return application, nil
	}
	app, err := AsApplication(application)
	if err != nil {
		return nil, err
	}
	if which.Row().InUse(app) {
		if live, err := c.read(ctx, which.GroupVersionKind(), which.Name(app)); !meta.IsNoMatchError(err) {
			return live, err
		}
	}
	return nil, apierrors.NewNotFound(schema.GroupResource{Resource: string(which)}, which.Name(app))
}

// Controls reports whether the Application controls the object. One of a child's name that it does not control is
// somebody else's.
func Controls(application, object *unstructured.Unstructured) bool {
	return metav1.IsControlledBy(object, application)
}

func (c *Client) read(ctx context.Context, gvk schema.GroupVersionKind, name string) (*unstructured.Unstructured, error) {
	object := &unstructured.Unstructured{}
	object.SetGroupVersionKind(gvk)
	if err := c.Get(ctx, client.ObjectKey{Name: name, Namespace: c.Namespace}, object); err != nil {
		return nil, err
	}
	return object, nil
}

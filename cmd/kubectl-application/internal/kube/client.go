package kube

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/client-go/discovery"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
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
	scoped := *c
	scoped.Namespace = namespace
	return &scoped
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
			err = withSuggestion(err, words.DidYouMean(name, known))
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

// NewClient returns a client without a cache. The flags choose the cluster and the user in the commands that its errors suggest.
func NewClient(plain client.WithWatch, namespace string, flags []string, discover func() (discovery.CachedDiscoveryInterface, error)) *Client {
	c := &Client{Namespace: namespace, flags: flags, discovery: discover, types: map[schema.GroupVersion]apimanagedfields.TypeConverter{}}
	c.WithWatch = c.withExplainedErrors(plain)
	return c
}

// Scheme knows the kinds of Kubernetes and ours.
func Scheme() *runtime.Scheme {
	scheme := runtime.NewScheme()
	utilruntime.Must(clientgoscheme.AddToScheme(scheme))
	utilruntime.Must(v1alpha1.AddToScheme(scheme))
	utilruntime.Must(desired.AddToScheme(scheme))
	return scheme
}

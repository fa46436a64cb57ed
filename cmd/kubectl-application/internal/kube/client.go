package kube

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/client-go/discovery"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
	"mycompany.io/application-operator/controllers/decode"
)

// KubectlManager is the field manager of "kubectl apply --server-side".
const KubectlManager = "kubectl"

// PluginManager is the field manager of the plugin's own patches.
const PluginManager = "kubectl-application"

// Client accesses the cluster with the user's credentials. It reads objects as unstructured data, because a Go type
// would drop empty values and unknown fields, which can have owners too.
type Client struct {
	client.WithWatch
	// Namespace is the namespace of the client's requests. Empty means all namespaces.
	Namespace string
	// OnProgress, if set, receives a line of text after each step of a list.
	OnProgress func(text string)
	// flags are the user's flags for cluster and identity. The commands that errors suggest repeat them.
	flags []string
	// discovery returns the client that reads OpenAPI schemas, and types caches those schemas.
	discovery func() (discovery.CachedDiscoveryInterface, error)
	types     *typeCache
}

// In returns a copy of the client for another namespace. Empty means all namespaces.
func (c *Client) In(namespace string) *Client {
	scoped := *c
	scoped.Namespace = namespace
	return &scoped
}

// ReportProgress passes a formatted line to OnProgress, if that is set.
func (c *Client) ReportProgress(format string, args ...any) {
	if c.OnProgress != nil {
		c.OnProgress(fmt.Sprintf(format, args...))
	}
}

// Application reads the Application that NAME or TYPE/NAME refers to, and returns it both typed and unstructured. It
// always requests this project's API group, because other groups, such as Argo CD's, also have a kind Application.
// The typed form has the readable fields; AsApplication and decode.Unstructured tell whether that is all.
func (c *Client) Application(ctx context.Context, arg string) (*v1alpha1.Application, *unstructured.Unstructured, error) {
	name, err := applicationName(arg)
	if err != nil {
		return nil, nil, err
	}
	object, err := c.Read(ctx, Reference{Kind: v1alpha1.SchemeGroupVersion.WithKind(v1alpha1.Kind), Name: name})
	if err != nil {
		if apierrors.IsNotFound(err) && !IsAbsentKind(err) {
			// A user who may not list Applications gets no suggestion.
			known, _ := c.Names(ctx, v1alpha1.SchemeGroupVersion.WithKind(v1alpha1.Kind))
			err = fmt.Errorf("%w%s", err, words.DidYouMean(name, known))
		}
		return nil, nil, err
	}
	app, _, err := decode.Unstructured(object)
	return app, object, err
}

// AsApplication converts an unstructured object to a typed Application. It omits unknown fields, and fails for a value
// that cannot be read.
func AsApplication(object *unstructured.Unstructured) (*v1alpha1.Application, error) {
	app, unread, err := decode.Unstructured(object)
	if HasMalformed(unread) {
		return nil, UnreadError(app, unread)
	}
	return app, err
}

// HasMalformed reports whether a value is unreadable, and not merely unknown to this release. No operator applies such an Application.
func HasMalformed(unread decode.Unread) bool {
	return slices.ContainsFunc(unread, func(f decode.Field) bool { return !f.Unknown })
}

// UnreadError returns the error that names the unread fields of an Application, or nil if there are none.
func UnreadError(app *v1alpha1.Application, unread decode.Unread) error {
	if len(unread) == 0 {
		return nil
	}
	return fmt.Errorf("reading Application %s: %s", app.Name, unread.Explain("plugin"))
}

// Controls reports whether the Application is the object's controller. An object that only has the name of a child does
// not belong to the Application.
func Controls(application, object *unstructured.Unstructured) bool {
	return metav1.IsControlledBy(object, application)
}

// NewClient returns a client without a cache. The flags choose the cluster and the user in the commands that its errors suggest.
func NewClient(plain client.WithWatch, namespace string, flags []string, discover func() (discovery.CachedDiscoveryInterface, error)) *Client {
	c := &Client{Namespace: namespace, flags: flags, discovery: discover, types: &typeCache{}}
	c.WithWatch = c.withExplainedErrors(plain)
	return c
}

// Scheme returns a scheme with the built-in kinds, Application, and the kinds of its children.
func Scheme() *runtime.Scheme {
	scheme := runtime.NewScheme()
	utilruntime.Must(clientgoscheme.AddToScheme(scheme))
	utilruntime.Must(v1alpha1.AddToScheme(scheme))
	utilruntime.Must(desired.AddToScheme(scheme))
	return scheme
}

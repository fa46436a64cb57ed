package stored

import (
	"context"
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
)

// Access replaces the clients of a manager. They pass on all requests for other kinds.
type Access struct {
	// Client reads from the cache, where it waits for its own writes to Applications, and writes to the API server.
	Client client.Client
	// Cache and APIReader read from the cache and from the API server.
	Cache, APIReader client.Reader

	form form
}

// New chooses the form of Applications for a manager that has not been started.
func New(ctx context.Context, mgr manager.Manager) (*Access, error) {
	if scheme := mgr.GetScheme(); !scheme.Recognizes(kind) {
		scheme.AddKnownTypes(v1alpha1.SchemeGroupVersion, &Application{}, &ApplicationList{})
		metav1.AddToGroupVersion(scheme, v1alpha1.SchemeGroupVersion)
	}
	scheme, err := apiScheme()
	if err != nil {
		return nil, err
	}
	_, _, err = mgr.GetScheme().ObjectKinds(&Application{})
	f := form{isTyped: err == nil}
	c := &adapter{Client: mgr.GetClient(), scheme: scheme, cached: reader{mgr.GetClient(), f}}
	if !f.isTyped {
		// The manager's client would read unstructured objects from the API server, and wait for writes in a cache of the API's type.
		c.writes, err = watchWrites(ctx, mgr.GetCache(), f.object())
		if err != nil {
			return nil, err
		}
		c.cached = reader{c.writes, f}
	}
	return &Access{Client: c, Cache: reader{mgr.GetCache(), f}, APIReader: reader{mgr.GetAPIReader(), f}, form: f}, nil
}

// Object returns an empty Application in the form of the cache, for watches and indexes.
func (a *Access) Object() client.Object { return a.form.object() }

// apiScheme returns a scheme with the API's own type for Applications, and the kinds of their children.
func apiScheme() (*runtime.Scheme, error) {
	scheme := runtime.NewScheme()
	if err := errors.Join(v1alpha1.AddToScheme(scheme), desired.AddToScheme(scheme)); err != nil {
		return nil, fmt.Errorf("registering Applications and their children: %w", err)
	}
	return scheme, nil
}

// form is the Go type in which Applications are received.
type form struct{ isTyped bool }

func (f form) object() client.Object {
	if f.isTyped {
		return &Application{}
	}
	object := &unstructured.Unstructured{}
	object.SetGroupVersionKind(kind)
	return object
}

func (f form) list() client.ObjectList {
	if f.isTyped {
		return &ApplicationList{}
	}
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(v1alpha1.SchemeGroupVersion.WithKind(v1alpha1.Kind + "List"))
	return list
}

// reader reads Applications in a form, and returns them as the API's type.
type reader struct {
	next client.Reader
	form form
}

// Get implements client.Reader.
func (r reader) Get(ctx context.Context, key client.ObjectKey, object client.Object, options ...client.GetOption) error {
	app, isApplication := object.(*v1alpha1.Application)
	if !isApplication {
		return r.next.Get(ctx, key, object, options...)
	}
	received := r.form.object()
	if err := r.next.Get(ctx, key, received, options...); err != nil {
		return err
	}
	return viewInto(app, received)
}

// List implements client.Reader.
func (r reader) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	apps, isApplications := list.(*v1alpha1.ApplicationList)
	if !isApplications {
		return r.next.List(ctx, list, options...)
	}
	received := r.form.list()
	if err := r.next.List(ctx, received, options...); err != nil {
		return err
	}
	apps.Items = make([]v1alpha1.Application, 0, meta.LenList(received))
	return meta.EachListItem(received, func(item runtime.Object) error {
		apps.Items = append(apps.Items, v1alpha1.Application{})
		return viewInto(&apps.Items[len(apps.Items)-1], item)
	})
}

func viewInto(app *v1alpha1.Application, received runtime.Object) error {
	view, err := View(received)
	switch {
	case err != nil:
		return err
	case view == nil:
		return fmt.Errorf("received a %T instead of an Application", received)
	}
	*app = *view
	return nil
}

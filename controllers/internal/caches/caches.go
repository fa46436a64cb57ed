// Package caches sets up the caches and the watches of the controller: for Applications, for their children, and for the other objects
// that could have a child's name.
package caches

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/labels"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/controllers/internal/caches/stored"
	"mycompany.io/application-operator/controllers/internal/child"
	"mycompany.io/application-operator/controllers/internal/oversized"
)

// Set is the caches of one controller.
type Set struct {
	// Applications reads and writes Applications.
	Applications *stored.Access
	// Foreign has the metadata of the objects that lack the operator's label.
	Foreign cache.Cache

	owners   *owners
	optional *optionalKinds
}

// New adds the caches, their indexes and their readiness checks to a manager. No namespaces means all.
func New(mgr ctrl.Manager, namespaces []string) (*Set, error) {
	applications, err := stored.New(context.Background(), mgr)
	if err != nil {
		return nil, err
	}
	foreign, err := newForeignCache(mgr, namespaces)
	if err != nil {
		return nil, err
	}
	filler := &cacheFiller{own: mgr.GetCache(), foreign: foreign, application: applications.Object()}
	for name, filled := range map[string]cache.Cache{"caches": mgr.GetCache(), "foreign-caches": foreign} {
		if err := mgr.AddReadyzCheck(name, cachesSynced(filled, filler)); err != nil {
			return nil, fmt.Errorf("adding the readiness check: %w", err)
		}
	}
	if err := mgr.Add(filler); err != nil {
		return nil, fmt.Errorf("setting up the caches: %w", err)
	}
	children := &owners{own: mgr.GetCache(), foreign: foreign, applications: applications, scheme: mgr.GetScheme()}
	optional := newOptionalKinds(mgr, applications.Cache, namespaces)
	if err := children.index(context.Background()); err != nil {
		return nil, fmt.Errorf("indexing the children: %w", err)
	}
	if err := mgr.Add(optionalWarmup{optional}); err != nil {
		return nil, fmt.Errorf("setting up the optional kinds: %w", err)
	}
	return &Set{Applications: applications, Foreign: foreign, owners: children, optional: optional}, nil
}

// Watch adds the watches to a controller. The events of the operator's own Deployments and Services pass through filter.
func (s *Set) Watch(controller *builder.Builder, filter func(handler.EventHandler) handler.EventHandler) *builder.Builder {
	controller = controller.For(s.Applications.Object()).WatchesRawSource(source.Func(s.optional.watch))
	for _, kind := range desired.Kinds {
		enqueue := s.owners.handler(desired.RowOf(kind.Kind))
		controller = controller.
			Watches(kind.New(), filter(enqueue)).
			WatchesRawSource(source.Kind(s.Foreign, client.Object(kind.Metadata()), enqueue, relevantForeignUpdates()))
	}
	return controller
}

// Client returns the client for Applications and their children.
func (s *Set) Client() client.Client { return optionalKindsClient{s.Applications.Client} }

// Optional returns the caches of the optional kinds.
func (s *Set) Optional() child.OptionalKinds { return s.optional }

// OwnSelector selects the objects with the operator's label.
func OwnSelector() labels.Selector {
	return labels.SelectorFromSet(labels.Set{v1alpha1.LabelOwner: v1alpha1.LabelOwnerValue})
}

// StubOversized is the transform that replaces a large object by a stub, and trims Applications.
func StubOversized(object any) (any, error) {
	whole, isObject := object.(client.Object)
	if !isObject || !oversized.Is(whole) {
		return stored.Trim(object), nil
	}
	app, err := stored.View(whole)
	if app == nil {
		return oversized.Stub(whole), err
	}
	stub, _ := oversized.Stub(app).(*v1alpha1.Application)
	return stored.InFormOf(whole, stub)
}

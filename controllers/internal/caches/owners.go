package caches

import (
	"context"
	"errors"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/controllers/internal/caches/stored"
)

// Both indexes have entries only for children whose name differs from their Application's.
const (
	byOwner      = "renamedChild.owner"
	byWantedName = "renamedChild.name"
)

// owners maps between Applications and the children whose name differs from their Application's.
type owners struct {
	own, foreign cache.Cache
	applications *stored.Access
	scheme       *runtime.Scheme
}

func (o *owners) index(ctx context.Context) error {
	ownerOf := func(object client.Object) []string {
		if owner := controllerOf(object); owner != nil && owner.Name != object.GetName() {
			return []string{string(owner.UID)}
		}
		return nil
	}
	err := o.own.IndexField(ctx, o.applications.Object(), byWantedName, func(object client.Object) (names []string) {
		app, _ := stored.View(object)
		if app == nil {
			return nil // its reconcile reports the error
		}
		for _, row := range desired.Table {
			if name := row.Name(app); name != app.Name {
				names = append(names, name)
			}
		}
		return names
	})
	for _, row := range desired.Table {
		if row.Renamable {
			err = errors.Join(err, o.own.IndexField(ctx, row.Kind.New(), byOwner, ownerOf),
				o.foreign.IndexField(ctx, row.Kind.Metadata(), byOwner, ownerOf))
		}
	}
	return err
}

func controllerOf(object client.Object) *metav1.OwnerReference {
	if owner := metav1.GetControllerOfNoCopy(object); owner != nil && owner.Kind == v1alpha1.Kind {
		return owner
	}
	return nil
}

// handler enqueues the Applications that an object affects: the Application with the same name, the object's
// controller, and the Applications whose spec asks for a child with that name.
func (o *owners) handler(row *desired.Row) handler.EventHandler {
	if !row.Renamable {
		return &handler.EnqueueRequestForObject{}
	}
	return handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, object client.Object) []reconcile.Request {
		request := func(name string) reconcile.Request {
			return reconcile.Request{Namespace: object.GetNamespace(), Name: name}
		}
		requests := []reconcile.Request{request(object.GetName())}
		wanting := &v1alpha1.ApplicationList{}
		if owner := controllerOf(object); owner != nil {
			requests = append(requests, request(owner.Name))
		}
		// A list from an index fails only before the cache has synced, and then every Application is about to be
		// reconciled anyway.
		_ = o.applications.Cache.List(ctx, wanting, client.InNamespace(object.GetNamespace()),
			client.MatchingFields{byWantedName: object.GetName()}, client.UnsafeDisableDeepCopy)
		for i := range wanting.Items {
			requests = append(requests, request(wanting.Items[i].Name))
		}
		return requests
	})
}

// FormerName returns the name of a child that the Application still has under a name other than the one in the spec, or "".
func (s *Set) FormerName(ctx context.Context, app *v1alpha1.Application, row *desired.Row) string {
	kind := row.Kind.GroupVersion().WithKind(row.Kind.Kind + "List")
	typed, _ := s.owners.scheme.New(kind) // the caches have been started with this scheme
	own, _ := typed.(client.ObjectList)
	foreign := &metav1.PartialObjectMetadataList{}
	foreign.SetGroupVersionKind(kind)
	var names []string
	collect := func(item runtime.Object) {
		if object, _ := item.(client.Object); object.GetName() != row.Name(app) && fieldmanager.MayBeApplied(object) {
			names = append(names, object.GetName())
		}
	}
	search := func(reader client.Reader, list client.ObjectList, object client.Object) {
		if reader.List(ctx, list, client.InNamespace(app.Namespace),
			client.MatchingFields{byOwner: string(app.UID)}, client.UnsafeDisableDeepCopy) == nil {
			_ = meta.EachListItem(list, func(item runtime.Object) error { collect(item); return nil })
		}
		// A child with the Application's name is not indexed.
		if row.Name(app) != app.Name && reader.Get(ctx, client.ObjectKeyFromObject(app), object) == nil && metav1.IsControlledBy(object, app) {
			collect(object)
		}
	}
	search(s.owners.own, own, row.Kind.New())
	search(s.owners.foreign, foreign, row.Kind.Metadata())
	if len(names) == 0 {
		return ""
	}
	return slices.Min(names)
}

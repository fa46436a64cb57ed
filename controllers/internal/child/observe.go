package child

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Remaining returns the children of app that are still there, as far as the cache shows them.
func (s *Syncer) Remaining(ctx context.Context, app *v1alpha1.Application) ([]ownership.Object, error) {
	var children []ownership.Object
	for _, kind := range desired.Kinds {
		live := kind.New()
		err := s.Client.Get(ctx, client.ObjectKeyFromObject(app), live)
		switch {
		case apierrors.IsNotFound(err):
		case err != nil:
			return nil, fmt.Errorf("reading %s %s from the cache: %w", kind.Kind, app.Name, err)
		case metav1.IsControlledBy(live, app):
			live.GetObjectKind().SetGroupVersionKind(kind.GroupVersionKind)
			children = append(children, live)
		}
	}
	return children, nil
}

// observe returns the live object of the child's name, whoever controls it, or nil if there is none. Of an object that
// something else controls, or that is no child where none is wanted, it returns metadata only. What the object points to may be
// the cache's own, and must not be changed.
//
// It reads from two caches, which between them hold every object, but for a moment when the object is new or somebody removes the label that
// they select by. To create the child is refused then. The API server is asked if the child was there before, or that has happened, and
// while paused.
func (s *Syncer) observe(ctx context.Context, app *v1alpha1.Application, kind *desired.Kind, wasThere bool) (client.Object, error) {
	key := client.ObjectKeyFromObject(app)
	live := client.Object(kind.New())
	err := s.Client.Get(ctx, key, live, client.UnsafeDisableDeepCopy)
	switch {
	case err == nil:
		live.GetObjectKind().SetGroupVersionKind(kind.GroupVersionKind)
		return live, nil
	case !apierrors.IsNotFound(err):
		return nil, fmt.Errorf("reading %s %s from the cache: %w", kind.Kind, key, err)
	}

	foreign := kind.Metadata()
	err = s.Foreign.Get(ctx, key, foreign)
	switch {
	case apierrors.IsNotFound(err) && (!wasThere && !app.Spec.Paused || !desired.Wants(app, kind)):
		return nil, nil
	case apierrors.IsNotFound(err): // is asked for below
	case err != nil:
		return nil, fmt.Errorf("reading %s %s from the cache of foreign objects: %w", kind.Kind, key, err)
	case !metav1.IsControlledBy(foreign, app) && (metav1.GetControllerOfNoCopy(foreign) != nil || !desired.Wants(app, kind)):
		return foreign, nil
	}
	// Whether it can be adopted, or differs from what is desired, takes its values.
	live = kind.New()
	err = s.APIReader.Get(ctx, key, live)
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return live, nil
}

// sighting is a child as it was last seen.
type sighting struct {
	// seen: it was there.
	seen bool
	// hidden: the caches did not show it, but to create it was refused.
	hidden bool
	// replicas are those of the Deployment when there last was one.
	replicas *int32
}

// see remembers whether app has the child, and the replicas of a Deployment. A process that never saw the Deployment goes by the status,
// while that still tells of it.
func (s *sighting) see(app *v1alpha1.Application, live client.Object) {
	s.seen, s.hidden = live != nil && metav1.IsControlledBy(live, app), s.hidden && live != nil
	if deployment, ok := live.(*appsv1.Deployment); ok && s.seen {
		s.replicas = deployment.Spec.Replicas
	} else if s.replicas == nil {
		s.replicas = toldReplicas(app)
	}
}

// toldReplicas returns the replicas of the Deployment that the status tells of, or nil if it tells of none. These also count the additional
// pods of a rollout. Unless the Deployment had rolled out, a 0 may mean that it had no pods yet.
func toldReplicas(app *v1alpha1.Application) *int32 {
	told := app.Status.DeploymentStatus
	if told == nil || told.Replicas == 0 && !meta.IsStatusConditionTrue(app.Status.Conditions, v1alpha1.ConditionReady) {
		return nil
	}
	return new(told.Replicas)
}

package oracle

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// collectGarbage imitates the garbage collector: it deletes the children whose controlling Application, identified by
// UID, no longer exists.
func (r *run) collectGarbage(ctx context.Context, state snapshot) error {
	for _, child := range state.children {
		if child == nil {
			continue
		}
		controller := metav1.GetControllerOf(child)
		if controller == nil || controller.Kind != appKind || (state.app != nil && state.app.GetUID() == controller.UID) {
			continue
		}
		// Ask the API server, because the watch of Applications may lag behind the watches of the children.
		alive, err := r.applicationExists(ctx, controller.UID)
		if err != nil {
			return err
		}
		uid := child.GetUID()
		if !alive {
			err = r.world.Client.Delete(ctx, child.DeepCopy(), client.Preconditions{UID: &uid})
		}
		if err != nil && !apierrors.IsNotFound(err) && !apierrors.IsConflict(err) {
			return fmt.Errorf("collecting %s: %w", child.GetKind(), err)
		}
	}
	return nil
}

// collectNow runs collectGarbage on objects read from the API server, instead of those from the watches.
func (r *run) collectNow(ctx context.Context) error {
	now := snapshot{children: map[string]*unstructured.Unstructured{}}
	for kind := range watched {
		object := r.objectRef(kind)
		err := r.world.Client.Get(ctx, client.ObjectKeyFromObject(object), object)
		switch {
		case apierrors.IsNotFound(err):
		case err != nil:
			return err
		case kind == appKind:
			now.app = object
		default:
			now.children[kind] = object
		}
	}
	return r.collectGarbage(ctx, now)
}

package application

import (
	"context"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"

	"mycompany.io/application-operator/controllers/internal/oversized"
	"mycompany.io/application-operator/controllers/internal/pods"
	"mycompany.io/application-operator/controllers/internal/status"
)

// PostponeProgress wraps the handler of a child's events. If only the counts of a Deployment have changed, it enqueues the
// Application for the time at which they may be written, because an earlier reconcile would send nothing.
func (r *Reconciler) PostponeProgress(next handler.EventHandler) handler.EventHandler {
	return progressHandler{EventHandler: next, reconciler: r}
}

type progressHandler struct {
	handler.EventHandler
	reconciler *Reconciler
}

// Update implements handler.EventHandler.
func (h progressHandler) Update(ctx context.Context, e event.UpdateEvent, queue workqueue.TypedRateLimitingInterface[ctrl.Request]) {
	if wait := h.reconciler.delayOf(e.ObjectOld, e.ObjectNew); wait > 0 {
		queue.AddAfter(ctrl.Request{NamespacedName: client.ObjectKeyFromObject(e.ObjectNew)}, wait)
		return
	}
	h.EventHandler.Update(ctx, e, queue) //nolint:forbidigo // it handles an event, and sends no request
}

// delayOf returns how long the reconcile for an update of a child can wait.
func (r *Reconciler) delayOf(oldObject, newObject client.Object) time.Duration {
	before, wasDeployment := oldObject.(*appsv1.Deployment)
	after, isDeployment := newObject.(*appsv1.Deployment)
	if !wasDeployment || !isDeployment || oversized.IsStub(after) || pods.IsAvailabilityDrop(before, after) {
		return 0
	}
	mem := r.memories.find(client.ObjectKeyFromObject(after))
	if mem == nil {
		return 0
	}
	if wait := mem.reported.UntilProgress(r.Clock.Now()); wait > 0 && status.IsOnlyProgress(before, after) {
		return wait
	}
	return 0
}

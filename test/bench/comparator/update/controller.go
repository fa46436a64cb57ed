// Package update is the classic controller: it gets an object, changes it in memory, and creates or updates it.
package update

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/bench/comparator/desired"
)

type reconciler struct{ client.Client }

// SetupWithManager registers the controller with mgr.
func SetupWithManager(mgr ctrl.Manager) error {
	return ctrl.NewControllerManagedBy(mgr).
		For(&v1alpha1.Application{}, builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		Owns(&appsv1.Deployment{}).
		Owns(&corev1.Service{}).
		Complete(&reconciler{mgr.GetClient()})
}

// Reconcile implements reconcile.Reconciler.
func (r *reconciler) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	app := &v1alpha1.Application{}
	if err := r.Get(ctx, request.NamespacedName, app); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	deployment, service := &appsv1.Deployment{}, &corev1.Service{}
	for _, child := range []struct {
		client.Object
		change func()
	}{
		{deployment, func() { changeDeployment(app, deployment) }},
		{service, func() { changeService(app, service) }},
	} {
		child.SetNamespace(app.Namespace)
		child.SetName(app.Name)
		// CreateOrUpdate compares with equality.Semantic, and sends an update only if the object changed.
		if _, err := controllerutil.CreateOrUpdate(ctx, r.Client, child.Object, func() error {
			child.change()
			return controllerutil.SetControllerReference(app, child.Object, r.Scheme())
		}); err != nil {
			return ctrl.Result{}, fmt.Errorf("writing %T %s: %w", child.Object, app.Name, err)
		}
	}

	status := desired.Status(app, deployment, "")
	if equality.Semantic.DeepEqual(status, app.Status) {
		return ctrl.Result{}, nil
	}
	app.Status = status
	if err := r.Status().Update(ctx, app); err != nil {
		return ctrl.Result{}, fmt.Errorf("updating the status of %s: %w", app.Name, err)
	}
	return ctrl.Result{}, nil
}

// Package extract is a controller that uses Server-Side Apply. It skips no-op applies by comparing the desired fields with
// the owned fields that client-go's Extract functions return.
package extract

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	applicationv1alpha1ac "mycompany.io/application-operator/applyconfigs/application/v1alpha1"
	"mycompany.io/application-operator/test/bench/comparator/desired"
)

const manager = "extract"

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
	err := sync(ctx, r, request, deployment, appsv1ac.ExtractDeployment, desired.Deployment(app))
	if err == nil {
		err = sync(ctx, r, request, service, corev1ac.ExtractService, desired.Service(app))
	}
	conflict := ""
	if apierrors.IsConflict(err) {
		// Another manager owns a field. Releasing it triggers an event, so no retry is needed.
		conflict = err.Error()
	} else if err != nil {
		return ctrl.Result{}, err
	}
	return ctrl.Result{}, r.report(ctx, app, desired.Status(app, deployment, conflict))
}

// sync reads a child, and applies it unless the fields that this manager owns already equal the desired ones.
func sync[Object client.Object, Config runtime.ApplyConfiguration](
	ctx context.Context, r *reconciler, request ctrl.Request, live Object, extract func(Object, string) (Config, error), config Config,
) error {
	err := r.Get(ctx, request.NamespacedName, live)
	switch {
	case apierrors.IsNotFound(err):
	case err != nil:
		return err
	default:
		owned, err := extract(live, manager)
		if err != nil {
			return fmt.Errorf("extracting %T %s: %w", live, request, err)
		}
		if equality.Semantic.DeepEqual(owned, config) {
			return nil
		}
	}
	if err := r.Apply(ctx, config, client.FieldOwner(manager)); err != nil {
		return fmt.Errorf("applying %T %s: %w", live, request, err)
	}
	return nil
}

// report applies the status unless the status fields that this manager owns already equal it.
func (r *reconciler) report(ctx context.Context, app *v1alpha1.Application, status v1alpha1.ApplicationStatus) error {
	config, err := desired.StatusConfiguration(app, status)
	if err != nil {
		return err
	}
	owned, err := applicationv1alpha1ac.ExtractApplicationStatus(app, manager)
	if err != nil {
		return fmt.Errorf("extracting the status of %s: %w", app.Name, err)
	}
	if equality.Semantic.DeepEqual(owned, config) {
		return nil
	}
	if err := r.Status().Apply(ctx, config, client.FieldOwner(manager)); err != nil {
		return fmt.Errorf("applying the status of %s: %w", app.Name, err)
	}
	return nil
}

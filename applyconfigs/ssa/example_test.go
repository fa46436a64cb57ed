package ssa_test

import (
	"context"
	"log"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/config"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/manager/signals"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"mycompany.io/application-operator/applyconfigs/ssa"
)

// Reconciler maintains a Service for each Deployment.
type Reconciler struct{ applier *ssa.Applier }

func Setup(mgr manager.Manager) error {
	r := &Reconciler{applier: &ssa.Applier{Client: mgr.GetClient(), FieldManager: "exposer"}}
	return builder.ControllerManagedBy(mgr).For(&appsv1.Deployment{}).Owns(&corev1.Service{}).
		Complete(reconcile.AsReconciler(mgr.GetClient(), r))
}

func (r *Reconciler) Reconcile(ctx context.Context, owner *appsv1.Deployment) (reconcile.Result, error) {
	live := &corev1.Service{} // stays empty if the Service does not exist
	if err := r.applier.Client.Get(ctx, client.ObjectKeyFromObject(owner), live); client.IgnoreNotFound(err) != nil {
		return reconcile.Result{}, err
	}
	desired := corev1ac.Service(owner.Name, owner.Namespace).
		WithOwnerReferences(metav1ac.OwnerReference().
			WithAPIVersion("apps/v1").WithKind("Deployment").WithName(owner.Name).WithUID(owner.UID).WithController(true)).
		WithSpec(corev1ac.ServiceSpec().
			WithSelector(owner.Spec.Template.Labels).
			WithPorts(corev1ac.ServicePort().WithPort(80)))

	result, err := r.applier.Apply(ctx, desired, live, ssa.Options{OnConflict: ssa.Yield})
	if err != nil {
		return reconcile.Result{}, err // includes a stale cache; the work queue retries
	}
	for _, conflict := range result.Conflicts { // no requeue: the watch reports when the other manager gives up the field
		logf.FromContext(ctx).Info("Field has another owner", "field", conflict.Field, "manager", conflict.Manager)
	}
	return reconcile.Result{}, nil
}

func Example() {
	mgr, err := manager.New(config.GetConfigOrDie(), manager.Options{})
	if err != nil {
		log.Fatal(err)
	}
	if err := Setup(mgr); err != nil {
		log.Fatal(err)
	}
	if err := mgr.Start(signals.SetupSignalHandler()); err != nil {
		log.Fatal(err)
	}
}

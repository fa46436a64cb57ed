package envtest

import (
	"context"
	"crypto/rand"
	"errors"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	policyv1ac "k8s.io/client-go/applyconfigurations/policy/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ssa"
)

// tenant stands in for a custom resource: it has a generation and standard conditions, and envtest runs no controller for it. Its
// minAvailable is the number of a release.
type tenant = policyv1.PodDisruptionBudget

const (
	// releaseLabel is on every child. An object without it belongs to another controller.
	releaseLabel = "release"
	// inUseLabel makes the operator spare an object.
	inUseLabel = "in-use"
	// sharedManager is the operator's former manager, under which a second controller still maintains a finalizer.
	sharedManager = "manager"
)

func releaseOf(owner *tenant) string { return owner.Spec.MinAvailable.String() }

// tenantOperator gives each tenant a Secret with a generated password, a ConfigMap of the same name, and a ConfigMap for the release.
type tenantOperator struct {
	children, status *ssa.Applier
	// busy is held from the read of an owner to the end of its reconcile.
	busy sync.Mutex
}

func (o *tenantOperator) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	o.busy.Lock()
	defer o.busy.Unlock()
	owner := &tenant{}
	if err := o.children.Client.Get(ctx, request.NamespacedName, owner); err != nil || owner.DeletionTimestamp != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	labels := map[string]string{releaseLabel: releaseOf(owner)}
	credentials := corev1ac.Secret(owner.Name, owner.Namespace).WithLabels(labels).WithStringData(map[string]string{"password": rand.Text()})
	result, applyErr := o.children.ApplySet(ctx, owner, setOf(
		corev1ac.ConfigMap(owner.Name, owner.Namespace).WithLabels(labels),
		corev1ac.ConfigMap(owner.Name+"-"+releaseOf(owner), owner.Namespace).WithLabels(labels),
		ssa.CreateOnly(credentials, fieldpath.MakePathOrDie("stringData", "password")),
	), ssa.Options{
		Adopt:          true,
		FormerManagers: []string{sharedManager},
		Prune:          []client.ObjectList{&corev1.ConfigMapList{}},
		Spare:          func(object client.Object, _ ssa.SetResult) bool { return object.GetLabels()[inUseLabel] != "" },
	})
	status := policyv1ac.PodDisruptionBudget(owner.Name, owner.Namespace).
		WithStatus(policyv1ac.PodDisruptionBudgetStatus().WithConditions(result.Condition("Synced", owner.Status.Conditions)))
	_, err := o.status.Apply(ctx, status, owner, ssa.Options{})
	var next reconcile.Result
	if errors.Join(applyErr, err) != nil {
		next.RequeueAfter = 30 * time.Millisecond // sooner than most caches catch up
	}
	return next, nil
}

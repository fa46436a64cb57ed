package status

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/test/support/fixture"
)

// An Application that is being deleted is not Ready, and its message names the finalizers and children that it waits for.
func TestDeletionStatusNamesPendingFinalizers(t *testing.T) {
	service := fixture.Service()
	service.SetGroupVersionKind(desired.ServiceKind.GroupVersionKind)
	service.Finalizers = []string{metav1.FinalizerDeleteDependents, "service.kubernetes.io/load-balancer-cleanup"}
	deployment := fixture.Deployment()
	deployment.SetGroupVersionKind(desired.DeploymentKind.GroupVersionKind)
	for _, c := range []struct {
		name       string
		finalizers []string
		children   []ownership.Object
		message    string
	}{
		{"foreground deletion, with a child that has a finalizer", []string{metav1.FinalizerDeleteDependents}, []ownership.Object{service}, "for the garbage collector to delete its children first: " +
			"Service web (with the finalizer service.kubernetes.io/load-balancer-cleanup)"},
		{"foreground deletion, with a child that has no finalizer", []string{metav1.FinalizerDeleteDependents}, []ownership.Object{deployment},
			"for the garbage collector to delete its children first: Deployment web"},
		{"foreground deletion, after the children are gone", []string{metav1.FinalizerDeleteDependents}, nil, "for the garbage collector to delete its children first"},
		{"the garbage collector orphans the children", []string{metav1.FinalizerOrphanDependents}, []ownership.Object{service}, "for the garbage collector to orphan its children"},
		{"finalizers of other controllers", []string{"example.com/guard", "example.com/backup"}, nil,
			"for the owner of the finalizer example.com/backup to remove it, and for the owner of the finalizer example.com/guard to remove it"},
	} {
		t.Run(c.name, func(t *testing.T) {
			app := fixture.App()
			deployment, service := unchangedResults()
			app.Status = statusOf(app, deployment, service)
			app.Finalizers = c.finalizers
			app.Generation++
			app.Status = OfDeletion(app, c.children, fixture.Start)
			if got := app.Status.ObservedGeneration; got != app.Generation {
				t.Errorf("got observedGeneration %d, want %d", got, app.Generation)
			}
			if app.Status.DeploymentStatus == nil {
				t.Error("got no deploymentStatus, want the previous one")
			}
			if got := app.Status.Phase; got != v1alpha1.PhaseRunning {
				t.Errorf("got phase %s, want Running", got)
			}
			if got := fixture.Condition(t, app.Status, v1alpha1.ConditionAvailable).Status; got != metav1.ConditionTrue {
				t.Errorf("got Available=%s, want True", got)
			}
			want := "Application web is being deleted, and waits " + c.message
			if ready := fixture.Condition(t, app.Status, v1alpha1.ConditionReady); ready.Status != metav1.ConditionFalse ||
				ready.Reason != v1alpha1.ReasonTerminating || ready.Message != want {
				t.Errorf("Ready: %+v, want %q", ready, want)
			}
		})
	}
}

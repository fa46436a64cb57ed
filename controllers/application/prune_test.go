package application

import (
	"errors"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/fixture"
)

// unexposed removes spec.expose from the Application, and stores a Service that is left to prune.
func unexposed(s *server) {
	for _, app := range []client.Object{s.cached["Application"], s.stored["Application"]} {
		app.(*v1alpha1.Application).Spec.Expose = ""
	}
	s.store(fixture.Service())
}

func TestServiceIsDeletedWhenSpecNoLongerExposesIt(t *testing.T) {
	r, s, _ := newReconciler(t)
	unexposed(s)
	if err := reconcileWeb(t, r); err != nil {
		t.Fatal(err)
	}
	expectRequests(t, s, "apply Deployment", "delete Service", "apply status")
	if s.status.ServiceStatus != nil || fixture.Condition(t, s.status, "Synced").Status != metav1.ConditionTrue {
		t.Errorf("status %+v", s.status)
	}
}

func TestFailedServiceDeletionIsRetried(t *testing.T) {
	for _, c := range []struct {
		name   string
		err    error
		synced string // empty: no status
	}{
		{"the Service is already deleted", apierrors.NewNotFound(fixture.Namespaces, "web"), ""},
		{"the Service changed after it was read", fixture.StaleVersion(), ""},
		{"the deletion is forbidden", fixture.DeniedByRBAC(), v1alpha1.ReasonForbidden},
		{"a webhook fails", fixture.WebhookFailed(1), v1alpha1.ReasonApplyFailed},
	} {
		t.Run(c.name, func(t *testing.T) {
			r, s, _ := newReconciler(t)
			unexposed(s)
			s.fails["delete Service"] = c.err
			if next, err := reconcileOnce(t, r); next == 0 || err != nil {
				t.Errorf("retry in %s, %v", next, err)
			}
			if s.received("apply status") != (c.synced != "") {
				t.Fatalf("requests %v", s.requests)
			}
			if c.synced == "" {
				return
			}
			if got := fixture.Condition(t, s.status, "Synced"); got.Reason != c.synced {
				t.Errorf("Synced: %s, want %s", got.Reason, c.synced)
			}
			if apimeta.IsStatusConditionTrue(s.status.Conditions, "Stalled") {
				t.Error("Stalled is true, although the deletion is retried")
			}
			if s.status.ServiceStatus == nil {
				t.Error("the Service still exists, but its status is missing")
			}
		})
	}
}

// After a failover or an etcd restore, the cache may show an earlier spec without a Service, even if this process has
// applied the Service.
func TestStaleSpecDoesNotPruneService(t *testing.T) {
	r, s, _ := newReconciler(t)
	if err := reconcileWeb(t, r); err != nil || !s.received("apply Service") {
		t.Fatalf("requests %v, %v", s.requests, err)
	}
	unexposed(s)
	current := s.stored["Application"].(*v1alpha1.Application)
	current.Spec.Expose, current.Generation = v1alpha1.ExposeLoadBalancer, current.Generation+1
	if next, err := reconcileOnce(t, r); next == 0 || err != nil {
		t.Errorf("retry in %s, %v", next, err)
	}
	if s.received("delete Service") {
		t.Error("the Service that the spec asks for was deleted")
	}

	current.Spec.Expose, s.cached["Application"] = "", current
	s.clock.SetTime(s.clock.Now().Add(r.Backoff.Min))
	if err := reconcileWeb(t, r); err != nil || !s.received("delete Service") {
		t.Errorf("once the cache has caught up: requests %v, %v", s.requests, err)
	}
}

func TestForeignTerminatingMissingOrPausedServiceIsNotPruned(t *testing.T) {
	for _, c := range []struct {
		name   string
		change func(*server)
		synced string
	}{
		{"the Application does not control the Service", func(s *server) { s.cached["Service"].SetOwnerReferences(nil) }, v1alpha1.ReasonSynced},
		{"the Service is being deleted", func(s *server) { s.cached["Service"].SetDeletionTimestamp(&metav1.Time{Time: fixture.Start}) }, v1alpha1.ReasonSynced},
		{"the Service does not exist", func(s *server) { delete(s.cached, "Service"); delete(s.stored, "Service") }, v1alpha1.ReasonSynced},
		{"the Application is paused", func(s *server) { s.cached["Application"].(*v1alpha1.Application).Spec.Paused = true }, v1alpha1.ReasonPaused},
	} {
		t.Run(c.name, func(t *testing.T) {
			r, s, _ := newReconciler(t)
			unexposed(s)
			c.change(s)
			if err := reconcileWeb(t, r); err != nil {
				t.Fatal(err)
			}
			if s.received("delete Service") {
				t.Error("the Service was deleted")
			}
			if got := fixture.Condition(t, s.status, "Synced").Reason; got != c.synced {
				t.Errorf("Synced: %s, want %s", got, c.synced)
			}
		})
	}
}

// If the spec has no Service, a foreign Service with the Application's name costs no request.
func TestPruneDoesNotReadForeignService(t *testing.T) {
	r, s, _ := newReconciler(t)
	unexposed(s)
	delete(s.cached, "Service")
	s.foreign["Service"] = fixture.ForeignObject(func(o *metav1.PartialObjectMetadata) { o.OwnerReferences = nil })
	s.fails["stored Service"] = errors.New("unexpected read of the Service")
	if err := reconcileWeb(t, r); err != nil {
		t.Error(err)
	}
	expectRequests(t, s, "apply Deployment", "apply status")
}

// During a pause, no child is written, not even to migrate the entries of an older operator, and the status reports the pause.
func TestPausedApplicationWritesNoChild(t *testing.T) {
	r, s, _ := newReconciler(t)
	s.store(fixture.Deployment(func(d *appsv1.Deployment) {
		d.ManagedFields = []metav1.ManagedFieldsEntry{fixture.OwnedFields(v1alpha1.FieldManager,
			metav1.ManagedFieldsOperationUpdate, `{"f:spec":{"f:replicas":{}}}`)}
	}))
	s.cached["Application"].(*v1alpha1.Application).Spec.Paused = true
	if err := reconcileWeb(t, r); err != nil {
		t.Fatal(err)
	}
	expectRequests(t, s, "apply status")
	message := expectFalseCondition(t, s, v1alpha1.ConditionSynced, v1alpha1.ReasonPaused)
	expectContains(t, "message", message, "spec.paused")
}

package application

import (
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr/funcr"
	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/test/support/fixture"
)

// If the status differed at each report of one failure, each write would cause an event, and each event another write.
func TestRepeatedFailureGivesSameStatus(t *testing.T) {
	r, s, _ := newReconciler(t)
	app := fixture.App()
	ofDeployment := v1alpha1.FieldConflict{Kind: "Deployment", Name: "web", Field: ".spec.replicas", Manager: "kubectl"}
	app.Status = v1alpha1.ApplicationStatus{Phase: v1alpha1.PhaseRunning, Conflicts: []v1alpha1.FieldConflict{ofDeployment}}
	dashboard := metav1.ManagedFieldsEntry{
		Manager: "dashboard", Operation: metav1.ManagedFieldsOperationUpdate, Subresource: "status",
		APIVersion: v1alpha1.SchemeGroupVersion.String(), FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(`{"f:status":{"f:phase":{}}}`),
	}
	// report returns the status that the operator applies while the given entries own fields of the status.
	report := func(others ...metav1.ManagedFieldsEntry) v1alpha1.ApplicationStatus {
		t.Helper()
		own := app.Status.DeepCopy()
		own.Phase = ""
		intent, err := statusIntent(r, app, own)
		if err != nil {
			t.Fatal(err)
		}
		app.ManagedFields = others
		recordOwner(t, app, intent)
		if err := r.reportFailure(t.Context(), app, memoryFor(r, app),
			(&outcome.Result{Kind: v1alpha1.Kind}).Fail(fixture.DeniedByRBAC())); err != nil {
			t.Fatalf("returned %v", err)
		}
		app.ResourceVersion = s.appVersion
		app.Status = fixture.AsStored(t, s.status)
		app.Status.Phase = v1alpha1.PhaseRunning
		return app.Status
	}

	first := report(dashboard)
	if len(first.Conflicts) != 2 || first.Conflicts[0] != ofDeployment || first.Conflicts[1].Field != ".status.phase" {
		t.Fatalf("conflicts %v, want that of the Deployment and one of .status.phase", first.Conflicts)
	}
	if diff := cmp.Diff(first, report(dashboard)); diff != "" {
		t.Errorf("reports of one failure differ (-first +second):\n%s", diff)
	}
	app.Status.Phase = ""
	if released := report(); len(released.Conflicts) != 1 || released.Conflicts[0] != ofDeployment {
		t.Errorf("after the other manager released the status, the conflicts are %v", released.Conflicts)
	}
}

func TestPanicIsReportedInStatus(t *testing.T) {
	r, s, _ := newReconciler(t)
	r.Intents.Types = nil // building the desired state dereferences nil
	defer func() {
		if recover() == nil {
			t.Error("the panic did not reach controller-runtime")
		}
		if s.status.ObservedGeneration != fixture.App().Generation || !strings.Contains(s.status.Message, "The operator has a bug") {
			t.Errorf("status %+v", s.status)
		}
	}()
	_, _ = reconcileOnce(t, r)
}

func TestFailureIsLoggedOncePerRequest(t *testing.T) {
	for _, c := range []struct {
		err   error
		lines int
	}{{fixture.DeniedByRBAC(), 1}, {fixture.StaleVersion(), 0}, {nil, 0}} {
		r, s, _ := newReconciler(t)
		s.fails["apply Deployment"] = c.err
		lines := 0
		ctx := log.IntoContext(t.Context(), funcr.NewJSON(func(line string) { lines += strings.Count(line, `"msg":"Failed"`) }, funcr.Options{}))
		for range 2 {
			if _, err := r.Reconcile(ctx, ctrl.Request{NamespacedName: fixture.WebKey}); err != nil {
				t.Fatal(err)
			}
		}
		if lines != c.lines {
			t.Errorf("%v: %d lines, want %d", c.err, lines, c.lines)
		}
	}
}

// The work queue has no back-off of its own: after an error, it follows the retry of the status.
func TestWorkQueueDelayFollowsRetryTimeOfStatusWrite(t *testing.T) {
	r, s, _ := newReconciler(t)
	s.fails["apply status"] = fixture.WebhookFailed(1)
	for _, want := range []time.Duration{time.Second, 2 * time.Second, 4 * time.Second} {
		if _, err := reconcileOnce(t, r); err == nil {
			t.Fatal("the failure of the status is not returned")
		}
		got := r.RateLimiter().When(ctrl.Request{NamespacedName: fixture.WebKey})
		if got > want || got < want*8/10 {
			t.Errorf("retry in %s, want %s", got, want)
		}
		s.clock.SetTime(s.clock.Now().Add(got))
	}
}

func TestFailedStatusWriteIsRetriedSoonOnceTheWatchHasCaughtUp(t *testing.T) {
	r, s, _ := newReconciler(t)

	// The first reconcile loses a race, and the second waits for the next version.
	s.fails["apply status"] = fixture.StaleVersion()
	for range 2 {
		if _, err := reconcileOnce(t, r); err != nil {
			t.Fatal(err)
		}
	}

	s.cached["Application"].SetResourceVersion("next")
	s.fails["apply status"] = fixture.StatusError(503, "ServiceUnavailable", "later")
	if _, err := reconcileOnce(t, r); err == nil {
		t.Fatal("the failure of the status is not returned")
	}
	if got := r.RateLimiter().When(ctrl.Request{NamespacedName: fixture.WebKey}); got > r.Backoff.Min {
		t.Errorf("retry in %s, want at most %s", got, r.Backoff.Min)
	}
}

package application

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/fixture"
)

// mustReconcile reconciles the Application once, and returns the delay until the retry, or 0 for none.
func mustReconcile(t *testing.T, r *Reconciler) time.Duration {
	t.Helper()
	retryIn, err := reconcileOnce(t, r)
	if err != nil {
		t.Fatalf("got error %q from the reconcile, want none", err)
	}
	return retryIn
}

// reconcileExpectingRetry is like mustReconcile, but also requires a retry.
func reconcileExpectingRetry(t *testing.T, r *Reconciler) time.Duration {
	t.Helper()
	retryIn := mustReconcile(t, r)
	if retryIn == 0 {
		t.Fatal("got no retry from the reconcile, want one")
	}
	return retryIn
}

func reconcileExpectingNoRetry(t *testing.T, r *Reconciler) {
	t.Helper()
	if retryIn := mustReconcile(t, r); retryIn != 0 {
		t.Errorf("got a retry in %s, want none: the operator should wait for an event", retryIn)
	}
}

// reconcileExpectingError reconciles the Application once, and requires a retried error with all the given texts.
func reconcileExpectingError(t *testing.T, r *Reconciler, texts ...string) {
	t.Helper()
	_, err := reconcileOnce(t, r)
	if err == nil {
		t.Fatalf("got no error from the reconcile, want one with %q", texts)
	}
	for _, text := range texts {
		expectContains(t, "error", err.Error(), text)
	}
	if errors.Is(err, reconcile.TerminalError(nil)) {
		t.Errorf("got terminal error %q, want one that is retried", err)
	}
}

func expectRequests(t testing.TB, s *server, want ...string) {
	t.Helper()
	if diff := cmp.Diff(want, s.requests); diff != "" {
		t.Errorf("requests (-want +got):\n%s", diff)
	}
}

func expectRequestCount(t *testing.T, s *server, request string, want int) {
	t.Helper()
	if got := s.count(request); got != want {
		t.Errorf("got %q %d times, want %d; all requests: %q", request, got, want, s.requests)
	}
}

func expectEvents(t *testing.T, events *fixture.Recorder, want ...string) {
	t.Helper()
	if diff := cmp.Diff(want, events.Events); diff != "" {
		t.Fatalf("Events (-want +got):\n%s\ntheir notes: %q", diff, events.Notes)
	}
}

// expectFalseCondition checks that a condition of the last applied status is False for the given reason, and returns its message.
func expectFalseCondition(t *testing.T, s *server, conditionType, wantReason string) string {
	t.Helper()
	got := fixture.Condition(t, s.status, conditionType)
	if got.Status != metav1.ConditionFalse || got.Reason != wantReason {
		t.Errorf("got %s=%s (%s), want False (%s); message: %s", conditionType, got.Status, got.Reason, wantReason, got.Message)
	}
	return got.Message
}

// expectScaleConflict checks that the only reported conflict is the one with scaledByKubectl.
func expectScaleConflict(t *testing.T, s *server) {
	t.Helper()
	want := []v1alpha1.FieldConflict{{
		Kind: "Deployment", Name: "web", Field: ".spec.replicas",
		Manager: "kubectl", Operation: byUpdate, Subresource: "scale", APIVersion: "apps/v1",
	}}
	if diff := cmp.Diff(want, s.status.Conflicts); diff != "" {
		t.Errorf("status.conflicts (-want +got):\n%s", diff)
	}
}

func expectContains(t *testing.T, what, got, want string) {
	t.Helper()
	if !strings.Contains(got, want) {
		t.Errorf("got %s %q, want %q in it", what, got, want)
	}
}

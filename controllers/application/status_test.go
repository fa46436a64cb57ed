package application

import (
	"errors"
	"net/http"
	"slices"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/test/support/fixture"
)

// If an Application is too large for etcd to store its status, an Event informs the user. No error is returned, so no
// alert about the operator fires.
func TestApplicationTooLargeForStatusCausesEvent(t *testing.T) {
	r, s, recorder := newReconciler(t)
	s.store(fixture.App())
	s.fails["apply status"] = fixture.StatusError(http.StatusInternalServerError, "", "etcdserver: request is too large")
	if next, err := reconcileOnce(t, r); err != nil || next == 0 {
		t.Errorf("got %v, %v: want a retry, and no error", next, err)
	}
	expectEvents(t, recorder, "Warning Invalid")
	expectContains(t, "note", recorder.Notes[0], "too large for its status to be stored")
}

// After managedFields were cleared, the operator first reclaims the status with one patch under an optimistic lock. It
// applies the status only after the resulting event.
func TestStatusIsReclaimedBeforeApplyIfManagedFieldsWereCleared(t *testing.T) {
	unexpected := errors.New("surprise")
	for _, c := range []struct {
		name     string
		response error
		returned error
	}{
		{"the patch is accepted", nil, nil},
		{"the Application is deleted", fixture.StatusError(404, metav1.StatusReasonNotFound, "gone"), nil},
		{"the Application changed after it was read", fixture.StaleVersion(), nil},
		{"the patch fails", unexpected, unexpected},
	} {
		t.Run(c.name, func(t *testing.T) {
			r, s, _ := newReconciler(t)
			app := fixture.App()
			app.Status.Phase = v1alpha1.PhaseRunning
			app.ManagedFields = []metav1.ManagedFieldsEntry{fixture.StatusHeldBy(managedfields.BeforeFirstApply, `{"f:status":{"f:phase":{}}}`)}
			s.store(app, fixture.Deployment(), fixture.Service())
			s.fails["patch Application"] = c.response
			if next, err := reconcileOnce(t, r); !errors.Is(err, c.returned) || (next == 0) != (err != nil) {
				t.Errorf("retry in %s, %v", next, err)
			}
			if !s.received("patch Application") || s.received("apply status") {
				t.Errorf("requests %v", s.requests)
			}
			patch := fixture.PatchOperations(t, s.patches["patch Application"])
			if string(patch["/metadata/resourceVersion"]) != `"100"` || len(patch) != 2 {
				t.Errorf("patch %s", s.patches["patch Application"])
			}
		})
	}
}

// The pod counts of a rollout are written at most every ten seconds, and the last counts are always written. Other changes
// are written at once.
func TestPodCountsAreCoalesced(t *testing.T) {
	r, s := appAtRest(t, false)
	// counts sets the pod counts of the Deployment, reconciles, and returns the delay until the next reconcile.
	counts := func(total, updated, available int32) time.Duration {
		t.Helper()
		live := s.cached["Deployment"].DeepCopyObject().(*appsv1.Deployment)
		live.Spec.Replicas = new(int32(9))
		fixture.Counts(total, updated, available)(live)
		s.store(live)
		next, err := reconcileOnce(t, r)
		if err != nil {
			t.Fatal(err)
		}
		return next
	}
	for _, updated := range []int32{9, 1} { // one rollout completes, and the next begins
		s.requests = nil
		counts(9, updated, 9)
		if want := []string{"apply status"}; !slices.Equal(s.requests, want) {
			t.Errorf("%d updated pods: got requests %q, want %q", updated, s.requests, want)
		}
		storeStatus(t, r, s)
	}
	s.requests = nil
	if next := counts(9, 2, 9); next != 10*time.Second || len(s.requests) > 0 {
		t.Errorf("requests %v, retry in %s", s.requests, next)
	}
	s.clock.SetTime(s.clock.Now().Add(6 * time.Second))
	if next := counts(9, 3, 9); next != 4*time.Second || len(s.requests) > 0 {
		t.Errorf("requests %v, retry in %s", s.requests, next)
	}
	s.clock.SetTime(s.clock.Now().Add(4 * time.Second))
	counts(9, 3, 9)
	expectRequests(t, s, "apply status")
	if got := s.status.DeploymentStatus.UpdatedReplicas; got != 3 {
		t.Errorf("the status has %d updated replicas", got)
	}
}

package application

import (
	"slices"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/fixture"
)

// testUser edits the spec of an Application, and checks the result of the reconcile.
type testUser struct {
	*testing.T
	r *Reconciler
	s *server
}

// edit changes the spec and reconciles the Application.
func (a testUser) edit(change func(*v1alpha1.ApplicationSpec)) {
	a.Helper()
	app := a.s.cached["Application"].(*v1alpha1.Application).DeepCopy()
	change(&app.Spec)
	app.Generation++
	a.s.store(app)
	a.reconcile()
}

func (a testUser) setPaused(paused bool) {
	a.Helper()
	a.edit(func(spec *v1alpha1.ApplicationSpec) { spec.Paused = paused })
}

// reconcile reconciles the Application once, and stores its new status. It returns the delay until the next reconcile.
func (a testUser) reconcile() time.Duration {
	a.Helper()
	a.s.requests = nil
	a.s.uncachedReads = nil
	next, err := reconcileOnce(a.T, a.r)
	if err != nil {
		a.Fatal(err)
	}
	storeStatus(a.T, a.r, a.s)
	return next
}

// expectSynced checks the condition Synced, and the requests that were sent for children.
func (a testUser) expectSynced(status metav1.ConditionStatus, reason string, requests ...string) {
	a.Helper()
	if got := fixture.Condition(a.T, a.s.status, v1alpha1.ConditionSynced); got.Status != status || got.Reason != reason {
		a.Errorf("Synced: %s, %s: %s; want %s, %s", got.Status, got.Reason, got.Message, status, reason)
	}
	a.expectWrites(requests...)
}

// expectWrites checks the requests that the last reconcile has sent for children.
func (a testUser) expectWrites(requests ...string) {
	a.Helper()
	if got := slices.DeleteFunc(slices.Clone(a.s.requests), func(r string) bool { return r == "apply status" }); !slices.Equal(got, requests) {
		a.Errorf("requests %v, want %v", got, requests)
	}
}

// userAtRest returns the user of an Application whose children match its spec.
func userAtRest(t *testing.T) testUser {
	t.Helper()
	r, s := appAtRest(t, false)
	return testUser{t, r, s}
}

// spec returns the cached spec, for an edit without a reconcile.
func (a testUser) spec() *v1alpha1.ApplicationSpec {
	return &a.s.cached["Application"].(*v1alpha1.Application).Spec
}

// wait advances the clock.
func (a testUser) wait(d time.Duration) { a.s.clock.SetTime(a.s.clock.Now().Add(d)) }

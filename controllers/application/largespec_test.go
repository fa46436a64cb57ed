package application

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/controllers/internal/oversized"
	"mycompany.io/application-operator/test/support/fixture"
)

var largeArgs = []string{strings.Repeat("x", 64<<10)}

// lockLargeObjects simulates the running reconcile of another Application with a large spec.
func lockLargeObjects(r *Reconciler) (end func()) {
	other := client.ObjectKey{Name: "other"}
	_ = r.LargeObjects.TryLock(other) // no other reconcile holds the lock
	return func() { r.LargeObjects.Unlock(other) }
}

func TestLargeSpecWaitsWhileAnotherLargeSpecIsReconciled(t *testing.T) {
	r, s, _ := newReconciler(t)
	app := fixture.App()
	app.Spec.Args = largeArgs
	s.store(app)
	end := lockLargeObjects(r)
	if next, err := reconcileOnce(t, r); err != nil || next == 0 {
		t.Errorf("retry in %s, %v", next, err)
	}
	expectRequests(t, s)
	end()
	if err := reconcileWeb(t, r); err != nil || len(s.requests) == 0 {
		t.Errorf("returned %v, after %v", err, s.requests)
	}
}

// A deletion neither waits for another Application nor builds the desired state.
func TestDeletionWithLargeSpecDoesNotWaitForOtherApplications(t *testing.T) {
	r, s, events := newReconciler(t)
	app := orphaningApp()
	app.Spec.Args = largeArgs
	app.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionSynced, Status: metav1.ConditionTrue}}
	app.DeletionTimestamp = &metav1.Time{Time: fixture.Start}
	s.store(app, fixture.Deployment())
	r.Intents.Types = nil // building the desired state would panic
	defer lockLargeObjects(r)()
	if err := reconcileWeb(t, r); err != nil {
		t.Fatal(err)
	}
	expectRequestCount(t, s, "patch Deployment", 1)
	expectRequestCount(t, s, "patch Application", 1)
	expectEvents(t, events, "Warning ChildrenLost")
}

func TestFailedReadOfAnOversizedApplicationDoesNotReuseAnEarlierTimer(t *testing.T) {
	for name, elapsed := range map[string]time.Duration{"the timer is far off": 0, "the timer has expired": time.Hour} {
		t.Run(name, func(t *testing.T) {
			user := userAtRest(t)
			user.spec().Image = "web:2"
			user.s.fails["apply Deployment"] = fixture.OverQuota()
			for range 8 {
				user.wait(user.r.Backoff.Max)
				user.reconcile()
			}

			user.wait(elapsed)
			user.r.APIReader = user.r.Children.APIReader
			user.s.cached["Application"] = oversized.Stub(user.s.cached["Application"])
			user.s.fails["stored Application"] = fixture.DeniedByRBAC()
			_, err := reconcileOnce(t, user.r)
			delay := user.r.RateLimiter().When(ctrl.Request{NamespacedName: fixture.WebKey})
			if err == nil || delay != user.r.Backoff.Min {
				t.Errorf("retry in %s after the error %v, want %s", delay, err, user.r.Backoff.Min)
			}
		})
	}
}

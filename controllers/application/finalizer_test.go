package application

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/record"
	"mycompany.io/application-operator/test/support/fixture"
)

const finalizerField = `{"f:metadata":{"f:finalizers":{"v:\"application.mycompany.io/orphan\"":{}}}}`

// orphaningApp returns an Application with deletionPolicy Orphan and the operator's finalizer.
func orphaningApp() *v1alpha1.Application {
	app := fixture.App()
	app.Spec.DeletionPolicy = v1alpha1.DeletionOrphan
	app.Finalizers = []string{v1alpha1.Finalizer}
	app.ManagedFields = []metav1.ManagedFieldsEntry{fixture.OwnedFields(v1alpha1.FieldManagerFinalizer, byApply, finalizerField)}
	return app
}

// The finalizer is applied if and only if the list, or the operator's entry in managedFields, differs from the desired state.
func TestFinalizerIsAppliedOnlyWhenItDiffers(t *testing.T) {
	old := fixture.OwnedFields(v1alpha1.FieldManagerFinalizer, byApply, finalizerField)
	old.APIVersion = "application.mycompany.io/v1alpha0"
	for _, c := range []struct {
		name   string
		change func(*v1alpha1.Application)
		want   bool
	}{
		{"the finalizer is present and owned", func(*v1alpha1.Application) {}, false},
		{"the finalizer is missing", func(app *v1alpha1.Application) { app.Finalizers, app.ManagedFields = nil, nil }, true},
		{"only another manager owns the finalizer", func(app *v1alpha1.Application) { app.ManagedFields[0].Manager = "backup" }, true},
		{"the finalizer is owned but missing", func(app *v1alpha1.Application) { app.Finalizers = nil }, true},
		{"the finalizer was applied with another API version", func(app *v1alpha1.Application) { app.ManagedFields[0] = old }, true},
		{"the policy is no longer Orphan", func(app *v1alpha1.Application) { app.Spec.DeletionPolicy = "" }, true},
		{"the policy is Delete and the finalizer is absent", func(app *v1alpha1.Application) {
			app.Spec.DeletionPolicy, app.Finalizers, app.ManagedFields = v1alpha1.DeletionDelete, nil, nil
		}, false},
		{"the policy is Delete and another manager owns the finalizer", func(app *v1alpha1.Application) {
			app.Spec.DeletionPolicy, app.ManagedFields[0].Manager = "", "backup"
		}, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			r, s, _ := newReconciler(t)
			app := orphaningApp()
			c.change(app)
			if err := r.syncFinalizer(t.Context(), app, memoryFor(r, app)); err != nil {
				t.Fatal(err)
			}
			if got := s.received("apply Application"); got != c.want {
				t.Errorf("requests %v", s.requests)
			}
		})
	}
}

// A leftover finalizer would block the deletion of the Application once the operator is uninstalled.
func TestPatchedFinalizerIsDropped(t *testing.T) {
	for manager, want := range map[string]bool{v1alpha1.FieldManagerFinalizer: true, "before-first-apply": true, "backup": false} {
		r, s, _ := newReconciler(t)
		app := orphaningApp()
		app.Spec.DeletionPolicy = v1alpha1.DeletionDelete
		app.ManagedFields[0].Manager, app.ManagedFields[0].Operation = manager, metav1.ManagedFieldsOperationUpdate
		if err := r.syncFinalizer(t.Context(), app, memoryFor(r, app)); err != nil {
			t.Fatal(err)
		}
		if got := s.received("patch Application"); got != want {
			t.Errorf("%s: requests %v", manager, s.requests)
		}
	}
}

// The finalizer is applied before the children, and the status is applied to the resourceVersion that results.
func TestFinalizerIsAppliedFirst(t *testing.T) {
	r, s, _ := newReconciler(t)
	app := orphaningApp()
	app.Finalizers, app.ManagedFields = nil, nil
	s.store(app)
	if err := reconcileWeb(t, r); err != nil {
		t.Fatal(err)
	}
	expectRequests(t, s, "apply Application", "apply Deployment", "apply Service", "apply status")
	if s.uids["apply Application"] != fixture.AppUID {
		t.Errorf("the finalizer was applied to uid %q: it could reach a later Application with the same name", s.uids["apply Application"])
	}
	if got := s.versions["apply status"]; got != "1001" {
		t.Errorf("the status was applied at version %q, want that of the finalizer", got)
	}
}

// A conflict on the finalizer needs no retry: the user has to resolve it, and that causes an event.
func TestFinalizerConflictIsReportedWithoutRetry(t *testing.T) {
	r, s, _ := newReconciler(t)
	app := orphaningApp()
	app.Finalizers = nil
	app.ManagedFields = []metav1.ManagedFieldsEntry{fixture.OwnedFields("helm", byApply, `{"f:metadata":{"f:finalizers":{}}}`)}
	s.store(app)
	if err := reconcileWeb(t, r); err != nil {
		t.Fatal(err)
	}
	if synced := fixture.Condition(t, s.status, "Synced"); synced.Reason != v1alpha1.ReasonFieldConflict {
		t.Errorf("Synced: %+v", synced)
	}

	released := app.DeepCopy()
	released.ManagedFields = nil
	s.store(released)
	if err := reconcileWeb(t, r); err != nil {
		t.Fatal(err)
	}
	s.store(released.DeepCopy())
	s.fails["apply status"] = fixture.StaleVersion()
	if next, err := reconcileOnce(t, r); next == 0 || next > r.Pacer.Min || err != nil {
		t.Errorf("after a success and a lost race: retry in %s, %v", next, err)
	}
}

// A 404 or 409 that persists comes from a proxy or a webhook, not from a stale cache, so it is returned as an error.
func TestPersistentLostRaceBecomesError(t *testing.T) {
	for _, c := range []struct {
		request  string
		response error
		quiet    int // the number of attempts before the error is returned
	}{
		{"apply status", fixture.StatusError(404, metav1.StatusReasonNotFound, "no such page"), 2},
		{"apply status", fixture.StaleVersion(), 2},
		{"apply status", deniedAs(409), 0},
		{"apply Application", fixture.StatusError(404, metav1.StatusReasonNotFound, "no such page"), 2},
	} {
		r, s, _ := newReconciler(t)
		app := orphaningApp()
		app.Finalizers, app.ManagedFields = nil, nil
		if c.request == "apply status" {
			app = fixture.App() // an apply of the finalizer would give it a new resourceVersion each time
		}
		s.store(app)
		s.fails[c.request] = c.response
		for n := range 5 {
			for range 3 { // events do not count as further failures
				if next, err := reconcileOnce(t, r); (err == nil) != (n < c.quiet) || err == nil && next == 0 ||
					err != nil && !strings.Contains(err.Error(), c.response.Error()) {
					t.Errorf("%s, %v: attempt %d: retry in %s, %v", c.request, c.response, n, next, err)
				}
			}
			s.clock.SetTime(s.clock.Now().Add(r.Pacer.Max))
		}
		if c.request != "apply status" && !strings.Contains(s.status.Message, "the API server responded with 404") {
			t.Errorf("%s: message %q", c.request, s.status.Message)
		}
	}
}

// However often the finalizer was rejected, the children are applied as soon as it is accepted.
func TestRejectedFinalizerDoesNotUseBudgetOfChildren(t *testing.T) {
	r, s, _ := newReconciler(t)
	app := orphaningApp()
	app.Finalizers, app.ManagedFields = nil, nil
	s.store(app)
	s.fails["apply Application"] = deniedAs(403)
	for range 2 * r.WriteBudget.Burst {
		if _, err := reconcileOnce(t, r); err != nil {
			t.Fatal(err)
		}
	}
	if got := s.count("apply Application"); got != r.WriteBudget.Burst {
		t.Errorf("applied the finalizer %d times", got)
	}
	clear(s.fails)
	s.clock.SetTime(s.clock.Now().Add(r.WriteBudget.Interval))
	s.requests = nil
	if err := reconcileWeb(t, r); err != nil {
		t.Fatal(err)
	}
	expectRequests(t, s, "apply Application", "apply Deployment", "apply Service", "apply status")
}

// deniedAs returns a webhook's denial with the given status code.
func deniedAs(code int32) error {
	return fixture.StatusError(code, metav1.StatusReasonConflict, `admission webhook "freeze.example.com" denied the request: no`)
}

// No child is applied after the apply of the finalizer shows that the Application was deleted or replaced.
func TestNoChildIsAppliedIfFinalizerFindsApplicationGone(t *testing.T) {
	for name, response := range map[string]error{"gone": fixture.StatusError(404, metav1.StatusReasonNotFound, "gone"),
		"replaced": fixture.UIDMismatch()} {
		r, s, _ := newReconciler(t)
		app := orphaningApp()
		app.Finalizers, app.ManagedFields = nil, nil
		s.store(app)
		s.fails["apply Application"] = response
		if next, err := reconcileOnce(t, r); next == 0 || err != nil {
			t.Errorf("%s: retry in %s, %v", name, next, err)
		}
		expectRequests(t, s, "apply Application")
	}
}

func TestFinalizerIsRemovedByAPatchWithPreconditions(t *testing.T) {
	unexpected := errors.New("surprise")
	for _, c := range []struct{ response, want error }{
		{nil, nil}, {unexpected, unexpected},
	} {
		r, s, _ := newReconciler(t)
		s.fails["patch Application"] = c.response
		app := orphaningApp()
		app.Finalizers = []string{"example.com/backup", v1alpha1.Finalizer}
		if err := r.patchFinalizers(t.Context(), app, memoryFor(r, app), record.DropFinalizer); !errors.Is(err, c.want) {
			t.Errorf("response %v: returned %v", c.response, err)
		}
		want := `[{"op":"test","path":"/metadata/finalizers/1","value":"application.mycompany.io/orphan"},` +
			`{"op":"remove","path":"/metadata/finalizers/1"},{"op":"replace","path":"/metadata/resourceVersion","value":"100"}]`
		if diff := cmp.Diff(want, s.patches["patch Application"]); diff != "" {
			t.Errorf("patch (-want +got):\n%s", diff)
		}
	}
}

// Without the operator's finalizer, the deletion only reports the remaining finalizers. It still orphans the children
// if the policy became Orphan during the deletion.
func TestDeletionWithoutOwnFinalizerReportsRemainingFinalizers(t *testing.T) {
	for _, c := range []struct {
		policy   v1alpha1.DeletionPolicy
		released bool
		requests []string
	}{
		{v1alpha1.DeletionDelete, false, []string{"apply status"}},
		{v1alpha1.DeletionOrphan, false, []string{"patch Deployment", "patch Service", "apply status"}},
		{v1alpha1.DeletionOrphan, true, []string{"apply status"}},
	} {
		r, s, _ := newReconciler(t)
		app, deployment, service := orphaningApp(), fixture.Deployment(), fixture.Service()
		app.Finalizers, app.DeletionTimestamp = []string{"example.com/backup"}, &metav1.Time{Time: fixture.Start}
		app.Spec.DeletionPolicy = c.policy
		if c.released {
			deployment.OwnerReferences, service.OwnerReferences = nil, nil
		}
		s.store(app, deployment, service)
		if err := reconcileWeb(t, r); err != nil {
			t.Fatal(err)
		}
		expectRequests(t, s, c.requests...)
		ready := fixture.Condition(t, s.status, v1alpha1.ConditionReady)
		if ready.Status != metav1.ConditionFalse || ready.Reason != v1alpha1.ReasonTerminating ||
			!strings.Contains(ready.Message, "example.com/backup") {
			t.Errorf("%s: Ready: %+v", c.policy, ready)
		}
	}
}

func TestBlockedDeletionNamesTheObject(t *testing.T) {
	for request, want := range map[string]string{
		"patch Service":     "orphan Service web. Writing Service web is forbidden by admission webhook",
		"patch Application": "remove its finalizer. Writing Application web is forbidden by admission webhook",
	} {
		r, s, _ := newReconciler(t)
		app := orphaningApp()
		app.DeletionTimestamp = &metav1.Time{Time: fixture.Start}
		s.store(app, fixture.Deployment(), fixture.Service())
		s.fails[request] = fixture.StatusError(403, "", `admission webhook "freeze.example.com" denied the request: no`)
		if next, err := reconcileOnce(t, r); next == 0 || err != nil {
			t.Errorf("%s: retry in %s, %v", request, next, err)
		}
		if want := "Application web is being deleted, and waits for the operator to " + want; !strings.HasPrefix(s.status.Message, want) {
			t.Errorf("message %q, want %q", s.status.Message, want)
		}
	}
}

func TestFinalizerRemovalIsRetriedAfterNotFound(t *testing.T) {
	r, s, _ := newReconciler(t)
	app := orphaningApp()
	app.DeletionTimestamp = &metav1.Time{Time: fixture.Start}
	s.store(app, fixture.Deployment(), fixture.Service())
	s.fails["patch Application"] = fixture.StatusError(404, metav1.StatusReasonNotFound, "gone")
	if next, err := reconcileOnce(t, r); next == 0 || err != nil {
		t.Errorf("retry in %s, %v: want a retry, because the 404 may come from a proxy", next, err)
	}
	expectRequests(t, s, "patch Deployment", "patch Service", "patch Application")
}

// A failure of the finalizer is reported in Ready and Synced, and the conditions about the children keep their last value.
func TestFinalizerFailureIsReported(t *testing.T) {
	earlier := metav1.NewTime(fixture.Start.Add(-time.Hour).Truncate(time.Second))
	app := orphaningApp()
	app.Finalizers, app.ManagedFields = nil, nil
	app.Status.Conditions = []metav1.Condition{
		{Type: v1alpha1.ConditionAvailable, Status: metav1.ConditionTrue, Reason: "MinimumReplicasAvailable", LastTransitionTime: earlier},
		{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonProgressing, LastTransitionTime: earlier},
	}
	for _, c := range []struct {
		name     string
		response error
		status   error
		reported bool
		returned []error
		hasEvent bool
	}{
		{"RBAC denies the finalizer", fixture.DeniedByRBAC(), nil, true, nil, true},
		{"a webhook denies the finalizer with a 409", deniedAs(409), nil, true, nil, true},
		{"the finalizer is denied, and the status loses a race", fixture.DeniedByRBAC(), fixture.UIDMismatch(), true, nil, false},
		{"the finalizer and the status are both denied", fixture.DeniedByRBAC(), fixture.OverQuota(), true, []error{fixture.DeniedByRBAC(), fixture.OverQuota()}, false},
		{"the API server is unavailable", fixture.StatusError(503, "ServiceUnavailable", "later"), nil, false, []error{fixture.StatusError(503, "ServiceUnavailable", "later")}, false},
		{"managedFields name a dropped API version", fixture.StatusError(500, "", "request to convert CR to an invalid group/version: g/v1alpha0"), nil, false, []error{errors.New("it no longer has a version that managedFields refer to")}, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			r, s, events := newReconciler(t)
			s.store(app.DeepCopy())
			s.fails["apply Application"], s.fails["apply status"] = c.response, c.status
			next, err := reconcileOnce(t, r)
			for _, want := range c.returned {
				if err == nil || !strings.Contains(err.Error(), want.Error()) {
					t.Errorf("returned %v, want %v", err, want)
				}
			}
			if c.returned == nil && (err != nil || next == 0) {
				t.Errorf("returned %v, retry in %s: a failure that the status reports needs a retry and no error", err, next)
			}
			if s.received("apply status") != c.reported || s.received("apply Deployment") {
				t.Errorf("requests %v", s.requests)
			}
			if (len(events.Events) == 1) != c.hasEvent {
				t.Errorf("Events %v", events.Events)
			}
			if !c.reported {
				return
			}
			if s.status.Phase != v1alpha1.PhaseFailed || s.status.ObservedGeneration != app.Generation ||
				!strings.HasPrefix(s.status.Message, "The Application cannot be reconciled. ") {
				t.Errorf("phase %s of generation %d: %s", s.status.Phase, s.status.ObservedGeneration, s.status.Message)
			}
			for conditionType, want := range map[string]metav1.ConditionStatus{
				v1alpha1.ConditionReady: metav1.ConditionFalse, v1alpha1.ConditionSynced: metav1.ConditionFalse, v1alpha1.ConditionAvailable: metav1.ConditionTrue,
			} {
				got := fixture.Condition(t, s.status, conditionType)
				isNew := conditionType == v1alpha1.ConditionSynced
				if got.Status != want || got.LastTransitionTime.Equal(&earlier) == isNew {
					t.Errorf("condition %+v, want %s", got, want)
				}
			}
		})
	}
}

// If there are children to protect, the finalizer is patched into an empty list that another manager owns.
func TestConflictingFinalizerIsPatchedIfChildrenExist(t *testing.T) {
	for _, hasChildren := range []bool{false, true} {
		r, s, _ := newReconciler(t)
		app := orphaningApp()
		app.Finalizers = nil
		app.ManagedFields = []metav1.ManagedFieldsEntry{fixture.OwnedFields("helm", byApply, `{"f:metadata":{"f:finalizers":{}}}`)}
		if hasChildren {
			s.store(fixture.Deployment())
		}
		if err := r.syncFinalizer(t.Context(), app, memoryFor(r, app)); s.received("patch Application") != hasChildren {
			t.Errorf("with children: %t: requests %v, %v", hasChildren, s.requests, err)
		}
	}
}

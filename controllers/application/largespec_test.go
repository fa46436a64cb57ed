package application

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/controllers/internal/child"
	"mycompany.io/application-operator/controllers/internal/pace"
	"mycompany.io/application-operator/test/fixture"
)

// slowTypes take a second for each child whose intent is worked out.
type slowTypes struct {
	apimanagedfields.TypeConverter
	clock *clocktesting.FakePassiveClock
	took  time.Duration
}

func (s *slowTypes) ObjectToTyped(object runtime.Object, options ...typed.ValidationOptions) (*typed.TypedValue, error) {
	s.took += time.Second
	s.clock.SetTime(s.clock.Now().Add(time.Second))
	return s.TypeConverter.ObjectToTyped(object, options...)
}

// largeApp returns an Application with a large spec and without a Service, and makes it slow to work out what that wants.
func largeApp(r *Reconciler, s *server) (*v1alpha1.Application, *slowTypes) {
	app, types := fixture.App(), &slowTypes{TypeConverter: r.Children.Types, clock: s.clock}
	app.Spec.Expose, app.Spec.Args = "", []string{strings.Repeat("x", 64<<10)}
	r.Intents = child.NewIntents(types, s.clock)
	return app, types
}

// turnAway has another namespace find the lock taken.
func turnAway(t *testing.T, r *Reconciler, app *v1alpha1.Application) {
	t.Helper()
	app = app.DeepCopy()
	app.Namespace = "waiting"
	_, done, err := r.Intents.For(app)
	if err != nil {
		t.Fatal(err)
	}
	defer done()
	if _, _, err := r.Intents.For(app); err == nil {
		t.Fatal("two have the lock")
	}
}

// drawn is the longest time that an Application waits once its namespace has its turn.
const drawn = 512 * time.Millisecond

// TestLargeSpecEditedTwice: after an edit, the progress of the children is told at once. The next edit waits for some time, as do others
// of the namespace, if another namespace wants its turn, which has no need to wait.
func TestLargeSpecEditedTwice(t *testing.T) {
	r, s, _ := newReconciler(t)
	app, types := largeApp(r, s)
	turnAway(t, r, app)
	atRest(t, r, s, app)

	s.clock.SetTime(s.clock.Now().Add(time.Second))
	s.cached["Deployment"].(*appsv1.Deployment).Status.Replicas = 1
	if err := reconcileWeb(t, r); err != nil {
		t.Fatal(err)
	}
	expectRequests(t, s, "apply status")

	app.Spec.Image = "other"
	turnAway(t, r, app)
	next, err := reconcileOnce(t, r)
	rest := 4*types.took - time.Second
	if err != nil || next < rest || next > rest+drawn || s.asked("apply Deployment") {
		t.Errorf("next look in %s, %v, after %s of work; requests %v", next, err, types.took, s.requests)
	}
	for namespace, waits := range map[string]bool{app.Namespace: true, "other": false} {
		other, throttled := app.DeepCopy(), (*pace.ThrottledError)(nil)
		other.Namespace, other.Name = namespace, "other"
		wanted, done, err := r.Intents.For(other)
		if err != nil {
			t.Fatal(err)
		}
		err = r.Children.AwaitTurn(t.Context(), other, wanted, func(*desired.Kind) *child.Memory { return &child.Memory{} })
		if errors.As(err, &throttled) != waits || waits && throttled.Wait < rest {
			t.Errorf("namespace %s: %v", namespace, err)
		}
		done()
	}
	s.clock.SetTime(s.clock.Now().Add(next))
	if _, err := reconcileOnce(t, r); err != nil || !s.asked("apply Deployment") {
		t.Errorf("%v; requests %v", err, s.requests)
	}
}

// TestLargeSpecsAlone: as long as no other namespace wants the lock, none rests.
func TestLargeSpecsAlone(t *testing.T) {
	r, s, _ := newReconciler(t)
	app, _ := largeApp(r, s)
	atRest(t, r, s, app)
	for _, image := range []string{"1", "2", "3"} {
		app.Spec.Image = image
		s.requests = nil
		if next, err := reconcileOnce(t, r); err != nil || !s.asked("apply Deployment") {
			t.Errorf("%v; next look in %s; requests %v", err, next, s.requests)
		}
	}

	// What it did alone is not held against it.
	turnAway(t, r, app)
	for _, image := range []string{"4", "5"} {
		app.Spec.Image = image
		s.requests = nil
		if next, err := reconcileOnce(t, r); err != nil || !s.asked("apply Deployment") {
			t.Errorf("%v; next look in %s; requests %v", err, next, s.requests)
		}
		s.clock.SetTime(s.clock.Now().Add(3 * time.Second)) // the other has had its turn, or has gone
	}
}

// TestLargeSpecThatNeverSettles: however many events there are, a namespace has a fifth of the time for large specs if others want it.
func TestLargeSpecThatNeverSettles(t *testing.T) {
	r, s, _ := newReconciler(t)
	app, types := largeApp(r, s)
	atRest(t, r, s, app)
	app.Spec.Replicas = new(int32(3))
	live := s.cached["Deployment"].(*appsv1.Deployment)
	live.Spec.Replicas = new(int32(5))
	live.ManagedFields = append(live.ManagedFields, metav1.ManagedFieldsEntry{
		Manager: "kubectl", Operation: byUpdate, APIVersion: "apps/v1", FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:replicas":{}}}`),
	})
	types.took = 0
	begun := s.clock.Now()
	for s.clock.Since(begun) < 2*time.Minute {
		turnAway(t, r, app)
		if _, err := reconcileOnce(t, r); err != nil {
			t.Fatal(err)
		}
		s.clock.SetTime(s.clock.Now().Add(50 * time.Millisecond))
	}
	if share := types.took.Seconds() / s.clock.Since(begun).Seconds(); share > 0.2 || share < 0.17 {
		t.Errorf("took %.3f of the time", share)
	}
	if len(s.status.Conflicts) != 1 {
		t.Errorf("told %+v", s.status)
	}
}

// TestLargeSpecsTakeTurns: an Application that asks all the time does not keep another of its namespace, which asks when it is told to, from
// having its turn.
func TestLargeSpecsTakeTurns(t *testing.T) {
	r, s, _ := newReconciler(t)
	app, _ := largeApp(r, s)
	worked := map[string]int{}
	ask := func(name string) time.Duration {
		one, throttled := app.DeepCopy(), (*pace.ThrottledError)(nil)
		one.Name = name
		want, done, err := r.Intents.For(one)
		if err != nil {
			t.Fatal(err)
		}
		defer done()
		mem := remembered(r, one)
		if errors.As(r.Children.AwaitTurn(t.Context(), one, want, mem.child), &throttled) {
			return throttled.Wait
		}
		worked[name]++
		_, _ = r.Children.Sync(t.Context(), one, mem.child(desired.DeploymentKind), desired.DeploymentKind, want, nil)
		return 0
	}
	for next := s.clock.Now(); worked["busy"]+worked["patient"] < 40; s.clock.SetTime(s.clock.Now().Add(100 * time.Millisecond)) {
		turnAway(t, r, app)
		ask("busy")
		if now := s.clock.Now(); !now.Before(next) {
			next = now.Add(ask("patient"))
		}
	}
	if worked["patient"] < 10 {
		t.Errorf("turns: %v", worked)
	}
}

// TestDeletionWithLargeSpec: a deletion waits for no other Application, and no fault that the spec brings to light is in its way.
func TestDeletionWithLargeSpec(t *testing.T) {
	r, s, events := newReconciler(t)
	app, other := orphaning(), fixture.App()
	app.Spec.Args = []string{strings.Repeat("x", 64<<10)}
	app.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionSynced, Status: metav1.ConditionTrue}}
	app.DeletionTimestamp = &metav1.Time{Time: fixture.Start}
	s.has(app, fixture.Deployment())
	r.Intents = child.NewIntents(nil, s.clock) // to work out what is wanted would panic
	other.Name, other.Spec.Args = "other", app.Spec.Args
	if _, _, err := r.Intents.For(other); err != nil {
		t.Fatal(err)
	}
	if err := reconcileWeb(t, r); err != nil {
		t.Fatal(err)
	}
	if !slices.Equal(events.Events, []string{"Warning ChildrenLost"}) || !s.asked("patch Deployment") || !s.asked("patch Application") {
		t.Errorf("requests %v, Events %v", s.requests, events.Notes)
	}
}

package application

import (
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/fixture"
)

// These tests cover errors, and which requests are sent. Ownership is tested in the suites, on a real API server.

func expectRequests(t testing.TB, s *server, want ...string) {
	t.Helper()
	if diff := cmp.Diff(want, s.requests); diff != "" {
		t.Errorf("requests (-want +got):\n%s", diff)
	}
}

func TestReconcileCreatesChildrenAndAppliesStatus(t *testing.T) {
	r, s, events := newReconciler(t)
	if err := reconcileWeb(t, r); err != nil {
		t.Fatal(err)
	}
	expectRequests(t, s, "apply Deployment", "apply Service", "apply status")
	if len(events.Events) > 0 {
		t.Errorf("Events %v, want none before the rollout", events.Events)
	}
}

// Each case makes a request fail, and checks which requests are still sent. Every failure is retried: a failure of the
// operator itself through a returned error, and all others through RequeueAfter.
func TestReconcileRetriesEveryFailedRequest(t *testing.T) {
	unexpected := errors.New("surprise")
	all := []string{"apply Deployment", "apply Service", "apply status"}
	children := all[:2]
	for _, c := range []struct {
		name     string
		fails    map[string]error
		requests []string
		returned error  // nil if a retry is scheduled without an error
		synced   string // reason of Synced, if a status is applied
		events   []string
	}{
		{"reading the Application from the cache fails", map[string]error{"cached Application": unexpected}, nil, unexpected, "", nil},
		{"reading the Deployment from the cache fails", map[string]error{"cached Deployment": unexpected}, []string{"apply Service"}, nil, "", nil},
		{"reading the cache of foreign objects fails", map[string]error{"foreign Deployment": unexpected}, []string{"apply Service"}, nil, "", nil},
		{"reading the Application from the API server fails", map[string]error{"stored Application": unexpected}, nil, nil, "", nil},
		{"Deployment: 404", map[string]error{"apply Deployment": apierrors.NewNotFound(fixture.Namespaces, "shop")}, children, nil, "", nil},
		{"Deployment: 503", map[string]error{"apply Deployment": fixture.StatusError(503, "ServiceUnavailable", "later")}, children, nil, "", nil},
		{"Deployment: stale resourceVersion", map[string]error{"apply Deployment": fixture.StaleVersion()}, children, nil, "", nil},
		{"Deployment: a conflict that the cache does not show yet", map[string]error{"apply Deployment": fixture.FieldConflict()}, children, nil, "", nil},
		{"Service: UID mismatch", map[string]error{"apply Service": fixture.UIDMismatch()}, children, nil, "", nil},
		{"Deployment: schema violation", map[string]error{"apply Deployment": fixture.SchemaMismatch()}, all, nil, v1alpha1.ReasonInvalid, []string{"Warning Invalid"}},
		{"both children are invalid", map[string]error{"apply Deployment": fixture.Invalid(), "apply Service": fixture.SchemaMismatch()}, all, nil, v1alpha1.ReasonInvalid, []string{"Warning Invalid"}},
		{"one child is invalid, and the other forbidden", map[string]error{"apply Deployment": fixture.Invalid(), "apply Service": fixture.OverQuota()}, all, nil, v1alpha1.ReasonForbidden, []string{"Warning Forbidden"}},
		{"one child is invalid, and the other loses a race", map[string]error{"apply Deployment": fixture.StaleVersion(), "apply Service": fixture.Invalid()}, children, nil, "", nil},
		{"Service: a webhook fails", map[string]error{"apply Service": fixture.WebhookFailed(1)}, all, nil, v1alpha1.ReasonApplyFailed, []string{"Warning ApplyFailed"}},
		{"namespace terminating", map[string]error{"apply Deployment": fixture.NamespaceTerminating(), "apply Service": fixture.NamespaceTerminating()}, all, nil, v1alpha1.ReasonTerminating, nil},
		{"status: 500", map[string]error{"apply status": fixture.StatusError(500, "InternalError", "boom")}, all, fixture.StatusError(500, "InternalError", "boom"), v1alpha1.ReasonSynced, nil},
		{"status: 422", map[string]error{"apply status": fixture.Invalid()}, all, fixture.Invalid(), v1alpha1.ReasonSynced, nil},
		{"status: 404", map[string]error{"apply status": apierrors.NewNotFound(fixture.Deployments, "web")}, all, nil, v1alpha1.ReasonSynced, nil},
		{"status: the Application has changed", map[string]error{"apply status": fixture.UIDMismatch()}, all, nil, v1alpha1.ReasonSynced, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			r, s, events := newReconciler(t)
			maps.Copy(s.fails, c.fails)
			if c.fails["stored Application"] != nil {
				wasReported(s) // a new Application is not read from the API server
			}
			next, err := reconcileOnce(t, r)
			switch {
			case c.returned == nil && (err != nil || next == 0):
				t.Errorf("returned %v, retry in %s", err, next)
			case c.returned != nil && (err == nil || !strings.Contains(err.Error(), c.returned.Error())):
				t.Errorf("returned %v, want %v", err, c.returned)
			case errors.Is(err, reconcile.TerminalError(nil)):
				t.Errorf("%v is not retried", err)
			}
			expectRequests(t, s, c.requests...)
			if c.synced != "" {
				if got := fixture.Condition(t, s.status, "Synced").Reason; got != c.synced {
					t.Errorf("Synced says %s, want %s", got, c.synced)
				}
			}
			if diff := cmp.Diff(c.events, events.Events); diff != "" {
				t.Errorf("Events (-want +got):\n%s", diff)
			}
		})
	}
}

// An event that does not affect a rejected write does not trigger its retry early.
func TestUnrelatedWatchEventDoesNotRetryRejectedWriteEarly(t *testing.T) {
	r, s, _ := newReconciler(t)
	s.cached["Application"].(*v1alpha1.Application).Spec.Expose = ""
	s.fails["apply Deployment"] = fixture.Invalid()
	next, err := reconcileOnce(t, r)
	s.cached["Application"].SetResourceVersion("5000") // the event for the status write
	if err != nil {
		t.Fatal(err)
	}
	s.requests = nil
	s.fails["stored Application"] = errors.New("unexpected read of the Application during the back-off")
	for range 3 {
		if again, err := reconcileOnce(t, r); err != nil || again != next {
			t.Errorf("retry in %s, then in %s; %v", next, again, err)
		}
	}
	if s.received("apply Deployment") {
		t.Errorf("requests %v", s.requests)
	}
	delete(s.fails, "stored Application")
	s.clock.SetTime(fixture.Start.Add(next))
	if later, err := reconcileOnce(t, r); err != nil || later <= next || !s.received("apply Deployment") {
		t.Errorf("requests %v, retry in %s; %v", s.requests, later, err)
	}
}

// A conflict that the cache does not show yet is reported once the cache has caught up, and no longer once the other
// manager gives up the field.
func TestNewConflictIsReportedOnceCached(t *testing.T) {
	r, s, _ := newReconciler(t)
	s.cached["Application"].(*v1alpha1.Application).Spec.Replicas = new(int32(3))
	s.fails["apply Deployment"] = fixture.FieldConflict()
	released := appliedDeployment()
	s.store(released)
	if next, err := reconcileOnce(t, r); err != nil || next == 0 || s.received("apply status") {
		t.Fatalf("requests %v, retry in %s, %v", s.requests, next, err)
	}
	scaled := released.DeepCopy()
	scaled.ResourceVersion, scaled.Spec.Replicas = "201", new(int32(5))
	scaled.ManagedFields = append(scaled.ManagedFields, metav1.ManagedFieldsEntry{
		Manager: "kubectl", Operation: byUpdate, Subresource: "scale", APIVersion: "apps/v1",
		FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:replicas":{}}}`),
	})
	s.store(scaled)
	if err := reconcileWeb(t, r); err != nil {
		t.Fatal(err)
	}
	want := []v1alpha1.FieldConflict{{
		Kind: "Deployment", Name: "web", Field: ".spec.replicas", Manager: "kubectl", Operation: byUpdate, Subresource: "scale", APIVersion: "apps/v1",
	}}
	if diff := cmp.Diff(want, s.status.Conflicts); diff != "" {
		t.Errorf("status.conflicts (-want +got):\n%s", diff)
	}
	delete(s.fails, "apply Deployment")
	released = released.DeepCopy()
	released.ResourceVersion, s.requests = "202", nil
	s.store(released)
	if err := reconcileWeb(t, r); err != nil || !s.received("apply Deployment") || len(s.status.Conflicts) > 0 {
		t.Errorf("requests %v, conflicts %v, %v", s.requests, s.status.Conflicts, err)
	}
}

// Another client creates the child just before the operator does, and deletes it later. The earlier conflict must not
// keep the operator from creating the child then.
func TestChildIsCreatedAfterForeignObjectIsDeleted(t *testing.T) {
	r, s, _ := newReconciler(t)
	s.fails["apply Deployment"] = fixture.FieldConflict()
	if next, err := reconcileOnce(t, r); next == 0 || err != nil {
		t.Fatalf("retry in %s, %v", next, err)
	}
	s.foreign["Deployment"] = fixture.ForeignObject(func(*metav1.PartialObjectMetadata) {})
	s.stored["Deployment"] = fixture.Deployment(func(d *appsv1.Deployment) { d.OwnerReferences = nil })
	if err := reconcileWeb(t, r); err != nil || fixture.Condition(t, s.status, "Synced").Reason != v1alpha1.ReasonResourceExists {
		t.Fatalf("Synced: %+v, %v", s.status.Conditions, err)
	}
	delete(s.foreign, "Deployment")
	delete(s.stored, "Deployment")
	delete(s.fails, "apply Deployment")
	s.requests = nil
	if err := reconcileWeb(t, r); err != nil || !s.received("apply Deployment") {
		t.Errorf("requests %v, %v", s.requests, err)
	}
}

// A child that has just lost the operator's label is briefly in neither cache. During a pause, no apply would reveal
// it, and the status must not report it as missing.
func TestUncachedChildIsFoundDuringPause(t *testing.T) {
	r, s, _ := newReconciler(t)
	s.cached["Application"].(*v1alpha1.Application).Spec.Paused = true
	s.stored["Deployment"] = fixture.Deployment()
	if err := reconcileWeb(t, r); err != nil {
		t.Fatal(err)
	}
	if s.status.DeploymentStatus == nil {
		t.Errorf("the Deployment is reported as missing: %+v", s.status.Conditions)
	}
	expectRequests(t, s, "apply status")
}

// wasReported gives the Application a status, so that it no longer counts as new.
func wasReported(s *server) {
	s.cached["Application"].(*v1alpha1.Application).Status.ObservedGeneration = 1
}

// No child is written for an Application that is deleted, being deleted or replaced, because the child would outlive it.
func TestNoChildIsWrittenForDeletedApplication(t *testing.T) {
	deleting := fixture.App()
	deleting.DeletionTimestamp, deleting.Finalizers = &metav1.Time{Time: fixture.Start}, []string{"example.com/guard"}
	successor := fixture.App()
	successor.UID = types.UID("successor")
	for _, c := range []struct {
		name     string
		arrange  func(*server)
		done     bool
		requests []string
	}{
		{"the Application is deleted", func(s *server) { delete(s.cached, "Application") }, true, nil},
		{"the Application is being deleted", func(s *server) { s.cached["Application"] = deleting }, true, []string{"apply status"}},
		{"the Application is deleted, but the cache is stale", func(s *server) { delete(s.stored, "Application") }, false, nil},
		{"the Application is being deleted, but the cache is stale", func(s *server) { s.stored["Application"] = deleting }, false, nil},
		{"the Application is replaced, but the cache is stale", func(s *server) { s.stored["Application"] = successor }, false, nil},
		{"a new Application is deleted, but the cache is stale", func(s *server) {
			s.cached["Application"].(*v1alpha1.Application).Status.ObservedGeneration = -1
			delete(s.stored, "Application") // the garbage collector removes the children that are created too late
		}, true, []string{"apply Deployment", "apply Service", "apply status"}},
		{"the Application is deleted before its status is applied", func(s *server) { s.fails["apply status"] = apierrors.NewNotFound(fixture.Deployments, "web") }, false, []string{"apply Deployment", "apply Service", "apply status"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			r, s, _ := newReconciler(t)
			wasReported(s)
			c.arrange(s)
			// A deletion that the cache does not show yet is retried, in case the response was wrong.
			if next, err := reconcileOnce(t, r); err != nil || (next == 0) != c.done {
				t.Errorf("retry in %s, %v", next, err)
			}
			expectRequests(t, s, c.requests...)
		})
	}
}

func TestMemoryOfDeletedApplicationIsFreed(t *testing.T) {
	r, s, _ := newReconciler(t)
	memoryFor(r, fixture.App())
	delete(s.cached, "Application")
	if err := reconcileWeb(t, r); err != nil {
		t.Fatal(err)
	}
	if len(r.memories.of) != 0 {
		t.Errorf("remembered: %v", r.memories.of)
	}
}

// If an object with the child's name exists, the status names its controller. The Application is stalled unless that
// object is about to disappear.
func TestStatusNamesControllerOfForeignObjectWithChildName(t *testing.T) {
	owner := func(apiVersion, kind, name string) []metav1.OwnerReference {
		return []metav1.OwnerReference{{APIVersion: apiVersion, Kind: kind, Name: name, UID: "other", Controller: new(true)}}
	}
	ours := v1alpha1.SchemeGroupVersion.String()
	for _, c := range []struct {
		name     string
		owners   []metav1.OwnerReference
		deleting bool
		reason   string
		stalled  bool
		says     string
	}{
		{"the object has no controller", nil, false, v1alpha1.ReasonResourceExists, true, "give the Application another name"},
		{"another kind controls the object", owner("example.com/v1", "Site", "front"), false, v1alpha1.ReasonResourceExists, true, "controlled by Site front"},
		{"another Application controls the object", owner(ours, "Application", "front"), false, v1alpha1.ReasonResourceExists, true, "controlled by Application front"},
		{"an Application of another API group controls the object", owner("argoproj.io/v1alpha1", "Application", "web"), false, v1alpha1.ReasonResourceExists, true, "controlled by Application web"},
		// The garbage collector removes this object without any action of a user, so the Application is not stalled.
		{"an earlier Application with the same name controls the object", owner(ours, "Application", "web"), false, v1alpha1.ReasonTerminating, false, "belongs to an earlier Application"},
		{"the object has no controller and is being deleted", nil, true, v1alpha1.ReasonTerminating, false, "is being deleted"},
	} {
		t.Run(c.name, func(t *testing.T) {
			r, s, _ := newReconciler(t)
			live := fixture.Deployment()
			live.OwnerReferences = c.owners
			if c.deleting {
				live.DeletionTimestamp = &metav1.Time{Time: fixture.Start}
			}
			// The object need not have the label that the operator's cache selects by.
			s.stored["Deployment"] = live
			s.foreign["Deployment"] = fixture.ForeignObject(func(o *metav1.PartialObjectMetadata) { o.ObjectMeta = live.ObjectMeta })
			if err := reconcileWeb(t, r); err != nil {
				t.Fatal(err)
			}
			if s.received("apply Deployment") {
				t.Error("the foreign Deployment was applied")
			}
			synced := fixture.Condition(t, s.status, "Synced")
			if synced.Reason != c.reason || !strings.Contains(synced.Message, c.says) || !strings.Contains(synced.Message, "Deployment web") {
				t.Errorf("Synced: %s, %q; want %s, %q", synced.Reason, synced.Message, c.reason, c.says)
			}
			if got := apimeta.IsStatusConditionTrue(s.status.Conditions, "Stalled"); got != c.stalled {
				t.Errorf("Stalled: %t, want %t", got, c.stalled)
			}
			if s.status.DeploymentStatus != nil {
				t.Error("the status includes that of the foreign Deployment")
			}
			if !slices.Contains(s.requests, "apply Service") {
				t.Error("the Service was not applied")
			}
		})
	}
}

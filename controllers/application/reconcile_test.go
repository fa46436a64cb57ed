package application

import (
	"errors"
	"maps"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/fixture"
)

// These tests cover errors, and which requests are sent. Ownership is tested in the suites, on a real API server.

func TestReconcileCreatesChildrenAndAppliesStatus(t *testing.T) {
	r, s, events := newReconciler(t)
	reconcileExpectingNoRetry(t, r)
	expectRequests(t, s, "apply Deployment", "apply Service", "apply status")
	expectEvents(t, events)
}

// Each case makes a request fail, and checks which requests are still sent. Every failure is retried: a failure of the
// operator itself through a returned error, and all others through RequeueAfter.
func TestReconcileRetriesEveryFailedRequest(t *testing.T) {
	unexpected := errors.New("surprise")
	all := []string{"apply Deployment", "apply Service", "apply status"}
	children := all[:2]
	for name, c := range map[string]struct {
		fails        map[string]error
		wantRequests []string
		wantErr      error  // nil if a retry is scheduled without an error
		wantReason   string // of Synced, if a status is applied
		wantEvents   []string
	}{
		"reading the Application from the cache fails": {
			fails:   map[string]error{"cached Application": unexpected},
			wantErr: unexpected,
		},
		"reading the Deployment from the cache fails": {
			fails:        map[string]error{"cached Deployment": unexpected},
			wantRequests: []string{"apply Service"},
		},
		"reading the cache of foreign objects fails": {
			fails:        map[string]error{"foreign Deployment": unexpected},
			wantRequests: []string{"apply Service"},
		},
		"reading the Application from the API server fails": {
			fails: map[string]error{"stored Application": unexpected},
		},
		"Deployment: 404": {
			fails:        map[string]error{"apply Deployment": apierrors.NewNotFound(fixture.Namespaces, "shop")},
			wantRequests: children,
		},
		"Deployment: 503": {
			fails:        map[string]error{"apply Deployment": serverStarting()},
			wantRequests: children,
		},
		"Deployment: stale resourceVersion": {
			fails:        map[string]error{"apply Deployment": fixture.StaleVersion()},
			wantRequests: children,
		},
		"Deployment: a conflict that the cache does not show yet": {
			fails:        map[string]error{"apply Deployment": fixture.FieldConflict()},
			wantRequests: children,
		},
		"Service: UID mismatch": {
			fails:        map[string]error{"apply Service": fixture.UIDMismatch()},
			wantRequests: children,
		},
		"Deployment: schema violation": {
			fails:        map[string]error{"apply Deployment": fixture.SchemaMismatch()},
			wantRequests: all,
			wantReason:   v1alpha1.ReasonInvalid,
			wantEvents:   []string{"Warning Invalid"},
		},
		"both children are invalid": {
			fails:        map[string]error{"apply Deployment": fixture.Invalid(), "apply Service": fixture.SchemaMismatch()},
			wantRequests: all,
			wantReason:   v1alpha1.ReasonInvalid,
			wantEvents:   []string{"Warning Invalid"},
		},
		"one child is invalid, and the other forbidden": {
			fails:        map[string]error{"apply Deployment": fixture.Invalid(), "apply Service": fixture.OverQuota()},
			wantRequests: all,
			wantReason:   v1alpha1.ReasonForbidden,
			wantEvents:   []string{"Warning Forbidden"},
		},
		"one child is invalid, and the other loses a race": {
			fails:        map[string]error{"apply Deployment": fixture.StaleVersion(), "apply Service": fixture.Invalid()},
			wantRequests: children,
		},
		"Service: a webhook fails": {
			fails:        map[string]error{"apply Service": fixture.WebhookFailed(1)},
			wantRequests: all,
			wantReason:   v1alpha1.ReasonApplyFailed,
			wantEvents:   []string{"Warning ApplyFailed"},
		},
		"namespace terminating": {
			fails:        map[string]error{"apply Deployment": fixture.NamespaceTerminating(), "apply Service": fixture.NamespaceTerminating()},
			wantRequests: all,
			wantReason:   v1alpha1.ReasonTerminating,
		},
		"status: 500": {
			fails:        map[string]error{"apply status": fixture.StatusError(500, "InternalError", "boom")},
			wantRequests: all,
			wantErr:      fixture.StatusError(500, "InternalError", "boom"),
			wantReason:   v1alpha1.ReasonSynced,
		},
		"status: 422": {
			fails:        map[string]error{"apply status": fixture.Invalid()},
			wantRequests: all,
			wantErr:      fixture.Invalid(),
			wantReason:   v1alpha1.ReasonSynced,
		},
		"status: 404": {
			fails:        map[string]error{"apply status": apierrors.NewNotFound(fixture.Deployments, "web")},
			wantRequests: all,
			wantReason:   v1alpha1.ReasonSynced,
		},
		"status: the Application has changed": {
			fails:        map[string]error{"apply status": fixture.UIDMismatch()},
			wantRequests: all,
			wantReason:   v1alpha1.ReasonSynced,
		},
	} {
		t.Run(name, func(t *testing.T) {
			r, s, events := newReconciler(t)
			maps.Copy(s.fails, c.fails)
			if c.fails["stored Application"] != nil {
				wasReported(s) // a new Application is not read from the API server
			}

			if c.wantErr != nil {
				reconcileExpectingError(t, r, c.wantErr.Error())
			} else {
				reconcileExpectingRetry(t, r)
			}
			expectRequests(t, s, c.wantRequests...)
			if c.wantReason != "" {
				if got := fixture.Condition(t, s.status, "Synced").Reason; got != c.wantReason {
					t.Errorf("got Synced with reason %s, want %s", got, c.wantReason)
				}
			}
			expectEvents(t, events, c.wantEvents...)
		})
	}
}

// An event that does not affect a rejected write does not trigger its retry early.
func TestUnrelatedWatchEventDoesNotRetryRejectedWriteEarly(t *testing.T) {
	r, s, _ := newReconciler(t)
	s.cached["Application"].(*v1alpha1.Application).Spec.Expose = ""
	s.fails["apply Deployment"] = fixture.Invalid()
	firstDelay := reconcileExpectingRetry(t, r)

	s.requests = nil
	s.fails["stored Application"] = errors.New("unexpected read of the Application during the back-off")
	for range 3 {
		if got := mustReconcile(t, r); got != firstDelay {
			t.Errorf("got a retry in %s during the back-off, want it to stay at %s", got, firstDelay)
		}
	}
	expectRequestCount(t, s, "apply Deployment", 0)

	// The retry is due.
	delete(s.fails, "stored Application")
	s.clock.SetTime(fixture.Start.Add(firstDelay))
	if got := mustReconcile(t, r); got <= firstDelay {
		t.Errorf("got a retry in %s after the second rejection, want more than %s", got, firstDelay)
	}
	expectRequestCount(t, s, "apply Deployment", 1)
}

// A conflict that the cache does not show yet is reported once the cache has caught up, and no longer once the other
// manager gives up the field.
func TestNewConflictIsReportedOnceCached(t *testing.T) {
	r, s, _ := newReconciler(t)
	s.cached["Application"].(*v1alpha1.Application).Spec.Replicas = new(int32(3))
	s.fails["apply Deployment"] = fixture.FieldConflict()
	released := appliedDeployment()
	s.store(released)
	reconcileExpectingRetry(t, r)
	expectRequestCount(t, s, "apply status", 0)

	// The cache catches up.
	scaled := released.DeepCopy()
	scaled.ResourceVersion, scaled.Spec.Replicas = "201", new(int32(1))
	scaledByKubectl(scaled)
	s.store(scaled)
	reconcileExpectingNoRetry(t, r)
	expectScaleConflict(t, s)

	// The other manager gives up the field.
	delete(s.fails, "apply Deployment")
	released = released.DeepCopy()
	released.ResourceVersion, s.requests = "202", nil
	s.store(released)
	reconcileExpectingNoRetry(t, r)
	expectRequestCount(t, s, "apply Deployment", 1)
	if len(s.status.Conflicts) > 0 {
		t.Errorf("got conflicts %+v after the release, want none", s.status.Conflicts)
	}
}

// Another client creates the child just before the operator does, and deletes it later. The earlier conflict must not
// keep the operator from creating the child then.
func TestChildIsCreatedAfterForeignObjectIsDeleted(t *testing.T) {
	r, s, _ := newReconciler(t)
	s.fails["apply Deployment"] = fixture.FieldConflict()
	reconcileExpectingRetry(t, r)

	// The cache shows the other client's Deployment.
	s.foreign["Deployment"] = fixture.ForeignObject(func(*metav1.PartialObjectMetadata) {})
	s.stored["Deployment"] = fixture.Deployment(func(d *appsv1.Deployment) { d.OwnerReferences = nil })
	reconcileExpectingNoRetry(t, r)
	expectFalseCondition(t, s, v1alpha1.ConditionSynced, v1alpha1.ReasonResourceExists)

	// The other client deletes its Deployment.
	delete(s.foreign, "Deployment")
	delete(s.stored, "Deployment")
	delete(s.fails, "apply Deployment")
	s.requests = nil
	reconcileExpectingNoRetry(t, r)
	expectRequestCount(t, s, "apply Deployment", 1)
}

// A child that has just lost the operator's label is briefly in neither cache. During a pause, no apply would reveal
// it, and the status must not report it as missing.
func TestUncachedChildIsFoundDuringPause(t *testing.T) {
	r, s, _ := newReconciler(t)
	s.cached["Application"].(*v1alpha1.Application).Spec.Paused = true
	s.stored["Deployment"] = fixture.Deployment()
	reconcileExpectingNoRetry(t, r)
	if s.status.DeploymentStatus == nil {
		t.Errorf("got no deploymentStatus, want that of the uncached Deployment; conditions: %+v", s.status.Conditions)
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
	for name, c := range map[string]struct {
		arrange      func(*server)
		wantRetry    bool
		wantRequests []string
	}{
		"the Application is deleted": {
			arrange: func(s *server) { delete(s.cached, "Application") },
		},
		"the Application is being deleted": {
			arrange:      func(s *server) { s.cached["Application"] = deleting },
			wantRequests: []string{"apply status"},
		},
		"the Application is deleted, but the cache is stale": {
			arrange:   func(s *server) { delete(s.stored, "Application") },
			wantRetry: true,
		},
		"the Application is being deleted, but the cache is stale": {
			arrange:   func(s *server) { s.stored["Application"] = deleting },
			wantRetry: true,
		},
		"the Application is replaced, but the cache is stale": {
			arrange:   func(s *server) { s.stored["Application"] = successor },
			wantRetry: true,
		},
		"a new Application is deleted, but the cache is stale": {
			arrange: func(s *server) {
				s.cached["Application"].(*v1alpha1.Application).Status.ObservedGeneration = -1
				delete(s.stored, "Application") // the garbage collector removes the children that are created too late
			},
			wantRequests: []string{"apply Deployment", "apply Service", "apply status"},
		},
		"the Application is deleted before its status is applied": {
			arrange:      func(s *server) { s.fails["apply status"] = apierrors.NewNotFound(fixture.Deployments, "web") },
			wantRetry:    true,
			wantRequests: []string{"apply Deployment", "apply Service", "apply status"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			r, s, _ := newReconciler(t)
			wasReported(s)
			c.arrange(s)
			// A deletion that the cache does not show yet is retried, in case the response was wrong.
			if c.wantRetry {
				reconcileExpectingRetry(t, r)
			} else {
				reconcileExpectingNoRetry(t, r)
			}
			expectRequests(t, s, c.wantRequests...)
		})
	}
}

func TestMemoryOfDeletedApplicationIsFreed(t *testing.T) {
	r, s, _ := newReconciler(t)
	memoryFor(r, fixture.App())
	delete(s.cached, "Application")
	reconcileExpectingNoRetry(t, r)
	if len(r.memories.of) != 0 {
		t.Errorf("got memories %v, want none", r.memories.of)
	}
}

// If an object with the child's name exists, the status names its controller. The Application is stalled unless that
// object is about to disappear.
func TestStatusNamesControllerOfForeignObjectWithChildName(t *testing.T) {
	owner := func(apiVersion, kind, name string) []metav1.OwnerReference {
		return []metav1.OwnerReference{{APIVersion: apiVersion, Kind: kind, Name: name, UID: "other", Controller: new(true)}}
	}
	ours := v1alpha1.SchemeGroupVersion.String()
	for name, c := range map[string]struct {
		owners      []metav1.OwnerReference
		deleting    bool
		wantReason  string
		wantStalled bool
		wantText    string
	}{
		"the object has no controller": {
			wantReason:  v1alpha1.ReasonResourceExists,
			wantStalled: true,
			wantText:    "give the Application another name",
		},
		"another kind controls the object": {
			owners:      owner("example.com/v1", "Site", "front"),
			wantReason:  v1alpha1.ReasonResourceExists,
			wantStalled: true,
			wantText:    "controlled by Site front",
		},
		"another Application controls the object": {
			owners:      owner(ours, "Application", "front"),
			wantReason:  v1alpha1.ReasonResourceExists,
			wantStalled: true,
			wantText:    "controlled by Application front",
		},
		"an Application of another API group controls the object": {
			owners:      owner("argoproj.io/v1alpha1", "Application", "web"),
			wantReason:  v1alpha1.ReasonResourceExists,
			wantStalled: true,
			wantText:    "controlled by Application web",
		},
		// The garbage collector removes this object without any action of a user, so the Application is not stalled.
		"an earlier Application with the same name controls the object": {
			owners:     owner(ours, "Application", "web"),
			wantReason: v1alpha1.ReasonTerminating,
			wantText:   "belongs to an earlier Application",
		},
		"the object has no controller and is being deleted": {
			deleting:   true,
			wantReason: v1alpha1.ReasonTerminating,
			wantText:   "is being deleted",
		},
	} {
		t.Run(name, func(t *testing.T) {
			r, s, _ := newReconciler(t)
			live := fixture.Deployment()
			live.OwnerReferences = c.owners
			if c.deleting {
				live.DeletionTimestamp = &metav1.Time{Time: fixture.Start}
			}
			// The object need not have the label that the operator's cache selects by.
			s.stored["Deployment"] = live
			s.foreign["Deployment"] = fixture.ForeignObject(func(o *metav1.PartialObjectMetadata) { o.ObjectMeta = live.ObjectMeta })

			reconcileExpectingNoRetry(t, r)
			expectRequests(t, s, "apply Service", "apply status")
			message := expectFalseCondition(t, s, v1alpha1.ConditionSynced, c.wantReason)
			expectContains(t, "message", message, c.wantText)
			expectContains(t, "message", message, "Deployment web")
			if got := apimeta.IsStatusConditionTrue(s.status.Conditions, "Stalled"); got != c.wantStalled {
				t.Errorf("got stalled %t, want %t", got, c.wantStalled)
			}
			if got := s.status.DeploymentStatus; got != nil {
				t.Errorf("got deploymentStatus %+v, want none for a foreign Deployment", got)
			}
		})
	}
}

package application

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/fixture"
)

// appliedDeployment returns a Deployment in which the operator owns only one of the desired fields.
func appliedDeployment() *appsv1.Deployment {
	return fixture.Deployment(func(d *appsv1.Deployment) {
		d.ManagedFields = []metav1.ManagedFieldsEntry{
			deploymentClaim(v1alpha1.FieldManager, byApply, `{"f:metadata":{"f:labels":{"f:app":{}}}}`),
		}
	})
}

// deploymentClaim returns an entry for the managedFields of a Deployment.
func deploymentClaim(manager string, operation metav1.ManagedFieldsOperationType, fields string) metav1.ManagedFieldsEntry {
	return metav1.ManagedFieldsEntry{
		Manager: manager, Operation: operation, APIVersion: "apps/v1",
		FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(fields),
	}
}

// scaledByKubectl adds the claim that kubectl scale leaves.
func scaledByKubectl(d *appsv1.Deployment) {
	claim := deploymentClaim("kubectl", byUpdate, `{"f:spec":{"f:replicas":{}}}`)
	claim.Subresource = "scale"
	d.ManagedFields = append(d.ManagedFields, claim)
}

// The UID keeps an apply from re-creating a child that was deleted after it was read.
func TestApplyToExistingChildCarriesUID(t *testing.T) {
	r, s, _ := newReconciler(t)
	s.store(appliedDeployment())
	reconcileExpectingNoRetry(t, r)
	expectRequests(t, s, "apply Deployment", "apply Service", "apply status")
	if got := s.uids["apply Deployment"]; got != "child-uid" {
		t.Errorf(`the existing Deployment was applied with UID %q, want "child-uid"`, got)
	}
	if got := s.uids["apply Service"]; got != "" {
		t.Errorf("the new Service was applied with UID %q, want none", got)
	}
}

// After a failover, the cache may show the Application as it was before an edit that the previous leader has applied.
// Detecting that costs one request per process.
func TestStaleSpecIsNotApplied(t *testing.T) {
	r, s, _ := newReconciler(t)
	s.cached["Application"].(*v1alpha1.Application).Spec.Expose = ""
	s.store(appliedDeployment())
	first := s.cached["Application"].(*v1alpha1.Application)
	edited := first.DeepCopy()
	edited.Spec.Image, edited.Generation = "registry.example/web:1.5", edited.Generation+1
	s.stored["Application"] = edited
	t.Log("the cache has a stale spec")
	reconcileExpectingRetry(t, r)
	expectRequests(t, s)

	for _, image := range []string{edited.Spec.Image, "registry.example/web:1.6"} {
		s.requests = nil
		edited = edited.DeepCopy()
		edited.Spec.Image, edited.Generation = image, edited.Generation+1
		s.store(edited)
		t.Logf("the cache has the current spec, with image %s", image)
		reconcileExpectingNoRetry(t, r)
		expectRequestCount(t, s, "apply Deployment", 1)
		s.fails["stored Application"] = errors.New("unexpected second read of the Application")
	}

	delete(s.fails, "stored Application")
	s.cached["Application"], s.requests = first, nil
	t.Log("the cache has reverted to the first spec")
	reconcileExpectingRetry(t, r)
	expectRequests(t, s)
}

// The current spec may lack a hotfix that the cached one has.
func TestStaleSpecAbsorbsNoHotfix(t *testing.T) {
	for name, c := range map[string]struct {
		isStale     bool
		wantPatches int
	}{
		"the cache is current": {wantPatches: 1},
		"the cache is stale":   {isStale: true},
	} {
		t.Run(name, func(t *testing.T) {
			r, s := appAtRest(t, false)
			cached := s.cached["Application"].(*v1alpha1.Application)
			cached.Spec.HotfixPolicy = v1alpha1.HotfixAbsorb
			claimInTemplate(s, "kubectl-set", `{"f:spec":{"f:containers":{"k:{\"name\":\"app\"}":{"f:image":{}}}}}`)
			if c.isStale {
				current := cached.DeepCopy()
				current.Generation++
				s.stored["Application"] = current
			}

			mustReconcile(t, r)
			expectRequestCount(t, s, "patch Deployment", c.wantPatches)
		})
	}
}

func TestSharedClaimIsAbsorbedBeforeItsFieldLeavesTheSpec(t *testing.T) {
	r, s, _ := newReconciler(t)
	app := fixture.App()
	app.Spec.PodAnnotations = map[string]string{"debug": "on"}
	atRest(t, r, s, app)
	claimInTemplate(s, "kubectl-patch", `{"f:metadata":{"f:annotations":{"f:debug":{}}}}`)

	app.Spec.PodAnnotations = nil
	app.Spec.HotfixPolicy = v1alpha1.HotfixAbsorb
	mustReconcile(t, r)
	if want := "patch Deployment"; slices.Index(s.requests, want) != 0 {
		t.Errorf("got requests %q, want %q first", s.requests, want)
	}
}

// Only the value changes, while the spec and managedFields stay the same.
func TestClaimIsAbsorbedOnceItsValueReturnsToTheDefault(t *testing.T) {
	r, s := appAtRest(t, false)
	s.cached["Application"].(*v1alpha1.Application).Spec.HotfixPolicy = v1alpha1.HotfixAbsorb
	deployment := claimInTemplate(s, "kubectl-edit", `{"f:spec":{"f:terminationGracePeriodSeconds":{}}}`)

	deployment.Spec.Template.Spec.TerminationGracePeriodSeconds = new(int64(60))
	mustReconcile(t, r)
	expectRequestCount(t, s, "patch Deployment", 0)

	deployment.Spec.Template.Spec.TerminationGracePeriodSeconds = new(int64(30)) // the default
	mustReconcile(t, r)
	expectRequestCount(t, s, "patch Deployment", 1)
}

// claimInTemplate makes a manager an owner of fields of the cached Deployment's pod template, and returns that Deployment.
func claimInTemplate(s *server, manager, fields string) *appsv1.Deployment {
	entry := fixture.OwnedFields(manager, byUpdate, `{"f:spec":{"f:template":`+fields+`}}`)
	entry.APIVersion = "apps/v1"
	deployment := s.cached["Deployment"].(*appsv1.Deployment)
	deployment.ManagedFields = append(deployment.ManagedFields, entry)
	return deployment
}

// The cache of children is stale too, so the Application looks new, and the creation of its child is rejected. The next
// reconcile must not apply the stale spec.
func TestStaleSpecIsNotAppliedToUncachedChild(t *testing.T) {
	r, s, _ := newReconciler(t)
	s.cached["Application"].(*v1alpha1.Application).Spec.Expose = ""
	s.stored["Application"].SetGeneration(s.cached["Application"].GetGeneration() + 1)
	s.stored["Deployment"] = appliedDeployment()
	s.fails["apply Deployment"] = fixture.StaleVersion()

	reconcileExpectingRetry(t, r)
	expectRequestCount(t, s, "apply Deployment", 1)

	s.requests = nil
	reconcileExpectingRetry(t, r)
	expectRequestCount(t, s, "apply Deployment", 0)
}

// withReplicas makes the operator the owner of spec.replicas.
func withReplicas(d *appsv1.Deployment) {
	d.ManagedFields = []metav1.ManagedFieldsEntry{deploymentClaim(v1alpha1.FieldManager, byApply, `{"f:spec":{"f:replicas":{}}}`)}
}

// Each step carries the resourceVersion that it was planned on, or that of the response to the previous step.
func TestEachApplyStepCarriesAResourceVersion(t *testing.T) {
	r, s, _ := newReconciler(t)
	live := fixture.Deployment(withReplicas)
	s.store(live)
	reconcileExpectingNoRetry(t, r)
	expectRequests(t, s, "hand over Deployment", "apply Deployment", "apply Service", "apply status")
	if got := s.versions["hand over Deployment"]; got != live.ResourceVersion {
		t.Errorf("the hand-over was bound to version %q, want %q", got, live.ResourceVersion)
	}
	if got, want := s.versions["apply Deployment"], "1001"; got != want {
		t.Errorf("the apply was bound to version %q, want %q from the hand-over's response", got, want)
	}
}

// A 409 is not always a lost race. A lost race is only retried; a webhook's denial is also reported.
func TestHandOverRejectedWith409IsReportedOnlyIfWebhookDeniedIt(t *testing.T) {
	for name, c := range map[string]struct {
		response   error
		wantReason string // empty if no status is applied
	}{
		"a stale resourceVersion is not reported": {
			response: fixture.StatusError(409, metav1.StatusReasonConflict, "the object has been modified"),
		},
		"a new field conflict is not reported": {response: fixture.FieldConflict()},
		"a webhook's denial is reported":       {response: deniedAs(409), wantReason: v1alpha1.ReasonForbidden},
	} {
		t.Run(name, func(t *testing.T) {
			r, s, _ := newReconciler(t)
			s.store(fixture.Deployment(withReplicas))
			s.fails["hand over Deployment"] = c.response
			reconcileExpectingRetry(t, r)
			// An apply after the failed hand-over is allowed only if it carries a resourceVersion.
			if version, sent := s.versions["apply Deployment"]; sent && version == "" {
				t.Error("the plan continued without a resourceVersion after the hand-over failed")
			}
			if c.wantReason == "" {
				expectRequestCount(t, s, "apply status", 0)
				return
			}
			expectRequestCount(t, s, "apply status", 1)
			expectFalseCondition(t, s, v1alpha1.ConditionSynced, c.wantReason)
		})
	}
}

// The live Deployment violates a new policy, so a step that changes only ownership is denied even if the spec corrects
// the violation. The message explains how to proceed.
func TestDeniedOwnershipStepGetsAdvice(t *testing.T) {
	const advice = "If the denial is about Deployment web as it is now"
	recreating := func(s *server) {
		s.cached["Application"].(*v1alpha1.Application).Spec.Deployment = fixture.RawJSON(`{"spec": {"strategy": {"type": "Recreate"}}}`)
	}
	for name, c := range map[string]struct {
		change     func(*server)
		denied     string
		response   error
		wantAdvice bool
	}{
		"a policy denies the hand-over": {
			denied:     "hand over Deployment",
			response:   fixture.DeniedByAdmissionPolicy(),
			wantAdvice: true,
		},
		"a policy denies the first step of a strategy change": {
			change:     recreating,
			denied:     "apply Deployment",
			response:   fixture.DeniedByAdmissionPolicy(),
			wantAdvice: true,
		},
		"RBAC denies the hand-over, which gets no advice": {denied: "hand over Deployment", response: fixture.DeniedByRBAC()},
	} {
		t.Run(name, func(t *testing.T) {
			r, s, _ := newReconciler(t)
			s.cached["Application"].(*v1alpha1.Application).Spec.Expose = ""
			s.store(fixture.Deployment(withReplicas, func(d *appsv1.Deployment) {
				d.Spec.Strategy = appsv1.DeploymentStrategy{Type: appsv1.RollingUpdateDeploymentStrategyType,
					RollingUpdate: &appsv1.RollingUpdateDeployment{MaxSurge: new(intstr.FromInt32(1))}}
			}))
			if c.change != nil {
				c.change(s)
			}
			r.Backoff.Min = 10 * time.Second
			s.fails[c.denied] = c.response
			for range 2 { // the second reconcile is in the back-off
				mustReconcile(t, r)
				storeStatus(t, r, s)
				s.clock.SetTime(s.clock.Now().Add(r.Backoff.Min / 2))
			}

			expectRequests(t, s, c.denied, "apply status")
			message := expectFalseCondition(t, s, v1alpha1.ConditionSynced, v1alpha1.ReasonForbidden)
			if got := strings.Contains(message, advice); got != c.wantAdvice {
				t.Errorf("the message contains %q: got %t, want %t; message: %s", advice, got, c.wantAdvice, message)
			}
		})
	}
}

// A status update of the Deployment changes its resourceVersion. That triggers an early retry only after a lost race.
func TestChildStatusUpdateRetriesOnlyLostRaces(t *testing.T) {
	fold := func(d *appsv1.Deployment) {
		withReplicas(d)
		d.ManagedFields[0].Operation = byUpdate
	}
	for name, c := range map[string]struct {
		live           func(*appsv1.Deployment)
		request        string
		response       error
		wantEarlyRetry bool
	}{
		"a denied hand-over waits for its retry": {
			live:     withReplicas,
			request:  "hand over Deployment",
			response: fixture.DeniedByAdmissionPolicy(),
		},
		"a hand-over that lost a race is retried at once": {
			live:           withReplicas,
			request:        "hand over Deployment",
			response:       fixture.StaleVersion(),
			wantEarlyRetry: true,
		},
		"a denied migration waits for its retry": {
			live:     fold,
			request:  "patch Deployment",
			response: fixture.DeniedByAdmissionPolicy(),
		},
	} {
		t.Run(name, func(t *testing.T) {
			r, s, _ := newReconciler(t)
			s.fails[c.request], s.fails["apply Deployment"] = c.response, c.response
			for n := range 3 {
				s.requests = nil
				s.store(fixture.Deployment(c.live, func(d *appsv1.Deployment) {
					d.ResourceVersion, d.Status.ReadyReplicas = fmt.Sprint(201+n), int32(n)
					claim := deploymentClaim("kube-controller-manager", byUpdate, `{"f:status":{"f:replicas":{}}}`)
					claim.Subresource = "status"
					claim.Time = &metav1.Time{Time: fixture.Start.Add(time.Duration(n) * time.Second)}
					d.ManagedFields = append(d.ManagedFields, claim)
				}))
				reconcileExpectingRetry(t, r)
				gotWrite := s.received(c.request) || s.received("apply Deployment")
				wantWrite := n == 0 || c.wantEarlyRetry
				if gotWrite != wantWrite {
					t.Errorf("status update %d: wrote the Deployment: got %t, want %t; requests: %q", n, gotWrite, wantWrite, s.requests)
				}
			}
		})
	}
}

// The operator sends no apply if managedFields predict a conflict. The suites test conflicts on a real API server.
func TestPredictedConflictSendsNoApply(t *testing.T) {
	r, s, _ := newReconciler(t)
	s.cached["Application"].(*v1alpha1.Application).Spec.Replicas = new(int32(1))
	s.store(fixture.Deployment(scaledByKubectl))

	reconcileExpectingNoRetry(t, r)
	expectRequests(t, s, "apply Service", "apply status")
	expectScaleConflict(t, s)
	expectFalseCondition(t, s, v1alpha1.ConditionSynced, v1alpha1.ReasonFieldConflict)
	if s.status.DeploymentStatus == nil {
		t.Error("the Deployment is not reported, although it is this Application's")
	}
}

// The operator creates a new child only after the terminating one is gone.
func TestTerminatingChildIsNotApplied(t *testing.T) {
	r, s, events := newReconciler(t)
	live := fixture.Deployment()
	live.DeletionTimestamp, live.Finalizers = &metav1.Time{Time: fixture.Start}, []string{"example.com/guard"}
	s.store(live)
	reconcileExpectingNoRetry(t, r)
	expectRequests(t, s, "apply Service", "apply status")
	expectFalseCondition(t, s, v1alpha1.ConditionSynced, v1alpha1.ReasonTerminating)
	expectEvents(t, events)
}

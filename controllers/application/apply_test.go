package application

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/fixture"
)

// appliedDeployment returns a Deployment in which the operator owns only one of the desired fields.
func appliedDeployment() *appsv1.Deployment {
	return fixture.Deployment(func(d *appsv1.Deployment) {
		d.ManagedFields = []metav1.ManagedFieldsEntry{{
			Manager: v1alpha1.FieldManager, Operation: byApply, APIVersion: "apps/v1",
			FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(`{"f:metadata":{"f:labels":{"f:app":{}}}}`),
		}}
	})
}

// The UID keeps an apply from re-creating a child that was deleted after it was read.
func TestApplyToExistingChildCarriesUID(t *testing.T) {
	r, s, _ := newReconciler(t)
	s.store(appliedDeployment())
	if err := reconcileWeb(t, r); err != nil {
		t.Fatal(err)
	}
	expectRequests(t, s, "apply Deployment", "apply Service", "apply status")
	if got := s.uids["apply Deployment"]; got != "child-uid" {
		t.Errorf("a Deployment that exists was applied with uid %q", got)
	}
	if got := s.uids["apply Service"]; got != "" {
		t.Errorf("a Service that does not exist was applied with uid %q", got)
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
	if next, err := reconcileOnce(t, r); next == 0 || err != nil || len(s.requests) > 0 {
		t.Errorf("with a stale spec: requests %v, retry in %s, %v", s.requests, next, err)
	}

	for _, image := range []string{edited.Spec.Image, "registry.example/web:1.6"} {
		s.requests = nil
		edited = edited.DeepCopy()
		edited.Spec.Image, edited.Generation = image, edited.Generation+1
		s.store(edited)
		if err := reconcileWeb(t, r); err != nil || !s.received("apply Deployment") {
			t.Errorf("%s: requests %v, %v", image, s.requests, err)
		}
		s.fails["stored Application"] = errors.New("unexpected second read of the Application")
	}

	delete(s.fails, "stored Application")
	s.cached["Application"], s.requests = first, nil
	if next, err := reconcileOnce(t, r); next == 0 || err != nil || len(s.requests) > 0 {
		t.Errorf("after the cache reverted to the first spec: requests %v, retry in %s, %v", s.requests, next, err)
	}
}

// The current spec may lack a hotfix that the cached one has.
func TestStaleSpecAbsorbsNoHotfix(t *testing.T) {
	for name, isStale := range map[string]bool{"a current cache": false, "a stale cache": true} {
		r, s := appAtRest(t, false)
		cached := s.cached["Application"].(*v1alpha1.Application)
		cached.Spec.HotfixPolicy = v1alpha1.HotfixAbsorb
		claimInTemplate(s, "kubectl-set", `{"f:spec":{"f:containers":{"k:{\"name\":\"app\"}":{"f:image":{}}}}}`)
		if isStale {
			current := cached.DeepCopy()
			current.Generation++
			s.stored["Application"] = current
		}
		if _, err := reconcileOnce(t, r); err != nil || s.received("patch Deployment") == isStale {
			t.Errorf("%s: requests %v, %v", name, s.requests, err)
		}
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
	if _, err := reconcileOnce(t, r); err != nil || s.requests[0] != "patch Deployment" {
		t.Errorf("requests %v, %v", s.requests, err)
	}
}

// Only the value changes, while the spec and managedFields stay the same.
func TestClaimIsAbsorbedOnceItsValueReturnsToTheDefault(t *testing.T) {
	r, s := appAtRest(t, false)
	s.cached["Application"].(*v1alpha1.Application).Spec.HotfixPolicy = v1alpha1.HotfixAbsorb
	deployment := claimInTemplate(s, "kubectl-edit", `{"f:spec":{"f:terminationGracePeriodSeconds":{}}}`)
	for _, seconds := range []int64{60, 30} {
		deployment.Spec.Template.Spec.TerminationGracePeriodSeconds = &seconds
		isDefault := seconds == 30
		if _, err := reconcileOnce(t, r); err != nil || s.received("patch Deployment") != isDefault {
			t.Errorf("%d seconds: requests %v, %v", seconds, s.requests, err)
		}
	}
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
	for _, want := range []bool{true, false} {
		s.requests = nil
		if next, err := reconcileOnce(t, r); next == 0 || err != nil || s.received("apply Deployment") != want {
			t.Errorf("requests %v, retry in %s, %v", s.requests, next, err)
		}
	}
}

// withReplicas makes the operator the owner of spec.replicas.
func withReplicas(d *appsv1.Deployment) {
	d.ManagedFields = []metav1.ManagedFieldsEntry{{
		Manager: v1alpha1.FieldManager, Operation: byApply, APIVersion: "apps/v1",
		FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:replicas":{}}}`),
	}}
}

// Each step carries the resourceVersion that it was planned on, or that of the response to the previous step.
func TestEachApplyStepCarriesAResourceVersion(t *testing.T) {
	r, s, _ := newReconciler(t)
	live := fixture.Deployment(withReplicas)
	s.store(live)
	if err := reconcileWeb(t, r); err != nil {
		t.Fatal(err)
	}
	expectRequests(t, s, "hand over Deployment", "apply Deployment", "apply Service", "apply status")
	if got := s.versions["hand over Deployment"]; got != live.ResourceVersion {
		t.Errorf("the hand-over was bound to version %q, want %q", got, live.ResourceVersion)
	}
	if got := s.versions["apply Deployment"]; got != "1001" {
		t.Errorf("the apply was bound to version %q, want that of the hand-over's response", got)
	}
}

// A 409 is not always a lost race. A lost race is only retried; a webhook's denial is also reported.
func TestHandOverRejectedWith409IsReportedOnlyIfWebhookDeniedIt(t *testing.T) {
	for name, c := range map[string]struct {
		response error
		reason   string
	}{
		"a stale resourceVersion is not reported": {response: fixture.StatusError(409, metav1.StatusReasonConflict, "the object has been modified")},
		"a new field conflict is not reported":    {response: fixture.FieldConflict()},
		"a webhook's denial is reported":          {response: fixture.StatusError(409, metav1.StatusReasonConflict, `admission webhook "locks.example.com" denied the request: locked`), reason: v1alpha1.ReasonForbidden},
	} {
		t.Run(name, func(t *testing.T) {
			r, s, _ := newReconciler(t)
			s.store(fixture.Deployment(withReplicas))
			s.fails["hand over Deployment"] = c.response
			if next, err := reconcileOnce(t, r); next == 0 || err != nil {
				t.Errorf("retry in %s, %v", next, err)
			}
			// An apply after the failed hand-over is allowed only if it carries a resourceVersion.
			if version, sent := s.versions["apply Deployment"]; sent && version == "" {
				t.Error("the plan continued without a resourceVersion after the hand-over failed")
			}
			if reported := s.received("apply status"); reported != (c.reason != "") {
				t.Fatalf("the status is written: %t", reported)
			}
			if c.reason == "" {
				return
			}
			if got := fixture.Condition(t, s.status, "Synced").Reason; got != c.reason {
				t.Errorf("Synced: %s", got)
			}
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
	for _, c := range []struct {
		name     string
		change   func(*server)
		denied   string
		response error
		requests []string
		advised  bool
	}{
		{"a policy denies the hand-over", func(*server) {}, "hand over Deployment", fixture.DeniedByAdmissionPolicy(),
			[]string{"hand over Deployment"}, true},
		{"a policy denies the first step of a strategy change", recreating, "apply Deployment", fixture.DeniedByAdmissionPolicy(), []string{"apply Deployment"}, true},
		{"RBAC denies the hand-over, which gets no advice", func(*server) {}, "hand over Deployment", fixture.DeniedByRBAC(), []string{"hand over Deployment"}, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			r, s, _ := newReconciler(t)
			s.cached["Application"].(*v1alpha1.Application).Spec.Expose = ""
			s.store(fixture.Deployment(withReplicas, func(d *appsv1.Deployment) {
				d.Spec.Strategy = appsv1.DeploymentStrategy{Type: appsv1.RollingUpdateDeploymentStrategyType,
					RollingUpdate: &appsv1.RollingUpdateDeployment{MaxSurge: new(intstr.FromInt32(1))}}
			}))
			c.change(s)
			r.Pacer.Min = time.Minute
			s.fails[c.denied] = c.response
			for range 2 { // the second reconcile is in the back-off
				if _, err := reconcileOnce(t, r); err != nil {
					t.Fatal(err)
				}
				storeStatus(t, r, s)
				s.clock.SetTime(s.clock.Now().Add(r.Pacer.Min / 2))
			}
			expectRequests(t, s, append(c.requests, "apply status")...)
			if got := fixture.Condition(t, s.status, "Synced"); got.Reason != v1alpha1.ReasonForbidden ||
				strings.Contains(got.Message, advice) != c.advised {
				t.Errorf("Synced: %+v", got)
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
	for _, c := range []struct {
		name, request string
		live          func(*appsv1.Deployment)
		response      error
		backsOff      bool
	}{
		{"a denied hand-over waits for its retry", "hand over Deployment", withReplicas, fixture.DeniedByAdmissionPolicy(), true},
		{"a hand-over that lost a race is retried at once", "hand over Deployment", withReplicas, fixture.StaleVersion(), false},
		{"a denied migration waits for its retry", "patch Deployment", fold, fixture.DeniedByAdmissionPolicy(), true},
	} {
		t.Run(c.name, func(t *testing.T) {
			r, s, _ := newReconciler(t)
			s.fails[c.request], s.fails["apply Deployment"] = c.response, c.response
			for n := range 3 {
				s.requests = nil
				s.store(fixture.Deployment(c.live, func(d *appsv1.Deployment) {
					d.ResourceVersion, d.Status.ReadyReplicas = fmt.Sprint(201+n), int32(n)
					d.ManagedFields = append(d.ManagedFields, metav1.ManagedFieldsEntry{
						Manager: "kube-controller-manager", Operation: byUpdate, Subresource: "status", APIVersion: "apps/v1",
						Time: &metav1.Time{Time: fixture.Start.Add(time.Duration(n) * time.Second)}, FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(`{"f:status":{"f:replicas":{}}}`),
					})
				}))
				if next, err := reconcileOnce(t, r); next == 0 || err != nil {
					t.Errorf("retry in %s, %v", next, err)
				}
				if backsOff := !s.received(c.request) && !s.received("apply Deployment"); backsOff != (c.backsOff && n > 0) {
					t.Errorf("status update %d of the Deployment: requests %v", n, s.requests)
				}
			}
		})
	}
}

// The operator sends no apply if managedFields predict a conflict. The suites test conflicts on a real API server.
func TestPredictedConflictSendsNoApply(t *testing.T) {
	r, s, _ := newReconciler(t)
	s.cached["Application"].(*v1alpha1.Application).Spec.Replicas = new(int32(1))
	live := fixture.Deployment()
	live.ManagedFields = []metav1.ManagedFieldsEntry{{
		Manager: "kubectl", Operation: byUpdate, Subresource: "scale", APIVersion: "apps/v1",
		FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:replicas":{}}}`),
	}}
	s.store(live)
	if err := reconcileWeb(t, r); err != nil {
		t.Fatal(err)
	}
	expectRequests(t, s, "apply Service", "apply status")
	want := []v1alpha1.FieldConflict{{
		Kind: "Deployment", Name: "web", Field: ".spec.replicas", Manager: "kubectl", Operation: byUpdate, Subresource: "scale", APIVersion: "apps/v1",
	}}
	if diff := cmp.Diff(want, s.status.Conflicts); diff != "" {
		t.Errorf("status.conflicts (-want +got):\n%s", diff)
	}
	if got := fixture.Condition(t, s.status, "Synced").Reason; got != v1alpha1.ReasonFieldConflict {
		t.Errorf("Synced: %s", got)
	}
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
	if err := reconcileWeb(t, r); err != nil {
		t.Fatal(err)
	}
	expectRequests(t, s, "apply Service", "apply status")
	if got := fixture.Condition(t, s.status, "Synced"); got.Status != metav1.ConditionFalse || got.Reason != v1alpha1.ReasonTerminating {
		t.Errorf("Synced: %+v", got)
	}
	if len(events.Events) > 0 {
		t.Errorf("Events %v", events.Events)
	}
}

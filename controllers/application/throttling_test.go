package application

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/test/support/fixture"
)

// storeDeployment stores a Deployment that the operator owns and that matches the spec, except for the given change.
func storeDeployment(t *testing.T, s *server, change func(*appsv1.Deployment)) {
	t.Helper()
	app := s.cached["Application"].(*v1alpha1.Application)
	intent := intentOf(t, app, "Deployment")
	live := &appsv1.Deployment{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(intent.Object().Object, live); err != nil {
		t.Fatal(err)
	}
	live.UID, live.ResourceVersion = "child-uid", "9999999" // newer than any response of the fake server
	recordOwner(t, live, intent)
	change(live)
	s.cached["Deployment"], s.stored["Deployment"] = live, live.DeepCopy()
}

// storeStatus copies the last applied status into the cached and the stored Application.
func storeStatus(t *testing.T, r *Reconciler, s *server) {
	t.Helper()
	app := s.cached["Application"].(*v1alpha1.Application).DeepCopy()
	app.Status = fixture.AsStored(t, s.status)
	intent, err := statusIntent(r, app, &app.Status)
	if err != nil {
		t.Fatal(err)
	}
	app.ManagedFields, app.ResourceVersion = nil, "9999999"
	recordOwner(t, app, intent)
	s.store(app)
}

// A field that another client keeps reverting is rewritten only within the write budget. Throttling is reported once,
// and ends when the client stops.
func TestRevertedWritesAreThrottled(t *testing.T) {
	r, s, events := newReconciler(t)
	s.cached["Application"].(*v1alpha1.Application).Spec.Expose = ""
	n, now := 0, fixture.Start
	flip := func() time.Duration {
		n++
		storeDeployment(t, s, func(d *appsv1.Deployment) {
			d.Spec.Template.Spec.Containers[0].Image = strings.Repeat("x", n)
			d.ManagedFields = append(d.ManagedFields, metav1.ManagedFieldsEntry{
				Manager: "flipper\x1b", Operation: byUpdate, APIVersion: "apps/v1", Time: &metav1.Time{Time: now},
				FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(`{"f:metadata":{"f:annotations":{"f:a":{}}}}`),
			})
		})
		next, err := reconcileOnce(t, r)
		if err != nil {
			t.Fatal(err)
		}
		storeStatus(t, r, s)
		return next
	}
	for range 200 { // 20 s
		now = now.Add(100 * time.Millisecond)
		s.clock.SetTime(now)
		flip()
	}
	writes := len(s.requests)
	if burst := r.WriteBudget.Burst; writes > burst+4 || writes < burst/2 {
		t.Errorf("%d writes in 20 s", writes)
	}
	synced := fixture.Condition(t, s.status, "Synced")
	if synced.Status != metav1.ConditionFalse || synced.Reason != v1alpha1.ReasonThrottled {
		t.Errorf("Synced: %+v", synced)
	}
	for _, part := range []string{"Deployment web", `.spec.template.spec.containers[name="app"].image`, `"flipper\x1b" (Update)`} {
		if !strings.Contains(synced.Message, part) {
			t.Errorf("the message lacks %s: %s", part, synced.Message)
		}
	}
	reported := 0
	for _, e := range events.Events {
		if strings.Contains(e, v1alpha1.ReasonThrottled) {
			reported++
		}
	}
	if reported != 2 {
		t.Errorf("Events %v: want one Throttled Event on each object", events.Events)
	}

	s.requests = nil
	for range 60 { // ten minutes
		next := flip()
		if next == 0 {
			t.Fatal("no retry is scheduled")
		}
		now = now.Add(10 * time.Second)
		s.clock.SetTime(now)
	}
	if writes := len(s.requests); writes > 62 || writes < 50 {
		t.Errorf("%d writes in ten minutes of continuous reverts", writes)
	}

	// The other client stops.
	for range 30 {
		storeDeployment(t, s, func(*appsv1.Deployment) {})
		next, err := reconcileOnce(t, r)
		if err != nil {
			t.Fatal(err)
		}
		storeStatus(t, r, s)
		if next == 0 {
			break
		}
		now = now.Add(next)
		s.clock.SetTime(now)
	}
	if synced := fixture.Condition(t, s.status, "Synced"); synced.Status != metav1.ConditionTrue || synced.Reason != v1alpha1.ReasonSynced {
		t.Errorf("after the reverts have stopped: %+v", synced)
	}
}

// If the status of a child changes faster than a webhook responds, every write loses a race. No write was reverted, so
// the reason is not Throttled.
func TestLostRacesAreNotReportedAsThrottled(t *testing.T) {
	r, s, events := newReconciler(t)
	s.cached["Application"].(*v1alpha1.Application).Spec.Expose = ""
	s.fails["hand over Deployment"] = fixture.StaleVersion()
	advanceRollout := func(n int) {
		t.Helper()
		s.store(fixture.Deployment(withReplicas, func(d *appsv1.Deployment) { d.ResourceVersion, d.Status.Replicas = fmt.Sprint(300+n), int32(n) }))
		if _, err := reconcileOnce(t, r); err != nil {
			t.Fatal(err)
		}
		storeStatus(t, r, s)
		s.clock.SetTime(s.clock.Now().Add(time.Second))
	}
	for n := range 3 * r.WriteBudget.Burst {
		advanceRollout(n)
	}
	synced := fixture.Condition(t, s.status, v1alpha1.ConditionSynced)
	if synced.Reason != v1alpha1.ReasonApplyFailed || !strings.Contains(synced.Message, "409 Conflict") {
		t.Errorf("Synced: %+v; Events %v", synced, events.Notes)
	}
	if writes := s.count("hand over Deployment"); writes > r.WriteBudget.Burst+7 || writes < r.WriteBudget.Burst {
		t.Errorf("%d writes in a minute", writes)
	}
	delete(s.fails, "hand over Deployment")
	s.clock.SetTime(s.clock.Now().Add(r.WriteBudget.Interval))
	if advanceRollout(100); !s.received("apply Deployment") {
		t.Errorf("requests %v", s.requests)
	}
}

// Another manager's limit makes the desired request invalid, which only the API server can detect, and other clients
// keep changing the Deployment. The repeated requests exhaust the budget, but no write was reverted, so the status
// keeps reporting the conflict.
func TestRepeatedRejectionsAreNotReportedAsThrottled(t *testing.T) {
	containers := field.NewPath("spec", "template", "spec", "containers")
	rejection := apierrors.NewInvalid(appsv1.SchemeGroupVersion.WithKind("Deployment").GroupKind(), "web", field.ErrorList{
		field.Invalid(containers.Index(0).Child("resources", "requests"), "128Mi", "must be less than or equal to memory limit of 64Mi")})
	for policy, reason := range map[v1alpha1.ConflictPolicy]string{
		v1alpha1.ConflictAbort: v1alpha1.ReasonFieldConflict, v1alpha1.ConflictYield: v1alpha1.ReasonFieldsYielded,
	} {
		t.Run(string(policy), func(t *testing.T) {
			r, s, _ := newReconciler(t)
			s.fails["apply Deployment"] = rejection
			app := s.cached["Application"].(*v1alpha1.Application)
			app.Spec.Expose, app.Spec.ConflictPolicy = "", policy
			change := func(n int) {
				spec := &s.cached["Application"].(*v1alpha1.Application).Spec
				spec.Resources = nil
				storeDeployment(t, s, func(d *appsv1.Deployment) {
					d.Annotations = map[string]string{"example.com/n": fmt.Sprint(n)}
					d.Spec.Template.Spec.Containers[0].Resources.Limits = corev1.ResourceList{corev1.ResourceMemory: resource.MustParse("64Mi")}
					d.ManagedFields = append(d.ManagedFields, metav1.ManagedFieldsEntry{
						Manager: "other", Operation: byApply, APIVersion: "apps/v1", FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(
							`{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"app\"}":{"f:resources":{"f:limits":{"f:memory":{}}}}}}}}}`),
					})
				})
				spec.Resources = &corev1.ResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceMemory: resource.MustParse("128Mi")}}
			}
			for n := range 2 * r.WriteBudget.Burst {
				change(n)
				next, err := reconcileOnce(t, r)
				if throttled := n >= r.WriteBudget.Burst; err != nil || (next > 0) != throttled {
					t.Fatalf("change %d: retry in %s, %v", n, next, err)
				}
				storeStatus(t, r, s)
			}
			if got := fixture.Condition(t, s.status, v1alpha1.ConditionSynced); got.Reason != reason || len(s.status.Conflicts) != 1 {
				t.Errorf("Synced: %+v, conflicts %v", got, s.status.Conflicts)
			}
			if got := s.count("apply Deployment"); got != r.WriteBudget.Burst {
				t.Errorf("applied %d times", got)
			}

			// After a different response, the conflict is no longer reported, even while the budget is exhausted.
			previous := s.status.DeepCopy()
			s.fails["apply Deployment"] = fixture.DeniedByRBAC()
			s.clock.SetTime(s.clock.Now().Add(r.WriteBudget.Interval)) // enough for one request
			for n := range 2 {
				change(-1 - n)
				if _, err := reconcileOnce(t, r); err != nil {
					t.Fatal(err)
				}
				storeStatus(t, r, s)
			}
			if got := fixture.Condition(t, s.status, v1alpha1.ConditionSynced); got.Reason == fixture.Condition(t, *previous, v1alpha1.ConditionSynced).Reason {
				t.Errorf("Synced after a different rejection: %+v", got)
			}
		})
	}
}

// A field that another client removes is restored, with an Event. After a restart there is no Event, because another
// version of the operator may never have applied the field.
func TestRestoredFieldCausesEventExceptAfterRestart(t *testing.T) {
	withoutPort := func(d *appsv1.Deployment) { d.Spec.Template.Spec.Containers[0].Ports = nil }
	for _, restarted := range []bool{false, true} {
		r, s, events := newReconciler(t)
		s.cached["Application"].(*v1alpha1.Application).Spec.Expose = ""
		for _, change := range []func(*appsv1.Deployment){func(*appsv1.Deployment) {}, withoutPort} {
			events.Events, events.Notes = nil, nil
			storeDeployment(t, s, change)
			if restarted {
				r.memories.of = nil
			}
			if _, err := reconcileOnce(t, r); err != nil {
				t.Fatal(err)
			}
			storeStatus(t, r, s)
		}
		if !s.received("apply Deployment") {
			t.Errorf("requests %v", s.requests)
		}
		want := []string{"Warning Restored", "Warning Restored on *v1.Deployment"}
		if restarted {
			want = nil
		}
		if !slices.Equal(events.Events, want) {
			t.Fatalf("restarted %t: got Events %q, want %q; their notes: %q", restarted, events.Events, want, events.Notes)
		}
		if !restarted {
			expectContains(t, "note", events.Notes[0], `.spec.template.spec.containers[name="app"].ports[`)
		}
	}
}

// A default label is not part of the spec, so restoring it causes no Event.
func TestRestoredDefaultCausesNoEvent(t *testing.T) {
	r, s, events := newReconciler(t)
	s.cached["Application"].(*v1alpha1.Application).Spec.Expose = ""
	for _, change := range []func(*appsv1.Deployment){func(*appsv1.Deployment) {},
		func(d *appsv1.Deployment) { d.Labels[v1alpha1.LabelName] = "other" }} {
		events.Events = nil
		storeDeployment(t, s, change)
		if _, err := reconcileOnce(t, r); err != nil {
			t.Fatal(err)
		}
		storeStatus(t, r, s)
	}
	if !s.received("apply Deployment") || len(events.Events) > 0 {
		t.Errorf("requests %v, Events %v", s.requests, events.Events)
	}
}

// A false conflict that another client keeps in the status does not allow additional writes.
func TestWriteBudgetIgnoresConflictsInStatus(t *testing.T) {
	r, s, _ := newReconciler(t)
	app := s.cached["Application"].(*v1alpha1.Application)
	app.Spec.Expose = ""
	app.Status.Conflicts = []v1alpha1.FieldConflict{{Kind: "Deployment", Name: "web", Field: ".spec.madeUp", Manager: "other"}}
	for n := range 3 * r.WriteBudget.Burst {
		storeDeployment(t, s, func(d *appsv1.Deployment) { d.Spec.Template.Spec.Containers[0].Image = strings.Repeat("x", n+1) })
		if _, err := reconcileOnce(t, r); err != nil {
			t.Fatal(err)
		}
	}
	if got := s.count("apply Deployment"); got != r.WriteBudget.Burst {
		t.Errorf("%d writes, want %d", got, r.WriteBudget.Burst)
	}
}

// A deleted child is re-created at once, even if a flapping status has exhausted its own budget.
func TestFlappingStatusDoesNotDelayChild(t *testing.T) {
	r, s, _ := newReconciler(t)
	s.cached["Application"].(*v1alpha1.Application).Spec.Expose = ""
	now := fixture.Start
	flap := func(available bool) {
		storeDeployment(t, s, func(d *appsv1.Deployment) {
			d.Status = appsv1.DeploymentStatus{Replicas: 1, UpdatedReplicas: 1}
			if available {
				d.Status.AvailableReplicas = 1
			}
		})
	}
	for n := range 200 {
		flap(n%2 == 0)
		if _, err := reconcileOnce(t, r); err != nil {
			t.Fatal(err)
		}
		storeStatus(t, r, s)
		now = now.Add(3 * time.Second)
		s.clock.SetTime(now)
	}
	s.requests = nil
	delete(s.cached, "Deployment")
	delete(s.stored, "Deployment")
	if _, err := reconcileOnce(t, r); err != nil || !s.received("apply Deployment") {
		t.Errorf("requests %v, %v", s.requests, err)
	}
}

// The operator restores the order of a list a few times, then stops and reports it. A restart does not reset the limit.
func TestReorderedListIsRestoredOnlyFewTimes(t *testing.T) {
	r, s, _ := newReconciler(t)
	app := s.cached["Application"].(*v1alpha1.Application)
	app.Spec.Expose = ""
	app.Spec.Env = nil
	app.Spec.Deployment = fixture.RawJSON(`{"spec": {"template": {"spec": {"containers": [{"name": "app", "env": [{"name": "A", "value": "1"}, {"name": "B", "value": "$(A)"}]}]}}}}`)
	sorted := func(d *appsv1.Deployment) {
		env := d.Spec.Template.Spec.Containers[0].Env
		env[0], env[1] = env[1], env[0]
	}
	for range 10 {
		storeDeployment(t, s, sorted)
		if _, err := reconcileOnce(t, r); err != nil {
			t.Fatal(err)
		}
		storeStatus(t, r, s)
	}
	if applies := s.count("apply Deployment"); applies != outcome.MaxRestored {
		t.Errorf("restored %d times", applies)
	}
	synced := fixture.Condition(t, s.status, "Synced")
	if synced.Reason != v1alpha1.ReasonOrderContested || !strings.Contains(synced.Message, `.spec.template.spec.containers[name="app"].env`) {
		t.Errorf("Synced: %+v", synced)
	}

	// A new replica count, as an autoscaler sets it, does not reset the limit.
	s.requests = nil
	s.cached["Application"].(*v1alpha1.Application).Generation++
	s.cached["Application"].(*v1alpha1.Application).Spec.Replicas = new(int32(7))
	storeDeployment(t, s, sorted)
	if _, err := reconcileOnce(t, r); err != nil || s.received("apply Deployment") {
		t.Errorf("after a change of the replica count: requests %v, %v", s.requests, err)
	}
	storeStatus(t, r, s)

	s.requests = nil
	r.memories.of = nil
	if err := reconcileWeb(t, r); err != nil {
		t.Fatal(err)
	}
	expectRequests(t, s)
	// A new spec resets the limit.
	s.cached["Application"].(*v1alpha1.Application).Generation++
	s.cached["Application"].(*v1alpha1.Application).Spec.Image = "other"
	storeDeployment(t, s, sorted)
	if _, err := reconcileOnce(t, r); err != nil || !s.received("apply Deployment") {
		t.Errorf("requests %v, %v", s.requests, err)
	}
}

// drifts returns the value of the drift counter for a kind.
func drifts(t *testing.T, r *Reconciler, kind string) float64 {
	t.Helper()
	counted, _ := fixture.Gather(t, r.Metrics.DriftRepaired)
	return counted["application_operator_drift_repaired_total "+kind]
}

// A restored field is reported and counted even while the Service fails and another field is yielded.
func TestRestoredFieldIsReportedDespiteOtherProblems(t *testing.T) {
	r, s, events := newReconciler(t)
	app := s.cached["Application"].(*v1alpha1.Application)
	app.Spec.ConflictPolicy, app.Spec.Replicas = v1alpha1.ConflictYield, new(int32(3))
	s.fails["apply Service"] = fixture.OverQuota()
	// show stores a Deployment with 5 replicas, which owner owns unless it is empty, and with the given change.
	show := func(owner string, change func(*appsv1.Deployment)) {
		t.Helper()
		desiredReplicas := app.Spec.Replicas
		app.Spec.Replicas = nil
		storeDeployment(t, s, func(d *appsv1.Deployment) {
			d.Spec.Replicas = new(int32(5))
			if owner != "" {
				d.ManagedFields = append(d.ManagedFields, fixture.OwnedFields(owner, byUpdate, `{"f:spec":{"f:replicas":{}}}`))
				d.ManagedFields[len(d.ManagedFields)-1].APIVersion = "apps/v1"
			}
			change(d)
		})
		app.Spec.Replicas = desiredReplicas
	}
	none := func(*appsv1.Deployment) {}
	for _, step := range []struct {
		name     string
		owner    string
		change   func(*appsv1.Deployment)
		reported string
		drifts   float64
	}{
		{"in sync except for a yielded field", "kubectl", none, "", 0},
		{"another client removes a field", "kubectl", func(d *appsv1.Deployment) { d.Spec.Template.Spec.Containers[0].Ports = nil }, `.ports[`, 1},
		{"in sync again", "kubectl", none, "", 1},
		{"the other manager releases the yielded field", "", none, "", 1},
	} {
		events.Events, events.Notes, s.requests = nil, nil, nil
		show(step.owner, step.change)
		if _, err := reconcileOnce(t, r); err != nil {
			t.Fatal(err)
		}
		var restored []string
		for i, event := range events.Events {
			if event == "Warning Restored" {
				restored = append(restored, events.Notes[i])
			}
		}
		wantEvents := 0
		if step.reported != "" {
			wantEvents = 1
		}
		if len(restored) != wantEvents {
			t.Errorf("%s: got the Restored Events %q, want %d", step.name, restored, wantEvents)
		}
		for _, note := range restored {
			if !strings.Contains(note, step.reported) {
				t.Errorf("%s: got note %q, want %q in it", step.name, note, step.reported)
			}
			if strings.Contains(note, "replicas") {
				t.Errorf("%s: got note %q, want it to omit the yielded replicas", step.name, note)
			}
		}
		if got := drifts(t, r, "Deployment"); got != step.drifts {
			t.Errorf("%s: %v drifts counted, want %v; requests %v", step.name, got, step.drifts, s.requests)
		}
	}
}

// With several namespaces, the cache may show a child as it was before the operator's last write. The API server rejects the stale apply.
func TestStaleCacheIsNotDrift(t *testing.T) {
	r, s := appAtRest(t, false)
	storeDeployment(t, s, func(d *appsv1.Deployment) { d.Spec.Template.Spec.Containers[0].Image = "of the previous spec" })
	s.fails["apply Deployment"] = fixture.StaleVersion()
	if _, err := reconcileOnce(t, r); err != nil {
		t.Fatal(err)
	}
	expectRequests(t, s, "apply Deployment")
	if got := drifts(t, r, "Deployment"); got != 0 {
		t.Errorf("%v drifts counted", got)
	}
}

package statuswriter

import (
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/go-logr/logr/funcr"
	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/status"
	"mycompany.io/application-operator/test/support/fixture"
)

// scenario derives a sequence of statuses, as consecutive reconciles do.
type scenario struct {
	t                   *testing.T
	app                 *v1alpha1.Application
	deployment, service *outcome.Result
	// memory, if set, lasts through all steps. Otherwise each reconcile is the first of a process, which knows only the live status.
	memory *Memory
}

func newScenario(t *testing.T) *scenario {
	t.Helper()
	s := &scenario{t: t, app: fixture.App()}
	s.app.Spec.Expose = "" // the fixture's Service selects no pods, which would cause a Warning
	s.deployment = &outcome.Result{Kind: "Deployment", Name: "web", Outcome: outcome.Unchanged, Live: fixture.Deployment()}
	s.service = &outcome.Result{Kind: "Service", Name: "web", Outcome: outcome.Unchanged, Live: fixture.Service()}
	return s
}

func (s *scenario) derive() v1alpha1.ApplicationStatus {
	return status.Derive(s.app, status.Observed{Children: []*outcome.Result{s.deployment, s.service}}, fixture.Start)
}

// step derives the next status twice. It expects the given Events the first time, and none the second time.
func (s *scenario) step(name string, want ...string) {
	s.t.Helper()
	for n, want := range [][]string{want, nil} {
		recorder := &fixture.Recorder{T: s.t}
		derived := s.derive()
		memory := s.memory
		if memory == nil {
			memory = &Memory{}
		}
		(&Reporter{Recorder: recorder}).announceTransitions(s.t.Context(), s.app, memory, &derived)
		s.app.Status = fixture.AsStored(s.t, derived)
		if diff := cmp.Diff(want, recorder.Events); diff != "" {
			s.t.Errorf("%s, reconcile %d: Events (-want +got):\n%s", name, n+1, diff)
		}
	}
}

func (s *scenario) conflicts(managers ...string) {
	s.deployment.Outcome, s.deployment.Conflicts = outcome.Conflict, nil
	for _, manager := range managers {
		s.deployment.Conflicts = append(s.deployment.Conflicts,
			ownership.Conflict{Field: ".spec.replicas", Manager: manager, Operation: metav1.ManagedFieldsOperationUpdate})
	}
	if len(managers) == 0 {
		s.deployment.Outcome = outcome.Configured
	}
}

func TestConflictChangesCauseEvents(t *testing.T) {
	s := newScenario(t)
	s.deployment.Outcome, s.deployment.Live = outcome.Created, fixture.Deployment(fixture.Counts(0, 0, 0))
	s.step("first sync, before the pods exist")
	s.deployment.Outcome, s.deployment.Live = outcome.Unchanged, fixture.Deployment()
	s.step("rolled out", "Normal RolledOut")
	s.conflicts("kubectl")
	s.step("a conflict", "Warning FieldConflict")
	s.conflicts("hpa", "kubectl")
	s.step("one more manager", "Warning FieldConflict")
	s.conflicts("hpa")
	s.step("one manager fewer", "Warning FieldConflict")
	s.conflicts()
	s.deployment.Live = fixture.Deployment(fixture.Counts(4, 1, 1))
	s.step("the conflict is resolved, and the blocked change rolls out", "Normal Synced")
	s.deployment.Live = fixture.Deployment()
	s.step("rolled out", "Normal RolledOut")
}

func TestFirstSyncCausesEventForRolloutOrConflict(t *testing.T) {
	newScenario(t).step("the children are already rolled out, as after an upgrade from another operator", "Normal RolledOut")

	s := newScenario(t)
	s.conflicts("kubectl")
	s.step("a conflict from the start", "Warning FieldConflict")
}

func TestChangesOfSyncedConditionCauseEvents(t *testing.T) {
	s := newScenario(t)
	s.step("first sync", "Normal RolledOut")
	s.deployment.Outcome, s.deployment.Message = outcome.NameTaken, "exists"
	s.step("the name is taken", "Warning ResourceExists")
	s.deployment.Outcome, s.deployment.Err = outcome.Rejected, fixture.DeniedByRBAC()
	s.step("forbidden", "Warning Forbidden")
	s.deployment.Err = fixture.WebhookFailed(1)
	s.step("server failed", "Warning ApplyFailed")
	s.deployment.Outcome = outcome.Terminating
	s.step("a terminating namespace gets no Events")
	s.deployment.Outcome = outcome.Paused
	s.step("a pause is not a warning", "Normal Paused")
	s.deployment.Outcome = outcome.Unchanged
	s.app.Spec.Paused = true
	s.step("paused with children in sync", "Normal Paused", "Normal RolledOut")
	s.app.Spec.Paused = false
	s.step("no longer paused", "Normal Synced")
	s.app.Generation++
	s.service.Outcome = outcome.Deleted
	s.step("a new spec changes only the message")
	s.service.Outcome, s.service.Err = outcome.Rejected, fixture.Invalid()
	s.step("the Service is invalid", "Warning Invalid")
}

func TestChangesOfReadyConditionCauseEvents(t *testing.T) {
	s := newScenario(t)
	s.step("first sync", "Normal RolledOut")
	s.deployment.Live = fixture.Deployment(fixture.Counts(4, 1, 1))
	s.step("a rollout in progress causes no Event")
	s.deployment.Live = fixture.Deployment(fixture.Counts(4, 1, 1),
		fixture.WithCondition(appsv1.DeploymentProgressing, corev1.ConditionFalse, "ProgressDeadlineExceeded"))
	s.step("the rollout is stuck", "Warning ProgressDeadlineExceeded")
	s.deployment.Live = fixture.Deployment(fixture.Counts(4, 2, 2),
		fixture.WithCondition(appsv1.DeploymentProgressing, corev1.ConditionFalse, "ProgressDeadlineExceeded"))
	s.step("the rollout is still stuck, with other counts")
	s.deployment.Live = fixture.Deployment(fixture.Counts(1, 1, 1),
		fixture.WithCondition(appsv1.DeploymentReplicaFailure, corev1.ConditionTrue, "FailedCreate"))
	s.step("pods are rejected", "Warning ReplicaFailure")
	s.deployment.Live = fixture.Deployment()
	s.step("rolled out", "Normal RolledOut")
	s.deployment.Live = fixture.Deployment(fixture.Counts(0, 0, 0), func(d *appsv1.Deployment) { d.Spec.Replicas = new(int32(0)) })
	s.step("a scale to zero leaves the Application Ready")
	s.deployment.Live = nil
	s.step("a deleted Deployment causes no Event")
}

// kubectl describe on a child must show its conflict.
func TestConflictEventIsRepeatedOnChild(t *testing.T) {
	recorder := &fixture.Recorder{T: t}
	r, mem := &Reporter{Recorder: recorder}, &Memory{}
	s := newScenario(t)
	s.conflicts("kubectl")
	for range 2 {
		derived := s.derive()
		r.announceTransitions(t.Context(), s.app, mem, &derived, s.deployment, s.service)
	}
	want := []string{"Warning FieldConflict", "Warning FieldConflict on *v1.Deployment"}
	if diff := cmp.Diff(want, recorder.Events); diff != "" {
		t.Errorf("Events (-want +got):\n%s", diff)
	}
	if !strings.Contains(recorder.Notes[1], `"kubectl" owns replicas`) {
		t.Errorf("the note names neither field nor owner: %s", recorder.Notes[1])
	}
}

// Another client can revert the operator's writes without owning a field.
func TestEventIsRepeatedOnRevertedChild(t *testing.T) {
	for action, want := range map[outcome.Action]int{outcome.Throttled: 1, outcome.Unordered: 1, outcome.Rejected: 0} {
		recorder, children := &fixture.Recorder{T: t}, []*outcome.Result{{Outcome: action, Live: fixture.Deployment()}}
		(&Reporter{Recorder: recorder}).announceOnChildren(fixture.App(),
			&metav1.Condition{Reason: v1alpha1.ReasonThrottled, Message: "undone"}, children)
		if len(recorder.Events) != want {
			t.Errorf("%s: Events %v, want %d", action, recorder.Events, want)
		}
	}
}

func TestLogNamesConflicts(t *testing.T) {
	for _, conflicts := range [][]v1alpha1.FieldConflict{nil, {{Kind: "Deployment", Field: ".spec.replicas", Manager: "hpa"}}} {
		var line string
		ctx := log.IntoContext(t.Context(), funcr.NewJSON(func(logged string) { line = logged }, funcr.Options{}))
		logReported(ctx, &v1alpha1.ApplicationStatus{Conflicts: conflicts}, &metav1.Condition{}, nil)
		for _, text := range []string{outcome.KeyConflicts, "Deployment .spec.replicas", "hpa"} {
			if strings.Contains(line, text) != (conflicts != nil) {
				t.Errorf("%q for conflicts %v: %s", text, conflicts, line)
			}
		}
	}
}

// The API server rejects an Event whose note is longer than 1024 bytes.
func TestEventNoteIsTruncated(t *testing.T) {
	for name, message := range map[string]string{
		"two-byte characters at even offsets": strings.Repeat("ä", 1000),
		"two-byte characters at odd offsets":  "odd" + strings.Repeat("ä", 1000),
		"formatting verbs":                    strings.Repeat("100%s ", 400),
	} {
		recorder := &fixture.Recorder{T: t}
		(&Reporter{Recorder: recorder}).announce(t.Context(), fixture.App(), &v1alpha1.ApplicationStatus{},
			"Warning", &metav1.Condition{Reason: "Invalid", Message: message})
		note := recorder.Notes[0]
		if len(note) < 1020 || len(note) > 1024 {
			t.Errorf("%s: got a note of %d bytes, want 1020 to 1024", name, len(note))
		}
		if !utf8.ValidString(note) {
			t.Errorf("%s: got note %q, want valid UTF-8", name, note)
		}
	}
	recorder := &fixture.Recorder{T: t}
	(&Reporter{Recorder: recorder}).announce(t.Context(), fixture.App(), &v1alpha1.ApplicationStatus{},
		"Warning", &metav1.Condition{Reason: "Invalid", Message: "at 100%s"})
	if recorder.Notes[0] != "at 100%s" {
		t.Errorf("note %q", recorder.Notes[0])
	}
}

// If another manager owns a part of the status, the live status never equals the derived one. That must not repeat the Event.
func TestEventIsNotRepeatedWhileLiveStatusDiffers(t *testing.T) {
	recorder := &fixture.Recorder{T: t}
	r, mem := &Reporter{Recorder: recorder}, &Memory{}
	s := newScenario(t)
	s.conflicts("kubectl")
	for range 3 {
		derived := s.derive()
		r.announceTransitions(t.Context(), s.app, mem, &derived) // s.app stays as it is
	}
	if len(recorder.Events) != 1 {
		t.Errorf("Events: %v, want one", recorder.Events)
	}
}

// A different failure causes an Event only with a new generation, because the API server may vary its wording at each retry.
func TestChangedFailureMessageCausesEventOnlyWithNewGeneration(t *testing.T) {
	s := newScenario(t)
	s.deployment.Outcome, s.deployment.Err = outcome.Rejected, fixture.StatusError(422, "", "mistake A")
	s.step("a mistake", "Warning Invalid")
	s.app.Generation++
	s.step("another spec with the same mistake")
	s.app.Generation++
	s.deployment.Err = fixture.StatusError(422, "", "mistake B")
	s.step("another mistake", "Warning Invalid")

	s.deployment.Err = fixture.OverQuota()
	s.step("over a quota", "Warning Forbidden")
	s.deployment.Err = fixture.DeniedByRBAC()
	s.step("another cause for the same spec")
}

// Pods come and go all the time. Only a new spec, or the end of a failure, counts as a rollout.
func TestRolloutIsAnnouncedOnce(t *testing.T) {
	recorder, mem, s := &fixture.Recorder{T: t}, &Memory{}, newScenario(t)
	s.app.Generation = 1
	stuck := fixture.WithCondition(appsv1.DeploymentProgressing, corev1.ConditionFalse, "ProgressDeadlineExceeded")
	for _, step := range []struct {
		name       string
		generation int64
		live       *appsv1.Deployment
		want       []string
	}{
		{"the first pods are pending", 1, fixture.Deployment(fixture.Counts(0, 0, 0)), nil},
		{"rolled out", 1, fixture.Deployment(), []string{"Normal RolledOut"}},
		{"a pod restarts", 1, fixture.Deployment(fixture.Counts(4, 4, 3)), nil},
		{"the pod is available again", 1, fixture.Deployment(), nil},
		{"a spec that changes no pod", 2, fixture.Deployment(), nil},
		{"a pod restarts again", 2, fixture.Deployment(fixture.Counts(4, 4, 3)), nil},
		{"the pod is available once more", 2, fixture.Deployment(), nil},
		{"another image", 3, fixture.Deployment(fixture.Counts(4, 1, 1)), nil},
		{"the new image has rolled out", 3, fixture.Deployment(), []string{"Normal RolledOut"}},
		{"the rollout is stuck", 3, fixture.Deployment(fixture.Counts(4, 1, 1), stuck), []string{"Warning ProgressDeadlineExceeded"}},
		{"the rollout resumes", 3, fixture.Deployment(fixture.Counts(4, 1, 1)), nil},
		{"the rollout has recovered", 3, fixture.Deployment(), []string{"Normal RolledOut"}},
	} {
		s.app.Generation, s.deployment.Live, recorder.Events = step.generation, step.live, nil
		derived := s.derive()
		(&Reporter{Recorder: recorder}).announceTransitions(t.Context(), s.app, mem, &derived)
		s.app.Status = fixture.AsStored(t, derived)
		if diff := cmp.Diff(step.want, recorder.Events); diff != "" {
			t.Errorf("%s: Events (-want +got):\n%s", step.name, diff)
		}
	}
}

// The Event recorder merges Events that differ only in their note, so each set of conflicting fields needs its own reference.
func TestConflictSetsHaveDistinctReferences(t *testing.T) {
	conflict := func(kind, field string) v1alpha1.FieldConflict {
		return v1alpha1.FieldConflict{Kind: kind, Name: "web", Field: field, Manager: "kubectl"}
	}
	reference := func(conflicts ...v1alpha1.FieldConflict) any {
		return conflictReference(fixture.App(), &v1alpha1.ApplicationStatus{Conflicts: conflicts})
	}
	if got := reference(); got != runtime.Object(nil) {
		t.Errorf("without conflicts: %v", got)
	}
	one := reference(conflict("Deployment", ".spec.replicas"))
	want := &corev1.ObjectReference{APIVersion: "apps/v1", Kind: "Deployment", Namespace: fixture.WebKey.Namespace,
		Name: "web", FieldPath: ".spec.replicas"}
	if diff := cmp.Diff(any(want), one); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	same := reference(conflict("Deployment", ".spec.replicas"), conflict("Deployment", ".spec.replicas"), conflict("Service", ".spec.type"))
	if diff := cmp.Diff(one, same); diff != "" {
		t.Errorf("with a second owner, and a field of another object (-want +got):\n%s", diff)
	}
	if two := reference(conflict("Deployment", ".spec.paused"), conflict("Deployment", ".spec.replicas")); cmp.Equal(one, two) {
		t.Error("a different set of conflicts has the same reference")
	}
}

// newCutOffScenario has a Service that selects none of the pods.
func newCutOffScenario(t *testing.T) *scenario {
	t.Helper()
	s := newScenario(t)
	s.app.Spec.Expose = fixture.App().Spec.Expose
	s.service.Live.(*corev1.Service).Spec.Selector = map[string]string{"app": "another"}
	return s
}

func TestAServiceThatMissesThePodsCausesOneWarningAfterTheRollout(t *testing.T) {
	s := newCutOffScenario(t)
	s.memory = &Memory{}
	s.deployment.Live = fixture.Deployment(fixture.Counts(0, 0, 0))
	s.step("during the rollout")
	s.deployment.Live = fixture.Deployment()
	s.step("after the rollout", "Warning SelectorMismatch", "Normal RolledOut")
	s.deployment.Live = fixture.Deployment(fixture.Counts(0, 0, 0))
	s.step("the pods are replaced")
	s.deployment.Live = fixture.Deployment()
	s.step("the new pods are available")
}

func TestAConflictDoesNotHideTheWarningOnAServiceThatMissesThePods(t *testing.T) {
	s := newCutOffScenario(t)
	s.conflicts("kubectl")
	s.step("during a conflict", "Warning FieldConflict", "Warning SelectorMismatch")
}

func TestAnUnavailablePodDelaysTheWarningOnTheServiceOnlyDuringARollout(t *testing.T) {
	s := newCutOffScenario(t)
	s.deployment.Live = fixture.Deployment(func(d *appsv1.Deployment) { d.Generation++ })
	s.step("right after the apply")
	s.deployment.Live = fixture.Deployment(fixture.Counts(4, 1, 3))
	s.step("beside old pods")
	s.deployment.Live = fixture.Deployment(fixture.Counts(3, 3, 2))
	s.step("without old pods", "Warning SelectorMismatch")
}

package statuswriter

import (
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr/funcr"
	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/status"
	"mycompany.io/application-operator/controllers/podhealth"
	"mycompany.io/application-operator/test/support/fixture"
	"mycompany.io/application-operator/test/support/podstatuses"
)

// podObservation is the input of one reconcile.
type podObservation struct {
	revision int64
	history  []v1alpha1.Revision
	// recording is a pod status of package podstatuses, or empty if the cause is unknown.
	recording string
	// waiting, if set, replaces the state of the recorded container by one with this reason.
	waiting string
	// isAfterRestart is set if the operator has lost its memory.
	isAfterRestart bool
}

func (o podObservation) cause() string {
	if o.recording == "" {
		return ""
	}
	pod := &corev1.Pod{Status: podstatuses.Load(o.recording, fixture.Start)}
	if o.waiting != "" {
		pod.Status.ContainerStatuses[0].State = corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: o.waiting}}
	}
	return slices.MaxFunc(podhealth.Inspect(pod, fixture.Start.Add(30*time.Second)), podhealth.Compare).Summary
}

// announce plays the observations, and returns the notes of the Events and the log lines.
func announce(t *testing.T, observations ...podObservation) (notes, lines []string) {
	t.Helper()
	ctx := log.IntoContext(t.Context(), funcr.New(func(_, line string) { lines = append(lines, line) }, funcr.Options{}))
	recorder := &fixture.Recorder{T: t}
	app := fixture.App()
	mem := &Memory{}
	for _, o := range observations {
		if o.isAfterRestart {
			mem = &Memory{}
		}
		deployment := fixture.Deployment(fixture.Counts(4, 1, 1))
		deployment.UID = "deployment"
		deployment.Annotations = map[string]string{"deployment.kubernetes.io/revision": strconv.FormatInt(o.revision, 10)}
		(&Reporter{Recorder: recorder}).AnnouncePodsFailing(ctx, app, mem, deployment, o.history, o.cause())

		children := []*outcome.Result{{Kind: "Deployment", Name: "web", Outcome: outcome.Unchanged, Live: deployment}}
		app.Status = status.Derive(app, status.Observed{Children: children, PodFailure: o.cause(), History: o.history}, fixture.Start)
	}
	return recorder.Notes, lines
}

func TestOnlyFaultsOfTheReleaseCauseAWarning(t *testing.T) {
	for recording, warns := range map[string]bool{
		"wrong-image":                      true,
		"wrong-command":                    true,
		"missing-configmap-env":            true,
		"run-as-non-root":                  true,
		"oom-kill":                         true,
		"crash-loop":                       true,
		"crash-loop-just-exited":           false,
		"node-not-ready":                   false,
		"missing-volume":                   false,
		"readiness":                        false,
		"just-started-after-slow-creation": false,
	} {
		o := podObservation{revision: 2, recording: recording}
		var want []string
		if warns {
			want = []string{"Revision 2 of Deployment web is failing: " + o.cause()}
		}
		notes, _ := announce(t, o, o)
		if diff := cmp.Diff(want, notes); diff != "" {
			t.Errorf("%s (-want +got):\n%s", recording, diff)
		}
	}
}

func TestEachReasonWhyAContainerCannotRunCausesAWarning(t *testing.T) {
	for _, reason := range []string{"CreateContainerConfigError", "CreateContainerError", "InvalidImageName", "PostStartHookError"} {
		notes, _ := announce(t, podObservation{revision: 2, recording: "wrong-image", waiting: reason})
		if len(notes) != 1 || !strings.Contains(notes[0], reason) {
			t.Errorf("%s: got the notes %q", reason, notes)
		}
	}
}

func TestEachFailingRevisionCausesOneWarning(t *testing.T) {
	served := []v1alpha1.Revision{{Number: 2}}
	marked := []v1alpha1.Revision{{Number: 2, Crashed: true}}
	crashing := podObservation{revision: 2, recording: "crash-loop"}
	for name, c := range map[string]struct {
		observations []podObservation
		// want are the beginnings of the notes.
		want []string
	}{
		"a mark without a cause": {
			observations: []podObservation{{revision: 2, history: served}, {revision: 2, history: marked}, {revision: 2, history: marked}},
			want:         []string{"Revision 2 of Deployment web is failing: its pods stopped serving"},
		},
		"a cause, and then a mark": {
			observations: []podObservation{crashing, {revision: 2, history: marked}},
			want:         []string{"Revision 2"},
		},
		"two releases": {
			observations: []podObservation{crashing, {revision: 3, history: marked}, {revision: 3, history: marked, recording: "wrong-image"}},
			want:         []string{"Revision 2", "Revision 3"},
		},
		"a crash long after the rollout": {
			observations: []podObservation{{revision: 2, history: served, recording: "crash-loop"}},
		},
		"a restart with a stored cause": {
			observations: []podObservation{crashing, {revision: 2, isAfterRestart: true}, crashing},
			want:         []string{"Revision 2"},
		},
		"a restart with a stored mark": {
			observations: []podObservation{{revision: 2, history: marked}, {revision: 2, history: marked, isAfterRestart: true}},
			want:         []string{"Revision 2"},
		},
		"a restart during a slow start, and then a crash": {
			observations: []podObservation{{revision: 2, recording: "readiness"}, {revision: 2, recording: "crash-loop", isAfterRestart: true}},
			want:         []string{"Revision 2"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			notes, lines := announce(t, c.observations...)
			if !slices.EqualFunc(notes, c.want, strings.HasPrefix) || len(lines) != len(notes) {
				t.Fatalf("got the notes %q and the log %q, want %q", notes, lines, c.want)
			}
			if len(lines) > 0 && !strings.HasSuffix(lines[0], `"msg"="Pods are failing" "reason"="PodsFailing" "revision"=2`) {
				t.Errorf("the log should have only the reason and the revision: %s", lines[0])
			}
		})
	}
}

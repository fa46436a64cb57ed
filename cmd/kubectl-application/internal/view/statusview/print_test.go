package statusview

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/overview/status"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/overview/status/statustest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/encode"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
	"mycompany.io/application-operator/test/support/fixture"
	"mycompany.io/application-operator/test/support/golden"
)

var shop = shell.Target{Namespace: "shop"}

func reportOn(change func(*snapshot.State), conflicting ...conflicts.Conflict) *status.Report {
	return status.New(shop, statustest.State(change), conflicting)
}

func screenOf(terminal cli.Terminal, r *status.Report) string {
	var out strings.Builder
	writeOne(cli.Screen{Out: &out, Terminal: terminal}, r, statustest.Now)
	return out.String()
}

func listOf(t *testing.T, p Printer, reports ...*status.Report) string {
	t.Helper()
	var out strings.Builder
	p.Out = &out
	p.Now = statustest.Now
	p.Target = func(string) shell.Target { return shop }
	if err := p.Print(reports, false); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func event(reason, message string) corev1.Event {
	return corev1.Event{
		InvolvedObject: corev1.ObjectReference{Kind: "Application", Name: "web"},
		LastTimestamp:  metav1.NewTime(statustest.Now.Add(-time.Minute)),
		Reason:         reason,
		Message:        message,
		Count:          2,
	}
}

var blocked = statustest.NotSynced(v1alpha1.ReasonFieldConflict, "The operator's message on the conflict")

// The everyday screens are in the plugin's suite. These are the states that a cluster shows only briefly, or rarely.
func TestStatusOutputMatchesGoldenFiles(t *testing.T) {
	ofController := statustest.Conflicts(1)
	ofController[0].Owners[0].Manager = "tuner"
	for name, report := range map[string]*status.Report{
		"unseen": reportOn(func(s *snapshot.State) { s.App.Generation++ }),
		"paused": reportOn(statustest.PausedRollout),
		"broken": reportOn(statustest.Waiting("CrashLoopBackOff", true)),
		"controller": reportOn(func(s *snapshot.State) {
			blocked(s)
			s.Events = []corev1.Event{event(v1alpha1.ReasonSynced, "An earlier spec was in sync")}
		}, ofController...),
		"thirty": reportOn(blocked, slices.Repeat(statustest.Conflicts(2), 15)...),
		"behind": reportOn(func(s *snapshot.State) {
			s.Children = []*children.Child{{Object: appobject.Service, App: s.App, Intent: &ownership.Intent{}}}
		}),
		"unread": reportOn(func(s *snapshot.State) {
			s.Deployment = nil
			s.Unreadable = map[appobject.ID]error{appobject.Deployment: errors.New("forbidden")}
		}),
		"history": reportOn(func(s *snapshot.State) {
			s.App.Status.History = []v1alpha1.Revision{
				{Number: 1, Generation: 1, Image: "nginx:1.28", Time: metav1.NewTime(statustest.Now.Add(-72 * time.Hour))},
				{Number: 3, Generation: 4, Image: "nginx:1.29", Time: metav1.NewTime(statustest.Now.Add(-time.Hour))},
			}
		}),
		"undone": reportOn(func(s *snapshot.State) {
			s.Events = slices.Repeat([]corev1.Event{event("ScalingReplicaSet", "Scaled up")}, 6)
			s.Events = append(s.Events, event(v1alpha1.ReasonRestored,
				"Restored .spec.template.spec.containers[name=\"app\"].args of Deployment web, which another client had removed"))
		}),
	} {
		golden.Check(t, name, screenOf(cli.Terminal{Width: 80}, report))
	}
}

func TestListHasOutagesFirstAndKeepsItsColumnsForScripts(t *testing.T) {
	conflicting := reportOn(blocked, statustest.Conflicts(2)...)
	conflicting.Name = "storefront-recommendations-worker"
	down := reportOn(func(s *snapshot.State) {
		statustest.Waiting("CreateContainerConfigError", false)(s)
		s.Deployment.Status.ReadyReplicas = 0
	})
	down.Name = "checkout"
	reports := []*status.Report{conflicting, down, reportOn(nil)}

	golden.Check(t, "list", listOf(t, Printer{Terminal: cli.Terminal{IsTerminal: true, Width: 80}, Namespaces: true}, reports...))
	golden.Check(t, "list-piped", listOf(t, Printer{Terminal: cli.Terminal{Width: 120}}, reports...))
	golden.Check(t, "list-wide", listOf(t, Printer{Terminal: cli.Terminal{IsTerminal: true, Colour: true}, Format: wide, Namespaces: true}, reports...))
	if json := listOf(t, Printer{Format: "json"}, reports...); strings.Index(json, down.Name) < strings.Index(json, conflicting.Name) {
		t.Errorf("JSON has the outage first, want the order of the reports:\n%s", json)
	}
}

func TestListWithoutProblemsClaimsNothingAboutPods(t *testing.T) {
	stopped := reportOn(func(s *snapshot.State) {
		s.Deployment = fixture.Deployment(fixture.Counts(0, 0, 0))
		s.Deployment.Spec.Replicas = new(int32(0))
		s.Deployment.Status.ReadyReplicas = 0
	})
	stopped.Name = "mailer"
	golden.Check(t, "list-ready", listOf(t, Printer{Terminal: cli.Terminal{IsTerminal: true, Width: 80}}, stopped, reportOn(nil)))
}

func TestHistoryHasOneRowForEachRevision(t *testing.T) {
	const repository = "registry.eu-west-1.example:5000/commerce/storefront/server"
	var out strings.Builder
	for _, second := range []string{":2", "@sha256:0123456789abcdef", "-next:2", ""} {
		history := []v1alpha1.Revision{
			{Number: 1, Generation: 1, Image: repository + ":1", Time: metav1.NewTime(statustest.Now)},
			{Number: 2, Generation: 2, Image: repository + second, Time: metav1.NewTime(statustest.Now)},
		}
		WriteHistory(cli.Screen{Out: &out, Width: 80}, HistoryRows(history, statustest.Now))
	}
	golden.Check(t, "history-long", out.String())
}

func TestStatusOutputIsEscaped(t *testing.T) {
	for _, odd := range []string{"\x1b[2J", "a\nb", "\u202e", "\u009b31m"} {
		conflict := conflicts.Conflict{Name: odd, Field: odd, Excludes: odd, Live: odd, Owners: []conflicts.Owner{{Manager: odd, Operation: "Update"}}}
		r := reportOn(statustest.NotSynced(odd, odd), conflict)
		r.Name, r.Image, r.LiveImage, r.Phase, r.Ready, r.Rollout = odd, odd, odd, v1alpha1.ApplicationPhase(odd), odd, odd
		r.NotableEvents = []status.Event{{Reason: odd, Object: odd, Message: odd}}
		r.History = []v1alpha1.Revision{{Image: odd}}
		r.Pods = []status.PodProblem{{Reason: odd, Message: odd, Advice: odd}}
		r.Warnings = []status.Warning{{Message: odd}}
		r.NotableWarnings = r.Warnings
		r.Cautions = []conflicts.Caution{{Text: odd, Command: odd}}
		narrow := cli.Terminal{IsTerminal: true, Width: 30}
		out := screenOf(narrow, r) + listOf(t, Printer{Terminal: narrow}, r) + listOf(t, Printer{Format: wide}, r)
		if strings.Contains(out, odd) {
			t.Errorf("the output has %q unescaped:\n%s", odd, encode.EscapeLines(out))
		}
	}
}

func TestStatusNamesMutatedFieldsOnceWithOrWithoutAnEvent(t *testing.T) {
	const message = "Deployment web matches the spec except for .spec.minReadySeconds"
	for name, tc := range map[string]struct {
		reason string
		events []corev1.Event
		want   int
	}{
		"no mutation":      {reason: v1alpha1.ReasonSynced},
		"without an Event": {reason: v1alpha1.ReasonFieldsMutated, want: 1},
		"with an Event":    {reason: v1alpha1.ReasonFieldsMutated, events: []corev1.Event{event(v1alpha1.ReasonFieldsMutated, message)}, want: 1},
	} {
		out := screenOf(cli.Terminal{}, reportOn(func(s *snapshot.State) {
			s.App.Status.Conditions[0].Reason = tc.reason
			s.App.Status.Conditions[0].Message = message
			s.Events = tc.events
		}))
		if got := strings.Count(out, message); got != tc.want {
			t.Errorf("%s: the screen has the message %d times, want %d:\n%s", name, got, tc.want, out)
		}
	}
}

func TestWideListDatesAnOutageOnlyInATerminal(t *testing.T) {
	report := reportOn(func(s *snapshot.State) {
		s.Deployment = fixture.Deployment(fixture.Counts(3, 3, 0))
		s.App.Status.Conditions[0].LastTransitionTime.Time = statustest.Now.Add(-9 * time.Hour)
		s.App.Status.Conditions = append(s.App.Status.Conditions, metav1.Condition{
			Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, ObservedGeneration: s.App.Generation,
			LastTransitionTime: metav1.NewTime(statustest.Now.Add(-time.Minute)),
		})
	})
	for want, terminal := range map[string]cli.Terminal{"60s": {IsTerminal: true, Width: 80}, "9h": {}} {
		headings, row, _ := strings.Cut(listOf(t, Printer{Terminal: terminal, Format: wide}, report), "\n")
		if got := strings.Fields(row[strings.Index(headings, "SINCE"):])[0]; got != want {
			t.Errorf("in the terminal %+v, SINCE is %s, want %s", terminal, got, want)
		}
	}
}

package status

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/overview/status/statustest"
)

func TestTruncatedEventCountsAsARepetition(t *testing.T) {
	const (
		start   = "Releases are blocked, and Deployment web keeps its live values: .spec.replicas"
		command = ". To choose, run kubectl application resolve web"
	)
	for _, c := range []struct {
		name, note string
		want       bool
	}{
		{name: "cut at its end", note: start + "…", want: true},
		{name: "cut before its command", note: start + "…" + command, want: true},
		{name: "about another manager", note: start + " is owned by helm…" + command},
	} {
		r := &Report{Events: []Event{{Message: c.note}}}
		got := r.EventsAfter([]string{start + " is owned by kubectl" + command})[0].Message
		if strings.HasSuffix(got, "(as above)") != c.want {
			t.Errorf("%s: %s", c.name, got)
		}
	}
}

func TestOutdatedConflictKeepsOnlyItsFirstSentence(t *testing.T) {
	const (
		start  = "Releases are blocked, and Deployment web keeps its live value: it is web@sha256:0123456789ab… (the Application has "
		advice = ". To keep a live value, copy it to Application web"
	)
	r := &Report{Events: []Event{{Reason: v1alpha1.ReasonFieldConflict, Message: start + "web:1)" + advice}}}
	if got := r.EventsAfter([]string{start + "web:2)" + advice})[0].Message; got != start+"web:1)" {
		t.Errorf("got %q", got)
	}
}

func TestLatestWarningKeepsARowUntilTheApplicationIsReady(t *testing.T) {
	for ready, want := range map[metav1.ConditionStatus]string{metav1.ConditionFalse: "latest", metav1.ConditionTrue: "scaled"} {
		s := statustest.State(nil)
		s.App.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionReady, Status: ready, ObservedGeneration: s.App.Generation}}
		for age, message := range []string{"scaled", "scaled", "scaled", "scaled", "scaled", "scaled", "latest", "older"} {
			event := corev1.Event{Type: corev1.EventTypeWarning, Message: message}
			if message == "scaled" {
				event.Type = corev1.EventTypeNormal
			}
			event.LastTimestamp.Time = statustest.Now.Add(-time.Duration(age) * time.Minute)
			s.Events = append(s.Events, event)
		}
		if got := eventsOf(s); len(got) != 5 || got[4].Message != want {
			t.Errorf("Ready is %s: got %v", ready, got)
		}
	}
}

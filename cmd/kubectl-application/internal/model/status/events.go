package status

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
)

// maxEvents limits how many of the most recent Events a report shows.
const maxEvents = 5

// Event summarizes a Kubernetes Event about the Application or one of its children.
type Event struct {
	Last    metav1.Time `json:"last"`
	Type    string      `json:"type"`
	Reason  string      `json:"reason"`
	Object  string      `json:"object"`
	Message string      `json:"message"`
	Count   int32       `json:"count"`
}

// eventsOf returns the most recent Events, the latest first.
func eventsOf(s *state.State) []Event {
	found := make([]Event, 0, len(s.Events))
	for i := range s.Events {
		found = append(found, newEvent(&s.Events[i]))
	}
	slices.SortStableFunc(found, func(a, b Event) int { return cmp.Or(b.Last.Compare(a.Last.Time), cmp.Compare(a.Object, b.Object)) })
	return found[:min(len(found), maxEvents)]
}

func newEvent(event *corev1.Event) Event {
	e := Event{
		Last: event.LastTimestamp, Type: event.Type, Reason: event.Reason, Message: event.Message, Count: max(event.Count, 1),
		Object: fmt.Sprintf("%s/%s", strings.ToLower(event.InvolvedObject.Kind), event.InvolvedObject.Name),
	}
	if event.Series != nil {
		e.Last, e.Count = metav1.Time{Time: event.Series.LastObservedTime.Time}, event.Series.Count
	}
	if e.Last.IsZero() {
		e.Last = metav1.Time{Time: event.EventTime.Time}
	}
	return e
}

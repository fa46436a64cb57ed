package claims

import (
	"context"
	"fmt"
	"strings"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// verb is what a person does.
type verb struct {
	// action and reason are those of the Event, and done is what its note says.
	action, reason, done string
}

var (
	takeVerb    = verb{action: "Take", reason: "FieldTaken", done: "took"}
	releaseVerb = verb{action: "Release", reason: "FieldReleased", done: "released"}
	keepVerb    = verb{action: "Keep", reason: "FieldKept", done: "changed"}
)

// maxNote is the API server's limit on the note of an Event, in bytes.
const maxNote = 1024

// leaveEvent says on the Application who did what. Values are not told: whoever may read Events may not be allowed to read them.
func (t *transfer) leaveEvent(ctx context.Context, c *kube.Client, change *Change) error {
	app := change.Child.App
	at := metav1.NowMicro()
	event := &eventsv1.Event{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: app.Namespace,
			Name:      fmt.Sprintf("%s.%x", app.Name, at.UnixNano()),
		},
		EventTime:           at,
		ReportingController: v1alpha1.GroupName + "/" + fieldManager,
		ReportingInstance:   fieldManager,
		Action:              change.verb.action,
		Reason:              change.verb.reason,
		Regarding: corev1.ObjectReference{
			APIVersion: v1alpha1.SchemeGroupVersion.String(), Kind: v1alpha1.Kind,
			Namespace: app.Namespace, Name: app.Name, UID: app.UID, ResourceVersion: app.ResourceVersion,
		},
		Related: reference(change),
		Note:    printable.Bound(note(who(ctx, c), change), maxNote),
		Type:    corev1.EventTypeNormal,
	}
	return c.Create(ctx, event)
}

func reference(change *Change) *corev1.ObjectReference {
	live := change.Child.Live
	var fields []string
	for i := range change.Fields {
		fields = append(fields, words.Path(change.Fields[i].Path))
	}
	return &corev1.ObjectReference{
		APIVersion: live.GetAPIVersion(), Kind: live.GetKind(), Namespace: live.GetNamespace(), Name: live.GetName(), UID: live.GetUID(),
		FieldPath: strings.Join(fields, ";"),
	}
}

func note(user string, change *Change) string {
	what := make([]string, 0, len(change.Fields))
	for i := range change.Fields {
		field := &change.Fields[i]
		switch {
		case len(field.From) == 0 && field.To == nil:
			// The operator had it, or shared it, already.
		case change.verb == takeVerb:
			what = append(what, fmt.Sprintf("%s from %s", words.Path(field.Path), words.Managers(field.From)))
		case field.To != nil:
			what = append(what, fmt.Sprintf("%s to %s", words.Path(field.Path), words.Managers([]managedfields.Manager{*field.To})))
		default:
			what = append(what, words.Path(field.Path))
		}
	}
	if change.Kept != nil {
		for _, step := range change.Kept.Steps {
			what = append(what, words.Path(step.Path))
		}
	}
	return fmt.Sprintf("%s %s fields of %s %s: %s", printable.Text(user), change.verb.done, change.Child.Live.GetKind(), change.Child.Live.GetName(), strings.Join(what, "; "))
}

// who returns the name by which the API server knows the user.
func who(ctx context.Context, c *kube.Client) string {
	review := &authenticationv1.SelfSubjectReview{}
	if err := c.Create(ctx, review); err != nil || review.Status.UserInfo.Username == "" {
		return "Somebody whom the API server did not name"
	}
	return review.Status.UserInfo.Username
}

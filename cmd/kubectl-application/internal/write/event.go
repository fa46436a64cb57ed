package write

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
)

// maxNote is the API server's limit on the note of an Event, in bytes.
const maxNote = 1024

// event describes the Event that records which user has made a change.
type event struct {
	// regarding is the Application or, for the transfer command, the object itself.
	regarding      client.Object
	action, reason string
	// note is the Event's message without its subject, the user's name. It must not contain field values.
	note   string
	fields []string
	// isOptional is set for commands whose documented permissions do not include creating Events. It suppresses the
	// warning if the Event is forbidden.
	isOptional bool
}

// record creates the Event about a patched object. The change has been made, so a failure is only a warning.
func (w *Writer) record(ctx context.Context, e *event, patched *unstructured.Unstructured) {
	now, related := metav1.NowMicro(), referenceTo(patched)
	related.FieldPath = strings.Join(e.fields, ";")
	name := fmt.Sprintf("%s.%x", e.regarding.GetName(), now.UnixNano())
	if len(validation.IsDNS1123Subdomain(name)) > 0 { // some kinds allow more characters than Events do
		name = fmt.Sprintf("%s.%x", kube.PluginManager, now.UnixNano())
	}
	recorded := &eventsv1.Event{
		Namespace: cmp.Or(e.regarding.GetNamespace(), metav1.NamespaceDefault), Name: name,
		EventTime:           now,
		ReportingController: v1alpha1.GroupName + "/" + kube.PluginManager,
		ReportingInstance:   kube.PluginManager,
		Action:              e.action,
		Reason:              e.reason,
		Regarding:           *referenceTo(e.regarding),
		Related:             related,
		Note:                printable.Bound(printable.Text(w.userName(ctx))+" "+e.note, maxNote),
		Type:                corev1.EventTypeNormal,
	}
	err := w.client.Create(ctx, recorded)
	if apierrors.IsForbidden(err) { // the built-in roles of Kubernetes 1.34 allow only core Events
		err = w.client.Create(ctx, asCoreEvent(recorded))
	}
	if err != nil && !(e.isOptional && apierrors.IsForbidden(err)) {
		w.warn("the change was made, but the Event about it could not be created: %v", err)
	}
}

func asCoreEvent(e *eventsv1.Event) *corev1.Event {
	return &corev1.Event{
		ObjectMeta:          e.ObjectMeta,
		EventTime:           e.EventTime,
		ReportingController: e.ReportingController,
		ReportingInstance:   e.ReportingInstance,
		Action:              e.Action,
		Reason:              e.Reason,
		InvolvedObject:      e.Regarding,
		Related:             e.Related,
		Message:             e.Note,
		Type:                e.Type,
	}
}

func referenceTo(object client.Object) *corev1.ObjectReference {
	apiVersion, kind := object.GetObjectKind().GroupVersionKind().ToAPIVersionAndKind()
	return &corev1.ObjectReference{
		APIVersion: apiVersion, Kind: kind, Namespace: object.GetNamespace(), Name: object.GetName(),
		UID: object.GetUID(), ResourceVersion: object.GetResourceVersion(),
	}
}

// userName returns the name by which the API server knows the user.
func (w *Writer) userName(ctx context.Context) string {
	if w.user == "" {
		review := &authenticationv1.SelfSubjectReview{}
		_ = w.client.Create(ctx, review) // an Event without the name is still useful
		w.user = cmp.Or(review.Status.UserInfo.Username, "An unknown user")
	}
	return w.user
}

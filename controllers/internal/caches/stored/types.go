// Package stored reads Applications from the cluster without failing on their content. With the API's Go type, a single
// Application that does not decode would fail every list and watch, and an unknown field would be dropped unnoticed.
//
// The manager's cache therefore holds Applications in one of two other forms. If the manager's scheme has no type for the kind,
// this package registers [Application], which is decoded once. Otherwise the cache holds unstructured objects, which are
// converted at each read. The clients of [Access] hide the form: their callers use the API's type, and ask [Unread] whether it is complete.
package stored

import (
	"bytes"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/controllers/decode"
)

var kind = v1alpha1.SchemeGroupVersion.WithKind(v1alpha1.Kind)

// Application is an Application that always decodes. The API server guarantees the form of the metadata, so only the spec
// and the status have decoders of their own. It is never sent.
type Application struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata"`

	Spec   spec   `json:"spec"`
	Status status `json:"status"`
}

type spec struct {
	value  v1alpha1.ApplicationSpec
	unread decode.Unread
}

// UnmarshalJSON implements json.Unmarshaler.
func (s *spec) UnmarshalJSON(data []byte) error {
	s.value, s.unread = decode.Spec(data)
	return nil
}

type status struct {
	value  v1alpha1.ApplicationStatus
	unread decode.Unread
}

// UnmarshalJSON implements json.Unmarshaler.
func (s *status) UnmarshalJSON(data []byte) error {
	s.value, s.unread = decode.Status(data)
	return nil
}

// DeepCopyObject implements runtime.Object.
func (a *Application) DeepCopyObject() runtime.Object {
	out := &Application{}
	a.deepCopyInto(out)
	return out
}

func (a *Application) deepCopyInto(out *Application) {
	*out = *a // the lists of unread fields are never changed
	a.ObjectMeta.DeepCopyInto(&out.ObjectMeta)
	a.Spec.value.DeepCopyInto(&out.Spec.value)
	a.Status.value.DeepCopyInto(&out.Status.value)
}

// Trim returns a smaller copy of an [Application], and any other object unchanged. The copy lacks the spare capacity that decoding
// leaves in lists, and the annotation in which client-side kubectl repeats the whole manifest. The operator reads that
// annotation only to tell a file's values from edits in the cluster, and its writes contain no annotation of an Application.
func Trim(object any) any {
	app, isPrivate := object.(*Application)
	if !isPrivate {
		return object
	}
	trimmed := &Application{}
	app.deepCopyInto(trimmed)
	if app.Spec.value.HotfixPolicy != "" || specWriters(app) < 2 {
		delete(trimmed.Annotations, corev1.LastAppliedConfigAnnotation)
	}
	if len(trimmed.Annotations) == 0 {
		trimmed.Annotations = nil // an emptied map keeps its memory
	}
	return trimmed
}

// specWriters counts the managers that own a part of the spec. It decodes no field set.
func specWriters(app metav1.Object) (count int) {
	for _, entry := range app.GetManagedFields() {
		if entry.Subresource != "status" && bytes.Contains(entry.FieldsV1.GetRawBytes(), []byte(`"f:spec"`)) {
			count++
		}
	}
	return count
}

// ApplicationList is a list of Applications that always decodes.
type ApplicationList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata"`

	Items []Application `json:"items"`
}

// DeepCopyObject implements runtime.Object.
func (l *ApplicationList) DeepCopyObject() runtime.Object {
	out := &ApplicationList{TypeMeta: l.TypeMeta, ListMeta: *l.ListMeta.DeepCopy(), Items: make([]Application, len(l.Items))}
	for i := range l.Items {
		l.Items[i].deepCopyInto(&out.Items[i])
	}
	return out
}

// marker is the annotation that explains the unread fields. The API server rejects a key with a space, so no stored object has it.
const marker = "unread fields"

// Unread returns why an Application from this package is incomplete, with the remedy, or "" if it was read whole.
func Unread(app *v1alpha1.Application) string { return app.Annotations[marker] }

// View returns an Application of either form as the API's type, which shares memory with the argument. It returns nil for any other object.
func View(object runtime.Object) (*v1alpha1.Application, error) {
	var app *v1alpha1.Application
	var unread decode.Unread
	switch object := object.(type) {
	case *Application:
		app = &v1alpha1.Application{ObjectMeta: object.ObjectMeta, Spec: object.Spec.value, Status: object.Status.value}
		unread = slices.Concat(object.Spec.unread, object.Status.unread)
	case *unstructured.Unstructured:
		if object.GroupVersionKind() != kind {
			return nil, nil
		}
		var err error
		app, unread, err = decode.Unstructured(object)
		if err != nil {
			return nil, err
		}
	default:
		return nil, nil
	}
	app.SetGroupVersionKind(kind) // the Event recorder needs it, because the manager's scheme may not know this type
	if len(unread) > 0 {
		annotations := map[string]string{marker: unread.Explain("operator")}
		maps.Copy(annotations, app.Annotations)
		app.Annotations = annotations
	}
	return app, nil
}

// InFormOf is the inverse of View: it returns an Application in the form of model.
func InFormOf(model client.Object, app *v1alpha1.Application) (client.Object, error) {
	if _, isTyped := model.(*Application); isTyped {
		return &Application{ObjectMeta: app.ObjectMeta, Spec: spec{value: app.Spec}, Status: status{value: app.Status}}, nil
	}
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(app)
	object := &unstructured.Unstructured{Object: content}
	object.SetGroupVersionKind(kind)
	return object, err
}

package owners

import (
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/fieldtree"
)

// Subject is one object to show, with the owners of its fields.
type Subject struct {
	Object *unstructured.Unstructured
	Tree   *fieldtree.Tree
	Notes  []string
	// Application is the Application that the object belongs to, or nil if that is unknown.
	Application *v1alpha1.Application
}

// New builds the subject for an object of any kind.
func New(object *unstructured.Unstructured, notes ...string) *Subject {
	s := &Subject{
		Object: object,
		Tree:   fieldtree.Build(object.Object, object.GetManagedFields(), appobject.SchemaOf(object.GroupVersionKind())),
		Notes:  notes,
	}
	if object.GroupVersionKind() == appobject.Application.GroupVersionKind() {
		if app, err := kube.AsApplication(object); err == nil {
			s.Application = app
		}
	}
	return s
}

// Heading returns the kind, name and namespace of the object.
func (s *Subject) Heading() string {
	heading := s.Name()
	if namespace := s.Object.GetNamespace(); namespace != "" {
		heading += " in namespace " + namespace
	}
	return heading
}

// Name returns the kind and the name of the object.
func (s *Subject) Name() string {
	kind := s.Object.GetKind()
	if kind == v1alpha1.Kind {
		kind += "." + s.Object.GroupVersionKind().Group // other projects also define a kind Application
	}
	return kind + " " + s.Object.GetName()
}

// Children returns a subject for each child that exists.
func Children(found *snapshot.State) []*Subject {
	var subjects []*Subject
	for _, child := range found.Children {
		if child.Live != nil {
			s := New(child.Live, notesAbout(found.Application, child.Live, child.Object)...)
			s.Application = found.App
			subjects = append(subjects, s)
		}
	}
	return subjects
}

// notesAbout warns about an object that has the name of a child, but that the Application does not control.
func notesAbout(application, object *unstructured.Unstructured, id appobject.ID) []string {
	if !id.IsChild() || kube.Controls(application, object) {
		return nil
	}
	return []string{fmt.Sprintf("Application %s does not control it, so the operator leaves it alone.", application.GetName())}
}

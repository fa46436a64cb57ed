// Package owners selects the objects and fields whose managers are shown by the command owners and by the web page.
package owners

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fieldtree"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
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

// ReadOne reads one object of an Application. Unlike state.Read it does not plan, so it also works for a child that
// cannot be planned.
func ReadOne(ctx context.Context, c *kube.Client, name string, id appobject.ID) (*Subject, error) {
	app, application, err := c.Application(ctx, name)
	if err != nil {
		return nil, err
	}
	object, err := appobject.Read(ctx, c, application, id)
	if err != nil {
		return nil, explainMissingChild(err, id, app)
	}
	s := New(object, notesAbout(application, object, id)...)
	s.Application = app
	if id == appobject.Status && !s.Tree.KeepField(".status") {
		return nil, fmt.Errorf("%s has no status yet: check that the operator is running", s.Name())
	}
	return s, nil
}

// ReadChildren reads the children of an Application. If some cannot be read, it returns the others together with the
// error.
func ReadChildren(ctx context.Context, c *kube.Client, name string) ([]*Subject, error) {
	found, err := state.Read(ctx, c, name)
	if err != nil {
		return nil, err
	}
	subjects := Children(found)
	if len(subjects) == 0 && found.Err() == nil {
		return nil, fmt.Errorf("there are no children of Application %s yet%s", name, noChildrenReason(found.App))
	}
	return subjects, found.Err()
}

// Children returns a subject for each child that exists.
func Children(found *state.State) []*Subject {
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

func explainMissingChild(err error, id appobject.ID, app *v1alpha1.Application) error {
	if row := id.Row(); row != nil && apierrors.IsNotFound(err) && !row.Wanted(app) {
		return fmt.Errorf("there is no %s of Application %s, because its spec does not set %s: %w", row.Kind.Kind, app.Name, row.Field, err)
	}
	return err
}

func noChildrenReason(app *v1alpha1.Application) string {
	if app.Status.Message == "" {
		return ", and it has no status: check that the operator is running"
	}
	return ". Its status message is: " + app.Status.Message
}

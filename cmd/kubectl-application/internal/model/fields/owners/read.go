package owners

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
)

// ReadOne reads one object of an Application. Unlike snapshot.Read it does not plan, so it also works for a child that
// cannot be planned.
func ReadOne(ctx context.Context, c *kube.Client, name string, id appobject.ID) (*Subject, error) {
	app, application, err := c.Application(ctx, name)
	if err != nil {
		return nil, err
	}
	object, err := snapshot.ReadObject(ctx, c, application, id)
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
	found, err := snapshot.Read(ctx, c, name)
	if err != nil {
		return nil, err
	}
	subjects := Children(found)
	if len(subjects) == 0 && found.Err() == nil {
		return nil, fmt.Errorf("there are no children of Application %s yet%s", name, noChildrenReason(found.App))
	}
	return subjects, found.Err()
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

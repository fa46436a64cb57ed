package owners

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/page"
)

// PageOf returns the page about an Application with its children. It has what could be found out, whatever the error.
func PageOf(target shell.Target, s *state.State, redact bool, now time.Time) (page.Page, error) {
	app, err := page.Of(target, s, redact)
	p := page.Page{Title: app.Name + " in " + app.Namespace, Applications: []page.Application{app}, Redacted: redact, Now: now}
	for _, child := range subjectsOf(s) {
		if redact {
			child.tree.Redact()
		}
		p.Objects = append(p.Objects, child.shown())
	}
	return p, errors.Join(s.Err(), err)
}

func (s *subject) shown() page.Object {
	return page.Object{
		Name: s.name(), Namespace: s.object.GetNamespace(), Reference: strings.ToLower(s.object.GetKind()) + "/" + s.object.GetName(),
		Notes: s.notes, Tree: s.tree,
	}
}

// writePage prints the objects as one page.
func (o *options) writePage(ctx context.Context, subjects []*subject) error {
	p := page.Page{Redacted: o.redact, Now: o.now().UTC()}
	var seen, names []string
	for _, s := range subjects {
		names = append(names, s.heading())
		p.Objects = append(p.Objects, s.shown())
		if s.application == nil || slices.Contains(seen, s.application.Namespace+"/"+s.application.Name) {
			continue
		}
		seen = append(seen, s.application.Namespace+"/"+s.application.Name)
		found, err := o.stateOf(ctx, s, subjects)
		if err != nil {
			return err
		}
		app, err := page.Of(o.factory.Target(s.application.Namespace), found, o.redact)
		if err != nil {
			return err
		}
		p.Applications = append(p.Applications, app)
	}
	p.Title = "Who owns what: " + strings.Join(names, ", ")
	return page.Write(o.factory.Out, p)
}

var errNotInFiles = errors.New("no file has it")

// stateOf returns all that there is of the subject's Application: in the cluster or, if the subjects are from files, in these.
func (o *options) stateOf(ctx context.Context, s *subject, subjects []*subject) (*state.State, error) {
	if len(o.input.Names()) == 0 {
		c, err := o.factory.Client()
		if err != nil {
			return nil, err
		}
		found, err := state.Read(ctx, c, s.application.Name)
		if err != nil {
			return nil, err
		}
		if err := found.ReadPods(ctx, c); err != nil {
			fmt.Fprintf(o.factory.ErrOut, "Warning: %v\n", err)
		}
		return found, nil
	}
	return state.Of(s.object, func(object appobject.ID) (*unstructured.Unstructured, error) {
		for _, other := range subjects {
			if other.object.GroupVersionKind() == object.GroupVersionKind() && other.object.GetName() == s.object.GetName() && other.object.GetNamespace() == s.object.GetNamespace() {
				return other.object, nil
			}
		}
		return nil, errNotInFiles
	})
}

package owners

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/owners"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/page"
)

// writePage prints the objects as one page.
func (o *options) writePage(ctx context.Context, subjects []*owners.Subject) error {
	p := page.Page{Redacted: o.filter.Redact, Now: o.now().UTC()}
	var seen, names []string
	for _, s := range subjects {
		names = append(names, s.Heading())
		p.Objects = append(p.Objects, page.ObjectOf(s))
		if s.Application == nil || slices.Contains(seen, s.Application.Namespace+"/"+s.Application.Name) {
			continue
		}
		seen = append(seen, s.Application.Namespace+"/"+s.Application.Name)
		found, err := o.stateOf(ctx, s, subjects)
		if err != nil {
			return err
		}
		app, err := page.Of(o.factory.Target(s.Application.Namespace), found, o.filter.Redact)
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
func (o *options) stateOf(ctx context.Context, s *owners.Subject, subjects []*owners.Subject) (*state.State, error) {
	if len(o.input.Names()) == 0 {
		c, err := o.factory.Client()
		if err != nil {
			return nil, err
		}
		found, err := state.Read(ctx, c, s.Application.Name)
		if err != nil {
			return nil, err
		}
		if err := found.ReadPods(ctx, c); err != nil {
			fmt.Fprintf(o.factory.ErrOut, "Warning: %v\n", err)
		}
		return found, nil
	}
	return state.Of(s.Object, func(object appobject.ID) (*unstructured.Unstructured, error) {
		for _, other := range subjects {
			if other.Object.GroupVersionKind() == object.GroupVersionKind() && other.Object.GetName() == s.Object.GetName() && other.Object.GetNamespace() == s.Object.GetNamespace() {
				return other.Object, nil
			}
		}
		return nil, errNotInFiles
	})
}

package owners

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/owners"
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
	p.Title = "Field owners: " + strings.Join(names, ", ")
	return page.Write(o.factory.Out, p)
}

// stateOf loads the state of the subject's Application from the cluster. With --filename, it builds the state from the
// subjects instead.
func (o *options) stateOf(ctx context.Context, s *owners.Subject, subjects []*owners.Subject) (*snapshot.State, error) {
	if len(o.input.Names()) > 0 {
		objects := make([]*unstructured.Unstructured, 0, len(subjects))
		for _, other := range subjects {
			objects = append(objects, other.Object)
		}
		return snapshot.FromObjects(s.Object, objects)
	}
	c, err := o.factory.Client()
	if err != nil {
		return nil, err
	}
	found, err := snapshot.Read(ctx, c, s.Application.Name)
	if err != nil {
		return nil, err
	}
	if err := found.ReadPods(ctx, c); err != nil {
		fmt.Fprintf(o.factory.ErrOut, "Warning: %v\n", err)
	}
	return found, nil
}

package owners

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/owners"
)

func (o *options) readFiles() ([]*owners.Subject, error) {
	objects, err := o.input.All(o.factory.In)
	if err != nil {
		return nil, err
	}
	var subjects []*owners.Subject
	for _, object := range objects {
		var notes []string
		if len(object.GetManagedFields()) == 0 {
			notes = append(notes, "kubectl get omits managedFields unless you pass --show-managed-fields.")
		}
		subjects = append(subjects, owners.New(object.Unstructured, notes...))
	}
	if len(subjects) == 0 {
		return nil, fmt.Errorf("there is no object in %s", owners.QuoteAll(o.input.Names()))
	}
	return subjects, nil
}

func (o *options) subjects(ctx context.Context, args []string) ([]*owners.Subject, error) {
	if len(o.input.Names()) > 0 {
		return o.readFiles()
	}
	c, err := o.factory.Client()
	if err != nil {
		return nil, err
	}
	if target := strings.Join(args, "/"); strings.Contains(target, "/") {
		return o.anyObject(ctx, c, target)
	}
	if o.object == "" {
		return owners.ReadChildren(ctx, c, args[0])
	}
	s, err := owners.ReadOne(ctx, c, args[0], o.object)
	if err != nil {
		return nil, err
	}
	return []*owners.Subject{s}, nil
}

func (o *options) anyObject(ctx context.Context, c *kube.Client, target string) ([]*owners.Subject, error) {
	if o.object != "" {
		return nil, errors.New("--object chooses an object of an Application: leave it out with TYPE/NAME")
	}
	reference, err := c.Resolve(target)
	if err != nil {
		return nil, err
	}
	if reference.Ambiguity != "" {
		fmt.Fprintf(o.factory.ErrOut, "note: %s\n", reference.Ambiguity)
	}
	object, err := c.Read(ctx, reference)
	if err != nil {
		return nil, err
	}
	return []*owners.Subject{owners.New(object)}, nil
}

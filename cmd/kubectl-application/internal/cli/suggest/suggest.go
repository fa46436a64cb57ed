// Package suggest provides shell completion for the field paths and the field managers of live objects.
package suggest

import (
	"context"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/fieldtree"
)

// Objects returns the object in --object, or else all children.
func Objects(chosen appobject.ID) []appobject.ID {
	if chosen != "" {
		return []appobject.ID{chosen}
	}
	return appobject.Children
}

// Fields completes the field paths of the objects that the first argument names. For TYPE/NAME, that is one object. For
// the name of an Application, it is the object in chosen, or else all children.
func Fields(f *cli.Factory, chosen *appobject.ID) cobra.CompletionFunc {
	return fromTrees(f, chosen, (*fieldtree.Tree).Paths)
}

// Managers completes the names of field managers. It chooses the objects as Fields does.
func Managers(f *cli.Factory, chosen *appobject.ID) cobra.CompletionFunc {
	return fromTrees(f, chosen, func(tree *fieldtree.Tree) []string {
		names := make([]string, 0, len(tree.Entries))
		for _, entry := range tree.Entries {
			names = append(names, entry.Name)
		}
		return names
	})
}

func fromTrees(f *cli.Factory, chosen *appobject.ID, candidates func(*fieldtree.Tree) []string) cobra.CompletionFunc {
	return f.CompleteFrom(func(ctx context.Context, c *kube.Client, args []string) ([]string, error) {
		if len(args) == 0 {
			return nil, nil
		}
		objects, err := read(ctx, c, args[0], Objects(*chosen))
		if err != nil {
			return nil, err
		}
		var found []string
		for _, object := range objects {
			tree := fieldtree.Build(object.Object, object.GetManagedFields(), appobject.SchemaOf(object.GroupVersionKind()))
			found = append(found, candidates(tree)...)
		}
		return found, nil
	})
}

func read(ctx context.Context, c *kube.Client, arg string, selected []appobject.ID) ([]*unstructured.Unstructured, error) {
	if strings.Contains(arg, "/") {
		reference, err := c.Resolve(arg)
		if err != nil {
			return nil, err
		}
		object, err := c.Read(ctx, reference)
		return []*unstructured.Unstructured{object}, err
	}
	s, err := snapshot.Read(ctx, c, arg)
	if err != nil {
		return nil, err
	}
	var objects []*unstructured.Unstructured
	for _, one := range selected {
		if object := s.Live(one); object != nil {
			objects = append(objects, object)
		}
	}
	return objects, nil
}

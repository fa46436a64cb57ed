// Package tree implements "kubectl application tree".
package tree

import (
	"context"
	"errors"
	"time"

	"github.com/spf13/cobra"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/tree"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/treeview"
)

const long = `Show an Application with all its children: the Deployment with its ReplicaSets and Pods, and any Service,
HorizontalPodAutoscaler, PodDisruptionBudget and HTTPRoute. Each line has the number of ready pods, the state, and the
number of conflicting fields.

CONFLICTS is the number of fields that another manager owns with a value that differs from the spec.
"kubectl application status" has the details. ReplicaSets without pods are only counted. Without NAME, all Applications
of the namespace are shown.`

const example = `  # The Application web and all its objects
  kubectl application tree web

  # All Applications of a namespace, with live updates
  kubectl application tree --namespace=shop --watch`

// NewCommand returns "kubectl application tree".
func NewCommand(f *cli.Factory) *cobra.Command {
	o := &cli.ReportOptions{Factory: f, ShowsPods: func([]string) bool { return true }}
	return o.Bind(&cobra.Command{
		Use:     "tree [NAME]",
		Short:   "Show an Application with all its objects as a tree",
		Long:    long,
		Example: example,
	}, func(ctx context.Context, c *kube.Client, args []string) error { return show(ctx, o, c, args) })
}

// show prints the tree of the named Application, or of each Application in the scope. If some objects cannot be read,
// it prints the rest and then returns the error.
func show(ctx context.Context, o *cli.ReportOptions, c *kube.Client, args []string) error {
	all, err := o.Find(ctx, c, args)
	if err != nil {
		return err
	}
	if o.AllNamespaces {
		c = c.In("")
	}
	if len(args) > 0 {
		err = all[0].ReadPods(ctx, c)
	} else {
		err = state.ReadAllPods(ctx, c, all)
	}
	state.ReadEndpoints(ctx, c, all...)
	roots := make([]tree.Row, 0, len(all))
	for _, found := range all {
		o.Factory.WarnIfIncomplete(found)
		conflicting, conflictsErr := conflicts.Of(found)
		err = errors.Join(err, conflictsErr)
		root := tree.Of(found, conflicting)
		if o.AllNamespaces {
			root.Name += " in " + found.App.Namespace
		}
		roots = append(roots, root)
	}
	return errors.Join(treeview.Print(o.Factory.Out, o.Factory.Terminal(), time.Now(), roots...), state.Err(all...), err)
}

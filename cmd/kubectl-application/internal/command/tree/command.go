// Package tree implements "kubectl application tree".
package tree

import (
	"context"
	"errors"
	"time"

	"github.com/spf13/cobra"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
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
	roots, err := read(ctx, o, c, args)
	if roots == nil && err != nil {
		return err
	}
	return errors.Join(treeview.Print(o.Factory.Out, o.Factory.Terminal(), time.Now(), roots...), err)
}

func read(ctx context.Context, o *cli.ReportOptions, c *kube.Client, args []string) ([]tree.Row, error) {
	c, stopProgress := o.Factory.ShowProgress(c)
	defer stopProgress()
	if o.AllNamespaces {
		c = c.In("")
	}

	list := &tree.List{ShowsNamespaces: o.AllNamespaces}
	err := o.Each(ctx, c, args, func(s *state.State) {
		o.Factory.WarnIfIncomplete(s)
		list.Add(s)
	})
	if err != nil {
		return nil, err
	}
	return list.Complete(ctx, c, len(args) > 0)
}

// Package rollback implements "kubectl application rollback", which copies an earlier revision of the main container into the spec.
package rollback

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/rollback"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/rollbackview"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/write/giveback"
)

// The values of --dry-run.
const (
	dryRunNone   = "none"
	dryRunClient = "client"
	dryRunServer = "server"
)

var dryRuns = []string{dryRunNone, dryRunClient, dryRunServer}

type options struct {
	factory    *cli.Factory
	toRevision int64
	yes        bool
	dryRun     string
	redact     bool
}

// NewCommand returns "kubectl application rollback".
func NewCommand(f *cli.Factory) *cobra.Command {
	o := &options{factory: f}
	cmd := &cobra.Command{
		Use:   "rollback NAME [--to-revision N]",
		Short: "Restore the main container of an earlier revision in the Application's spec",
		Long: `Copy the image, command, args, env, envFrom, resources and probes of the main container from one of the Deployment's ReplicaSets
into the Application's spec. Unlike "kubectl rollout undo", this causes no conflict with the operator.

The default is the newest earlier revision that still has available pods, or else the previous one. Fields that only other managers own
are skipped. The command previews the change, lists all other differences, and asks for confirmation. The next apply of your file,
client-side or server-side, undoes the rollback.

For related tasks, use kubectl on the Deployment:
  kubectl rollout history deployment/NAME
  kubectl rollout restart deployment/NAME
  kubectl logs deployment/NAME
  kubectl exec -it deployment/NAME -- sh
  kubectl port-forward deployment/NAME 8080`,
		Example: `  # Return to the last working revision, and wait for its pods
  kubectl application rollback web --yes && kubectl application wait web

  # Preview a rollback to revision 3
  kubectl application rollback web --to-revision=3 --dry-run=client`,
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: f.CompleteNames,
		RunE:              func(cmd *cobra.Command, args []string) error { return o.run(cmd.Context(), args[0]) },
	}
	cmd.Flags().Int64Var(&o.toRevision, "to-revision", 0, `The revision to restore, as "kubectl rollout history" lists it. 0 chooses the default.`)
	cmd.Flags().BoolVarP(&o.yes, "yes", "y", false, "Do not ask for confirmation.")
	cmd.Flags().StringVar(&o.dryRun, "dry-run", dryRunNone, "client: only preview the change. server: also let the API server validate it.")
	cmd.Flags().BoolVar(&o.redact, "redact", false, "Hide the values of environment variables.")
	utilruntime.Must(cmd.RegisterFlagCompletionFunc("dry-run", cobra.FixedCompletions(dryRuns, cobra.ShellCompDirectiveNoFileComp)))
	utilruntime.Must(cmd.RegisterFlagCompletionFunc("to-revision", cobra.NoFileCompletions))
	return cmd
}

func (o *options) run(ctx context.Context, name string) error {
	switch {
	case !slices.Contains(dryRuns, o.dryRun):
		return fmt.Errorf("--dry-run=%s: must be one of %s", o.dryRun, strings.Join(dryRuns, ", "))
	case o.toRevision < 0:
		return fmt.Errorf("--to-revision=%d: must not be negative", o.toRevision)
	}
	c, err := o.factory.Client()
	if err != nil {
		return err
	}
	s, err := state.Read(ctx, c, name)
	if err != nil {
		return err
	}
	view := rollbackview.Printer{Out: o.factory.Out, ErrOut: o.factory.ErrOut, Target: o.factory.Target(c.Namespace), Redact: o.redact}
	p, err := rollback.NewPlan(ctx, c, s, o.toRevision, view.Target)
	if err != nil {
		return err
	}
	conflicts, err := p.Conflicts(true)
	if err != nil {
		return err
	}
	view.Preview(p, conflicts)
	switch {
	case len(p.Steps) == 0:
		view.Next(p, conflicts)
		return nil
	case o.dryRun == dryRunClient:
		fmt.Fprintln(o.factory.Out, "Nothing was changed (client dry run).")
		return nil
	case o.dryRun == dryRunServer:
		if _, err = patchSpec(ctx, c, p, client.DryRunAll); err == nil {
			fmt.Fprintln(o.factory.Out, "The API server would accept the rollback. Nothing was changed (server dry run).")
		}
		return err
	case !o.yes && !o.factory.Agrees(ctx):
		return errors.New("cancelled, nothing was changed; --yes skips the question")
	}
	return o.execute(context.WithoutCancel(ctx), c, p, view) // an interruption would leave the plugin as the owner of fields
}

func (o *options) execute(ctx context.Context, c *kube.Client, p *rollback.Plan, view rollbackview.Printer) error {
	before, err := patchSpec(ctx, c, p)
	if err != nil {
		return err
	}
	if err := giveback.Fields(ctx, c, before, rollback.Recipient); err != nil {
		fmt.Fprintf(o.factory.ErrOut, "Warning: fields of the spec may still belong to %q, so the next server-side apply may conflict: %v\n", giveback.FieldManager, err)
	}
	var dropErr error
	if len(p.OneTime) > 0 {
		if dropErr = giveback.Rewrite(ctx, c, p.Deployment(), p.DropOneTimeClaims); dropErr != nil {
			fmt.Fprintf(o.factory.ErrOut, "Warning: cannot drop the one-time claims on Deployment %s: %v\n", before.GetName(), dropErr)
		}
	}
	fmt.Fprintln(o.factory.Out, "The spec was rolled back. The next apply of your file undoes this, so correct the file first.")
	conflicts, err := p.Conflicts(dropErr == nil)
	view.Next(p, conflicts)
	return err
}

// attempts bounds the retries of a patch that races with status updates.
const attempts = 10

// patchSpec writes the edited spec under an optimistic lock, and returns the Application as it was before.
func patchSpec(ctx context.Context, c *kube.Client, p *rollback.Plan, options ...client.PatchOption) (*unstructured.Unstructured, error) {
	for attempt := 1; ; attempt++ {
		_, before, err := c.Application(ctx, p.State.App.Name)
		if err != nil {
			return nil, err
		}
		after, err := p.Edit(before)
		if err != nil {
			return nil, err
		}
		patch := client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})
		if err = c.Patch(ctx, after, patch, append(options, client.FieldOwner(giveback.FieldManager))...); !apierrors.IsConflict(err) || attempt == attempts {
			return before, err
		}
	}
}

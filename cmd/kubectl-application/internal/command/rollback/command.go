// Package rollback implements "kubectl application rollback", which copies an earlier revision of the main container into the spec.
package rollback

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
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
	target     shell.Target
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
	o.target = o.factory.Target(c.Namespace)
	p, err := o.plan(ctx, c, name)
	if err != nil {
		return err
	}
	conflicts, err := p.conflicts(true)
	if err != nil {
		return err
	}
	o.preview(p, conflicts)
	switch {
	case len(p.Steps) == 0:
		o.printNext(p, conflicts)
		return nil
	case o.dryRun == dryRunClient:
		fmt.Fprintln(o.factory.Out, "Nothing was changed (client dry run).")
		return nil
	case o.dryRun == dryRunServer:
		if _, err = p.patchSpec(ctx, c, client.DryRunAll); err == nil {
			fmt.Fprintln(o.factory.Out, "The API server would accept the rollback. Nothing was changed (server dry run).")
		}
		return err
	case !o.yes && !o.factory.Agrees(ctx):
		return errors.New("cancelled, nothing was changed; --yes skips the question")
	}
	return o.execute(context.WithoutCancel(ctx), c, p) // an interruption would leave the plugin as the owner of fields
}

func (o *options) plan(ctx context.Context, c *kube.Client, name string) (*plan, error) {
	s, err := state.Read(ctx, c, name)
	if err != nil {
		return nil, err
	}
	name = s.App.Name
	switch {
	case s.Unreadable[appobject.Deployment] != nil:
		return nil, s.Unreadable[appobject.Deployment]
	case s.Invalid != nil:
		return nil, s.Invalid
	case s.App.DeletionTimestamp != nil:
		return nil, fmt.Errorf("cannot roll back Application %s: it is being deleted", name)
	case s.Deployment == nil || !metav1.IsControlledBy(s.Deployment, s.App):
		return nil, fmt.Errorf("cannot roll back Application %s: it controls no Deployment. See why:\n  %s", name, o.target.Kubectl("application", "status", name))
	}
	selector, err := metav1.LabelSelectorAsSelector(s.Deployment.Spec.Selector)
	if err != nil {
		return nil, err
	}
	list := &appsv1.ReplicaSetList{}
	if err := c.List(ctx, list, client.InNamespace(c.Namespace), client.MatchingLabelsSelector{Selector: selector}); err != nil {
		return nil, err
	}
	s.ReplicaSets = state.ControlledBy(s.Deployment, list.Items)
	child, err := s.Child(appobject.Deployment)
	if err != nil {
		return nil, err
	}
	replicaSet := choose(s.ReplicaSets, currentRevision(s, child), o.toRevision)
	if replicaSet == nil {
		missing := "earlier revision"
		if o.toRevision > 0 {
			missing = fmt.Sprintf("revision %d", o.toRevision)
		}
		return nil, fmt.Errorf("cannot roll back Application %s: its Deployment has no %s. List the revisions:\n  %s", name, missing, o.history(name))
	}
	r, err := restore(s, child, replicaSet)
	if err != nil {
		return nil, err
	}
	return newPlan(r)
}

func (o *options) execute(ctx context.Context, c *kube.Client, p *plan) error {
	before, err := p.patchSpec(ctx, c)
	if err != nil {
		return err
	}
	if err := giveback.Fields(ctx, c, before, recipient); err != nil {
		o.warn("fields of the spec may still belong to %q, so the next server-side apply may conflict: %v", giveback.FieldManager, err)
	}
	var dropErr error
	if len(p.oneTime) > 0 {
		if dropErr = giveback.Rewrite(ctx, c, p.child.Live, p.dropOneTimeClaims); dropErr != nil {
			o.warn("cannot drop the one-time claims on Deployment %s: %v", before.GetName(), dropErr)
		}
	}
	fmt.Fprintln(o.factory.Out, "The spec was rolled back. The next apply of your file undoes this, so correct the file first.")
	conflicts, err := p.conflicts(dropErr == nil)
	o.printNext(p, conflicts)
	return err
}

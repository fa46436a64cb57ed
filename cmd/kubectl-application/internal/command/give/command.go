// Package give implements "kubectl application give", which gives a field of the operator to another manager.
package give

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli/fieldflags"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/claims"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/claimview"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/write"
)

type options struct {
	cli.WriteOptions
	factory       *cli.Factory
	selected      *fieldflags.Flags
	to, operation string
	redact        bool
}

// The parts of the example for an incomplete command.
const (
	exampleField   = "--field=.spec.replicas"
	exampleManager = "argocd-controller"
)

// operations are the values of --to-operation.
var operations = []string{string(metav1.ManagedFieldsOperationApply), string(metav1.ManagedFieldsOperationUpdate)}

// NewCommand returns "kubectl application give".
func NewCommand(f *cli.Factory) *cobra.Command {
	o := &options{factory: f, selected: fieldflags.New(f)}
	cmd := &cobra.Command{
		Use:     "give NAME --field PATH [--to MANAGER]",
		Aliases: []string{"release"},
		Short:   "Give a field that the operator owns to another manager, without changing its value",
		Long: `Give a field of a child, which the operator owns, to another manager. The value does not change. The former name of this
command, "release", still works.

The operator would immediately claim a field again that the spec sets. So name the new manager with --to: both share the field until you
remove it from the spec, and then the value stays. The command for that is printed. If a field has already left the spec, but the operator
still owns it because it is paused, blocked or not running, the operator's claim is dropped at once.

The command prints its plan and asks first. It sends one patch of metadata.managedFields, which fails if the object has changed since the
plan. An Event on the Application records who ran the command.`,
		Example: `  # Let the GitOps tool decide about the number of pods from now on
  kubectl application give web --field=.spec.replicas --to=argocd-controller`,
		Args:              f.RequireName(exampleField, "--to="+exampleManager),
		ValidArgsFunction: f.CompleteNames,
		RunE:              func(cmd *cobra.Command, args []string) error { return o.run(cmd.Context(), args[0]) },
	}
	o.selected.AddField(cmd, o.selected.CompleteFields())
	cmd.Flags().StringVar(&o.to, "to", "", "The field manager that is to own the field.")
	utilruntime.Must(cmd.RegisterFlagCompletionFunc("to", o.selected.CompleteManagers()))
	cmd.Flags().StringVar(&o.operation, "to-operation", "",
		"How that manager writes: Apply or Update. Default: as it has written so far, or Apply. "+
			"For oc, k9s, web consoles and a kubectl with a version in its name, the default is always Apply.")
	cli.CompleteChoices(cmd, "to-operation", operations)
	o.AddYes(cmd)
	o.AddDryRun(cmd)
	cli.AddRedact(cmd, &o.redact)
	return cmd
}

func (o *options) run(ctx context.Context, name string) error {
	if err := o.selected.Require([]string{name}, exampleField, "--to="+exampleManager); err != nil {
		return err
	}
	selection, err := o.selected.Selection()
	if err != nil {
		return err
	}
	if o.operation != "" && !slices.Contains(operations, o.operation) {
		return fmt.Errorf("--to-operation=%s: must be Apply or Update", o.operation)
	}
	var recipient *claims.Recipient
	if o.to != "" {
		recipient = &claims.Recipient{Name: o.to, Operation: metav1.ManagedFieldsOperationType(o.operation)}
	} else if o.operation != "" {
		return errors.New("--to-operation needs --to")
	}
	c, err := o.factory.Client()
	if err != nil {
		return err
	}
	plan := func(_ context.Context, _ *kube.Client, s *state.State) ([]*claims.Change, error) {
		return claims.GiveAll(s, selection, recipient)
	}
	view := claimview.Printer{Factory: o.factory, Redact: o.redact}
	return write.New(o.factory, c, o.WriteOptions).Claims(claims.Request{Selection: selection, Changes: plan}, view).Run(ctx, name)
}

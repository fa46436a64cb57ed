package claims

import (
	"context"
	"errors"

	"github.com/spf13/cobra"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
)

type takeOptions struct {
	options

	remove          bool
	allApplications bool
	selector        string
}

// NewTakeCommand returns "kubectl application take".
func NewTakeCommand(f *cli.Factory) *cobra.Command {
	o := &takeOptions{options: options{factory: f}}
	cmd := &cobra.Command{
		Use:   "take (NAME... | --all-applications | -l SELECTOR) (--all | --shared | --manager MANAGER | --field PATH)",
		Short: "Take fields from other managers, so that the spec's values apply",
		Long: `Take fields of a child, or of the status, from the managers that own them, so that the operator applies the Application's values
without a conflict. A field may be a whole map or list.

The fields are removed from the other managers' entries in metadata.managedFields. That patch changes no value, and fails if the object has
changed since the plan. The operator's next apply sets the values, without force. A manager that keeps writing a field conflicts again: use
conflictPolicy Yield for it.

The command prints its plan and asks first. An Event records who ran it. For several Applications it prints one line each and asks once;
after an interruption, run it again.`,
		Example: `  # Restore the spec's values of all conflicting fields
  kubectl application take web --all

  # Unblock the next release of every Application in the namespace; no value changes
  kubectl application take --all-applications --shared

  # Take all fields of a manager that created the objects and no longer writes them
  kubectl application take web --all --manager=kubectl-client-side-apply

  # Remove a variable that "kubectl rollout undo" has brought back
  kubectl application take web --remove --field='.spec.template.spec.containers[name="app"].env[name="OLD"]'`,
		ValidArgsFunction: f.CompleteNames,
		RunE:              func(cmd *cobra.Command, args []string) error { return o.run(cmd.Context(), args) },
	}
	flags := cmd.Flags()
	o.addFlags(flags)
	o.addSelection(flags)
	flags.BoolVar(&o.shared, "shared", false, "The fields that already have the spec's value, so that their next change causes no conflict. No value changes.")
	flags.BoolVar(&o.remove, "remove", false, "Let the operator remove the fields in --field, which the spec does not set.")
	flags.BoolVar(&o.allApplications, "all-applications", false, "All Applications of the namespace.")
	flags.StringVarP(&o.selector, "selector", "l", "", "The Applications with these labels, as in kubectl get.")
	o.addCompletions(cmd, f.CompleteFrom(o.completeContested))
	utilruntime.Must(cmd.RegisterFlagCompletionFunc("manager", o.completeManagers()))
	utilruntime.Must(cmd.RegisterFlagCompletionFunc("selector", cobra.NoFileCompletions))
	return cmd
}

func (o *takeOptions) run(ctx context.Context, names []string) error {
	switch isSelected := o.allApplications || o.selector != ""; {
	case isSelected == (len(names) > 0):
		return errors.New("name the Applications, or select them with --all-applications or --selector")
	case o.shared && (o.all || o.remove):
		return errors.New("--shared changes no value, so it excludes --all and --remove")
	case o.remove && (len(o.fields) == 0 || o.manager != ""):
		return errors.New("--remove takes whole fields from all their managers: name them with --field, and omit --manager")
	case len(names) == 1:
		return o.settle(ctx, names[0], o.plan)
	}
	if err := o.complete(); err != nil {
		return err
	}
	selection, err := o.selected()
	if err != nil {
		return err
	}
	t := &transfer{options: &o.options, selection: selection, plan: func(ctx context.Context, c *kube.Client, s *state.State) ([]*Change, error) {
		return o.plan(ctx, c, s, selection)
	}}
	return t.runMany(ctx, names, o.selector)
}

func (o *takeOptions) plan(_ context.Context, _ *kube.Client, s *state.State, selection *children.Selection) ([]*Change, error) {
	switch {
	case o.shared:
		return takeShared(s, selection)
	case o.remove:
		return takeToRemove(s, selection)
	default:
		return takeAll(s, selection)
	}
}

package claims

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli/suggest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
)

// How far a transfer goes, as the flag --dry-run says.
const (
	dryRunNone   = "none"
	dryRunClient = "client"
	dryRunServer = "server"
)

var dryRuns = []string{dryRunNone, dryRunClient, dryRunServer}

// options are the flags that the commands have in common.
type options struct {
	factory *cli.Factory
	object  appobject.ID
	fields  []string
	all     bool
	manager string
	yes     bool
	// answered is set if the user confirms each field separately, which does not cover the edits that a conflict has blocked.
	answered bool
	// shared is the flag --shared of take.
	shared bool
	dryRun string
	redact bool
}

func (o *options) addFlags(flags *pflag.FlagSet) {
	flags.StringArrayVar(&o.fields, "field", nil, "Path of the field, as \"kubectl application owners\" and \"conflicts\" print it. May be given several times.")
	flags.Var(childFlag{&o.object}, "object", "The object that has the field. Required for fields of the Application's status, and if several children have such a field.")
	flags.BoolVarP(&o.yes, "yes", "y", false, "Do not ask.")
	o.addRunFlags(flags)
}

func (o *options) addRunFlags(flags *pflag.FlagSet) {
	flags.StringVar(&o.dryRun, "dry-run", dryRunNone, "client: only show what would change. server: let the API server check it as well, and change nothing.")
	flags.BoolVar(&o.redact, "redact", false, "Hide the values of environment variables.")
}

// addSelection adds the flags that choose many fields at once.
func (o *options) addSelection(flags *pflag.FlagSet) {
	flags.BoolVar(&o.all, "all", false, "All conflicting fields. Cannot be combined with --field. With --manager, take also takes that manager's other fields.")
	flags.StringVar(&o.manager, "manager", "", "Only the fields of this field manager.")
}

func (o *options) addCompletions(cmd *cobra.Command, fields cobra.CompletionFunc) {
	utilruntime.Must(cmd.RegisterFlagCompletionFunc("field", fields))
	utilruntime.Must(cmd.RegisterFlagCompletionFunc("object", cobra.FixedCompletions(objectNames(), cobra.ShellCompDirectiveNoFileComp)))
	utilruntime.Must(cmd.RegisterFlagCompletionFunc("dry-run", cobra.FixedCompletions(dryRuns, cobra.ShellCompDirectiveNoFileComp)))
}

// complete normalizes the field paths and checks the flags.
func (o *options) complete() error {
	for i, field := range o.fields {
		if field != "" && !strings.HasPrefix(field, ".") {
			o.fields[i] = "." + field // as kubectl explain writes them
		}
	}
	switch {
	case len(o.fields) == 0 && !o.all && !o.shared && o.manager == "":
		return errors.New("no field: name one with --field or, for keep and take, select all conflicts with --all")
	case len(o.fields) > 0 && o.all:
		return errors.New("--field and --all exclude each other")
	}
	return o.checkDryRun()
}

func (o *options) checkDryRun() error {
	if !slices.Contains(dryRuns, o.dryRun) {
		return fmt.Errorf("--dry-run=%s: must be one of %s", o.dryRun, strings.Join(dryRuns, ", "))
	}
	return nil
}

// childFlag is the value of --object: a child, or the status.
type childFlag struct{ *appobject.ID }

// Set accepts the names of children.
func (f childFlag) Set(value string) error {
	if !slices.Contains(objectNames(), value) {
		return fmt.Errorf("must be one of %s", strings.Join(objectNames(), ", "))
	}
	return f.ID.Set(value)
}

// Type is what the help calls the value.
func (childFlag) Type() string { return strings.Join(objectNames(), "|") }

func objectNames() []string {
	names := make([]string, 0, len(children.Objects)+1)
	for _, object := range append(slices.Clone(children.Objects), appobject.Status) {
		names = append(names, string(object))
	}
	return names
}

// selected returns the fields that the flags mean.
func (o *options) selected() (*children.Selection, error) {
	selection := &children.Selection{Object: o.object, Manager: o.manager, Former: o.all && o.manager != ""}
	if len(o.fields) == 0 {
		return selection, nil
	}
	object, err := o.which()
	selection.Fields = map[appobject.ID][]string{object: o.fields}
	return selection, err
}

// NewKeepCommand returns "kubectl application keep".
func NewKeepCommand(f *cli.Factory) *cobra.Command {
	o := &options{factory: f}
	unset := false
	cmd := &cobra.Command{
		Use:   "keep NAME (--all | --manager MANAGER | --field PATH)",
		Short: "Copy the live values of conflicting fields into the spec",
		Long: `Copy the live values of conflicting fields into the spec of the Application. If it comes from a file or from Git, change it there, too.

The claim that a kubectl command left on these fields is dropped, so that the next release goes out. If Argo CD or Flux tracks the
Application, the claim moves to the manager application-kept instead, which protects the value until it is in Git. Any other manager keeps
its claim: take the field if that manager has stopped writing it, and otherwise set conflictPolicy Yield.

With --unset, and for a replica count that an autoscaler sets, the fields are removed from the spec and left to their owners. A field
without another owner would lose its value, so it is rejected: see "kubectl application release".

The command prints its plan and asks first. Each patch fails if its object has changed since. An Event records who ran the command.`,
		Example: `  # Keep the live values of all conflicting fields
  kubectl application keep web --all

  # Leave the number of pods to others from now on
  kubectl application keep web --field=.spec.replicas --unset`,
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: f.CompleteNames,
		RunE: func(cmd *cobra.Command, args []string) error {
			return o.settle(cmd.Context(), args[0], func(ctx context.Context, c *kube.Client, s *state.State, selection *children.Selection) ([]*Change, error) {
				if err := knownFields(s, selection); err != nil {
					return nil, err
				}
				return keepAll(ctx, c, s, selection, unset)
			})
		},
	}
	o.addFlags(cmd.Flags())
	o.addSelection(cmd.Flags())
	cmd.Flags().BoolVar(&unset, "unset", false, "Remove the fields from the spec, instead of setting them to the live values.")
	o.addCompletions(cmd, f.CompleteFrom(o.completeContested))
	utilruntime.Must(cmd.RegisterFlagCompletionFunc("manager", o.completeManagers()))
	return cmd
}

// settle runs a command about the selected fields.
func (o *options) settle(ctx context.Context, name string, plan func(context.Context, *kube.Client, *state.State, *children.Selection) ([]*Change, error)) error {
	if err := o.complete(); err != nil {
		return err
	}
	selection, err := o.selected()
	if err != nil {
		return err
	}
	t := &transfer{options: o, selection: selection, plan: func(ctx context.Context, c *kube.Client, s *state.State) ([]*Change, error) {
		if err := knownManager(s, selection.Manager); err != nil {
			return nil, err
		}
		return plan(ctx, c, s, selection)
	}}
	return t.run(ctx, name)
}

// NewReleaseCommand returns "kubectl application release".
func NewReleaseCommand(f *cli.Factory) *cobra.Command {
	o := &options{factory: f}
	var to, operation string
	cmd := &cobra.Command{
		Use:   "release NAME --field PATH [--to MANAGER]",
		Short: "Give a field that the operator owns to another manager, without changing its value",
		Long: `Give a field of the Deployment or the Service, which the operator owns, to another manager. The value does not change.

The operator would immediately take back a field that the spec sets. So name the new manager with --to: both share the field until you
remove it from the spec, and the value stays. The command for that is printed. A field that is no longer in the spec, but that the
operator still owns because it is paused, blocked or down, is released at once.

This is one patch of metadata.managedFields, which fails if the object has changed in the meantime. The command shows what will happen,
and asks before it does it. An Event on the Application records who did it.`,
		Example: `  # Let the GitOps tool decide about the number of pods from now on
  kubectl application release web --field=.spec.replicas --to=argocd-controller`,
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: f.CompleteNames,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.complete(); err != nil {
				return err
			}
			recipient, err := parseRecipient(to, operation)
			if err != nil {
				return err
			}
			object, err := o.which()
			if err != nil {
				return err
			}
			t := &transfer{options: o, selection: &children.Selection{Object: object}, plan: func(_ context.Context, _ *kube.Client, s *state.State) ([]*Change, error) {
				child, err := s.Child(object)
				if err != nil {
					return nil, err
				}
				change, err := Release(child, o.fields, recipient)
				return []*Change{change}, err
			}}
			return t.run(cmd.Context(), args[0])
		},
	}
	o.addFlags(cmd.Flags())
	cmd.Flags().StringVar(&to, "to", "", "The field manager that is to own the field.")
	cmd.Flags().StringVar(&operation, "to-operation", "", "How that manager writes: Apply or Update. Default: as it has written so far, or Apply.")
	o.addCompletions(cmd, suggest.Fields(f, o.objects))
	utilruntime.Must(cmd.RegisterFlagCompletionFunc("to", o.completeManagers()))
	utilruntime.Must(cmd.RegisterFlagCompletionFunc("to-operation", cobra.FixedCompletions(operations(), cobra.ShellCompDirectiveNoFileComp)))
	return cmd
}

func operations() []string {
	return []string{string(metav1.ManagedFieldsOperationApply), string(metav1.ManagedFieldsOperationUpdate)}
}

func parseRecipient(name, operation string) (*Recipient, error) {
	switch {
	case operation != "" && !slices.Contains(operations(), operation):
		return nil, fmt.Errorf("--to-operation=%s: must be Apply or Update", operation)
	case name == "" && operation != "":
		return nil, errors.New("--to-operation needs --to")
	case name == "":
		return nil, nil
	}
	return &Recipient{Name: name, Operation: metav1.ManagedFieldsOperationType(operation)}, nil
}

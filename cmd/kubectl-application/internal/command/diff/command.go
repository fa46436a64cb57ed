package diff

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"

	"github.com/spf13/cobra"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli/manifest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/crd"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/operatorapply"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/diffview"
)

type options struct {
	factory *cli.Factory
	input   manifest.Input
	// manager and serverSide are empty unless their flags are set.
	manager    string
	serverSide *bool
	redact     bool
}

const (
	serverSideFlag   = "server-side"
	fieldManagerFlag = "field-manager"
)

// NewCommand returns "kubectl application diff".
func NewCommand(f *cli.Factory) *cobra.Command {
	o := &options{factory: f}
	var serverSide bool
	cmd := &cobra.Command{
		Use:   "diff (NAME | -f FILE)",
		Short: "Preview the changes to an Application's children",
		Long: `Show how applying the Applications in a file would change their children. For NAME, show the changes that the operator
has not applied yet. Nothing is changed.

The command builds the same apply configurations as the operator, and sends them to the API server as unforced dry runs,
as the operator's field manager. Lines that begin with # list the conflicts, the updates that they block, and the fields
that the operator would release, with their resulting values. Warnings name a port of the Service that would refuse
requests because its name, number or numeric target changes, a port that any Service, a probe or a hook would use and
the pods would lack, and PodDisruptionBudgets that would select the same pods.

The result depends on how you apply the file: client-side apply keeps fields that other tools have set in the
Application, while --server-side decides by field ownership. By default, diff assumes the method that you or a GitOps
tool used for this Application before, and names it in a comment.

The plugin knows neither the operator's flags nor its memory. It reports a conflict with a manager that the operator takes
over under --legacy-field-managers, and takes the replica count of a deleted Deployment from the Application's status.

You need permission to patch the Application's children, and to create them if they do not exist yet.
KUBECTL_EXTERNAL_DIFF sets the program that compares them, as for kubectl diff.

The exit code is 0 if nothing would change and there is no conflict, 1 if there are changes or conflicts, and 2 if the
result is unknown.`,
		Example: `  # What would this edit change?
  kubectl application diff -f app.yaml

  # Why does the Deployment not match the spec?
  kubectl application diff web`,
		Args:              cobra.MaximumNArgs(1),
		ValidArgsFunction: f.CompleteNames,
		RunE: func(cmd *cobra.Command, args []string) error {
			if cmd.Flags().Changed(serverSideFlag) {
				o.serverSide = &serverSide
			}
			return o.run(cmd.Context(), args)
		},
	}
	flags := cmd.Flags()
	o.input.AddFlags(cmd, "Applications")
	flags.StringVar(&o.manager, fieldManagerFlag, "",
		"The field manager that applies the file. Default: the manager that has applied most of the Application's spec, or else kubectl.")
	flags.BoolVar(&serverSide, serverSideFlag, false,
		"Assume Server-Side Apply; --server-side=false assumes client-side apply. Default: the method that was used for this Application before.")
	cli.AddRedact(cmd, &o.redact)
	cli.CompleteNothing(cmd, fieldManagerFlag)
	return cli.UseDiffExitCodes(cmd)
}

func (o *options) run(ctx context.Context, args []string) error {
	if (len(args) == 0) == (len(o.input.Names()) == 0) {
		return o.factory.UsageError("name either an Application or, with --filename, a file", "diff", cli.ExampleName)
	}
	if o.serverSide != nil && len(o.input.Names()) == 0 {
		return fmt.Errorf("--%s applies only to files: name one with --filename", serverSideFlag)
	}
	c, err := o.factory.Client()
	if err != nil {
		return err
	}
	subjects, err := o.subjects(ctx, c, args)
	if err != nil {
		return err
	}
	view := &diffview.Printer{
		Streams: o.factory.IOStreams, External: strings.TrimSpace(os.Getenv(diffview.ExternalVariable)),
		Target: o.factory.Target, FromFile: len(args) == 0, Redact: o.redact,
	}
	differs, budgets := false, map[string][]state.Budget{}
	readSchema := sync.OnceValues(func() (*crd.Schema, error) { return crd.Read(c) })
	isSupported := func(field string) bool { // without the schema, the advice uses the fields that every CRD has
		schema, err := readSchema()
		return err == nil && schema != nil && schema.Has(field)
	}
	for s, predicted := range predictions(ctx, c, subjects) {
		view.Warn(s)
		if !s.App.DeletionTimestamp.IsZero() {
			continue
		}
		outcomes := predicted.Value
		if err := cmp.Or(view.Print(ctx, s, outcomes), predicted.Err); err != nil {
			return err
		}
		namespace := s.App.Namespace
		if _, isRead := budgets[namespace]; !isRead {
			found, err := state.ReadBudgets(ctx, c.In(namespace))
			budgets[namespace] = found[namespace]
			if err != nil {
				fmt.Fprintf(o.factory.ErrOut, "Warning: %v\n", err)
			}
		}
		effects, err := operatorapply.SideEffectsOf(outcomes, budgets[namespace], func() children.Services { return state.ListServices(ctx, c.In(namespace)) })
		if err != nil {
			return err
		}
		view.WarnOfSideEffects(s.App, effects, isSupported)
		differs = differs || slices.ContainsFunc(outcomes, (*operatorapply.Outcome).Differs)
	}
	if differs {
		return cli.Found()
	}
	return nil
}

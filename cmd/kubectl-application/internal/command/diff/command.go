package diff

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/spf13/cobra"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"

	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli/manifest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/prediction"
)

type options struct {
	factory    *cli.Factory
	input      manifest.Input
	serverSide bool
	// chosen is how the file is applied. What is empty is as it was for the Application so far.
	chosen way
	redact bool
}

const (
	serverSideFlag   = "server-side"
	fieldManagerFlag = "field-manager"
)

// NewCommand returns "kubectl application diff".
func NewCommand(f *cli.Factory) *cobra.Command {
	o := &options{factory: f}
	cmd := &cobra.Command{
		Use:   "diff (NAME | -f FILE)",
		Short: "Show what an Application would change in its Deployment and Service",
		Long: `Show what applying the Applications in a file would change in their Deployments and Services, or, for NAME, what the operator has not
applied yet. Nothing is changed.

The command builds the same apply configurations as the operator, and sends them to the API server as unforced dry runs, as the
operator's field manager. Lines that begin with # list the conflicts and what they block, and the fields that the operator would give
up with the values that they fall back to.

The result depends on how you apply the file: kubectl apply keeps fields that others have set in the Application, and with --server-side
it decides that by field managers. By default, diff assumes the way in which the Application was applied before, also by a GitOps tool,
and says so in a comment.

You need the rights to patch the Deployment and the Service, and to create them if they do not exist yet. KUBECTL_EXTERNAL_DIFF sets the
program that compares them, as for kubectl diff.

The exit code is 0 if nothing would change and nothing is contested, 1 if something would change or is contested, and 2 if that could
not be found out.`,
		Example: `  # What would this edit change?
  kubectl application diff -f app.yaml

  # Why does the Deployment not match the spec?
  kubectl application diff web`,
		Args:              cobra.MaximumNArgs(1),
		ValidArgsFunction: f.CompleteNames,
		RunE: func(cmd *cobra.Command, args []string) error {
			if cmd.Flags().Changed(serverSideFlag) {
				o.chosen.mode = modes[o.serverSide]
			}
			return o.run(cmd.Context(), args)
		},
	}
	flags := cmd.Flags()
	o.input.AddFlags(cmd, "Applications")
	flags.StringVar(&o.chosen.manager, fieldManagerFlag, "", "The field manager that the file is applied by. Default: the one that has applied most of the Application's spec, or else kubectl.")
	flags.BoolVar(&o.serverSide, serverSideFlag, false, "Assume kubectl apply --server-side, or with =false plain kubectl apply. Default: whichever was used for this Application before.")
	flags.BoolVar(&o.redact, "redact", false, "Hide the values of environment variables.")
	utilruntime.Must(cmd.RegisterFlagCompletionFunc(fieldManagerFlag, cobra.NoFileCompletions))
	return cli.AnswersByExitCode(cmd)
}

func (o *options) run(ctx context.Context, args []string) error {
	if (len(args) == 0) == (len(o.input.Names()) == 0) {
		return errors.New("name either an Application or, with --filename, a file")
	}
	if o.chosen.mode != "" && len(o.input.Names()) == 0 {
		return fmt.Errorf("--%s is about how a file is applied: name one with --filename", serverSideFlag)
	}
	c, err := o.factory.Client()
	if err != nil {
		return err
	}
	subjects, err := o.subjects(ctx, c, args)
	if err != nil {
		return err
	}
	d := &differ{streams: o.factory.IOStreams, external: strings.TrimSpace(os.Getenv(externalVariable))}
	differs := false
	for _, s := range subjects {
		one, err := o.show(ctx, c, d, s)
		if err != nil {
			return err
		}
		differs = differs || one
	}
	if differs {
		return cli.Found()
	}
	return nil
}

func (o *options) subjects(ctx context.Context, c *kube.Client, args []string) ([]*subject, error) {
	if len(args) > 0 {
		app, application, err := c.Application(ctx, args[0])
		return []*subject{{app: app, application: application}}, err
	}
	var subjects []*subject
	for _, file := range o.input.Names() {
		read, err := o.input.Read(file, o.factory.In, o.factory.ChosenNamespace())
		if err != nil {
			return nil, err
		}
		for _, skipped := range read.Skipped {
			fmt.Fprintf(o.factory.ErrOut, "Skipped: %s is not an Application of %s.\n", skipped, kube.ApplicationResource.Group)
		}
		for i := range read.Applications {
			fromFile := &read.Applications[i]
			fromFile.SetNamespace(c.Namespace)
			there := *c
			there.Namespace = fromFile.Namespace
			s, err := written(ctx, &there, fromFile, o.chosen)
			if err != nil {
				return nil, err
			}
			subjects = append(subjects, s)
		}
	}
	return subjects, nil
}

// show shows what one Application would do, and reports whether it would do anything.
func (o *options) show(ctx context.Context, c *kube.Client, d *differ, s *subject) (differs bool, err error) {
	name := printable.Text(fmt.Sprintf("Application %s in namespace %s", s.app.Name, s.app.Namespace))
	if s.warning != "" {
		fmt.Fprintf(o.factory.ErrOut, "Warning: %s: %s.\n", name, printable.Text(s.warning))
	}
	if !s.app.DeletionTimestamp.IsZero() {
		fmt.Fprintf(o.factory.ErrOut, "Warning: %s is being deleted: the operator applies nothing any more.\n", name)
		return false, nil
	}
	if s.app.Spec.Paused {
		fmt.Fprintf(o.factory.ErrOut, "Warning: %s is paused: what is shown happens once spec.paused is false.\n", name)
	}
	there := *c
	there.Namespace = s.app.Namespace
	outcomes, failure := prediction.Children(ctx, &there, s.app, s.stored, s.application)
	for _, outcome := range outcomes {
		if outcome.Effect == prediction.Unchanged && outcome.Reason != "" {
			fmt.Fprintln(o.factory.ErrOut, printable.Text(fmt.Sprintf("%s %s: %s.", outcome.Child.Reference(), outcome.Effect, outcome.Reason)))
		}
		if !outcome.Differs() {
			continue
		}
		if comment := s.comment(); comment != "" && !differs {
			fmt.Fprintln(o.factory.Out, printable.Text(comment))
		}
		differs = true
		r := &report{Outcome: outcome, fromFile: len(o.input.Names()) > 0, isNew: s.isNew}
		before, after, err := r.documents(o.redact)
		if err != nil {
			return false, err
		}
		if _, err := fmt.Fprint(o.factory.Out, r.comments(o.factory.Target(s.app.Namespace), o.redact)); err != nil {
			return false, err
		}
		if err := d.write(ctx, outcome.Child.Reference(), before, after); err != nil {
			return false, err
		}
	}
	return differs, failure
}

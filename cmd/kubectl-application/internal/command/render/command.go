// Package render implements "kubectl application render".
package render

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli/manifest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/manifestview"
)

type options struct {
	factory *cli.Factory
	input   manifest.Input
	format  string
	redact  bool
}

// NewCommand returns "kubectl application render".
func NewCommand(f *cli.Factory) *cobra.Command {
	o := &options{factory: f, format: manifestview.YAML}
	cmd := &cobra.Command{
		Use:   "render -f FILE",
		Short: "Print the apply configurations of an Application, without a cluster",
		Long: `Show the apply configurations that the operator builds from the Applications in a file, one for each child: the
Deployment, and any Service, HorizontalPodAutoscaler, PodDisruptionBudget and HTTPRoute. They have only the fields that
the operator owns. This needs no cluster.

The exit code is 1 if the spec, a label, an annotation or the node selector is invalid, if the pods lack an image or a mounted volume,
or if one of several ports of the Service lacks a name. A warning names a port that a probe or hook uses and its container lacks.

"kubectl apply --server-side --field-manager=application-operator" accepts the output. The output has an owner reference
only if the file has the Application's uid, which the API server assigns. Do not apply output without that reference to
an existing child: the child would lose its owner.

Warning: do not apply the output to an object that was applied client-side. kubectl would delete every field of that
earlier apply that the output lacks. To take such an object over, use "kubectl application import --adopt".`,
		Example: `  # What will the operator apply for this file?
  kubectl application render -f app.yaml

  # The same for an Application in the cluster, with the owner reference
  kubectl get applications.application.mycompany.io web --output=yaml | kubectl application render -f -`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) > 0 {
				return fmt.Errorf("%q: render needs a file in --filename, not a name. For an Application in the cluster, run: "+
					"kubectl get %s NAME --output=yaml | kubectl application render --filename=-", args[0], kube.ApplicationResource)
			}
			return nil
		},
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE:              func(*cobra.Command, []string) error { return o.run() },
	}
	o.input.AddFlags(cmd, "Applications")
	cli.AddOutput(cmd, &o.format, manifestview.Formats, "Output format: "+strings.Join(manifestview.Formats, ", ")+".")
	cli.AddRedact(cmd, &o.redact, "Redacted output must not be applied.")
	return cmd
}

func (o *options) run() error {
	if len(o.input.Names()) == 0 {
		return errors.New("no file: name one with --filename, or - for the standard input")
	}
	p := &manifestview.Printer{Out: o.factory.Out, Format: o.format, Redact: o.redact}
	var objects []manifest.Object
	for _, file := range o.input.Names() {
		read, err := o.input.Read(file, o.factory.In, o.factory.ChosenNamespace())
		if err != nil {
			return err
		}
		objects = append(objects, read.Objects...)
		for _, skipped := range read.Skipped {
			fmt.Fprintf(o.factory.ErrOut, "Skipped: %s is not an Application of %s.\n", skipped, kube.ApplicationResource.Group)
		}
		for i := range read.Applications {
			app := &read.Applications[i]
			configs, err := children.Configurations(app.Application)
			var warnings []string
			if err == nil {
				warnings, err = children.Check(app.Application, configs...)
			}
			if err != nil {
				return fmt.Errorf("%s: %w", app.Origin, err)
			}
			for _, warning := range warnings {
				fmt.Fprintf(o.factory.ErrOut, "Warning: %s: %s.\n", printable.Text(app.Origin), warning)
			}
			if err := p.Configurations(app.Application, configs); err != nil {
				return err
			}
		}
	}
	o.input.WarnOfKustomize(o.factory.ErrOut, objects)
	return p.Flush()
}

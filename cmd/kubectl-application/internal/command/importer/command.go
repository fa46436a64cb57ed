package importer

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli/manifest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
)

const fieldManagerFlag = "field-manager"

// defaultTimeout is longer than a failover of the operator's leader.
const defaultTimeout = 20 * time.Second

type options struct {
	// WriteOptions has only --yes: the values of --dry-run differ from those of the other commands.
	cli.WriteOptions
	factory  *cli.Factory
	input    manifest.Input
	all      bool
	dryRun   string
	adopt    bool
	longForm bool
	timeout  time.Duration
	// fieldManager is the manager that creates the Application. Empty means kubectl.
	fieldManager string
}

// NewCommand returns "kubectl application import".
func NewCommand(f *cli.Factory) *cobra.Command {
	o := &options{factory: f}
	cmd := &cobra.Command{
		Use:   "import (NAME... | deployment/NAME [service/NAME] | --all | -f FILE)",
		Short: "Turn an existing Deployment and its Service into an Application",
		Long: `Print an Application that matches an existing Deployment and its Service, whether they were created with kubectl, Helm or a GitOps tool.
It uses the short fields of the spec where possible, and spec.deployment and spec.service for the rest. It omits the API server's defaults
and fields that controllers keep updating, such as the time of the last restart; the live objects keep those. It sets deletionPolicy Orphan,
so the objects are kept if the Application is deleted.

For a live Deployment, standard error shows the result of an unforced dry run: whether the adoption would change anything, and which other
managers own the fields. A file needs no cluster, unless you ask for the dry run with --dry-run=server.

With --adopt, the command shows its plan and asks once. It then creates the Application, waits for the operator to adopt the objects, and
takes the imported fields from their former owners, so that the next release causes no conflict. No pods restart. If the command is
interrupted or times out, run it again: an existing Application gets only the remaining steps.

If Helm, Flux or Argo CD deploys the objects, --adopt first gives them that tool's keep annotations, so that they stay when you remove
their manifests. Before it asks, it says what to change in the source, and which commands still delete the objects.

The Application is a snapshot of the objects, so a Helm chart's values will no longer reach them. To move a chart with all its values,
follow deploy/docs/adopt-helm.md instead of this command. For the same reason, do not commit the import of an object that kustomize has built:
convert the base with -f, as in deploy/docs/adopt-kustomize.md. Each object of a file that the output does not replace is reported as Skipped.

With --adopt, the command exits with 1 while a conflict blocks the Application, and prints the commands that end the conflict.

If a tool other than kubectl will apply the Application, name its field manager. Otherwise kubectl stays an owner of the Application's
fields: a changed value may conflict, and a removed field stays.`,
		Example: `  # Print the Application, and show whether anything would change
  kubectl application import web > app.yaml

  # Adopt the Deployment and its Service
  kubectl application import web --adopt > app.yaml

  # Adopt all Deployments of a namespace
  kubectl application import --all --adopt --namespace shop > apps.yaml

  # Convert manifests without a cluster
  kubectl application import -f deployment.yaml,service.yaml > app.yaml`,
		Args:              cobra.ArbitraryArgs,
		ValidArgsFunction: f.CompleteFrom(candidates),
		RunE:              func(cmd *cobra.Command, args []string) error { return o.run(cmd.Context(), args) },
	}
	flags := cmd.Flags()
	o.input.AddFlags(cmd, "Deployments and their other objects")
	flags.BoolVar(&o.all, "all", false, "Import all Deployments of the namespace.")
	flags.BoolVar(&o.longForm, "long-form", false,
		"Use only the basic short fields, and write the rest, such as volumes and further ports, in spec.deployment and spec.service.")
	flags.StringVar(&o.dryRun, "dry-run", "",
		"Whether to check the adoption in a dry run: server or none. Default: server for objects in the cluster, none for files.")
	flags.BoolVar(&o.adopt, "adopt", false,
		"Create the Application, wait until it has adopted the live objects, and take their fields from the former owners.")
	flags.DurationVar(&o.timeout, "timeout", defaultTimeout,
		"With --adopt, how long to wait for the operator, for all objects together. After that, the remaining step is printed.")
	flags.StringVar(&o.fieldManager, fieldManagerFlag, "",
		"With --adopt, the field manager that will apply the Application's file from now on, such as argocd-controller or helm. "+
			"For helm and helm-controller, the file has no namespace. Helm's first upgrade needs --take-ownership. Default: kubectl.")
	o.AddYes(cmd)
	cli.CompleteChoices(cmd, "dry-run", []string{cli.DryRunServer, cli.DryRunNone})
	cli.CompleteNothing(cmd, fieldManagerFlag, "timeout")
	return cmd
}

// candidates completes a Deployment as the first argument, and a Service as the second.
func candidates(ctx context.Context, c *kube.Client, args []string) ([]string, error) {
	if len(args) > 1 {
		return nil, nil
	}
	object := []appobject.ID{appobject.Deployment, appobject.Service}[len(args)]
	names, err := c.Names(ctx, object.GroupVersionKind())
	for n := range names {
		names[n] = string(object) + "/" + names[n]
	}
	return names, err
}

func (o *options) validate(args []string) error {
	switch {
	case o.all && len(args)+len(o.input.Names()) > 0:
		return errors.New("--all cannot be combined with a name or --filename")
	case !o.all && (len(args) == 0) == (len(o.input.Names()) == 0):
		return o.factory.UsageError("name either a Deployment, as deployment/NAME, or a file, with --filename; or use --all",
			"import", "deployment/"+cli.ExampleName)
	case !slices.Contains([]string{"", cli.DryRunNone, cli.DryRunServer}, o.dryRun):
		return fmt.Errorf("--dry-run=%s: must be server or none", o.dryRun)
	case o.timeout < 0:
		return fmt.Errorf("--timeout=%s: must not be negative", o.timeout)
	case o.adopt && o.dryRun != "":
		return errors.New("--adopt and --dry-run exclude each other: --adopt shows its plan and asks for confirmation")
	case o.fieldManager != "" && !o.adopt:
		return fmt.Errorf("--%s requires --adopt", fieldManagerFlag)
	case o.adopt && !o.Yes && slices.Contains(o.input.Names(), manifest.Stdin):
		return errors.New("--adopt reads the confirmation from the standard input: write the manifests to a file, or add --yes")
	}
	return nil
}

// Package exporter is the way back from an Application to plain manifests.
package exporter

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/conversion"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/defaults"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/encode"
)

// NewCommand returns "kubectl application export".
func NewCommand(f *cli.Factory) *cobra.Command {
	return &cobra.Command{
		Use:   "export NAME",
		Short: "Print the Deployment and the Service of an Application as plain manifests",
		Long: `Print the live Deployment and Service of an Application as plain manifests, without the operator's labels and owner references, and without
the API server's defaults.

Nothing is changed. Standard error has the commands that delete the Application and keep its Deployment and Service, and what to do first if
the Application comes from Git or a chart.`,
		Example: `  # Continue without the Application
  kubectl application export web > web.yaml`,
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: f.CompleteNames,
		RunE:              func(cmd *cobra.Command, args []string) error { return run(cmd.Context(), f, args[0]) },
	}
}

func run(ctx context.Context, f *cli.Factory, name string) error {
	if err := f.HoldContext(); err != nil {
		return err
	}
	c, err := f.Client()
	if err != nil {
		return err
	}
	s, err := state.Read(ctx, c, name)
	if err != nil {
		return err
	}
	create, err := f.DryCreate(c)
	if err != nil {
		return err
	}
	autoscalers := f.Autoscalers(ctx, c)
	separator := ""
	for _, child := range s.Children {
		if child.Live == nil || !kube.Controls(s.Application, child.Live) {
			continue
		}
		child, _ := conversion.WithoutScale(child.Live, autoscalers)
		document, err := encode.YAML(conversion.Plain(s.App, stated(ctx, f, create, child)).Object)
		if err != nil {
			return err
		}
		comment := ""
		if selected := conversion.Selected(child); selected != "" {
			comment = "# " + printable.Text(selected) + "\n"
		}
		if _, err := fmt.Fprintf(f.Out, "%s%s%s", separator, comment, document); err != nil {
			return err
		}
		separator = "---\n"
	}
	if err := s.Err(); err != nil {
		return err // without the commands that follow: not all that runs is in the manifests
	}
	if separator == "" {
		return fmt.Errorf("application %s has neither a Deployment nor a Service", name)
	}
	release(f, c.Namespace, s.App.Name)
	return nil
}

// stated returns a child without the API server's defaults, or all of it where those are not told.
func stated(ctx context.Context, f *cli.Factory, create defaults.Create, child *unstructured.Unstructured) *unstructured.Unstructured {
	plain, err := defaults.Without(ctx, child, create)
	if err != nil {
		fmt.Fprintf(f.ErrOut, "Warning: defaults of the API server are left in %s %s, since it did not tell them in a dry run: %s\n",
			child.GetKind(), child.GetName(), printable.Line(err.Error(), 1024))
		return child
	}
	return plain
}

// release says how the Application goes without its children. The policy keeps them, with the operator's claims released; the
// flag does as well if the Application goes before the operator has read the policy.
func release(f *cli.Factory, namespace, name string) {
	target, reference := f.DeletionTarget(namespace), kube.ApplicationResource.String()+"/"+name
	policy := target.Kubectl("patch", reference, "--type=merge", `--patch={"spec":{"deletionPolicy":"Orphan"}}`)
	remove := target.Kubectl("delete", reference, "--cascade=orphan")
	fmt.Fprintf(f.ErrOut, "To remove the Application, release the operator's claims, and keep what runs:\n  %s\n  %s\n", policy, remove)
	fmt.Fprintln(f.ErrOut, "If it comes from Git or a chart, set deletionPolicy: Orphan there instead. "+
		"Replace it by these manifests only after that has been applied. Argo CD must also prune in the background.")
}

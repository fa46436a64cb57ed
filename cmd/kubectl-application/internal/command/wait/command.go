// Package wait implements "kubectl application wait", which reports to a pipeline whether a release has rolled out.
package wait

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli/manifest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/rollout"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/rolloutview"
)

// defaultTimeout exceeds the default progress deadline of a Deployment, so that a stuck rollout is reported as such.
const defaultTimeout = 15 * time.Minute

type options struct {
	factory          *cli.Factory
	input            manifest.Input
	timeout          time.Duration
	allowYielded     bool
	allowUnreachable bool
}

// NewCommand returns "kubectl application wait".
func NewCommand(f *cli.Factory) *cobra.Command {
	o := &options{factory: f}
	cmd := &cobra.Command{
		Use:   "wait (NAME... | -f FILE)",
		Short: "Wait until the current generation has rolled out, or fail with the cause",
		Long: `Wait until the pods of the current generation of each Application run and its Service is reachable. Progress and pod failures are
printed meanwhile.

Exit codes:
  0  All Applications have rolled out.
  1  An Application is stalled, invalid, paused, deleted or superseded by another image, its image is yielded to another field manager,
     or the timeout has passed.
  2  The result is unknown, for instance because an Application does not exist or cannot be read.

The awaited image is the one in the file, or else the one in the spec when the command starts. A progress deadline that expired before
the current generation is ignored.`,
		Example: `  # Release, and fail the pipeline if the release does not roll out
  kubectl apply -f app.yaml && kubectl application wait -f app.yaml

  # Wait for two Applications, for at most five minutes
  kubectl application wait web worker --timeout=5m`,
		ValidArgsFunction: func(cmd *cobra.Command, _ []string, toComplete string) ([]string, cobra.ShellCompDirective) {
			return f.CompleteNames(cmd, nil, toComplete)
		},
		RunE: func(cmd *cobra.Command, args []string) error { return o.run(cmd.Context(), args) },
	}
	o.input.AddFlags(cmd, "the Applications; other objects are ignored")
	cmd.Flags().DurationVar(&o.timeout, "timeout", defaultTimeout, "How long to wait for all Applications. 0 checks once.")
	cmd.Flags().BoolVar(&o.allowYielded, "allow-yielded", false, "Accept an image that conflictPolicy Yield leaves to another field manager.")
	cmd.Flags().BoolVar(&o.allowUnreachable, "allow-unreachable", false,
		"Do not wait for the condition Reachable, for instance for the address of a load balancer.")
	return cli.UseDiffExitCodes(cmd)
}

func (o *options) run(ctx context.Context, names []string) error {
	switch {
	case (len(names) == 0) == (len(o.input.Names()) == 0):
		return errors.New("specify either the names of Applications or --filename")
	case o.timeout < 0:
		return fmt.Errorf("--timeout=%s: must not be negative", o.timeout)
	}
	c, err := o.factory.Client()
	if err != nil {
		return err
	}
	w := &waiter{options: o, printed: map[string]bool{}}
	for _, name := range names {
		w.add(c, name, "")
	}
	for _, file := range o.input.Names() {
		if err := w.addFile(c, file); err != nil {
			return err
		}
	}
	if len(w.targets) == 0 {
		return fmt.Errorf("--filename=%s has no Application: pass the file that you applied", strings.Join(o.input.Names(), ","))
	}
	return w.wait(ctx)
}

// addFile adds a target for each Application in a file. It reads only names and images, so that the fields of a newer
// operator cause no error.
func (w *waiter) addFile(c *kube.Client, file string) error {
	objects, err := w.input.Objects(file, w.factory.In)
	if err != nil {
		return err
	}
	for _, object := range objects {
		if object.GroupVersionKind().GroupKind() != appobject.Application.GroupVersionKind().GroupKind() {
			continue
		}
		if err := object.EnforceNamespace(w.factory.ChosenNamespace()); err != nil {
			return err
		}
		if object.GetName() == "" {
			return fmt.Errorf("%s: an Application has no metadata.name", object.Origin)
		}
		if object.GetNamespace() == "" {
			object.SetNamespace(c.Namespace)
		}
		image, _, _ := unstructured.NestedString(object.Object, "spec", "image")
		w.add(c.In(object.GetNamespace()), object.GetName(), image)
	}
	return nil
}

// add adds a target. It replaces an earlier target of the same name, because kubectl apply leaves the last of several
// manifests in effect.
func (w *waiter) add(c *kube.Client, name, image string) {
	w.targets = slices.DeleteFunc(w.targets, func(t *target) bool { return t.Name == name && t.client.Namespace == c.Namespace })
	w.targets = append(w.targets, &target{
		Progress: &rolloutview.Progress{Out: w.factory.Out, Namespace: c.Namespace, Name: name},
		client:   c,
		release:  rollout.Release{Image: image, AllowYielded: w.allowYielded, AllowUnreachable: w.allowUnreachable},
	})
}

package adopt

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/adoption"
	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
)

type options struct {
	factory  *cli.Factory
	all, yes bool
	timeout  time.Duration
}

// NewCommand returns "kubectl application adopt".
func NewCommand(f *cli.Factory) *cobra.Command {
	o := &options{factory: f}
	cmd := &cobra.Command{
		Use:   "adopt (NAME... | --all)",
		Short: "Let existing Applications adopt their restored Deployments and Services",
		Long: `Let existing Applications adopt the Deployments and Services that a restore from a backup has left without owner references. To create the
Application as well, use "import --adopt".

The command lists the objects and asks once. It then gives consent on them, waits for the operator, takes the fields of the spec from the
restore tool so that the next release causes no conflict, and removes the consent. After an interruption, run it again.

The exit code is 1 if an adoption is not finished.`,
		Example: `  # Finish the restore of a namespace
  kubectl application adopt --all --namespace shop`,
		ValidArgsFunction: f.CompleteNames,
		RunE:              func(cmd *cobra.Command, args []string) error { return o.run(cmd.Context(), args) },
	}
	cmd.Flags().BoolVar(&o.all, "all", false, "All Applications of the namespace. Only objects that have the operator's labels are adopted.")
	cmd.Flags().BoolVarP(&o.yes, "yes", "y", false, "Do not ask for confirmation.")
	cmd.Flags().DurationVar(&o.timeout, "timeout", time.Minute, "How long to wait for the operator, for all Applications together.")
	return cmd
}

// job is the adoption by one Application.
type job struct {
	*state.State

	// unowned are the children that get the consent, and plan describes them.
	unowned []*unstructured.Unstructured
	plan    []string
	err     error
}

func (o *options) run(ctx context.Context, names []string) error {
	if o.all == (len(names) > 0) {
		return errors.New("name the Applications, or select all of the namespace with --all")
	}
	c, err := o.factory.Client()
	if err != nil {
		return err
	}
	states, err := find(ctx, c, names)
	if err != nil {
		return err
	}
	var jobs []*job
	failed := 0
	for _, s := range states {
		switch j := o.plan(ctx, c, s); {
		case j.err != nil:
			failed++
			o.say("%s: failed: %v", s.App.Name, j.err)
		case len(j.plan) > 0:
			jobs = append(jobs, j)
			o.say("%s: %s", s.App.Name, strings.Join(j.plan, "; "))
		}
	}
	if len(jobs) > 0 && !o.yes && !o.factory.Agrees(ctx) {
		return errors.New("cancelled, nothing was changed; --yes skips the question")
	}
	unchanged, adopted, deadline := len(states)-len(jobs)-failed, 0, time.Now().Add(o.timeout)
	for n, j := range jobs {
		if err := Run(ctx, c, j.Application, j.unowned, deadline); err != nil {
			failed++
			o.say("[%d/%d] %s: failed: %v", n+1, len(jobs), j.App.Name, err)
		} else {
			adopted++
			o.say("[%d/%d] %s: adopted", n+1, len(jobs), j.App.Name)
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
	}
	o.say("Total: %d adopted, %d unchanged, %d failed.", adopted, unchanged, failed)
	if failed > 0 {
		return errors.New("some adoptions are not finished, as shown above: correct the cause and repeat the command")
	}
	return nil
}

func (o *options) say(format string, args ...any) {
	fmt.Fprintln(o.factory.Out, printable.Text(fmt.Sprintf(format, args...)))
}

// find reads the named Applications or, without names, all of the namespace.
func find(ctx context.Context, c *kube.Client, names []string) (states []*state.State, err error) {
	if len(names) == 0 {
		return state.List(ctx, c, kube.Scope{})
	}
	for _, name := range slices.Compact(slices.Sorted(slices.Values(names))) {
		s, err := state.Read(ctx, c, name)
		if apierrors.IsNotFound(err) {
			return nil, fmt.Errorf(`there is no Application %q in namespace %q: to create one from a Deployment, use "kubectl application import --adopt"`, name, c.Namespace)
		} else if err != nil {
			return nil, err
		}
		states = append(states, s)
	}
	return states, nil
}

func (o *options) plan(ctx context.Context, c *kube.Client, s *state.State) *job {
	j := &job{State: s, err: errors.Join(s.Err(), s.Invalid)}
	for _, child := range s.Children {
		switch {
		case j.err != nil, child.Intent == nil, child.Live == nil:
		case IsAdopted(child):
			if adoption.Consents(child.Live, s.App) {
				j.plan = append(j.plan, "finish the adoption of "+child.Reference())
			}
		case o.all && !adoption.LooksRestored(child.Live, s.App) && !adoption.Consents(child.Live, s.App):
			j.err = fmt.Errorf("%s does not look restored: check it, and then name the Application to adopt it", child.Reference())
		default:
			j.add(child)
		}
	}
	if len(j.plan) > 0 && j.err == nil && s.Deployment == nil {
		j.err = awaitsDeployment(ctx, c, s)
	}
	return j
}

// add plans the adoption of a child that has no owner.
func (j *job) add(child *children.Child) {
	consenting := *child
	consenting.Live = WithConsent(child.Live, j.App)
	if hindrance := consenting.Hindrance(); hindrance != "" {
		j.err = fmt.Errorf("%s %s", child.Reference(), hindrance)
		return
	}
	difference, err := child.Intent.Compare(child.Live)
	if err != nil {
		j.err = err
		return
	}
	effect := "which has the values of the spec"
	if !difference.Changed.WithPrefix(fieldpath.FieldNameElement("spec")).Empty() {
		effect = "which differs from the spec: see kubectl application diff"
	}
	j.unowned, j.plan = append(j.unowned, child.Live), append(j.plan, fmt.Sprintf("adopt %s, %s", child.Reference(), effect))
}

// awaitsDeployment fails if pods were restored without their Deployment. A new one would adopt them, and scale them to its own count.
func awaitsDeployment(ctx context.Context, c *kube.Client, s *state.State) error {
	replicaSets := &appsv1.ReplicaSetList{}
	if err := c.List(ctx, replicaSets, client.InNamespace(c.Namespace), client.MatchingLabels(s.App.Selector().MatchLabels)); err != nil {
		return err
	}
	for i := range replicaSets.Items {
		if rs := &replicaSets.Items[i]; metav1.GetControllerOf(rs) == nil {
			return fmt.Errorf("replicaset/%s is restored, but its Deployment is not: restore deployment/%s first", rs.Name, s.App.Name)
		}
	}
	return nil
}

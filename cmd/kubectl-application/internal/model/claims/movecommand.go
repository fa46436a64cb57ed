package claims

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli/manifest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

type mover struct {
	options

	from, to string
	input    manifest.Input
}

// NewTransferCommand returns "kubectl application transfer".
func NewTransferCommand(f *cli.Factory) *cobra.Command {
	o := &mover{options: options{factory: f}}
	cmd := &cobra.Command{
		Use:   "transfer TYPE/NAME... --from=OLD --to=NEW [--field PATH]",
		Short: "Move the ownership of fields of any object to another manager",
		Long: `Move the ownership of fields from one field manager to another, on objects of any kind. No value changes. Without --field, all fields
of OLD move, except for the status.

The next Server-Side Apply of NEW then decides the values without a conflict, and deletes each transferred field that it omits. Pass NEW's
manifests with --filename or --kustomize to see which fields those are.

The command prints its plan and asks first. Each object gets one patch of metadata.managedFields, which fails if its owners have changed.`,
		Example: `  # Let Helm overwrite a value that was edited by hand
  kubectl application transfer configmap/settings --from=kubectl-edit --to=helm --field=.data.level

  # Hand everything over from client-side apply, and see what Helm would then delete
  kubectl application transfer deployment/web service/web --from=kubectl-client-side-apply --to=helm -f rendered.yaml`,
		Args:              cobra.MinimumNArgs(1),
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE:              func(cmd *cobra.Command, args []string) error { return o.run(cmd.Context(), args) },
	}
	flags := cmd.Flags()
	flags.StringVar(&o.from, "from", "", "The field manager that gives the fields up.")
	flags.StringVar(&o.to, "to", "", "The field manager that is to apply them.")
	flags.StringArrayVar(&o.fields, "field", nil, "Path of a field, which includes everything within it. May be given several times.")
	flags.BoolVarP(&o.yes, "yes", "y", false, "Do not ask.")
	flags.StringVar(&o.dryRun, "dry-run", dryRunNone, "client: only show what would change. server: let the API server check it as well, and change nothing.")
	o.input.AddFlags(cmd, "the manifests of the new manager")
	cli.CompleteNothing(cmd, "from", "to", "field")
	cli.CompleteChoices(cmd, "dry-run", dryRuns)
	return cmd
}

func (o *mover) run(ctx context.Context, args []string) error {
	if o.from == "" || o.to == "" {
		return errors.New("name both field managers, with --from and --to")
	}
	to, err := (&Recipient{Name: o.to}).manager(nil)
	if err = errors.Join(err, o.checkDryRun()); err != nil {
		return err
	}
	if slices.Contains(o.input.Names(), manifest.Stdin) && !o.yes && o.dryRun == dryRunNone {
		return errors.New("the standard input cannot have both the manifests and the confirmation: use a file, --dry-run=client or --yes")
	}
	manifests, err := o.input.All(o.factory.In)
	if err != nil {
		return err
	}
	c, err := o.factory.Client()
	if err != nil {
		return err
	}
	var moves []*move
	for _, arg := range args {
		m, err := o.plan(ctx, c, arg, *to)
		if err == nil {
			err = o.preview(c, m, manifests)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", arg, err)
		}
		if m.patch != nil {
			moves = append(moves, m)
		}
	}
	if len(moves) == 0 || o.dryRun == dryRunClient {
		return nil
	}
	if err := (&transfer{options: &o.options}).confirm(ctx); err != nil {
		return err
	}
	for _, m := range moves {
		if err := o.send(ctx, c, m, *to); err != nil {
			return fmt.Errorf("%s: %w", c.Reference(m.live), err)
		}
	}
	return nil
}

func (o *mover) plan(ctx context.Context, c *kube.Client, arg string, to managedfields.Manager) (*move, error) {
	reference, err := c.Resolve(arg)
	if err != nil {
		return nil, err
	}
	live, err := c.Read(ctx, reference)
	if err != nil {
		return nil, err
	}
	return planMove(c, live, o.from, to, o.fields)
}

// preview shows no values, so it is safe for Secrets.
func (o *mover) preview(c *kube.Client, m *move, manifests []manifest.Object) error {
	list := func(title string, fields []string) {
		fmt.Fprintln(o.factory.Out, title)
		for _, field := range fields {
			fmt.Fprintln(o.factory.Out, "  "+field)
		}
	}
	if m.patch == nil {
		list(fmt.Sprintf("%s: %q has nothing left to transfer.", c.Reference(m.live), o.from), nil)
		return nil
	}
	list(fmt.Sprintf("These fields of %s go from %q to %q. No value changes:", c.Reference(m.live), o.from, o.to), m.listed(func(fieldpath.Path) bool { return true }))
	n := slices.IndexFunc(manifests, func(object manifest.Object) bool {
		return object.GroupVersionKind().GroupKind() == m.live.GroupVersionKind().GroupKind() && object.GetName() == m.live.GetName() &&
			(object.GetNamespace() == "" || m.live.GetNamespace() == "" || object.GetNamespace() == m.live.GetNamespace())
	})
	if n < 0 {
		list(fmt.Sprintf("Warning: the next apply of %q deletes each of them that it omits. With the object's manifest in --filename, they are named.", o.to), nil)
		return nil
	}
	intent, err := intentOf(c, manifests[n].Unstructured)
	if err != nil {
		return fmt.Errorf("%s does not fit its kind: check it with kubectl apply --dry-run=server", manifests[n].Origin) // the error may quote a secret
	}
	if omitted := m.listed(func(path fieldpath.Path) bool { return !managedfields.Holds(intent.Fields(), path) }); len(omitted) > 0 {
		list(fmt.Sprintf("Warning: the manifest omits these, so the next apply of %q deletes them or resets them to their defaults, unless others own them too:", o.to), omitted)
	} else {
		list("The manifest has all of them, so its next apply deletes none.", nil)
	}
	return nil
}

// send repeats a patch that lost against another write, as long as the confirmed fields stay the same.
func (o *mover) send(ctx context.Context, c *kube.Client, m *move, to managedfields.Manager) error {
	options, done := []client.PatchOption{client.FieldOwner("kubectl-application")}, "transferred"
	if o.dryRun == dryRunServer {
		options, done = append(options, client.DryRunAll), "would be transferred (server dry run)"
	}
	const attempts = 5
	for attempt := 1; ; attempt++ {
		err := c.Patch(ctx, m.live.DeepCopy(), client.RawPatch(types.JSONPatchType, m.patch), options...)
		if err == nil {
			fmt.Fprintf(o.factory.Out, "%s: %s %s\n", c.Reference(m.live), words.Count(len(m.listed(func(fieldpath.Path) bool { return true })), "field"), done)
			return nil
		}
		if attempt == attempts || !apierrors.IsConflict(err) && !apierrors.IsInvalid(err) { // a failed test operation is Invalid
			return err
		}
		again, planErr := o.plan(ctx, c, c.Reference(m.live), to)
		switch {
		case planErr != nil || again.live.GetUID() != m.live.GetUID() || !again.fields.Equals(m.fields):
			return errors.New("its owners have changed since the preview, so it was not patched: repeat the command")
		case again.live.GetResourceVersion() == m.live.GetResourceVersion():
			return err
		}
		m = again
	}
}

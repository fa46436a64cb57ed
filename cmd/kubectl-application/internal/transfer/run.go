package transfer

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/giveback"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/words"
)

// fieldManager names the plugin to the API server. It owns nothing in the end.
const fieldManager = giveback.FieldManager

// attempts is how often a patch is made anew for an object that changes all the time.
const attempts = 10

var (
	errNotConfirmed = errors.New("cancelled, nothing was changed")
	errTooBusy      = errors.New("it changes all the time")
)

// transfer is one run of a command that settles who owns what.
type transfer struct {
	*options
	// selection is what it is about: no more need be readable.
	selection *children.Selection
	// plan returns a change for each object of which something is to change.
	plan func(context.Context, *cli.Client, *state.State) ([]*Change, error)

	// application is as it was read last, with the changes.
	application *unstructured.Unstructured
	// children are those that were read with it.
	children []*children.Child
}

func (t *transfer) run(ctx context.Context, name string) error {
	c, err := t.factory.Client()
	if err != nil {
		return err
	}
	changes, err := t.read(ctx, c, name)
	if err != nil {
		return err
	}
	patches := 0
	for _, change := range changes {
		t.announce(change)
		patches += min(len(change.Patch), 1)
	}
	var held strings.Builder
	for _, child := range t.children {
		held.WriteString(t.heldUp(changes, child))
	}
	fmt.Fprint(t.factory.Out, held.String())
	unsettled := whetherSettled(changes)
	switch {
	case patches == 0:
		if unsettled == nil {
			fmt.Fprintln(t.factory.Out, "Nothing needs to be changed.")
		}
		for _, change := range changes {
			t.giveBack(ctx, c, change) // what an interrupted run has left
			t.next(change)
		}
		return unsettled
	case t.dryRun == dryRunClient:
		return unsettled
	}
	if !t.answered || held.Len() > 0 {
		if err := t.confirm(ctx); err != nil {
			return err
		}
	}
	var done []string
	for _, change := range changes {
		if err := t.do(ctx, c, change); err != nil {
			if len(done) > 0 && t.dryRun == dryRunNone {
				return fmt.Errorf("%s was changed as agreed, but then: %w", strings.Join(done, " and "), err)
			}
			return err
		}
		if len(change.Patch) > 0 {
			done = append(done, change.Child.Reference())
		}
	}
	return unsettled
}

// whetherSettled returns the error for fields that were to be kept and stay contested, which were shown.
func whetherSettled(changes []*Change) error {
	if slices.ContainsFunc(changes, func(c *Change) bool { return c.Kept != nil && len(c.Kept.Left) > 0 }) {
		return cli.Found()
	}
	return nil
}

// do sends what was agreed to. Most changes of an object meanwhile are about other things: somebody's status, another field.
func (t *transfer) do(ctx context.Context, c *cli.Client, agreed *Change) error {
	change := agreed
	for range attempts {
		if len(change.Patch) == 0 || ctx.Err() != nil {
			return ctx.Err()
		}
		begun := context.WithoutCancel(ctx) // half of it would leave the plugin as the owner of fields
		err := t.send(begun, c, change)
		if err == nil {
			return t.conclude(begun, c, change)
		}
		if !mayBeStale(err) {
			return err
		}
		changes, readErr := t.read(ctx, c, agreed.Child.App.Name)
		if readErr != nil {
			return readErr
		}
		n := slices.IndexFunc(changes, func(other *Change) bool { return other.Child.Object == agreed.Child.Object })
		switch {
		case n < 0:
			return fmt.Errorf("%s has changed meanwhile, and there is nothing left to do", agreed.Child.Reference())
		case changes[n].Child.Live.GetResourceVersion() == change.Child.Live.GetResourceVersion():
			return err
		}
		if change = changes[n]; !change.sameAs(agreed) {
			t.announce(change)
			return fmt.Errorf("%[1]s has changed meanwhile, and so has what is to be done, as shown last: %[1]s was not changed; look at it and repeat the command", change.Child.Reference())
		}
	}
	return fmt.Errorf("%s was not changed: %w; try again later", agreed.Child.Reference(), errTooBusy)
}

// read plans the changes for the objects as they are now.
func (t *transfer) read(ctx context.Context, c *cli.Client, name string) ([]*Change, error) {
	s, err := state.Read(ctx, c, name)
	if err != nil {
		return nil, err
	}
	t.application, t.children = s.Application, s.Children
	for object, err := range s.Unreadable {
		if t.selection.Includes(object) {
			return nil, err
		}
	}
	switch {
	case s.Invalid != nil:
		return nil, s.Invalid
	case !s.App.DeletionTimestamp.IsZero():
		return nil, refuse("Application %s is being deleted: the operator applies nothing any more", name)
	}
	return t.plan(ctx, c, s)
}

// which returns the object that the flags mean.
func (o *options) which() (cli.Object, error) {
	if o.object != "" {
		return o.object, nil
	}
	var fitting []cli.Object
	var reason error
	for _, object := range children.Objects {
		err := o.fits(object)
		if err == nil {
			fitting = append(fitting, object)
		}
		reason = errors.Join(reason, err)
	}
	switch len(fitting) {
	case 0:
		return "", fmt.Errorf("neither a Deployment nor a Service has such a field: %w", reason)
	case 1:
		return fitting[0], nil
	}
	return "", errors.New("both a Deployment and a Service have such a field: choose one with --object")
}

func (o *options) fits(object cli.Object) error {
	for _, path := range o.fields {
		if _, err := cli.ParsePath(object, path); err != nil {
			return err
		}
	}
	return nil
}

// confirm asks for agreement, unless that was given beforehand or nothing can happen.
func (t *transfer) confirm(ctx context.Context) error {
	if t.yes || t.dryRun != dryRunNone || t.factory.Agrees(ctx) {
		return nil
	}
	if t.answered {
		return errNotConfirmed
	}
	return fmt.Errorf("%w; --yes skips the question", errNotConfirmed)
}

// send sends the patch.
func (t *transfer) send(ctx context.Context, c *cli.Client, change *Change) error {
	live := change.Child.Live
	answer := &unstructured.Unstructured{}
	answer.SetGroupVersionKind(change.Child.Object.GroupVersionKind())
	answer.SetNamespace(live.GetNamespace())
	answer.SetName(live.GetName())
	options := []client.PatchOption{client.FieldOwner(fieldManager)}
	if t.dryRun == dryRunServer {
		options = append(options, client.DryRunAll)
	}
	kind := types.JSONPatchType
	if change.Kept != nil {
		kind = types.MergePatchType
	}
	if err := c.Patch(ctx, answer, client.RawPatch(kind, change.Patch), options...); err != nil {
		return err
	}
	return verify(change, answer)
}

// mayBeStale reports whether an error is the API server's answer to a patch whose tests fail, or to one that came too late.
func mayBeStale(err error) bool {
	var status apierrors.APIStatus
	if !errors.As(err, &status) {
		return false
	}
	code := status.Status().Code
	return code == http.StatusConflict || code == http.StatusUnprocessableEntity
}

// verify looks whether the claims are as planned: admission may have had its way.
func verify(change *Change, answer *unstructured.Unstructured) error {
	managed, err := managedfields.Parse(answer.GetManagedFields())
	if err != nil {
		return fmt.Errorf("reading the API server's answer: %w", err)
	}
	for i := range change.Fields {
		field := &change.Fields[i]
		for _, manager := range field.From {
			if managed.Fields(manager).Has(field.Path) {
				return fmt.Errorf("%s of %s still belongs to %s: a webhook or policy of the API server may have put it back", words.Path(field.Path), change.Child.Reference(), words.Managers([]managedfields.Manager{manager}))
			}
		}
		if field.To != nil && !managed.Fields(*field.To).Has(field.Path) {
			return fmt.Errorf("%s of %s did not go to %s: a webhook or policy of the API server may have prevented it", words.Path(field.Path), change.Child.Reference(), words.Managers([]managedfields.Manager{*field.To}))
		}
	}
	return nil
}

// conclude tells what was done, here and by an Event.
func (t *transfer) conclude(ctx context.Context, c *cli.Client, change *Change) error {
	if t.dryRun == dryRunServer {
		fmt.Fprintln(t.factory.Out, "The API server would accept it. Nothing was changed (server dry run).")
		return nil
	}
	t.giveBack(ctx, c, change)
	fmt.Fprintln(t.factory.Out, "Done.")
	t.next(change)
	if err := t.leaveEvent(ctx, c, change); err != nil {
		fmt.Fprintf(t.factory.ErrOut, "Warning: the change was made, but the Event about it could not be created: %v\n", err)
	}
	return nil
}

// giveBack leaves the plugin without a field of the Application.
func (t *transfer) giveBack(ctx context.Context, c *cli.Client, change *Change) {
	if change.Kept == nil || t.dryRun != dryRunNone {
		return
	}
	if err := giveback.Fields(ctx, c, change.Child.Live, giveback.NearestAppliers); err != nil {
		fmt.Fprintf(t.factory.ErrOut, "Warning: fields of the spec may still belong to %q, and a later apply may conflict with that: %v\n", fieldManager, err)
	}
}

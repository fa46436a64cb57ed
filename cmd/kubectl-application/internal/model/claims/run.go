package claims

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
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/write/giveback"
)

// fieldManager names the plugin to the API server. It owns nothing in the end.
const fieldManager = giveback.FieldManager

// attempts bounds the retries of a patch that loses its optimistic lock.
const attempts = 10

var (
	errNotConfirmed = errors.New("cancelled, nothing was changed")
	errTooBusy      = errors.New("it changes all the time")
)

// transfer is one run of take, keep, resolve or release for one Application.
type transfer struct {
	*options
	// selection limits the fields, and so the objects that must be readable.
	selection *children.Selection
	// plan returns the changes, in the order in which they are sent.
	plan func(context.Context, *kube.Client, *state.State) ([]*Change, error)

	// application and children are the objects of the last plan.
	application *unstructured.Unstructured
	children    []*children.Child
	// changes are those that the user is asked to confirm.
	changes []*Change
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
	t.changes = changes
	for _, change := range changes {
		t.announce(change)
	}
	var blocked strings.Builder
	for _, child := range t.children {
		blocked.WriteString(t.heldUp(changes, child))
	}
	fmt.Fprint(t.factory.Out, blocked.String())
	t.warnOfControllers(changes)
	unsettled := whetherSettled(changes)
	hasWork := slices.ContainsFunc(changes, func(c *Change) bool { return len(c.Patch) > 0 })
	switch {
	case hasWork && t.dryRun == dryRunClient:
		return unsettled
	case hasWork && (!t.answered || blocked.Len() > 0):
		err := t.confirm(ctx)
		if err != nil && slices.ContainsFunc(changes, func(c *Change) bool { return len(c.Patch) > 0 && !c.followsKeep }) {
			return err
		} else if err != nil { // the spec has the live values already, so keep succeeds without the claims
			fmt.Fprintln(t.factory.Out, "\nNothing was changed; --yes skips the question.")
			return unsettled
		}
	}
	if err := t.sendAll(ctx, c, changes); err != nil {
		return err
	}
	switch {
	case hasWork && t.dryRun == dryRunServer:
		fmt.Fprintln(t.factory.Out, "The API server would accept it. Nothing was changed (server dry run).")
		return unsettled
	case hasWork:
		fmt.Fprintln(t.factory.Out, "Done.")
	case unsettled == nil:
		fmt.Fprintln(t.factory.Out, "Nothing needs to be changed.")
	}
	t.printRemainingSteps(changes)
	return unsettled
}

// sendAll sends the confirmed changes in their order.
func (t *transfer) sendAll(ctx context.Context, c *kube.Client, changes []*Change) error {
	var done []string
	for _, change := range changes {
		var err error
		switch {
		case len(change.Patch) == 0:
			t.giveBack(ctx, c, change) // an interrupted run may have left the plugin as an owner
			continue
		case change.followsKeep:
			err = t.finishKeep(ctx, c, change)
		default:
			err = t.do(ctx, c, change)
		}
		if err != nil && len(done) > 0 && t.dryRun == dryRunNone {
			return fmt.Errorf("%s was changed as agreed, but then: %w", strings.Join(done, " and "), err)
		} else if err != nil {
			return err
		}
		done = append(done, change.Child.Reference())
	}
	return nil
}

// whetherSettled returns the exit code 1 if a field that should be kept still conflicts. The plan has named it.
func whetherSettled(changes []*Change) error {
	if slices.ContainsFunc(changes, func(c *Change) bool { return c.Kept != nil && len(c.Kept.Left) > 0 }) {
		return cli.Found()
	}
	return nil
}

// do sends a confirmed change. If the object has changed since, it plans again, and goes on if the effect is the same.
func (t *transfer) do(ctx context.Context, c *kube.Client, agreed *Change) error {
	change := agreed
	for range attempts {
		if len(change.Patch) == 0 || ctx.Err() != nil {
			return ctx.Err()
		}
		begun := context.WithoutCancel(ctx) // an interruption would leave the plugin as an owner of fields
		err := t.send(begun, c, change)
		if err == nil {
			t.conclude(begun, c, change)
			return nil
		}
		if !mayBeStale(err) {
			return err
		}
		if change.move != nil {
			next, readErr := change.replan(ctx, c, t)
			if next == nil || readErr != nil {
				return readErr
			}
			if next.Child.Live.GetResourceVersion() == change.Child.Live.GetResourceVersion() {
				return err
			}
			change = next
			continue
		}
		changes, readErr := t.read(ctx, c, agreed.Child.App.Name)
		if readErr != nil {
			return readErr
		}
		n := slices.IndexFunc(changes, func(other *Change) bool { return other.Child.Object == agreed.Child.Object && other.move == nil })
		switch {
		case n < 0:
			return fmt.Errorf("%s has changed meanwhile, and there is nothing left to do", agreed.Child.Reference())
		case changes[n].Child.Live.GetResourceVersion() == change.Child.Live.GetResourceVersion():
			return err
		}
		if change = changes[n]; !change.sameAs(agreed) {
			t.announce(change)
			return fmt.Errorf("%s has changed meanwhile, so it was not patched: check the new plan, and repeat the command", change.Child.Reference())
		}
	}
	return fmt.Errorf("%s was not changed: %w; try again later", agreed.Child.Reference(), errTooBusy)
}

// read plans the changes for the objects as they are now.
func (t *transfer) read(ctx context.Context, c *kube.Client, name string) ([]*Change, error) {
	s, err := state.Read(ctx, c, name)
	if err != nil {
		return nil, err
	}
	return t.planFor(ctx, c, s)
}

func (t *transfer) planFor(ctx context.Context, c *kube.Client, s *state.State) ([]*Change, error) {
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
		return nil, refuse("Application %s is being deleted: the operator applies nothing any more", s.App.Name)
	}
	return t.plan(ctx, c, s)
}

// which returns the object that the flags mean.
func (o *options) which() (appobject.ID, error) {
	if o.object != "" {
		return o.object, nil
	}
	var fitting []appobject.ID
	var reason error
	for _, object := range children.Objects {
		if object.Row().IsOptional() && len(fitting) > 0 {
			break
		}
		err := o.fits(object)
		if err == nil {
			fitting = append(fitting, object)
		}
		if !object.Row().IsOptional() { // five similar errors would not help
			reason = errors.Join(reason, err)
		}
	}
	switch len(fitting) {
	case 0:
		return "", fmt.Errorf("no child of an Application has such a field: %w", reason)
	case 1:
		return fitting[0], nil
	}
	return "", errors.New("both a Deployment and a Service have such a field: choose one with --object")
}

func (o *options) fits(object appobject.ID) error {
	for _, path := range o.fields {
		if _, err := appobject.ParsePath(object, path); err != nil {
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
func (t *transfer) send(ctx context.Context, c *kube.Client, change *Change) error {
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

// verify checks that admission has not changed the patched managedFields.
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

// conclude follows a successful patch.
func (t *transfer) conclude(ctx context.Context, c *kube.Client, change *Change) {
	if t.dryRun != dryRunNone {
		return
	}
	t.giveBack(ctx, c, change)
	if err := t.leaveEvent(ctx, c, change); err != nil {
		fmt.Fprintf(t.factory.ErrOut, "Warning: the change was made, but the Event about it could not be created: %v\n", err)
	}
}

// giveBack leaves the plugin without a field of the Application.
func (t *transfer) giveBack(ctx context.Context, c *kube.Client, change *Change) {
	if change.Kept == nil || t.dryRun != dryRunNone {
		return
	}
	if err := giveback.Fields(ctx, c, change.Child.Live, giveback.NearestAppliers); err != nil {
		fmt.Fprintf(t.factory.ErrOut, "Warning: fields of the spec may still belong to %q, and a later apply may conflict with that: %v\n", fieldManager, err)
	}
}

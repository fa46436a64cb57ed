package application

import (
	"context"
	"errors"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	applicationv1alpha1ac "mycompany.io/application-operator/applyconfigs/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/record"
	"mycompany.io/application-operator/applyconfigs/wire"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/pace"
	"mycompany.io/application-operator/controllers/internal/status"
)

// syncFinalizer sets the finalizer of an Application that orphans its children, and takes it from one that does not. It
// comes before the children depend on it.
//
// Somebody who applies an empty list of finalizers owns the list as a whole, and no finalizer can be applied. That is a
// conflict, and told, as long as there are no children. Where there are, they would be lost with the Application, so the
// finalizer is put into the list: it takes no value from anybody, and an empty list that is applied later leaves it there.
func (r *Reconciler) syncFinalizer(ctx context.Context, app *v1alpha1.Application, mem *memory) error {
	needed := app.Spec.DeletionPolicy == v1alpha1.DeletionOrphan
	contested := r.applyFinalizer(ctx, app, mem, needed)
	if contested == nil && !needed && record.HasPatchedFinalizer(app) {
		return r.dropFinalizer(ctx, app, mem)
	}
	if !errors.As(contested, new(*outcome.ContestedFinalizerError)) || len(app.Finalizers) > 0 {
		return contested
	}
	if children, err := r.Children.Remaining(ctx, app); err != nil || len(children) == 0 {
		return errors.Join(contested, err)
	}
	patch, err := record.AddFinalizer(app)
	if err != nil {
		return err
	}
	if err := r.patchFinalizers(ctx, app, mem, patch); err != nil {
		return err
	}
	return r.applyFinalizer(ctx, app, mem, needed) // which keeps it, also when the list is replaced by an apply
}

// finalize orphans the children of an Application that is being deleted, then releases the Application.
// Each step finds out by itself whether it has been done, so a crash between any two loses nothing.
//
// No finalizer can be added to what is being deleted. Where the policy has become Orphan only then, the children are orphaned all the
// same, as long as the finalizer of somebody else leaves time for it.
func (r *Reconciler) finalize(ctx context.Context, app *v1alpha1.Application, mem *memory) error {
	var missed []*desired.Kind
	if app.Spec.DeletionPolicy == v1alpha1.DeletionOrphan {
		var err error
		if missed, err = r.orphanAll(ctx, app, mem); err != nil {
			return err
		}
	}
	if !slices.Contains(app.Finalizers, v1alpha1.Finalizer) {
		return nil
	}
	if err := r.dropFinalizer(ctx, app, mem); err != nil {
		return err
	}
	r.warnOfLost(ctx, app, missed)
	return nil
}

// reportDeletion tells what an Application that is being deleted waits for, unless it is gone by now.
func (r *Reconciler) reportDeletion(ctx context.Context, app *v1alpha1.Application, mem *memory) error {
	if len(app.Finalizers) == 0 {
		return nil
	}
	children, err := r.Children.Remaining(ctx, app)
	if err != nil {
		return err
	}
	derived := status.OfDeletion(app, children, r.Clock.Now())
	return r.Reporter.Report(ctx, app, &mem.told, &derived)
}

// orphanAll orphans all children, and returns the kinds of those that were lost. One that fails does not hold up the other, which the garbage
// collector may be after.
func (r *Reconciler) orphanAll(ctx context.Context, app *v1alpha1.Application, mem *memory) (missed []*desired.Kind, failed error) {
	for _, kind := range desired.Kinds {
		known := mem.child(kind)
		r.Children.Forget(known)
		known.Attempts = mem.attempts // a release that fails ends the reconcile, and is tried again with the Application
		kept, err := r.Children.Orphan(ctx, app, known, kind)
		if err != nil && failed == nil {
			failed = &outcome.ChildError{Kind: kind.Kind, Err: err}
		}
		if !kept {
			missed = append(missed, kind)
		}
	}
	return missed, failed
}

// warnOfLost warns of missed children that were wanted, unless all goes with the namespace: a foreground deletion does not wait for
// finalizers before it deletes dependents, so the garbage collector and the operator reach for the children at the same time. It comes
// last, since no fault in reading the spec may keep the Application from being deleted.
func (r *Reconciler) warnOfLost(ctx context.Context, app *v1alpha1.Application, missed []*desired.Kind) {
	var lost []string
	for _, kind := range missed {
		if desired.Wants(app, kind) {
			lost = append(lost, kind.Kind+" "+app.Name)
		}
	}
	if len(lost) > 0 && !r.Children.IsNamespaceGoing(ctx, app) {
		r.Reporter.ChildrenLost(app, lost)
	}
}

// applyFinalizer applies what the operator owns of an Application's metadata: its finalizer, or nothing.
func (r *Reconciler) applyFinalizer(ctx context.Context, app *v1alpha1.Application, mem *memory, needed bool) error {
	if !needed && !slices.ContainsFunc(app.ManagedFields, func(e metav1.ManagedFieldsEntry) bool { return e.Manager == record.Finalizer.Name }) {
		return nil // nothing is owned, and nothing is to be
	}
	metadata := applicationv1alpha1ac.Application(app.Name, app.Namespace)
	if needed {
		metadata.WithFinalizers(v1alpha1.Finalizer)
	}
	intent, err := ownership.NewIntent(r.Types, record.Finalizer, metadata)
	if err != nil {
		return fmt.Errorf("finalizer of the Application: %w", err)
	}
	live := record.WithoutSpec(app)
	live.Status = v1alpha1.ApplicationStatus{} // not compared either
	difference, err := intent.Compare(live)
	if err != nil {
		return fmt.Errorf("comparing the finalizer of the Application: %w", err)
	}
	if difference.Missing.Empty() && difference.Extra.Empty() && difference.Changed.Empty() && difference.OldVersion == "" {
		return nil
	}
	conflicts, err := intent.Conflicts(live)
	if err != nil {
		return fmt.Errorf("comparing the finalizer of the Application: %w", err)
	}
	if len(conflicts) > 0 {
		return &outcome.ContestedFinalizerError{Conflicts: conflicts}
	}

	if err := mem.finalizer.Spend(pace.ForChange, r.Clock.Now()); err != nil {
		return err
	}
	object := intent.Object()
	object.SetUID(app.UID)
	if !needed {
		object.SetResourceVersion(app.ResourceVersion) // if the policy is Orphan again by now, the children would be lost
	}
	answer := &metav1.PartialObjectMetadata{}
	err = r.Client.Apply(ctx, wire.NewConfiguration(object, answer), client.FieldOwner(v1alpha1.FieldManagerFinalizer))
	r.Metrics.Applies.WithLabelValues(v1alpha1.Kind, string(outcome.OfApply(app, answer, err))).Inc()
	if err != nil {
		return fmt.Errorf("applying the finalizer of the Application: %w", r.Reporter.ExplainRefusal(app, err))
	}
	app.ResourceVersion, app.Finalizers = answer.ResourceVersion, answer.Finalizers
	log.FromContext(ctx).Info("Applied", outcome.KeyChild, v1alpha1.Kind, outcome.KeyOutcome, outcome.Configured, "finalizer", needed)
	return nil
}

// dropFinalizer removes the finalizer, whoever owns it: an Application that was restored from a dump has it from whoever restored it.
// Its name is the operator's, and so is the duty to remove it. It works also where the API server refuses every apply.
func (r *Reconciler) dropFinalizer(ctx context.Context, app *v1alpha1.Application, mem *memory) error {
	patch, err := record.DropFinalizer(app)
	if err != nil {
		return err
	}
	return r.patchFinalizers(ctx, app, mem, patch)
}

// patchFinalizers changes the list of finalizers where an apply cannot.
func (r *Reconciler) patchFinalizers(ctx context.Context, app *v1alpha1.Application, mem *memory, patch []byte) error {
	if err := mem.finalizer.Spend(pace.ForChange, r.Clock.Now()); err != nil {
		return err
	}
	//nolint:forbidigo // what another manager owns cannot be changed by an apply
	err := r.Client.Patch(ctx, app, client.RawPatch(types.JSONPatchType, patch), client.FieldOwner(v1alpha1.FieldManagerFinalizer))
	if err != nil {
		return fmt.Errorf("changing the finalizers of the Application: %w", err)
	}
	return nil
}

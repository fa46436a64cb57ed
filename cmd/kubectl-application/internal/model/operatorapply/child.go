package operatorapply

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/plan"
	"mycompany.io/application-operator/applyconfigs/record"
	"mycompany.io/application-operator/applyconfigs/wire"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// Effect is the predicted effect of a reconcile on a child. Its value completes a sentence about the child.
type Effect string

// The effects on a child.
const (
	Created   Effect = "would be created"
	Changed   Effect = "would be changed"
	Unchanged Effect = "would not be changed"
	Deleted   Effect = "would be deleted"
	// LeftAlone means that the operator cannot apply to the child. Outcome.Reason explains why.
	LeftAlone Effect = "would be left as it is"
)

// Outcome is the predicted result of a reconcile for one child.
type Outcome struct {
	Child  *children.Child
	Effect Effect
	// Reason explains why the child is left alone, or why an apply would not change it.
	Reason string
	// Before and After are the child before and after the reconcile. Nil means that it does not exist.
	Before, After *unstructured.Unstructured
	// Conflicts lists the desired fields that other managers own with different values.
	Conflicts []ownership.Conflict
	// Released lists the fields that the operator would stop applying.
	Released []ReleasedField

	// plan is nil unless the operator may apply to the child.
	plan *plan.Plan
}

// ReleasedField is a field that the operator owns and would stop applying, because it has left the spec.
type ReleasedField struct {
	Field string
	// Path is the parsed form of Field.
	Path fieldpath.Path
	// Effect describes the effect on the field's value, such as "is removed".
	Effect string
}

// Differs reports whether the live child differs from its desired state, including in yielded fields.
func (o *Outcome) Differs() bool { return o.Effect != Unchanged || len(o.Conflicts) > 0 }

// maxAttempts limits how often a child is read if it keeps changing between the read and the dry run.
const maxAttempts = 5

// The field managers under which the operator applies to children.
var (
	operator = managedfields.Applier(v1alpha1.FieldManager)
	handover = managedfields.Applier(v1alpha1.FieldManagerHandover)
)

// Child predicts the operator's write to one child from an unforced dry run, without regard to the other children. The
// result is nil if the child is neither desired nor controlled by the Application.
//
// A child that changes between the read and the dry run is read again, because the change would be attributed to the
// operator. The last attempt tolerates such a change, because the status changes constantly during a large rollout.
//
// If the dry run fails, Child returns the error together with an outcome that has no Effect.
func Child(ctx context.Context, c *kube.Client, read func() (*children.Child, error)) (*Outcome, error) {
	for attempt := 1; ; attempt++ {
		child, err := read()
		if err != nil {
			return nil, err
		}
		outcome, err := predict(ctx, c, child, attempt < maxAttempts)
		switch {
		case apierrors.IsConflict(err) && attempt < maxAttempts:
			continue
		case apierrors.IsConflict(err):
			return nil, fmt.Errorf("%s in namespace %s keeps changing: try again later", child.Reference(), c.Namespace)
		case err != nil:
			return outcome, fmt.Errorf("%s: %w", child.Reference(), err)
		}
		return outcome, nil
	}
}

// predict makes one attempt of Child. If pinned is set, the dry run fails with a conflict if the child has changed
// since it was read.
func predict(ctx context.Context, c *kube.Client, child *children.Child, pinned bool) (*Outcome, error) {
	outcome := &Outcome{Child: child, Before: child.Live, After: child.Live}
	skipReason := child.SkipReason()
	switch {
	case child.Intent == nil && (child.Live == nil || !metav1.IsControlledBy(child.Live, child.App)):
		return nil, nil
	case child.Intent == nil && child.Object.Row().IsOptional() && !record.MayBeApplied(child.Live):
		return nil, nil // a user added the owner reference, for garbage collection
	case skipReason != "":
		outcome.Effect, outcome.Reason = LeftAlone, "it "+skipReason
		return outcome, nil
	case child.Intent == nil:
		outcome.Effect, outcome.After = Deleted, nil
		return outcome, nil
	}
	plan, err := child.Plan()
	if err != nil {
		return nil, err
	}
	outcome.Conflicts, outcome.plan = plan.Conflicts, plan
	switch {
	case plan.Blocked && slices.ContainsFunc(plan.Conflicts, ownership.Conflict.IsFirm):
		outcome.Effect, outcome.Reason = LeftAlone, "a whole container is in conflict, which conflictPolicy Yield cannot yield"
		return outcome, nil
	case plan.Blocked:
		outcome.Effect, outcome.Reason = LeftAlone, "updates are blocked by conflicts, under conflictPolicy Abort"
		return outcome, nil
	case len(plan.Steps) == 0:
		outcome.Effect = Unchanged
		return outcome, nil
	}
	handedOver, err := dryRun(ctx, c, outcome, plan, pinned)
	if err != nil {
		return outcome, err
	}
	outcome.Effect = Changed
	if child.Live == nil {
		outcome.Effect = Created
		return outcome, nil
	}
	outcome.Released, err = releasedFields(outcome, plan, handedOver)
	if err == nil && len(outcome.Released) == 0 {
		err = outcome.detectNoOp(plan)
	}
	return outcome, err
}

// detectNoOp changes the effect to Unchanged, with a reason, if the dry run of the apply changed no value.
func (o *Outcome) detectNoOp(plan *plan.Plan) error {
	before, errBefore := WithoutBookkeeping(o.Before).MarshalJSON()
	after, errAfter := WithoutBookkeeping(o.After).MarshalJSON()
	if err := errors.Join(errBefore, errAfter); err != nil || !bytes.Equal(before, after) {
		return err
	}
	o.Effect, o.Reason = Unchanged, "an apply would change only the ownership of its fields"
	if changed := leaves(plan.Difference.Changed); len(changed) > 0 {
		o.Reason = "a webhook or policy overrides, or the API server ignores, the desired value of " + strings.Join(changed, " and ")
	}
	return nil
}

// WithoutBookkeeping returns a copy of an object without its status and the metadata that the API server maintains.
func WithoutBookkeeping(object *unstructured.Unstructured) *unstructured.Unstructured {
	bare := object.DeepCopy()
	for _, field := range []string{"creationTimestamp", "generation", "managedFields", "resourceVersion", "selfLink", "uid"} {
		unstructured.RemoveNestedField(bare.Object, "metadata", field)
	}
	unstructured.RemoveNestedField(bare.Object, "status")
	return bare
}

func leaves(fields *fieldpath.Set) []string {
	var paths []string
	fields.Leaves().Iterate(func(path fieldpath.Path) { paths = append(paths, words.Path(path)) })
	slices.Sort(paths)
	return paths
}

// dryRun sends the plan as a single dry-run write of the operator, and stores the response in outcome.After. It returns
// the fields that are handed over.
func dryRun(ctx context.Context, c *kube.Client, outcome *Outcome, plan *plan.Plan, pinned bool) (*fieldpath.Set, error) {
	child := outcome.Child
	combined, err := combineSteps(plan, child)
	if err != nil {
		return nil, err
	}
	if combined.intent == nil {
		return combined.handedOver, nil
	}
	// The client decodes the response into config.
	config := combined.intent.Object()
	if child.Live != nil {
		config.SetUID(child.Live.GetUID())
		if pinned {
			config.SetResourceVersion(child.Live.GetResourceVersion())
		}
	}
	if combined.net != nil {
		config = combined.net
		config.SetManagedFields(child.Live.GetManagedFields()) // keep them out of the patch: the API server updates them
	}
	// With the admission plugin OwnerReferencesPermissionEnforcement, as on OpenShift, setting blockOwnerDeletion needs
	// a permission that the operator has but its users lack. So the dry run omits the field, and it is restored
	// afterwards.
	isNewOwner := child.Live == nil || !metav1.IsControlledBy(child.Live, child.App)
	if isNewOwner {
		setBlocking(config, child.App, nil)
	}
	if combined.net == nil {
		err = c.DryRunApply(ctx, wire.NewConfiguration(config, config), operator.Name)
	} else {
		patch := client.MergeFrom(child.Live)
		if pinned {
			patch = client.MergeFromWithOptions(child.Live, client.MergeFromWithOptimisticLock{})
		}
		err = c.DryRunPatch(ctx, config, patch, operator.Name)
	}
	if err != nil {
		return nil, explainRejection(err)
	}
	if isNewOwner {
		setBlocking(config, child.App, new(true))
	}
	outcome.After = config
	return combined.handedOver, nil
}

// setBlocking sets blockOwnerDeletion in a child's reference to its Application.
func setBlocking(child *unstructured.Unstructured, app *v1alpha1.Application, blocks *bool) {
	references := child.GetOwnerReferences()
	for i := range references {
		if references[i].UID == app.UID {
			references[i].BlockOwnerDeletion = blocks
		}
	}
	child.SetOwnerReferences(references)
}

// explainRejection adds to a validation error that it concerns the operator's apply, not the user's file.
func explainRejection(err error) error {
	if apierrors.IsInvalid(err) || apierrors.IsBadRequest(err) {
		return fmt.Errorf("the API server would reject the operator's apply: %w", err)
	}
	return err
}

// releasedFields returns the fields that the operator would stop applying, each with the effect on its value.
func releasedFields(outcome *Outcome, plan *plan.Plan, handedOver *fieldpath.Set) ([]ReleasedField, error) {
	var all []ReleasedField
	var failure error
	managed, _ := managedfields.Parse(outcome.Child.Live.GetManagedFields())
	plan.Difference.Extra.Leaves().Iterate(func(path fieldpath.Path) {
		if ownership.IsKey(path) {
			return
		}
		then, err := effectOfRelease(outcome, path, managed, handedOver)
		failure = errors.Join(failure, err)
		all = append(all, ReleasedField{Field: path.String(), Path: path.Copy(), Effect: then})
	})
	return all, failure
}

func effectOfRelease(outcome *Outcome, path fieldpath.Path, managed managedfields.Entries, handedOver *fieldpath.Set) (string, error) {
	after, exists, err := outcome.Child.Intent.LiveValue(outcome.After, path)
	if err != nil {
		return "", err
	}
	if handedOver.Has(path) {
		if outcome.Child.LiveAt(path) == int64(0) && after != int64(0) {
			return fmt.Sprintf("starts at the autoscaler's minimum, which %q owns until another manager writes it", handover.Name), nil
		}
		return fmt.Sprintf("keeps its value, which %q owns until another manager writes it", handover.Name), nil
	}
	if !exists {
		return "is removed", nil
	}
	for _, owner := range managed.Owners(path) {
		if owner.Manager != operator {
			return fmt.Sprintf("keeps its value, which %q owns too", owner.Name), nil
		}
	}
	return "falls back to the API server's default", nil
}

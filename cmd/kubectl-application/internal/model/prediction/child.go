package prediction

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

// Effect is what becomes of a child.
type Effect string

// The effects on a child.
const (
	Created   Effect = "would be created"
	Changed   Effect = "would be changed"
	Unchanged Effect = "would not be changed"
	Deleted   Effect = "would be deleted"
	// LeftAlone: something keeps the operator from applying anything to it.
	LeftAlone Effect = "would be left as it is"
)

// Outcome is what an Application would do to one child.
type Outcome struct {
	Child  *children.Child
	Effect Effect
	// Reason says why a child is left alone.
	Reason string
	// Before and After are the child now and then. Nil means that there is none.
	Before, After *unstructured.Unstructured
	// Conflicts are the contested fields.
	Conflicts []ownership.Conflict
	// GivenUp are the fields that the operator would give up.
	GivenUp []GivenUp

	// plan is nil unless the operator may apply to the child.
	plan *plan.Plan
}

// GivenUp is a field that the operator owns and would give up.
type GivenUp struct {
	Field string
	// Path is the parsed form of Field.
	Path fieldpath.Path
	// Then is what becomes of the field.
	Then string
}

// Differs reports whether the child is not, and does not stay, as the Application wants it.
func (o *Outcome) Differs() bool { return o.Effect != Unchanged || len(o.Conflicts) > 0 }

// maxAttempts is how often a child is looked at anew that somebody has changed between the look and the dry run.
const maxAttempts = 5

// operator is who applies the children.
var (
	operator = managedfields.Applier(v1alpha1.FieldManager)
	handover = managedfields.Applier(v1alpha1.FieldManagerHandover)
)

// Child predicts the operator's write to one child from an unforced dry run, without regard to the other children. The result is nil if the
// child is neither wanted nor the Application's. A child that changes between the read and the dry run is read again, because the change
// would look like the operator's. The last attempt allows it: in a large rollout the status changes all the time.
//
// A failed dry run returns an outcome without an effect beside the error.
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
			return nil, fmt.Errorf("%s in namespace %s changes all the time: try again later", child.Reference(), c.Namespace)
		case err != nil:
			return outcome, fmt.Errorf("%s: %w", child.Reference(), err)
		}
		return outcome, nil
	}
}

// predict is Child for a child as it was read. Pinned, the dry run fails if it is another by now.
func predict(ctx context.Context, c *kube.Client, child *children.Child, pinned bool) (*Outcome, error) {
	outcome := &Outcome{Child: child, Before: child.Live, After: child.Live}
	skipReason := child.Hindrance()
	switch {
	case child.Intent == nil && (child.Live == nil || !metav1.IsControlledBy(child.Live, child.App)):
		return nil, nil
	case child.Intent == nil && child.Object.Row().IsOptional() && !record.MayBeApplied(child.Live):
		return nil, nil // a user has tied it to the Application for garbage collection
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
		outcome.Effect, outcome.Reason = LeftAlone, "a whole container is in conflict, and not even conflictPolicy Yield gives that up"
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
	outcome.GivenUp, err = releasedFields(outcome, plan, handedOver)
	if err == nil && len(outcome.GivenUp) == 0 {
		err = outcome.detectNoOp(plan)
	}
	return outcome, err
}

// detectNoOp says so where an apply would change no value, however often it is sent.
func (o *Outcome) detectNoOp(plan *plan.Plan) error {
	before, errBefore := WithoutBookkeeping(o.Before).MarshalJSON()
	after, errAfter := WithoutBookkeeping(o.After).MarshalJSON()
	if err := errors.Join(errBefore, errAfter); err != nil || !bytes.Equal(before, after) {
		return err
	}
	o.Effect, o.Reason = Unchanged, "an apply would only change who owns its fields"
	if changed := leaves(plan.Difference.Changed); len(changed) > 0 {
		o.Reason = "a webhook or policy changes at each write, or the API server ignores, what the Application wants of " + strings.Join(changed, " and ")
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

// dryRun lets the API server answer the plan as one write of the operator, and sets the outcome's After. It returns the
// fields that are handed over.
func dryRun(ctx context.Context, c *kube.Client, outcome *Outcome, plan *plan.Plan, pinned bool) (*fieldpath.Set, error) {
	child := outcome.Child
	combined, err := combineSteps(plan, child)
	if err != nil {
		return nil, err
	}
	if combined.intent == nil {
		return combined.handedOver, nil
	}
	// The client puts the answer into config.
	config := combined.intent.Object()
	if child.Live != nil {
		config.SetUID(child.Live.GetUID())
		if pinned {
			config.SetResourceVersion(child.Live.GetResourceVersion())
		}
	}
	if combined.net != nil {
		config = combined.net
		config.SetManagedFields(child.Live.GetManagedFields()) // they are the API server's to change
	}
	// To set this takes a right that the operator has, and its users have not, where the API server enforces
	// OwnerReferencesPermissionEnforcement, as on OpenShift.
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

// explainRejection says whom an error stems from that the user of a diff may not expect.
func explainRejection(err error) error {
	if apierrors.IsInvalid(err) || apierrors.IsBadRequest(err) {
		return fmt.Errorf("the API server would refuse what the operator applies: %w", err)
	}
	return err
}

// releasedFields returns the fields that the operator would give up, and what becomes of them.
func releasedFields(outcome *Outcome, plan *plan.Plan, handedOver *fieldpath.Set) ([]GivenUp, error) {
	var all []GivenUp
	var failure error
	managed, _ := managedfields.Parse(outcome.Child.Live.GetManagedFields())
	plan.Difference.Extra.Leaves().Iterate(func(path fieldpath.Path) {
		if ownership.IsKey(path) {
			return
		}
		then, err := effectOfRelease(outcome, path, managed, handedOver)
		failure = errors.Join(failure, err)
		all = append(all, GivenUp{Field: path.String(), Path: path.Copy(), Then: then})
	})
	return all, failure
}

func effectOfRelease(outcome *Outcome, path fieldpath.Path, managed managedfields.Entries, handedOver *fieldpath.Set) (string, error) {
	_, exists, err := outcome.Child.Intent.LiveValue(outcome.After, path)
	if err != nil {
		return "", err
	}
	if handedOver.Has(path) {
		return fmt.Sprintf("keeps its value, held by %q until somebody else writes it", handover.Name), nil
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

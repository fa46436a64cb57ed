package report

import (
	"context"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/record"
	"mycompany.io/application-operator/applyconfigs/wire"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/pace"
	"mycompany.io/application-operator/controllers/internal/status"
)

// countsInterval is how long after the last status one may follow that differs in numbers alone. A roll-out changes them many
// times in a row.
const countsInterval = 800 * time.Millisecond

// applyStatus applies the status of app, unless that would change nothing. It leaves out fields that another manager owns, and
// reports them in the others. It returns the reported status.
func (r *Reporter) applyStatus(ctx context.Context, app *v1alpha1.Application, mem *Memory, derived *v1alpha1.ApplicationStatus) (*v1alpha1.ApplicationStatus, error) {
	if record.IsWiped(app) {
		if err := r.reclaimStatus(ctx, app, mem); err != nil {
			return nil, err
		}
	}
	if equality.Semantic.DeepEqual(&app.Status, derived) && record.HasStatusAlone(app) && record.HasAppliedStatus(app) {
		r.logElided(ctx)
		return derived, nil
	}
	told, object, err := r.change(ctx, app, mem, derived)
	switch {
	case err != nil:
		return nil, err
	case object == nil:
		r.logElided(ctx)
		return told, nil
	}
	why, now := purpose(&app.Status, told), r.Clock.Now()
	if wait := mem.written.Add(countsInterval).Sub(now); why == pace.ForCounts && wait > 0 {
		return nil, &pace.ThrottledError{Wait: wait}
	}
	if err := mem.Budget.Spend(why, now); err != nil {
		return nil, err
	}
	if err := r.send(ctx, app, object); err != nil {
		return nil, err
	}
	mem.written = now
	if status.IsContested(told) {
		log.FromContext(ctx).Info("Other field managers hold fields of the status", outcome.KeyConflicts, contestedFields(told))
	}
	return told, nil
}

// change returns the status as it is told, and what to apply for it, which is nil if the status is like that already.
func (r *Reporter) change(ctx context.Context, app *v1alpha1.Application, mem *Memory, derived *v1alpha1.ApplicationStatus) (*v1alpha1.ApplicationStatus, *unstructured.Unstructured, error) {
	if app.Status.ObservedGeneration != derived.ObservedGeneration && record.HasStatusAlone(app) {
		// There is something to tell, and nobody to leave a field to.
		config, err := desired.Status(app, derived)
		if err != nil {
			return nil, nil, err
		}
		content, err := ownership.ToContent(config)
		return derived, &unstructured.Unstructured{Object: content}, err
	}
	live := record.WithoutSpec(app)
	told, intent, err := r.intent(live, derived)
	if err != nil {
		return nil, nil, err
	}
	difference, err := intent.Compare(live)
	switch {
	case err != nil:
		return nil, nil, fmt.Errorf("comparing the status of the Application: %w", err)
	case !difference.Empty():
		return told, intent.Object(), nil
	case !equality.Semantic.DeepEqual(&app.Status, told):
		// What nobody owns would stay for ever.
		err = r.reclaimStatus(ctx, app, mem)
	}
	return told, nil, err
}

// logElided logs and counts that the status was not applied.
func (r *Reporter) logElided(ctx context.Context) {
	log.FromContext(ctx).V(outcome.LevelElided).Info("Not applied", outcome.KeyChild, v1alpha1.Kind, outcome.KeyOutcome, outcome.Unchanged)
	r.Metrics.Elided.WithLabelValues(v1alpha1.Kind, string(outcome.Unchanged)).Inc()
}

// send applies the status to the very Application, and version of it, that it was derived from: one of the same name that
// came later has a status of its own. At a custom resource's status the API server does not look at the uid, but it does at
// the resource version.
func (r *Reporter) send(ctx context.Context, app *v1alpha1.Application, object *unstructured.Unstructured) error {
	answer := &metav1.PartialObjectMetadata{}
	object.SetUID(app.UID)
	object.SetResourceVersion(app.ResourceVersion)
	err := r.Client.Status().Apply(ctx, wire.NewConfiguration(object, answer), client.FieldOwner(v1alpha1.FieldManagerStatus))
	r.Metrics.Applies.WithLabelValues(v1alpha1.Kind, string(outcome.OfApply(app, answer, err))).Inc()
	if err != nil {
		return fmt.Errorf("applying the status of the Application: %w", r.ExplainRefusal(app, err))
	}
	return nil
}

// purpose tells whether a status differs from the live one in more than what the children count and say themselves. That their
// controllers have seen a change, which moves the generation of a condition on, comes with the first counts.
func purpose(live, derived *v1alpha1.ApplicationStatus) pace.Purpose {
	if live.ObservedGeneration != derived.ObservedGeneration || live.Phase != derived.Phase ||
		live.ConflictCount != derived.ConflictCount || !slices.Equal(live.Conflicts, derived.Conflicts) || len(live.Conditions) < len(derived.Conditions) {
		return pace.ForChange
	}
	for i := range derived.Conditions {
		is := &derived.Conditions[i]
		was := meta.FindStatusCondition(live.Conditions, is.Type)
		if was == nil || was.Status != is.Status || was.Reason != is.Reason {
			return pace.ForChange
		}
	}
	for i := range live.Conditions {
		was := &live.Conditions[i]
		if slices.Contains(v1alpha1.OwnConditions, was.Type) && meta.FindStatusCondition(derived.Conditions, was.Type) == nil {
			return pace.ForChange
		}
	}
	return pace.ForCounts
}

// intent returns what can be applied of a status without force, and the status. If others hold a part of it, the status says
// so: it then has a condition and an entry for each field.
func (r *Reporter) intent(app *v1alpha1.Application, derived *v1alpha1.ApplicationStatus) (*v1alpha1.ApplicationStatus, *ownership.Intent, error) {
	intent, err := r.newIntent(app, derived)
	if err != nil {
		return nil, nil, err
	}
	if record.HasStatusAlone(app) {
		return derived, intent, nil
	}
	contested, err := contestedStatus(app, intent)
	if err != nil {
		return nil, nil, fmt.Errorf("comparing the status of the Application: %w", err)
	}
	if len(contested) == 0 {
		return derived, intent, nil
	}
	told := status.WithContested(app, derived, contested)
	if intent, err = r.newIntent(app, told); err != nil {
		return nil, nil, err
	}
	// The report itself may meet a field that is held.
	if contested, err = intent.Conflicts(app); err != nil {
		return nil, nil, fmt.Errorf("comparing the status of the Application: %w", err)
	}
	intent, err = intent.Without(contested)
	return told, intent, err
}

// contestedStatus returns what others hold of the operator's status: with another value than the wanted one, or where none
// is wanted. The latter is no conflict of the apply, which leaves it where it is, but not to be believed either.
func contestedStatus(app *v1alpha1.Application, intent *ownership.Intent) ([]ownership.Conflict, error) {
	contested, err := intent.Conflicts(app)
	if err != nil {
		return nil, err
	}
	foreign, err := intent.Foreign(app, nil)
	if err != nil {
		return nil, err
	}
	for _, entry := range foreign {
		record.OwnStatus(entry.Fields).Iterate(func(path fieldpath.Path) {
			if len(path) > 2 && path[2].Key != nil && !intent.Fields().Has(path[:3]) {
				path = path[:3] // of a condition that is not wanted at all, the fields do not matter
			}
			contested = append(contested, ownership.NewConflict(path, entry))
		})
	}
	return ownership.SortConflicts(contested), nil
}

func (r *Reporter) newIntent(app *v1alpha1.Application, told *v1alpha1.ApplicationStatus) (*ownership.Intent, error) {
	config, err := desired.Status(app, told)
	if err != nil {
		return nil, err
	}
	intent, err := ownership.NewIntent(r.Types, record.Status, config)
	if err != nil {
		return nil, fmt.Errorf("status of the Application: %w", err)
	}
	return intent, nil
}

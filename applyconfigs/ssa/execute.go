package ssa

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/planner"
)

// maxReplans bounds how often one call plans again after a rejection.
const maxReplans = 3

// Execute sends the steps of a plan. If the API server rejects one because of fields that the plan could not know about, Execute plans
// again: fields of other managers become conflicts, and an unowned duplicate of a desired list item is replaced.
func (a *Applier) Execute(ctx context.Context, plan *Plan, o Options) (Result, error) {
	o.DryRun = a.isDryRun(o)
	before := plan.Live
	options := planner.Options{Types: a.types(), Yield: o.OnConflict == Yield}
	for replans := 0; ; replans++ {
		object, rejected, err := a.sendSteps(ctx, plan, o)
		if err == nil {
			return a.conclude(plan, before, object, o)
		}

		// Find the live fields behind the rejection. Unless they explain all of it, another plan would fail too.
		found, complete := a.diagnose(plan, rejected, object, err)
		failed := Result{Object: object, Conflicts: ownership.SortConflicts(append(planner.Conflicts(found), plan.Conflicts...))}
		if !complete {
			if rejected != nil && o.Memo != nil && !apierrors.IsConflict(err) {
				*o.Memo = Memo{key: o.Key, conflicts: failed.Conflicts}
			}
			return failed, err
		}

		// Plan again with those fields.
		options.Known = append(options.Known, found...)
		next, planErr := planner.Replan(plan, object, options)
		switch {
		case planErr != nil:
			return failed, planErr
		case replans == maxReplans && len(failed.Conflicts) == 0:
			return failed, err
		case replans == maxReplans:
			next.Steps, next.Blocked = nil, true
		}
		plan = next
	}
}

// sendSteps sends the steps in order, each based on the response to the previous one. It returns the latest object, and the
// step that the API server rejected, if any.
func (a *Applier) sendSteps(ctx context.Context, plan *Plan, o Options) (client.Object, *ownership.Intent, error) {
	var object client.Object = plan.Live
	for n, step := range plan.Steps {
		if n > 0 && o.DryRun {
			break // the later steps build on the first one, which was not stored
		}
		if n > 0 && isApplied(step, object) {
			continue
		}
		if o.Preserve != nil && step.Manager() == a.manager() {
			var err error
			step, err = step.WithLive(object, o.Preserve)
			if err != nil {
				return object, nil, err
			}
		}
		if o.BeforeWrite != nil {
			if err := o.BeforeWrite(ctx); err != nil {
				return object, nil, err
			}
		}
		if o.Memo != nil {
			o.Memo.expire()
		}
		response, err := a.send(ctx, plan, step, object, o.DryRun)
		if o.AfterWrite != nil {
			o.AfterWrite(step, a.actionOf(object, response), err)
		}
		if err != nil {
			return object, step, err
		}
		// Decoding managedFields takes dozens of times their size, and another client may have added an entry.
		if err := managedfields.CheckSize(response); err != nil && o.Memo != nil {
			return object, nil, err
		}
		object = response
	}
	return object, nil, nil
}

// isApplied reports whether the earlier steps have made a step a no-op, as when the replicas are reclaimed at their live count.
func isApplied(step *ownership.Intent, live client.Object) bool {
	difference, err := step.Compare(live)
	return err == nil && difference.Empty()
}

func (a *Applier) actionOf(before, after client.Object) Action {
	switch {
	case before == nil:
		return Created
	case before.GetDeletionTimestamp() != nil && len(before.GetFinalizers()) > 0 && len(after.GetFinalizers()) == 0:
		return Configured // the object was deleted instead of stored, so it has no new resourceVersion
	case before.GetResourceVersion() == after.GetResourceVersion():
		return Unchanged
	case before.GetUID() == "" && len(after.GetManagedFields()) > 0 && a.Digest(before) == a.Digest(after):
		return Unchanged // the fake client, which sets no UID, also advances the resourceVersion for a no-op
	default:
		return Configured
	}
}

// diagnose returns the live fields behind a rejection, and whether they explain all of it.
func (a *Applier) diagnose(plan *Plan, step *ownership.Intent, live client.Object, err error) (found []planner.Exclusion, complete bool) {
	var rejection apierrors.APIStatus
	if step == nil || live == nil || step.Manager() != a.manager() || !errors.As(err, &rejection) {
		return nil, false
	}
	status := rejection.Status()
	if status.Details == nil || isFromWebhook(status) {
		return nil, false
	}
	causes := slices.DeleteFunc(slices.Clone(status.Details.Causes), func(c metav1.StatusCause) bool { return c.Field == "" })
	slices.SortFunc(causes, func(a, b metav1.StatusCause) int {
		return cmp.Or(strings.Compare(a.Field, b.Field), strings.Compare(a.Message, b.Message))
	})
	switch {
	case apierrors.HasStatusCause(err, metav1.CauseTypeFieldManagerConflict):
		found = planner.ReportedConflicts(plan, a.types(), causes)
		if found == nil {
			found = planner.DiagnoseConflict(step, live, causes)
		}
		return found, len(found) > 0
	case apierrors.IsInvalid(err) && a.Subresource == "" && !planner.OwnersUnknown(plan) && !slices.ContainsFunc(causes, isOfReplacedObject):
		found, complete, _ = planner.Diagnose(step, live, causes, plan.Conflicts) // the rejection is the error to return
		return found, complete
	default:
		return nil, false
	}
}

func isOfReplacedObject(cause metav1.StatusCause) bool { return cause.Field == "metadata.uid" }

// conclude returns the result of a plan whose steps have all succeeded, and stores it in Options.Memo.
func (a *Applier) conclude(plan *Plan, before, object client.Object, o Options) (result Result, err error) {
	result = Result{Action: a.actionOf(before, object), Object: object, Conflicts: plan.Conflicts, Remaining: ownership.UpToDate()}
	// A dry run does not advance the resourceVersion, so only the content shows a change.
	if o.DryRun && result.Action == Unchanged && object != before {
		if planner.IsSingleDryRun(plan) || a.Digest(object) != a.Digest(before) {
			result.Action = Configured
		}
	}

	switch {
	case plan.Blocked:
		result.Action = Blocked
	case o.Memo == nil:
		// Only a remembered result needs the remaining difference.
	case len(plan.Steps) == 0:
		result.Remaining = plan.Difference
		result.Exact = plan.Fits && plan.Target == plan.Desired
	default:
		result.Exact = plan.Desired.Fits(object)
		if !result.Exact {
			result.Remaining, err = plan.Remaining(object)
		}
	}

	isStored := !o.DryRun || len(plan.Steps) == 0
	if err == nil && isStored && o.Memo != nil && o.Key != "" {
		a.remember(o.Memo, o.Key, plan, result)
	}
	return result, err
}

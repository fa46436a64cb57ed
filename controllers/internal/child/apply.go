package child

import (
	"context"
	"errors"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/adoption"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/plan"
	"mycompany.io/application-operator/applyconfigs/record"
	"mycompany.io/application-operator/applyconfigs/wire"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/pace"
)

// maxYields bounds how often more is yielded in one reconcile, since an apply met what the plan did not know of.
const maxYields = 3

// takePlan takes the steps of a plan, and says what came of them. What others hold that the plan did not know of is yielded
// if that is the policy, and else a conflict. What nobody holds goes.
func (s *childSync) takePlan(ctx context.Context, planned *plan.Plan) error {
	mem, result := s.mem, s.result
	previous := result.Live
	met, err := s.takeEither(ctx, planned)
	if throttled := (*pace.ThrottledError)(nil); errors.As(err, &throttled) && len(mem.met) > 0 && previous != nil {
		// Nothing was asked. What was met before still is, as far as is known, and if that is all, nobody undoes anything.
		met, err, result.RetryAt = mem.met, nil, s.Clock.Now().Add(throttled.Wait)
	}
	all := met
	for n := 0; len(met) > 0 && (s.app.Spec.ConflictPolicy == v1alpha1.ConflictYield || len(met.Conflicts()) == 0) && n < maxYields; n++ {
		if planned, err = plan.After(s.Types, result.Intent, result.Live, s.app.Spec.ConflictPolicy, all); err != nil {
			return err
		}
		result.Conflicts = planned.Conflicts
		met, err = s.takeEither(ctx, planned)
		all = append(all, met...)
	}
	if err != nil {
		if outcome.Classify(err) != outcome.FailurePassing {
			mem.met = nil // there is another reason by now
		}
		return err
	}
	mem.met = all
	switch {
	case len(met) > 0:
		// The change that ends the conflict is an event.
		result.Outcome, result.Conflicts = outcome.Conflict, ownership.SortConflicts(append(met.Conflicts(), result.Conflicts...))
		return nil
	case planned.Blocked: // by what somebody wrote meanwhile
		return s.elide(ctx, outcome.Conflict)
	case len(planned.Steps) == 0:
		return s.elide(ctx, outcome.Unchanged) // all was yielded that is not in sync
	}
	result.Outcome = outcome.OfApply(previous, result.Live, nil)
	if result.Outcome == outcome.Unchanged && len(all) == 0 && !s.app.Spec.Paused {
		if err := mem.unchanged(s.want.spec, previous, s.Clock.Now()); err != nil {
			return err
		}
		result.RetryAt = mem.vain.retryAt
	}
	if result.Live == previous {
		return s.elide(ctx, outcome.Unchanged) // admission would undo it
	}
	if mem.matched.spec == s.want.spec && mem.lastApplied.isUnseenIn(previous, result.Live) {
		result.Outcome = outcome.Unchanged // what differed had been applied before
	}
	if result.Outcome != outcome.Unchanged { // else admission has an order of its own
		mem.restored(s.want, planned.Difference)
	}
	mem.lastApplied = versionOf(result.Live)
	s.logApplied(ctx, planned)
	return nil
}

// takeEither takes the steps of a plan. If a policy denies the first, which only prepares the others, it takes those that begin otherwise.
func (s *childSync) takeEither(ctx context.Context, planned *plan.Plan) (plan.Met, error) {
	before := s.result.Live
	met, err := s.takeSteps(ctx, planned.Steps)
	if before == nil || s.result.Live != before || len(planned.Steps) < 2 || outcome.Classify(err) != outcome.FailureForbidden ||
		outcome.CauseIn(outcome.ServerWords(err)) != "" { // a missing right, which no step has
		return met, err
	}
	// Where admission keeps changing a field, the spec may have been applied all the same, but for the replicas.
	if len(planned.Otherwise) == 0 || s.mem.mutatedOf == s.want.unscaled.short() {
		s.result.Unprepared = true
		return met, err
	}
	return s.takeSteps(ctx, planned.Otherwise)
}

// takeSteps applies steps of a plan, each on the answer to the one before, unless that already is what the step wants. It returns
// what a step met that the plan did not know of: what others hold makes the object invalid.
func (s *childSync) takeSteps(ctx context.Context, steps []plan.Step) (plan.Met, error) {
	result, last := s.result, (*ownership.Intent)(nil)
	existed := result.Live != nil
	for n, step := range steps {
		answer, err := result.Live, error(nil)
		if n == 0 || !isReached(step, answer) {
			answer, err = s.apply(ctx, answer, step)
		}
		if err != nil && step.Manager() == record.Operator {
			return s.metBy(step, result, err)
		}
		if err != nil {
			return nil, err
		}
		if existed && answer != result.Live { // re-creating a Deployment with its former replica count is not a hand-over
			s.countHandover(step)
		}
		result.Live = answer
		if step.Manager() != record.Operator {
			continue
		}
		difference := ownership.UpToDate()
		if result.Fits = step.Fits(answer) && !adoption.Consents(answer, s.app); !result.Fits {
			// What the answer has another value for, admission changed.
			if difference, err = step.Compare(answer); err != nil {
				return nil, err
			}
		}
		result.Mutated, last = &difference, step.Intent
	}
	if last == nil {
		return nil, nil
	}
	// The steps before it may repeat live values, which tells nothing of what admission makes of the spec's.
	mutated, err := mutationsOf(last, result.Live, *result.Mutated)
	if err == nil {
		s.mem.admitted = admitted{mutated: mutated, mutatedOf: s.want.unscaled.short()}
	}
	return nil, err
}

// isReached reports whether the steps before this one have led to what it wants: replicas come back to the spec at their live count.
func isReached(step plan.Step, live client.Object) bool {
	difference, err := step.Compare(live)
	return err == nil && difference.Empty()
}

// metBy returns what others hold by which a step of the operator's own failed, or else the error. If somebody wrote the child since
// the plan was made, that is an event, and there will be another plan.
func (s *childSync) metBy(step plan.Step, result *outcome.Result, err error) (plan.Met, error) {
	if outcome.Classify(err) != outcome.FailureInvalid || errors.As(err, new(*outcome.ChildError)) {
		return nil, err
	}
	known := &refusedError{}
	errors.As(err, &known) // else there is nothing to remember it with
	found := known.due
	if found == nil {
		met, complete, unfit := plan.ExplainRefusal(step.Intent, result.Live, outcome.RefusedFields(err), result.Conflicts)
		found = &due{to: slices.Clip(met), complete: complete && unfit == nil}
		if len(met) <= maxBlocked {
			known.due = found
		}
	}
	if !found.complete {
		// What others hold is told, but it is the spec that has to change.
		result.Conflicts = ownership.SortConflicts(append(found.to.Conflicts(), result.Conflicts...))
		return nil, err
	}
	known.lasting = true // for as long as the object stays what it is: a release of what others hold is a change
	return found.to, nil
}

// apply sends a step and returns the API server's answer. What admission would undo again is not sent: live stays as it is.
func (s *childSync) apply(ctx context.Context, live client.Object, step plan.Step) (client.Object, error) {
	intent, mutated, err := s.keepMutated(live, step)
	if err != nil {
		return nil, err
	}
	if mutated && s.app.Spec.Paused {
		return live, nil
	}
	object, answer := intent.Object(), s.kind.New()
	if live != nil {
		// A child that was deleted in the meantime must not come back by mistake.
		object.SetUID(live.GetUID())
	} else {
		// What neither cache shows may exist all the same. With a version that no object has, an apply creates or is refused.
		object.SetResourceVersion("1")
	}
	config := wire.NewConfiguration(object, answer)
	var follower Digest // its intent follows from that and the spec
	if s.follower != nil {
		if follower, err = liveDigest(s.follower.Live); err != nil {
			return nil, err
		}
	}
	why := pace.ForChange
	if mutated {
		why = pace.ForCounts // so that questions leave something for what is to be restored
	}
	err = s.write(live, []any{config, follower}, why, func() error {
		if live != nil && step.Pinned {
			object.SetResourceVersion(live.GetResourceVersion())
			defer object.SetResourceVersion("") // whatever the version, it is the same question
		}
		if inVain, err := s.isInVain(ctx, live, step, object, mutated); err != nil || inVain {
			answer = live
			return err
		}
		err := s.Client.Apply(ctx, config, client.FieldOwner(step.Manager().Name))
		s.Metrics.Applies.WithLabelValues(s.kind.Kind, string(outcome.OfApply(live, answer, err))).Inc()
		s.mem.hidden = live == nil && apierrors.IsConflict(err)
		return err
	})
	if mutated && errors.As(err, new(*pace.ThrottledError)) {
		return live, nil // what would come of it is known
	}
	if err != nil {
		return nil, err
	}
	s.mem.see(s.app, answer)
	return answer, managedfields.CheckSize(answer) // an entry may have been added since the cache was read
}

// isInVain reports whether admission would undo an apply, if that is what it did before. What speaks against sending it at all is an error.
func (s *childSync) isInVain(ctx context.Context, live client.Object, step plan.Step, object *unstructured.Unstructured, mutated bool) (bool, error) {
	if err := s.confirm(ctx, live); err != nil {
		return false, err
	}
	if mutated {
		if undone, err := s.isUndone(ctx, step, object, s.kind.New()); err != nil || undone {
			return undone, err
		}
	}
	if s.follower != nil {
		return false, s.canFollow(ctx)
	}
	return false, nil
}

// confirm makes sure before a write that the cache, which may be behind, shows the Application as it is. To ask costs a request, so that is
// done only where the write could do harm.
//
// A spec that has been replaced must not come back. So the first write of a process to a child needs to be confirmed, since another process
// may have applied a later spec. After that, the cache moves on, unless an API server that is behind lists old objects.
//
// What becomes a child is removed by the garbage collector if the Application is gone. That does no harm to the first child of a new
// Application. But what somebody else made must not be lost, and a child that was there before may have been collected already, and would
// come back.
func (s *childSync) confirm(ctx context.Context, live client.Object) error {
	switch {
	case live == nil && s.app.Status.ObservedGeneration <= 0:
		return s.compare(ctx, s.Client)
	case 0 < s.mem.confirmed && s.mem.confirmed <= s.app.Generation && !s.mem.hidden && live != nil && metav1.IsControlledBy(live, s.app):
		s.mem.confirmed = s.app.Generation
		return nil
	default:
		return s.compare(ctx, s.APIReader)
	}
}

// compare reads the Application anew. That it is gone, going, or has another spec is an error.
func (s *childSync) compare(ctx context.Context, reader client.Reader) error {
	current := &v1alpha1.Application{}
	err := reader.Get(ctx, client.ObjectKeyFromObject(s.app), current, client.UnsafeDisableDeepCopy)
	switch {
	case apierrors.IsNotFound(err), err == nil && (current.UID != s.app.UID || !current.DeletionTimestamp.IsZero()):
		return outcome.ErrApplicationGone
	case err != nil:
		return err
	case current.Generation != s.app.Generation:
		return outcome.ErrStale
	}
	s.mem.confirmed = s.app.Generation
	return nil
}

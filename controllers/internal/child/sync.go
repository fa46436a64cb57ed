package child

import (
	"context"
	"errors"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/adoption"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/plan"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/pace"
)

// childSync is one reconcile of one child. What outlives it is in mem.
type childSync struct {
	*Syncer

	app  *v1alpha1.Application
	mem  *Memory
	kind *desired.Kind
	want *Desired
	// pods is the result of the Deployment that a Service leads to, and nil for a Deployment.
	pods *outcome.Result
	// result is what is known about the child.
	result *outcome.Result
	// follower is the Service that has to follow what is changed in the Deployment, or nil.
	follower *outcome.Result
}

// Sync brings one child to its desired state, as far as that is possible without force. For a Service, pods is the result of the
// Deployment; otherwise, it is nil. The result holds what is known about the child, even if there is an error.
func (s *Syncer) Sync(ctx context.Context, app *v1alpha1.Application, mem *Memory, kind *desired.Kind, want *Desired, pods *outcome.Result) (*outcome.Result, error) {
	mem.beginReconcile(want, app.Spec.Paused)
	result := &outcome.Result{Kind: kind.Kind, Name: app.Name}
	err := (&childSync{Syncer: s, app: app, mem: mem, kind: kind, want: want, pods: pods, result: result}).run(ctx)
	if result.Fits {
		mem.mutated = unmutated
	}
	result.MutationDigest = mem.mutationDigest(app)
	return result, err
}

// run looks at the child. If it is not known to match the spec, it is updated, or deleted if it is not wanted any more.
func (s *childSync) run(ctx context.Context) error {
	live, err := s.observe(ctx, s.app, s.kind, s.mem.seen || s.mem.hidden)
	if live != nil && desired.Wants(s.app, s.kind) { // to delete it, no owners are needed
		err = managedfields.CheckSize(live)
	}
	if err != nil {
		s.result.Unseen = true
		return err
	}
	s.mem.see(s.app, live)
	switch settled, err := s.isSettled(s.mem, s.want, live); {
	case err != nil:
		return err
	case settled:
		return s.skipSettled(ctx, live)
	}
	intents, err := s.want.intents()
	intent := intents[s.kind.Kind]
	switch {
	case err != nil:
		// Neither child is touched: nothing of a spec is applied by halves.
		if live != nil && metav1.IsControlledBy(live, s.app) {
			s.result.Live = live
		}
		s.result.Baseless = true
	case intent == nil:
		err = s.prune(ctx, live)
	case live == nil || s.mayTouch(live):
		err = s.update(ctx, live, intent)
	}
	if err != nil {
		return err
	}
	return s.rememberSettled()
}

// mayTouch reports whether a live object may be applied to. If not, the result says why.
func (s *childSync) mayTouch(live client.Object) bool {
	verdict := adoption.Of(live, s.app)
	switch verdict.Decision {
	case adoption.Wait:
		s.result.Outcome = outcome.Terminating
	case adoption.Leave:
		s.result.Outcome = outcome.NameTaken
	}
	if metav1.IsControlledBy(live, s.app) {
		s.result.Live = live
	}
	if !verdict.MayTouch() {
		s.result.Message = s.result.Describe() + " " + verdict.Reason
	}
	return verdict.MayTouch()
}

// update gets a child that is wanted to the intent, and finds out what others have changed in it.
func (s *childSync) update(ctx context.Context, live client.Object, intent *ownership.Intent) error {
	s.result.Intent = intent
	live, err := s.migrate(ctx, live)
	if err != nil {
		return err
	}
	s.result.Live = live
	if err := s.approach(ctx); err != nil {
		return err
	}
	s.findDrift()
	s.findDefaulted(ctx)
	return nil
}

// approach gets the child to the intent by the steps of a plan, unless that would change nothing, conflict, or is not to be
// done now.
func (s *childSync) approach(ctx context.Context) error {
	result := s.result
	planned, err := s.mem.blocked.or(s.want.spec, result.Live, func() (*plan.Plan, error) { return s.plan(result) })
	if err == nil && result.Live == nil && s.kind == desired.DeploymentKind {
		err = planned.KeepReplicas(s.Types, ptr.Deref(s.mem.replicas, 1))
	}
	if err != nil {
		return err
	}
	result.Conflicts, result.Difference = planned.Conflicts, planned.Difference
	result.Fits = planned.Fits && !adoption.Consents(result.Live, s.app) // what an adopted child brought along is told
	switch {
	case len(planned.Steps) == 0 && !planned.Blocked:
		return s.elide(ctx, outcome.Unchanged)
	case s.app.Spec.Paused:
		return s.pause(ctx, planned)
	case planned.Blocked:
		// Known beforehand: no request is sent that must fail.
		return s.elide(ctx, outcome.Conflict)
	case s.mem.restsInOrder(s.app, s.want, planned.Difference):
		return s.elide(ctx, outcome.Unordered)
	}
	if waits, err := s.waitsForOther(ctx, planned); waits || err != nil {
		return err
	}
	switch proven, err := s.mem.provenUnchanged(s.want.spec, result.Live); {
	case err != nil:
		return err
	case proven && s.Clock.Now().Before(s.mem.vain.retryAt):
		result.Mutated, result.RetryAt = &planned.Difference, s.mem.vain.retryAt
		return s.elide(ctx, outcome.Unchanged)
	}
	return s.takePlan(ctx, planned)
}

// pause leaves a child as it is, since spec.paused is true. What is known to come of an apply is told all the same, and where that is
// nothing, the pause holds up nothing.
func (s *childSync) pause(ctx context.Context, planned *plan.Plan) error {
	proven, err := s.mem.provenUnchanged(s.want.spec, s.result.Live)
	switch {
	case proven:
		s.result.Mutated = &planned.Difference
		return s.elide(ctx, outcome.Unchanged)
	case err == nil && !planned.Blocked:
		err = s.takePlan(ctx, planned)
	}
	if err == nil && s.result.InSync() || err != nil && !errors.As(err, &pace.HeldError{}) {
		return err
	}
	return s.elide(ctx, outcome.Paused)
}

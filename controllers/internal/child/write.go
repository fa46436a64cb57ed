package child

import (
	"errors"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/plan"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/pace"
)

// question is what is written, and the object as it is. Asked again it gets the same answer, as far as that is the API
// server's and not the bad luck of the moment.
type question struct {
	what, live Digest
}

// refusedError is the API server's answer to a write that failed, with what is remembered of it.
type refusedError struct {
	question
	answer error
	// lasting: nothing but a change of the object ends it.
	lasting bool
	// version is that of the object, if the answer is about nothing else.
	version string
	// due is what it was found to be due to, or nil if nobody asked: each event meets it again.
	due *due
}

func (e *refusedError) Error() string { return e.answer.Error() }
func (e *refusedError) Unwrap() error { return e.answer }

// due is what plan.ExplainRefusal found.
type due struct {
	to       plan.Met
	complete bool
}

// maxRefusals is how many are remembered: a plan that yields asks for less and less.
const maxRefusals = maxYields + 1

// beginReconcile begins a reconcile. What was refused of an earlier spec is forgotten, and how often: of a child that was never created,
// nothing else ends it. The replicas are no other spec, since an autoscaler may change them all the time. That the child matched an
// earlier spec is forgotten, too: should that one come back, the operator itself has changed or deleted the child. Whoever ends a pause wants
// to see the spec applied, so what may have passed meanwhile is tried again at once.
func (m *Memory) beginReconcile(want *Desired, paused bool) {
	if paused {
		m.refused = slices.DeleteFunc(m.refused, func(r *refusedError) bool { return !r.lasting })
	}
	if m.asked != want.unscaled {
		m.asked, m.refused = want.unscaled, nil
		m.Attempts.Anew()
	}
	if m.matched.spec != want.spec {
		m.matched = match{}
	}
}

// ask returns what is written to live as a question.
func ask(what any, live client.Object) (question, error) {
	content, err := digestOf(what)
	if err != nil {
		return question{}, err
	}
	state, err := liveDigest(live)
	return question{what: content, live: state}, err
}

// errPaused is the answer to what is not sent, since spec.paused is true.
var errPaused = pace.Hold(errors.New("spec.paused is true"))

// write sends what is to be written to a child, unless the API server's answer to the very same is known and not due to be
// asked for again, the Application is paused, or its budget is used up.
func (s *childSync) write(live client.Object, what any, why pace.Purpose, send func() error) error {
	mem, now := s.mem, s.Clock.Now()
	isKnown, err := s.recall(live, what, now)
	if err != nil {
		return err
	}
	if s.app.Spec.Paused && s.app.DeletionTimestamp.IsZero() { // once it is being deleted, its children are released all the same
		return errPaused
	}
	if !isKnown {
		if err := mem.Budget.Spend(why, now); err != nil {
			return err
		}
	}
	err = outcome.Brief(s.want.UnlockedWhile(send))
	mem.vain = nil
	if err == nil {
		s.Pacer.Passed(&mem.Attempts, mem.App)
		return nil
	}
	if live == nil && apierrors.HasStatusCause(err, metav1.CauseTypeFieldManagerConflict) {
		return err // of an object that is there, and is not what was asked about
	}
	asked, unsent := ask(what, live)
	if unsent != nil {
		return err // what cannot be encoded was never asked
	}
	refused := &refusedError{question: asked, answer: err, lasting: outcome.AwaitsEvent(err)}
	if live != nil && isLostRace(err) {
		refused.version = live.GetResourceVersion()
	}
	mem.refused = append(mem.refused[max(0, len(mem.refused)-maxRefusals+1):], refused)
	return refused
}

// isLostRace reports whether an answer is due to a write by somebody else that the cache did not show yet.
func isLostRace(err error) bool {
	return apierrors.IsConflict(err) && outcome.Classify(err) == outcome.FailurePassing || errors.As(err, new(*managedfields.TooLargeError))
}

// recall reports whether the very same was refused before and is due to be asked for again. If it is not due, the error is
// the answer of then.
func (s *childSync) recall(live client.Object, what any, now time.Time) (bool, error) {
	mem := s.mem
	if len(mem.refused) == 0 { // as for nearly all writes
		return false, nil
	}
	asked, err := ask(what, live)
	if err != nil {
		return false, err
	}
	// What was said of the object as it was holds for it no more.
	mem.refused = slices.DeleteFunc(mem.refused, func(r *refusedError) bool {
		return r.live != asked.live || r.version != "" && r.version != live.GetResourceVersion()
	})
	known := slices.IndexFunc(mem.refused, func(r *refusedError) bool { return r.question == asked })
	if known < 0 {
		return false, nil
	}
	// The back-off bounds it, and it must not use up what is needed once it gets through.
	if mem.refused[known].lasting || !s.Pacer.IsDue(&mem.Attempts, mem.App, now) {
		return false, pace.Hold(mem.refused[known])
	}
	mem.refused = slices.Delete(mem.refused, known, known+1)
	return true, nil
}

// vain is an apply of a spec that was accepted and changed nothing.
type vain struct {
	question
	// retryAt is when it is tried again all the same: what undid it may be gone, and that is no event.
	retryAt time.Time
}

// retryOfVain is about how long that takes.
var retryOfVain = pace.Backoff{Least: time.Hour, Most: time.Hour}

// unchanged remembers that a write was accepted and changed nothing.
func (m *Memory) unchanged(spec Digest, live client.Object, now time.Time) error {
	state, err := liveDigest(live)
	if err != nil {
		return err
	}
	m.vain = &vain{question: question{what: spec, live: state}, retryAt: now.Add(retryOfVain.After(1))}
	return nil
}

// provenUnchanged reports whether to apply the spec to live is known to change nothing, although live does not match it:
// admission changes a field at each write, or the API server ignores it, for instance since a feature gate is off.
func (m *Memory) provenUnchanged(spec Digest, live client.Object) (bool, error) {
	if m.vain == nil || m.vain.what != spec {
		return false, nil
	}
	state, err := liveDigest(live)
	return m.vain.live == state, err
}

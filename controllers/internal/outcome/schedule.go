package outcome

import (
	"crypto/sha256"
	"errors"
	"time"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/controllers/internal/ratelimit"
)

const (
	// lastingDenial and lastingRace are the ages at which a denial stalls the Application, and at which the lost races of a child are
	// reported. With the default back-off and its jitter, the first retries after them come at about 15 seconds and a minute.
	lastingDenial = 12 * time.Second
	lastingRace   = 50 * time.Second
	// maxForbiddenBackoff bounds the back-off of a forbidden child. Until its retry, Stalled fails each rerun of a pipeline.
	maxForbiddenBackoff = 45 * time.Second
)

// Schedule updates the retry of the object from its result. State identifies the content of the object. A transient error that keeps
// recurring becomes Rejected, so that it is reported.
func (r *Result) Schedule(backoff *ratelimit.Backoff, retry *ratelimit.Retry, state [sha256.Size]byte, now time.Time) {
	var throttled *ratelimit.ThrottledError
	switch {
	case r.Err == nil, desired.IsInvalid(r.Err): // only an event changes the outcome
		*retry = ratelimit.Retry{}
	case errors.As(r.Err, &throttled):
		retry.Postpone(now.Add(throttled.Wait))
		if retry.Persistent() { // failed requests have exhausted the budget, and the status reports them instead
			r.Outcome = Deferred
		}
	default:
		r.backOff(backoff, retry, state, now)
	}
}

// backOff schedules the retry of a failed request.
func (r *Result) backOff(backoff *ratelimit.Backoff, retry *ratelimit.Retry, state [sha256.Size]byte, now time.Time) {
	// A webhook may word each denial differently. Keep the first error: a new message would cause a status write,
	// whose event would trigger another reconcile.
	if hasSameCause(retry.Err(), r.Err) {
		r.Err = retry.Err()
	}

	isChild := r.Kind != v1alpha1.Kind
	switch {
	case r.Outcome == Terminating:
		backoff = &ratelimit.Backoff{Min: backoff.Max, Max: backoff.Max}
	case isChild && r.IsForbidden():
		backoff = &ratelimit.Backoff{Min: min(backoff.Min, maxForbiddenBackoff), Max: min(backoff.Max, maxForbiddenBackoff)}
	}
	backoff.Fail(retry, state, r.Err, now)
	age := retry.Recur(string(Classify(r.Err)), now)
	r.IsLastingDenial = r.IsForbidden() && age >= lastingDenial

	// Under load, a write can lose several races in a row with the status writes of a rollout.
	mayPass := errors.Is(r.Err, ErrStale) || !retry.Persistent()
	if isChild && IsLostRace(r.Err) && age < lastingRace {
		mayPass = true
	}
	if r.Deferred() && !mayPass {
		r.Outcome = Rejected
	}
}

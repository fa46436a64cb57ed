package ratelimit

import (
	"crypto/sha256"
	"math/rand/v2"
	"time"
)

// Retry is the back-off state of the writes to one object. The zero value has no retry scheduled.
type Retry struct {
	failures int
	at       time.Time
	// err is the last failure, and state identifies the content of the object at that time.
	err   error
	state [sha256.Size]byte
	// class is that of the last failure, and since is the time of the first failure in a row with that class.
	class string
	since time.Time
}

// Backoff computes the back-off, which doubles from Min to Max.
type Backoff struct {
	Min, Max time.Duration
}

// Fail records a failure and schedules the retry. A failure before the retry is due was triggered by an event, so it
// does not increase the back-off.
func (b *Backoff) Fail(r *Retry, state [sha256.Size]byte, err error, now time.Time) {
	r.err, r.state = err, state
	if r.failures > 0 && now.Before(r.at) {
		return
	}
	delay := b.Min
	for range r.failures {
		delay = min(2*delay, b.Max)
	}
	r.failures++
	r.Postpone(now.Add(Jitter(delay)))
}

// Jitter shortens a delay by up to a fifth, so that Applications that fail together do not retry together.
func Jitter(delay time.Duration) time.Duration {
	return delay - time.Duration(rand.Float64()*0.2*float64(delay)) //nolint:gosec // it need not be unpredictable
}

// Postpone moves the retry without counting a failure.
func (r *Retry) Postpone(at time.Time) { r.at = at }

// At returns the time of the retry, or zero if none is scheduled.
func (r *Retry) At() time.Time { return r.at }

// IsDue reports whether a retry is scheduled and its time has come.
func (r *Retry) IsDue(now time.Time) bool { return !r.at.IsZero() && !now.Before(r.at) }

// Err returns the last failure, or nil.
func (r *Retry) Err() error { return r.err }

// Repeats reports whether the last failure occurred in the same state.
func (r *Retry) Repeats(state [sha256.Size]byte) bool { return r.err != nil && r.state == state }

// ForgetError lets a different request be sent at once. The count of failures is kept, so the back-off continues if
// that request fails too.
func (r *Retry) ForgetError() { r.err = nil }

// persistentFailures is the number of consecutive transient failures after which the error is reported.
const persistentFailures = 3

// Persistent reports whether a transient error keeps recurring.
func (r *Retry) Persistent() bool { return r.failures >= persistentFailures }

// Recur records the class of a failure, and returns for how long the failures have had that class.
func (r *Retry) Recur(class string, now time.Time) time.Duration {
	if r.class != class {
		r.class = class
		r.since = now
	}
	return now.Sub(r.since)
}

package ratelimit

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"time"

	"golang.org/x/time/rate"
)

// ProgressInterval is the minimum time between a status write and the next one that only reports progress. A rollout
// changes its counts many times, and the API server sends each version of the status to every watcher.
const ProgressInterval = 10 * time.Second

// WriteBudget bounds the writes for one Application between two changes of its spec.
type WriteBudget struct {
	// Burst is the number of writes that are sent without delay.
	Burst int
	// Interval is the time between further writes.
	Interval time.Duration
}

// Budget is the token bucket of a WriteBudget. It limits the cost of a client that keeps reverting the operator's writes, such as a second
// operator or a webhook that alternates. An Application has one for its children, one for its status, and one for its finalizer.
type Budget struct {
	limiter *rate.Limiter
	spec    [sha256.Size]byte
	// cause explains why the budget is exhausted. The status shows it, so it is kept unchanged until the budget has recovered.
	cause string
}

// Priority is the fraction of the budget that a write must leave unspent for more important writes.
type Priority float64

const (
	// Required is for a write that corrects a child, or reports a new state.
	Required Priority = 0
	// Deferrable is for a request that can wait, such as new pod counts in the status.
	Deferrable Priority = 0.5
)

// recovered is the fraction of the budget that must be available again for throttling to end.
const recovered = 0.5

// ThrottledError means that a write has to wait for the budget.
type ThrottledError struct {
	Wait time.Duration
}

func (e *ThrottledError) Error() string {
	return fmt.Sprintf("throttled for %s", e.Wait.Round(time.Millisecond))
}

// Fill restores the whole budget if the spec has changed.
func (b *Budget) Fill(options WriteBudget, spec [sha256.Size]byte) {
	if b.limiter == nil || b.spec != spec {
		*b = Budget{limiter: rate.NewLimiter(rate.Every(options.Interval), options.Burst), spec: spec}
	}
}

// Spend takes one write from the budget, or returns a *ThrottledError.
func (b *Budget) Spend(priority Priority, now time.Time) error {
	if wait := b.until(float64(priority)*float64(b.limiter.Burst())+1, now); wait > 0 {
		return &ThrottledError{Wait: wait}
	}
	b.limiter.AllowN(now, 1)
	return nil
}

// RecordCause records why the budget is exhausted, unless a cause is known already.
func (b *Budget) RecordCause(cause string) {
	b.cause = cmp.Or(b.cause, cause)
}

// Cause returns the recorded cause and the time until the budget has recovered. After that, both are zero.
func (b *Budget) Cause(now time.Time) (cause string, wait time.Duration) {
	if b.cause == "" {
		return "", 0
	}
	wait = b.until(recovered*float64(b.limiter.Burst()), now)
	if wait == 0 {
		b.cause = ""
	}
	return b.cause, wait
}

// until returns the time until the budget holds the given number of tokens.
func (b *Budget) until(tokens float64, now time.Time) time.Duration {
	missing := min(tokens, float64(b.limiter.Burst())) - b.limiter.TokensAt(now)
	const rounding = 1e-6
	if missing <= rounding {
		return 0
	}
	return time.Duration(missing / float64(b.limiter.Limit()) * float64(time.Second))
}

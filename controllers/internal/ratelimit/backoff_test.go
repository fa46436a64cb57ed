package ratelimit

import (
	"crypto/sha256"
	"errors"
	"strings"
	"testing"
	"time"

	"mycompany.io/application-operator/test/support/fixture"
)

var (
	errDenied = errors.New("denied")
	backoff   = &Backoff{Min: time.Second, Max: 5 * time.Second}
)

func TestBackOffDoublesUpToMax(t *testing.T) {
	retry, now := &Retry{}, fixture.Start
	for n, want := range []time.Duration{time.Second, 2 * time.Second, 4 * time.Second, 5 * time.Second, 5 * time.Second} {
		backoff.Fail(retry, [sha256.Size]byte{}, errDenied, now)
		if got := retry.At().Sub(now); got > want || got < want*8/10 {
			t.Errorf("failure %d: retry after %s, want %s", n+1, got, want)
		}
		if now = retry.At(); retry.IsDue(now.Add(-1)) || !retry.IsDue(now) {
			t.Errorf("failure %d: not due at the scheduled time", n+1)
		}
		if got := retry.Persistent(); got != (n >= 2) {
			t.Errorf("failure %d: persistent is %t", n+1, got)
		}
	}
}

func TestEarlyFailureKeepsRetryTime(t *testing.T) {
	retry, changed := &Retry{}, [sha256.Size]byte{1}
	backoff.Fail(retry, [sha256.Size]byte{}, errDenied, fixture.Start)
	scheduled := retry.At()
	for range persistentFailures {
		backoff.Fail(retry, changed, errDenied, fixture.Start.Add(time.Millisecond))
	}
	if !retry.At().Equal(scheduled) || retry.Persistent() {
		t.Errorf("the retry moved from %s to %s; persistent is %t", scheduled, retry.At(), retry.Persistent())
	}
	if !retry.Repeats(changed) || retry.Repeats([sha256.Size]byte{}) {
		t.Error("the retry does not have the state of the last failure")
	}
	if retry.ForgetError(); retry.Repeats(changed) || retry.Err() != nil {
		t.Error("the error is still known")
	}
}

func TestRetryUsesMonotonicClock(t *testing.T) {
	retry := &Retry{}
	if backoff.Fail(retry, [sha256.Size]byte{}, errDenied, time.Now()); !strings.Contains(retry.At().String(), " m=") {
		t.Errorf("retry at %s", retry.At())
	}
}

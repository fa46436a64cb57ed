package ratelimit

import (
	"crypto/sha256"
	"errors"
	"testing"
	"time"

	"mycompany.io/application-operator/test/support/fixture"
)

// spendAll spends the budget until a write of the given priority is throttled, and returns the number of writes.
func spendAll(b *Budget, priority Priority, now time.Time) int {
	for n := 0; ; n++ {
		if b.Spend(priority, now) != nil || n > 1000 {
			return n
		}
	}
}

func TestWriteBudgetLimitsWritesAndRefillsOverTime(t *testing.T) {
	options := WriteBudget{Burst: fixture.WriteBurst, Interval: fixture.WriteInterval}
	b := &Budget{}
	b.Fill(options, [sha256.Size]byte{1})
	// Deferrable writes leave half of the budget to required ones.
	for _, c := range []struct {
		priority Priority
		want     int
	}{{Deferrable, 10}, {Required, 10}, {Required, 0}} {
		if got := spendAll(b, c.priority, fixture.Start); got != c.want {
			t.Errorf("priority %v: %d writes, want %d", c.priority, got, c.want)
		}
	}
	later := fixture.Start.Add(options.Interval)
	if got := spendAll(b, Required, later); got != 1 {
		t.Errorf("%d writes after an interval", got)
	}

	throttled := (*ThrottledError)(nil)
	if err := b.Spend(Deferrable, later); !errors.As(err, &throttled) || throttled.Wait != 11*options.Interval {
		t.Errorf("got %v, want to wait until one write more than the reserve is available", err)
	}
	if err := b.Spend(Deferrable, later.Add(throttled.Wait)); err != nil {
		t.Errorf("after the wait: %v", err)
	}
	later = later.Add(throttled.Wait)
	spendAll(b, Required, later)

	b.Fill(options, [sha256.Size]byte{1})
	if got := spendAll(b, Required, later); got != 0 {
		t.Errorf("the same spec allows %d writes", got)
	}
	b.Fill(options, [sha256.Size]byte{2})
	if got := spendAll(b, Required, later); got != options.Burst {
		t.Errorf("a new spec allows %d writes, want %d", got, options.Burst)
	}
	if got := spendAll(b, Required, later.Add(time.Hour)); got != options.Burst {
		t.Errorf("%d writes after a long idle time, want the burst", got)
	}
}

func TestBudgetKeepsFirstCauseUntilRecovery(t *testing.T) {
	options := WriteBudget{Burst: fixture.WriteBurst, Interval: fixture.WriteInterval}
	b := &Budget{}
	b.Fill(options, [sha256.Size]byte{1})
	spendAll(b, Required, fixture.Start)
	if cause, wait := b.Cause(fixture.Start); wait != 0 || cause != "" {
		t.Errorf("without a cause: %s, %q", wait, cause)
	}
	b.RecordCause("first")
	b.RecordCause("second")
	half := time.Duration(options.Burst/2) * options.Interval
	for _, c := range []struct {
		after, wait time.Duration
		cause       string
	}{{0, half, "first"}, {half - time.Second, time.Second, "first"}, {2 * half, 0, ""}} {
		if cause, wait := b.Cause(fixture.Start.Add(c.after)); (wait-c.wait).Abs() > time.Millisecond || cause != c.cause {
			t.Errorf("after %s: wait %s, cause %q", c.after, wait, cause)
		}
	}
	b.RecordCause("first")
	b.Fill(options, [sha256.Size]byte{2})
	if cause, _ := b.Cause(fixture.Start); cause != "" {
		t.Errorf("cause %q after a change of the spec", cause)
	}
}

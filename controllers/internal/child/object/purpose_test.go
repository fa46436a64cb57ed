package object

import (
	"maps"
	"slices"
	"testing"
	"time"

	"mycompany.io/application-operator/controllers/internal/ratelimit"
	"mycompany.io/application-operator/test/support/fixture"
)

const withoutRule Purpose = "WithoutRule"

var allPurposes = append(slices.Sorted(maps.Keys(rules)), withoutRule)

func TestEveryPermitIsChargedOnce(t *testing.T) {
	for _, purpose := range allPurposes {
		c, _ := newClient(t)
		if _, err := c.BeginWrite(t.Context(), purpose); err != nil {
			t.Fatalf("%s: %v", purpose, err)
		}
		if got := charges(c); got != 1 {
			t.Errorf("%s: got %d charges, want 1", purpose, got)
		}
	}
}

// permitted returns the purposes that still get a writer after prepare.
func permitted(t *testing.T, prepare func(*Client, *server)) (purposes []Purpose) {
	t.Helper()
	for _, purpose := range allPurposes {
		c, s := newClient(t)
		prepare(c, s)
		if _, err := c.BeginWrite(t.Context(), purpose); err == nil {
			purposes = append(purposes, purpose)
		}
	}
	return purposes
}

func TestOutdatedApplicationStopsEveryWriteThatIsNotExempt(t *testing.T) {
	got := permitted(t, func(_ *Client, s *server) { s.app.Generation++ })

	if want := []Purpose{EndRetiredClaims, FollowPods, Orphan, PinAutoscaler}; !slices.Equal(got, want) {
		t.Errorf("got writers for %v, want %v", got, want)
	}
}

func TestBackOffStopsEveryWriteExceptFollowingThePods(t *testing.T) {
	got := permitted(t, func(c *Client, _ *server) {
		c.result.Fail(fixture.OverQuota())
		c.Finish(t.Context(), time.Time{})
	})

	if want := []Purpose{FollowPods}; !slices.Equal(got, want) {
		t.Errorf("got writers for %v, want %v", got, want)
	}
}

func TestEarlierConfirmationCoversOnlyTheAppliesOfTheSpec(t *testing.T) {
	got := permitted(t, func(c *Client, s *server) {
		mustWriter(t, c, ApplySpec)
		s.app.Generation++
	})

	if want := []Purpose{ApplySpec, EndRetiredClaims, FollowPods, Orphan, PinAutoscaler, RecheckMutations}; !slices.Equal(got, want) {
		t.Errorf("got writers for %v, want %v", got, want)
	}
}

func TestOutdatedApplicationCostsNoBudgetForTheEndOfAHotfix(t *testing.T) {
	for purpose, want := range map[Purpose]int{EndOneTimeClaims: 0, Prune: 1} {
		c, s := newClient(t)
		s.app.Generation++
		_, _ = c.BeginWrite(t.Context(), purpose)
		if got := charges(c); got != want {
			t.Errorf("%s: got %d charges, want %d", purpose, got, want)
		}
	}
}

func TestLowBudgetStopsOnlyTheRecheckOfMutations(t *testing.T) {
	got := permitted(t, func(c *Client, _ *server) {
		for range burst - 1 {
			_ = c.spend(ratelimit.Required)
		}
	})

	want := []Purpose{ApplySpec, EndOneTimeClaims, EndRetiredClaims, FollowPods, Orphan, PinAutoscaler, Prune, withoutRule}
	if !slices.Equal(got, want) {
		t.Errorf("got writers for %v, want %v", got, want)
	}
}

func mustWriter(t *testing.T, c *Client, purpose Purpose) *Writer {
	t.Helper()
	writer, err := c.BeginWrite(t.Context(), purpose)
	if err != nil {
		t.Fatalf("%s: %v", purpose, err)
	}
	return writer
}

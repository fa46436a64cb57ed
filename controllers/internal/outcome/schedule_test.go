package outcome

import (
	"crypto/sha256"
	"testing"
	"time"

	"mycompany.io/application-operator/controllers/internal/ratelimit"
	"mycompany.io/application-operator/test/support/fixture"
)

func TestOnlyTheDurationOfTheDenialsMakesThemLasting(t *testing.T) {
	for name, c := range map[string]struct {
		minBackoff time.Duration
		// outage is for how long the API server is unavailable before the first denial.
		outage time.Duration
	}{
		"the default back-off": {minBackoff: 500 * time.Millisecond},
		"a short back-off":     {minBackoff: 10 * time.Millisecond},
		"after an outage":      {minBackoff: 500 * time.Millisecond, outage: 20 * time.Second},
	} {
		backoff := &ratelimit.Backoff{Min: c.minBackoff, Max: 5 * time.Minute}
		retry := &ratelimit.Retry{}
		attempt := func(err error, now time.Time) *Result {
			result := (&Result{Kind: "Deployment"}).Fail(err)
			result.Schedule(backoff, retry, [sha256.Size]byte{}, now)
			return result
		}
		firstDenial := fixture.Start
		for firstDenial.Sub(fixture.Start) < c.outage {
			attempt(fixture.StatusError(503, "ServiceUnavailable", "later"), firstDenial)
			firstDenial = retry.At()
		}

		now := firstDenial
		for !attempt(fixture.DeniedByRBAC(), now).IsLastingDenial {
			now = retry.At()
		}

		if after := now.Sub(firstDenial); after < 10*time.Second || after > 45*time.Second {
			t.Errorf("%s: the denial is lasting after %s, want 10 to 45 seconds", name, after)
		}
	}
}

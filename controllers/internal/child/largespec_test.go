package child

import (
	"testing"
	"time"

	clocktesting "k8s.io/utils/clock/testing"

	"mycompany.io/application-operator/test/fixture"
)

// TestRestAfterLargeSpec: a namespace rests only after work, and only for another one that will ask again.
func TestRestAfterLargeSpec(t *testing.T) {
	now, begun := fixture.Start, fixture.Start.Add(-time.Second)
	for name, c := range map[string]struct {
		since      time.Time
		turnedAway string
		ago        time.Duration
		restsUntil time.Time
	}{
		"another waits":       {begun, "other", 2 * largeSpecWait, now.Add(largeSpecRest * time.Second)},
		"another has gone":    {begun, "other", 2*largeSpecWait + 1, time.Time{}},
		"only its own wait":   {begun, "shop", 0, time.Time{}},
		"it has done no work": {time.Time{}, "other", 0, time.Time{}},
	} {
		all := &largeSpecs{clock: clocktesting.NewFakePassiveClock(now), next: map[string]time.Time{"rested": begun, "long ago": begun.Add(-1)}}
		all.Lock()
		all.turnedAway.Store(c.turnedAway, now.Add(-c.ago))
		(&largeSpecLock{largeSpecs: all, namespace: "shop", since: c.since}).Unlock()
		if got := all.next["shop"]; !got.Equal(c.restsUntil) {
			t.Errorf("%s: rests until %s, want %s", name, got, c.restsUntil)
		}
		if !c.restsUntil.IsZero() && (all.next["rested"].IsZero() || !all.next["long ago"].IsZero()) {
			t.Errorf("%s: remembers %v", name, all.next)
		}
	}
}

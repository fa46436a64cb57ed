package ratelimit

import "time"

// CacheWait returns how long a write waits for the cache to replace an outdated version. It is at most a minute, because no event
// follows a rejection that came from a proxy, and the status is then late by the whole wait.
func (b *Backoff) CacheWait() time.Duration {
	return min(b.Max, time.Minute)
}

// Outdated is the last resourceVersion of an object that is known to be outdated: a write has replaced it, or the API server has
// rejected it. While a lagging cache still shows that version, each further write to it would be rejected. The zero value has none.
type Outdated struct {
	version string
	// until ends the wait even without an event, because the version can be current after all: etcd may have been restored, or
	// the rejection may have come from a proxy.
	until time.Time
}

// Record makes the writes to a version wait until the given time.
func (o *Outdated) Record(version string, until time.Time) {
	*o = Outdated{version: version, until: until}
}

// Postpone returns a *ThrottledError if a version is outdated. The event of the next version triggers the reconcile that writes.
func (o *Outdated) Postpone(version string, now time.Time) error {
	if version == o.version && now.Before(o.until) {
		return &ThrottledError{Wait: o.until.Sub(now)}
	}
	return nil
}

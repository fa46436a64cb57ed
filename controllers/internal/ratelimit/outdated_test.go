package ratelimit

import (
	"testing"
	"time"
)

func TestWaitForTheCacheIsTheShorterOfAMinuteAndTheLongestBackoff(t *testing.T) {
	for name, c := range map[string]struct{ maxBackoff, want time.Duration }{
		"the operator's default": {maxBackoff: 5 * time.Minute, want: time.Minute},
		"a short back-off":       {maxBackoff: 5 * time.Second, want: 5 * time.Second},
	} {
		p := &Backoff{Min: time.Second, Max: c.maxBackoff}
		if got := p.CacheWait(); got != c.want {
			t.Errorf("%s: got a wait of %s, want %s", name, got, c.want)
		}
	}
}

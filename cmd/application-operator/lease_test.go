package main

import (
	"io"
	"testing"
	"time"
)

func TestRenewDeadlineEndsAtLeastASecondBeforeTheLeaseExpires(t *testing.T) {
	for deadline, want := range map[string]time.Duration{"10s": 10 * time.Second, "14s": 14 * time.Second, "14.9s": 14 * time.Second} {
		o, err := parseFlags([]string{"--leader-election-renew-deadline=" + deadline}, io.Discard)
		if err != nil || o.safeRenewDeadline() != want {
			t.Errorf("%s: got %+v, %v", deadline, o, err)
		}
	}
	if _, err := parseFlags([]string{"--leader-election-lease-duration=1s", "--leader-election-renew-deadline=900ms"}, io.Discard); err == nil {
		t.Error("a Lease of one second leaves no time to lead, but was accepted")
	}
}

package pace

import (
	"maps"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	// slow is the duration after which a reconcile is assumed to wait for something, such as a hanging webhook.
	slow = 2 * time.Second
	// slowFor is how long a namespace counts as slow after one of its reconciles was slow.
	slowFor = 30 * time.Second
	// largeWait is the delay before an Application with large objects tries again to get its turn.
	largeWait = time.Second
)

// Turns is the gate that limits concurrent reconciles. A reconcile that has become slow frees its slot, so the controller needs more workers
// than there are slots. Slow namespaces together get at most half as many reconciles as there are slots.
type Turns struct {
	// slots has an element for each reconcile that is not slow yet.
	slots chan struct{}

	mu      sync.Mutex
	running map[client.ObjectKey]*turn
	// slowUntil maps each slow namespace to the time at which it stops counting as slow.
	slowUntil map[string]time.Time
}

type turn struct {
	since time.Time
	large bool
	// release frees the slot when the reconcile becomes slow.
	release *time.Timer
}

// NewTurns returns a gate with a number of slots.
func NewTurns(slots int) *Turns {
	return &Turns{slots: make(chan struct{}, slots), running: map[client.ObjectKey]*turn{}, slowUntil: map[string]time.Time{}}
}

// Take waits for a slot. If the Application's namespace is slow and the slow namespaces have used their share, it
// returns the delay before the next attempt. Otherwise the caller must call End.
func (t *Turns) Take(app client.ObjectKey) (wait time.Duration, ok bool) {
	t.slots <- struct{}{}
	t.mu.Lock()
	defer t.mu.Unlock()
	now := time.Now()
	maps.DeleteFunc(t.slowUntil, func(_ string, until time.Time) bool { return !now.Before(until) })
	for other, turn := range t.running {
		if now.Sub(turn.since) >= slow {
			t.slowUntil[other.Namespace] = now.Add(slowFor)
		}
	}
	isSlow := func(namespace string) bool { return !t.slowUntil[namespace].IsZero() }
	busy := 0
	for other := range t.running {
		if isSlow(other.Namespace) {
			busy++
		}
	}
	if isSlow(app.Namespace) && busy >= max(1, cap(t.slots)/2) {
		<-t.slots
		return Jitter(slow), false
	}
	t.running[app] = &turn{since: now, release: time.AfterFunc(slow, func() { <-t.slots })}
	return 0, true
}

// TakeLarge allows a running reconcile to process large objects, which need much memory. Only one reconcile at a time
// may do so; the others get a *ThrottledError.
func (t *Turns) TakeLarge(app client.ObjectKey) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	for other, turn := range t.running {
		if turn.large && other != app {
			return &ThrottledError{Wait: Jitter(largeWait)}
		}
	}
	t.running[app].large = true
	return nil
}

// End marks the reconcile of an Application as finished, and frees its slot.
func (t *Turns) End(app client.ObjectKey) {
	t.mu.Lock()
	defer t.mu.Unlock()
	now, ended := time.Now(), t.running[app]
	if now.Sub(ended.since) >= slow {
		t.slowUntil[app.Namespace] = now.Add(slowFor)
	}
	delete(t.running, app)
	if ended.release.Stop() {
		<-t.slots
	}
}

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
	// slowFor is how long its namespace counts as slow afterwards.
	slowFor = 30 * time.Second
	// largeWait is the time after which an Application with large objects asks again.
	largeWait = time.Second
)

// Turns is the gate that limits concurrent reconciles. A reconcile that has become slow frees its slot, so the controller needs more workers
// than there are slots. Slow namespaces together get at most half as many reconciles as there are slots.
type Turns struct {
	// slots has an element for each reconcile that is not slow yet.
	slots chan struct{}

	mu      sync.Mutex
	running map[client.ObjectKey]*turn
	// slowUntil has the slow namespaces.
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

// Take waits for a slot. If the namespace may not have one, it returns the time after which to ask again. Otherwise the caller must End
// the turn.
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

// TakeLarge extends a turn to large objects, which need much memory. Only one turn at a time may have them; the others get a
// *ThrottledError.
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

// End ends the turn of an Application.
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

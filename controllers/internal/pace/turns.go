package pace

import (
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

// largeWait is the delay before an Application with large objects tries again to get its turn.
const largeWait = time.Second

// Turns lets the Applications with large objects take turns: such objects need much memory, so only one reconcile at a
// time may process them. The zero value is ready to use.
type Turns struct {
	mu sync.Mutex
	// holder is the Application whose turn it is, or nil.
	holder *client.ObjectKey
}

// TakeLarge allows a reconcile to process large objects until it calls End. While it is another Application's turn, it
// returns a *ThrottledError.
func (t *Turns) TakeLarge(app client.ObjectKey) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.holder != nil && *t.holder != app {
		return &ThrottledError{Wait: Jitter(largeWait)}
	}
	t.holder = &app
	return nil
}

// End ends the turn of an Application, if it has taken one.
func (t *Turns) End(app client.ObjectKey) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.holder != nil && *t.holder == app {
		t.holder = nil
	}
}

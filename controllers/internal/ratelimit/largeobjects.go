package ratelimit

import (
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

// largeWait is the delay before an Application with large objects tries again to get the lock.
const largeWait = time.Second

// LargeObjectLock lets only one reconcile at a time process large objects, because they need much memory.
// The zero value is ready to use.
type LargeObjectLock struct {
	mu sync.Mutex
	// holder is the Application that holds the lock, or nil.
	holder *client.ObjectKey
}

// TryLock allows a reconcile to process large objects until it calls Unlock. While another Application holds the lock, it
// returns a *ThrottledError.
func (l *LargeObjectLock) TryLock(app client.ObjectKey) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.holder != nil && *l.holder != app {
		return &ThrottledError{Wait: Jitter(largeWait)}
	}
	l.holder = &app
	return nil
}

// Unlock releases the lock, if the Application holds it.
func (l *LargeObjectLock) Unlock(app client.ObjectKey) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.holder != nil && *l.holder == app {
		l.holder = nil
	}
}

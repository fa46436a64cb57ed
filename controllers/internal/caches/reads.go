package caches

import (
	"context"
	"reflect"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

// catchUpTimeout is how long a read waits for the cache to show the operator's own writes. The cache never shows some
// writes: etcd was restored to an earlier state, or admission removed the label that the cache selects by.
const catchUpTimeout = 5 * time.Second

// shortWait replaces catchUpTimeout after a read of the same object has timed out. The cache may never show that write:
// controller-runtime misses a deletion if the watch restarts and another object with the same name exists by then.
const shortWait = 20 * time.Millisecond

// shortWaitPeriod is how long the reads of an object use shortWait, unless the cache catches up earlier.
const shortWaitPeriod = 10 * time.Minute

// readsOwnWrites is a client whose reads from the cache wait for the operator's own writes, up to a timeout.
type readsOwnWrites struct {
	client.Client
	// fallback is read if the cache does not show the writes in time.
	fallback client.Reader

	timedOut sync.Map // the keys of the objects whose reads use shortWait
}

// ReadingOwnWrites returns a client whose reads from the cache wait for the operator's own writes. After a timeout, it reads fallback.
func ReadingOwnWrites(c client.Client, fallback client.Reader) client.Client {
	return &readsOwnWrites{Client: c, fallback: fallback}
}

type cacheKey struct {
	kind reflect.Type
	key  client.ObjectKey
}

// Get implements client.Reader.
func (c *readsOwnWrites) Get(ctx context.Context, key client.ObjectKey, object client.Object, options ...client.GetOption) error {
	name := cacheKey{reflect.TypeOf(object), key}
	wait := catchUpTimeout
	if deadline, limited := ctx.Deadline(); limited {
		wait = min(wait, time.Until(deadline)/4) // leave the reconcile time to continue after a timeout
	}
	_, timedOut := c.timedOut.Load(name)
	if timedOut {
		wait = min(wait, shortWait)
	}
	waiting, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	err := c.Client.Get(waiting, key, object, options...)
	isCacheBehind := err != nil && waiting.Err() != nil && ctx.Err() == nil
	if !isCacheBehind {
		if timedOut && ctx.Err() == nil {
			c.timedOut.Delete(name) // the cache has caught up
		}
		return err
	}

	// Read from the fallback, and wait only briefly the next time.
	if !timedOut {
		c.timedOut.Store(name, nil)
		time.AfterFunc(shortWaitPeriod, func() { c.timedOut.Delete(name) })
	}
	return c.fallback.Get(ctx, key, object, append(options, client.DisableReadYourWritesConsistency)...)
}

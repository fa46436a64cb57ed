package controllers

import (
	"context"
	"reflect"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

// catchUpTimeout is how long a read waits until the cache shows the operator's own writes. Some it never shows: etcd was put back
// to a time before them, or admission took the label from the object by which the cache selects.
const catchUpTimeout = 5 * time.Second

// shortWait is how long a read waits after another waited in vain. The cache may never show that write: controller-runtime misses a
// deletion if the watch had to begin anew and another object of the name is there by then.
const shortWait = 20 * time.Millisecond

// shortWaitPeriod is how long reads of an object wait no longer than that, unless the cache catches up.
const shortWaitPeriod = 10 * time.Minute

// readsOwnWrites is a client whose reads from the cache wait for the operator's own writes, though not for ever.
type readsOwnWrites struct {
	client.Client
	// fallback is read in place of a cache that does not show them in time.
	fallback client.Reader

	timedOut sync.Map // the objects that are waited for only a moment
}

// cacheKey names an object in the cache.
type cacheKey struct {
	kind reflect.Type
	key  client.ObjectKey
}

// Get implements client.Reader.
func (c *readsOwnWrites) Get(ctx context.Context, key client.ObjectKey, object client.Object, options ...client.GetOption) error {
	name, wait := cacheKey{reflect.TypeOf(object), key}, catchUpTimeout
	if deadline, limited := ctx.Deadline(); limited {
		wait = min(wait, time.Until(deadline)/4) // or the reconcile would end before it has waited in vain
	}
	_, timedOut := c.timedOut.Load(name)
	if timedOut {
		wait = min(wait, shortWait)
	}
	waiting, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	err := c.Client.Get(waiting, key, object, options...)
	if err == nil || waiting.Err() == nil || ctx.Err() != nil {
		if timedOut && ctx.Err() == nil {
			c.timedOut.Delete(name) // the cache has caught up
		}
		return err
	}
	if !timedOut {
		c.timedOut.Store(name, nil)
		time.AfterFunc(shortWaitPeriod, func() { c.timedOut.Delete(name) })
	}
	return c.fallback.Get(ctx, key, object, append(options, client.DisableReadYourWritesConsistency)...)
}

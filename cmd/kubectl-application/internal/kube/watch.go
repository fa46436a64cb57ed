package kube

import (
	"context"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	// debouncePeriod is how long changes are gathered before they are shown.
	debouncePeriod = 300 * time.Millisecond
	// maxCooldown is how long nothing is read after a read that took long, unless that took even longer.
	maxCooldown = time.Minute
	// reconnectDelay is the pause before a watch that has ended is begun again.
	reconnectDelay = time.Second
	// maxReconnectDelay is how long that pause becomes while the user may not watch. What is shown is read anew as often.
	maxReconnectDelay = 15 * time.Second
)

// KindsFunc returns the kinds to watch. AfterChanges calls it again after each change, and begins to watch the new ones.
type KindsFunc func() []schema.GroupVersionKind

// AfterChanges calls do soon after changes of these kinds in the client's namespace, until the context ends. That the API server has
// gone, or has come back, is a change as well. What do reads may be a whole cluster, where something always changes: it rests ten times
// as long as do took. If do took long because nobody answered, a minute is enough. A single slow call tells nothing about the cluster's
// size: an API server that starts lets its clients wait.
func (c *Client) AfterChanges(ctx context.Context, kinds KindsFunc, do func()) {
	changed := make(chan struct{}, 1)
	watched := map[schema.GroupVersionKind]bool{}
	var previous time.Duration // how long do took the last time
	for cooldownEnd := time.Now(); ; {
		for _, kind := range kinds() {
			if !watched[kind] {
				watched[kind] = true
				go c.signal(ctx, kind, changed)
			}
		}
		select {
		case <-ctx.Done():
			return
		case <-changed:
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(max(debouncePeriod, time.Until(cooldownEnd))):
		}
		select {
		case <-changed: // and shown by now
		default:
		}
		began := time.Now()
		do()
		took := time.Since(began)
		cooldownEnd = time.Now().Add(max(took, min(10*min(took, previous), maxCooldown)))
		previous = took
	}
}

// signal tells of each change of an object of the kind. If the user may not watch, it tells every now and then that there may be one.
func (c *Client) signal(ctx context.Context, kind schema.GroupVersionKind, changed chan<- struct{}) {
	notify := func() {
		select {
		case changed <- struct{}{}:
		default: // it is known already
		}
	}
	for pause := reconnectDelay; ctx.Err() == nil; {
		list := &metav1.PartialObjectMetadataList{}
		list.SetGroupVersionKind(kind)
		watch, err := c.Watch(ctx, list, client.InNamespace(c.Namespace))
		switch {
		case apierrors.IsForbidden(err):
			pause = min(2*pause, maxReconnectDelay)
			notify() // there may be something new
		case meta.IsNoMatchError(err): // each attempt repeats the discovery
			pause = min(2*pause, maxReconnectDelay)
		case err == nil:
			pause = reconnectDelay
			notify()
			for range watch.ResultChan() {
				notify()
			}
			notify()
		}
		select {
		case <-ctx.Done():
		case <-time.After(pause):
		}
	}
}

package stored

import (
	"context"
	"fmt"
	"sync"

	"k8s.io/apimachinery/pkg/util/resourceversion"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// writes is a reader of the cache whose Get waits for the recorded writes. It stands in for controller-runtime's
// read-your-writes consistency, which the manager's client does not offer for cached unstructured objects.
type writes struct {
	client.Reader

	mu sync.Mutex
	// pending has the resourceVersions that the cache has yet to show.
	pending map[client.ObjectKey]string
	// changed is closed and replaced at each change of the cache.
	changed chan struct{}
}

func watchWrites(ctx context.Context, c cache.Cache, object client.Object) (*writes, error) {
	w := &writes{Reader: c, pending: map[client.ObjectKey]string{}, changed: make(chan struct{})}
	informer, err := c.GetInformer(ctx, object, cache.BlockUntilSynced(false))
	if err == nil {
		_, err = informer.AddEventHandler(toolscache.ResourceEventHandlerFuncs{
			AddFunc: w.wake, UpdateFunc: func(_, object any) { w.wake(object) }, DeleteFunc: w.wake,
		})
	}
	if err != nil {
		return nil, fmt.Errorf("watching Applications: %w", err)
	}
	return w, nil
}

func (w *writes) wake(any) {
	w.mu.Lock()
	defer w.mu.Unlock()
	close(w.changed)
	w.changed = make(chan struct{})
}

// record makes later reads of an object wait for a version. It does nothing for a nil receiver.
func (w *writes) record(key client.ObjectKey, version string) {
	if w == nil {
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.pending[key] = version
}

// Get implements client.Reader. Only one goroutine at a time may read and write an object.
func (w *writes) Get(ctx context.Context, key client.ObjectKey, object client.Object, options ...client.GetOption) error {
	for {
		w.mu.Lock()
		written, changed := w.pending[key], w.changed
		w.mu.Unlock()
		err := w.Reader.Get(ctx, key, object, options...)
		// Without a pending write, or if the object is gone, there are no two versions to compare.
		if order, incomparable := resourceversion.CompareResourceVersion(object.GetResourceVersion(), written); err != nil || incomparable != nil || order >= 0 {
			w.mu.Lock()
			delete(w.pending, key)
			w.mu.Unlock()
			return err
		}
		if new(client.GetOptions).ApplyOptions(options).DisableReadYourWritesConsistency {
			return nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

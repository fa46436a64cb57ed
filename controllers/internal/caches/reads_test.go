package caches

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/fixture"
)

// An Application can still be read if the cache never shows one of the operator's writes.
func TestReadsWaitForOwnWritesUntilTimeout(t *testing.T) {
	type get = func(context.Context, client.WithWatch, client.ObjectKey, client.Object, ...client.GetOption) error
	stale := func(ctx context.Context, _ client.WithWatch, _ client.ObjectKey, _ client.Object, _ ...client.GetOption) error {
		<-ctx.Done()
		return ctx.Err()
	}
	upToDate := func(context.Context, client.WithWatch, client.ObjectKey, client.Object, ...client.GetOption) error {
		return nil
	}
	c := &readsOwnWrites{fallback: interceptor.NewClient(nil, interceptor.Funcs{Get: upToDate})}
	read := func(ctx context.Context, cache get) (time.Duration, error) {
		c.Client = interceptor.NewClient(nil, interceptor.Funcs{Get: cache})
		began := time.Now()
		err := c.Get(ctx, fixture.WebKey, &v1alpha1.Application{})
		return time.Since(began), err
	}
	synctest.Test(t, func(t *testing.T) {
		for n, want := range []time.Duration{catchUpTimeout, shortWait, shortWait, catchUpTimeout} {
			if took, err := read(t.Context(), stale); err != nil || took != want {
				t.Errorf("read after %s: %v, want %s", took, err, want)
			}
			time.Sleep(time.Duration(n) * shortWaitPeriod / 2)
		}
		if took, err := read(t.Context(), upToDate); err != nil || took != 0 {
			t.Errorf("a cache that has caught up: %v after %s", err, took)
		}
		if took, err := read(t.Context(), stale); err != nil || took != catchUpTimeout {
			t.Errorf("the full timeout was not restored after the cache caught up: %v after %s", err, took)
		}
		c.timedOut.Clear()
		short, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if took, err := read(short, stale); err != nil || took != time.Second/4 {
			t.Errorf("the wait was not limited to a quarter of the deadline: %v after %s", err, took)
		}
		c.timedOut.Clear()
		ending, end := context.WithCancel(t.Context())
		time.AfterFunc(time.Second, end)
		if took, err := read(ending, stale); !errors.Is(err, context.Canceled) || took != time.Second {
			t.Errorf("the cancellation of the reconcile was ignored: %v after %s", err, took)
		}
		broken := errors.New("broken")
		fails := func(context.Context, client.WithWatch, client.ObjectKey, client.Object, ...client.GetOption) error {
			return broken
		}
		if took, err := read(t.Context(), fails); !errors.Is(err, broken) || took != 0 {
			t.Errorf("got %v after %s", err, took)
		}
	})
}

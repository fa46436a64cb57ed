package kube

import (
	"context"
	"errors"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

func oneKind() []schema.GroupVersionKind { return []schema.GroupVersionKind{AutoscalerKind} }

func TestWatchPausesBetweenSlowCallbacks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		c := &Client{WithWatch: interceptor.NewClient(nil, interceptor.Funcs{
			Watch: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) (watch.Interface, error) {
				return watch.NewEmptyWatch(), nil // ends at once, which signals a change every second
			},
		})}
		var busy time.Duration
		c.AfterChanges(ctx, oneKind, func() {
			time.Sleep(5 * time.Second)
			busy += 5 * time.Second
		})
		if busy == 0 || busy > 10*time.Second {
			t.Errorf("busy for %s of a minute", busy)
		}
	})
}

// TestWatchReactsAtOnceAfterAQuietPeriod checks that slow calls cause no delay once their cooldown has passed.
func TestWatchReactsAtOnceAfterAQuietPeriod(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
		defer cancel()
		changes := watch.NewFake()
		c := &Client{WithWatch: interceptor.NewClient(nil, interceptor.Funcs{
			Watch: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) (watch.Interface, error) {
				return changes, nil
			},
		})}
		changed := time.Now().Add(2 * time.Minute)
		time.AfterFunc(time.Until(changed), func() { changes.Modify(nil) })
		var begun time.Time
		c.AfterChanges(ctx, oneKind, func() {
			begun = time.Now()
			time.Sleep(5 * time.Second)
		})
		if waited := begun.Sub(changed); waited < 0 || waited > time.Second {
			t.Errorf("the callback ran %s after the change", waited)
		}
		changes.Stop()
	})
}

// TestWatchRecoversQuicklyFromOneSlowCallback imitates a starting API server, which delays one read by some seconds.
func TestWatchRecoversQuicklyFromOneSlowCallback(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
		defer cancel()
		changes := watch.NewFake()
		c := &Client{WithWatch: interceptor.NewClient(nil, interceptor.Funcs{
			Watch: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) (watch.Interface, error) {
				return changes, nil
			},
		})}
		for _, at := range []time.Duration{time.Minute, time.Minute + 6*time.Second} { // the second comes right after the slow read
			time.AfterFunc(at, func() { changes.Modify(nil) })
		}
		begin, reads := time.Now(), []time.Duration{}
		c.AfterChanges(ctx, oneKind, func() {
			reads = append(reads, time.Since(begin))
			if len(reads) == 2 {
				time.Sleep(5 * time.Second)
			}
		})
		if len(reads) != 3 || reads[2] > time.Minute+11*time.Second {
			t.Errorf("the callback ran at %s", reads)
		}
		changes.Stop()
	})
}

func TestLostWatchEndsTheCooldown(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 25*time.Second)
		defer cancel()
		changes := watch.NewFake()
		c := &Client{WithWatch: interceptor.NewClient(nil, interceptor.Funcs{
			Watch: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) (watch.Interface, error) {
				if changes.IsStopped() {
					return nil, apierrors.NewServiceUnavailable("")
				}
				return changes, nil
			},
		})}
		time.AfterFunc(time.Second, func() { changes.Modify(nil) })
		time.AfterFunc(15*time.Second, changes.Stop) // in the cooldown of 40 seconds after the second read
		begin, reads := time.Now(), []time.Duration{}
		c.AfterChanges(ctx, oneKind, func() {
			reads = append(reads, time.Since(begin))
			time.Sleep(4 * time.Second)
		})
		if len(reads) != 3 || reads[2] > 17*time.Second {
			t.Errorf("the callback ran at %s", reads)
		}
	})
}

func TestFailingWatchFallsBackToPolling(t *testing.T) {
	for name, c := range map[string]struct {
		err      error
		interval time.Duration
	}{
		"forbidden":         {apierrors.NewForbidden(ApplicationResource, "", nil), maxReconnectDelay},
		"a bad gateway":     {apierrors.NewGenericServerResponse(http.StatusBadGateway, "get", ApplicationResource, "", "", 0, true), maxReconnectDelay},
		"too many requests": {apierrors.NewTooManyRequests("", 0), maxReconnectDelay},
		"a reset stream":    {errors.New("stream error: INTERNAL_ERROR"), reconnectDelay},
	} {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
			defer cancel()
			watches := 0
			failing := &Client{WithWatch: interceptor.NewClient(nil, interceptor.Funcs{
				Watch: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) (watch.Interface, error) {
					watches++
					return nil, c.err
				},
			})}
			calls := 0
			failing.AfterChanges(ctx, oneKind, func() { calls++ })
			synctest.Wait()
			if want := int(time.Hour / c.interval); watches < want || watches > want+10 {
				t.Errorf("%s: got %d watch requests in an hour, want about %d", name, watches, want)
			}
			if calls < watches-1 {
				t.Errorf("%s: got %d callbacks for %d watch requests, want at least %d", name, calls, watches, watches-1)
			}
		})
	}
}

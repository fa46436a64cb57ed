package queue

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

const (
	slots   = 4
	backoff = 7 * time.Second
	quick   = 10 * time.Millisecond
	// twoSlowWrites is the duration of a release on an API server that takes 1.1 seconds for each write.
	twoSlowWrites = 2200 * time.Millisecond
)

type start struct {
	req      reconcile.Request
	priority int
	at       time.Time
}

// workers use a queue as controller-runtime does, on the fake clock of synctest.
type workers struct {
	queue *Queue

	mu          sync.Mutex
	starts      []start
	running     map[reconcile.Request]bool
	mostRunning int
}

// startWorkers runs workers until the end of the test, which fails with a deadlock if the shutdown does not end them all.
func startWorkers(t *testing.T, slots int, durationOf func(reconcile.Request) time.Duration) *workers {
	t.Helper()
	limiter := workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](backoff, backoff)
	w := &workers{queue: New("test", slots, limiter, logr.Discard()), running: map[reconcile.Request]bool{}}
	var group sync.WaitGroup
	for range slots * WorkersPerSlot {
		group.Go(func() {
			for {
				req, priority, shutdown := w.queue.GetWithPriority()
				if shutdown {
					return
				}
				w.mu.Lock()
				if w.running[req] {
					t.Errorf("%s runs twice at once", req)
				}
				w.running[req] = true
				w.mostRunning = max(w.mostRunning, len(w.running))
				w.starts = append(w.starts, start{req, priority, time.Now()})
				duration := durationOf(req)
				w.mu.Unlock()

				time.Sleep(duration)

				w.mu.Lock()
				delete(w.running, req)
				w.mu.Unlock()
				w.queue.Done(req)
			}
		})
	}
	t.Cleanup(func() {
		w.queue.ShutDown()
		w.queue.ShutDownWithDrain()
		group.Wait()
	})
	return w
}

// slowBy gives a duration to the reconciles in namespaces whose name starts with "slow".
func slowBy(duration time.Duration) func(reconcile.Request) time.Duration {
	return func(req reconcile.Request) time.Duration {
		if strings.HasPrefix(req.Namespace, "slow") {
			return duration
		}
		return quick
	}
}

func request(namespace string, number int) reconcile.Request {
	return reconcile.Request{Namespace: namespace, Name: fmt.Sprint("app-", number)}
}

// resync adds requests as a start or a resync does.
func (w *workers) resync(namespace string, count int) {
	for i := range count {
		w.queue.AddWithOpts(priorityqueue.AddOpts{Priority: new(handler.LowPriority)}, request(namespace, i))
	}
}

// after advances the clock, and returns all starts so far.
func (w *workers) after(duration time.Duration) []start {
	synctest.Sleep(duration)
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Clone(w.starts)
}

// expectEditWithin adds a request as an event does, and checks that it starts in time.
func (w *workers) expectEditWithin(t *testing.T, req reconcile.Request, limit time.Duration) {
	t.Helper()
	earlier := len(w.after(0))
	w.queue.Add(req)
	if !slices.ContainsFunc(w.after(limit)[earlier:], func(s start) bool { return s.req == req }) {
		t.Errorf("%s has not started within %s", req, limit)
	}
}

func TestEditPrecedesTheBacklogHoweverSlowReconcilesAre(t *testing.T) {
	for _, duration := range []time.Duration{600 * time.Millisecond, 1900 * time.Millisecond, twoSlowWrites, 5 * time.Second, 48 * time.Second} {
		for _, namespaces := range []int{1, 20} {
			t.Run(fmt.Sprintf("%s in %d namespaces", duration, namespaces), func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					w := startWorkers(t, slots, slowBy(duration))
					for i := range namespaces {
						w.resync(fmt.Sprint("slow-", i), 400/namespaces)
					}
					w.after(10 * time.Second)
					limit := duration + slowAfter
					if namespaces > 1 && duration > 2*slowAfter {
						limit += duration // namespaces that are not yet known to be slow can occupy all workers
					}
					for i := range 5 {
						w.expectEditWithin(t, request("slow-0", 400/namespaces-1-i), limit)
					}
				})
			})
		}
	}
}

func TestSlowNamespaceRunsAsManyReconcilesAsThereAreSlots(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := startWorkers(t, slots, slowBy(twoSlowWrites))
		w.resync("slow", 400)
		starts := w.after(50*twoSlowWrites - time.Millisecond)
		if got := len(starts); got != 200 {
			t.Errorf("%d reconciles have started, want 200", got)
		}
		if got := w.queue.Len(); got != 200 {
			t.Errorf("%d reconciles wait, want 200", got)
		}
		if w.mostRunning != slots {
			t.Errorf("%d reconciles ran at once, want %d", w.mostRunning, slots)
		}
	})
}

func TestParkedRequestsKeepTheirPriorityAndOrder(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := startWorkers(t, 1, slowBy(5*time.Second))
		w.resync("slow", 6)
		w.after(3 * time.Second)
		for _, number := range []int{4, 2, 4, 0} {
			w.queue.Add(request("slow", number))
		}
		var got []string
		for _, s := range w.after(time.Minute) {
			got = append(got, fmt.Sprint(s.req.Name, " ", s.priority))
		}
		want := []string{"app-0 -100", "app-4 0", "app-2 0", "app-0 0", "app-1 -100", "app-3 -100", "app-5 -100"}
		if !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}

func TestKnownSlowNamespacesDelayNoQuickOne(t *testing.T) {
	for _, duration := range []time.Duration{twoSlowWrites, 48 * time.Second} {
		t.Run("a slow reconcile takes "+duration.String(), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := startWorkers(t, slots, slowBy(duration))
				for i := range 400 {
					w.queue.Add(request(fmt.Sprint("slow-", i%2), i))
				}
				w.after(slowAfter)
				for i := range 100 {
					w.after(900 * time.Millisecond)
					w.expectEditWithin(t, request("quick", i), 0)
				}
			})
		})
	}
}

func TestEditInSlowNamespacePrecedesResyncOfQuickOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := startWorkers(t, 1, slowBy(twoSlowWrites))
		w.resync("slow", 20)
		w.resync("quick", 2000)
		w.after(5 * time.Second)
		w.expectEditWithin(t, request("slow", 19), twoSlowWrites)
	})
}

func TestRecoveredNamespaceDoesNotWaitForHangingOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := startWorkers(t, slots, func(req reconcile.Request) time.Duration {
			if req == request("shop", 0) {
				return twoSlowWrites
			}
			return slowBy(48 * time.Second)(req)
		})
		w.queue.Add(request("shop", 0))
		for i := range 100 {
			w.queue.Add(request("slow", i))
		}
		w.after(5 * time.Second)
		w.expectEditWithin(t, request("shop", 1), slowFor)
	})
}

func TestRetryFollowsTheRateLimiter(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := startWorkers(t, slots, slowBy(quick))
		due := time.Now().Add(backoff)
		w.queue.AddRateLimited(request("shop", 0))
		if starts := w.after(time.Minute); len(starts) != 1 || !starts[0].at.Equal(due) {
			t.Errorf("got %v, want one start at %s", starts, due)
		}
	})
}

func TestNoRequestIsLostOrRepeatedAfterRandomEvents(t *testing.T) {
	durations := []time.Duration{0, quick, quick, quick, time.Second, slowAfter, 5 * time.Second, 48 * time.Second}
	for seed := range uint64(20) {
		synctest.Test(t, func(t *testing.T) {
			events := rand.New(rand.NewPCG(seed, 1))
			server := rand.New(rand.NewPCG(seed, 2))
			w := startWorkers(t, 1+events.IntN(slots), func(reconcile.Request) time.Duration { return durations[server.IntN(len(durations))] })
			adds := map[reconcile.Request]int{}
			unhandled := map[reconcile.Request]time.Time{}
			for range 200 {
				req := request(fmt.Sprint("team-", events.IntN(5)), events.IntN(6))
				w.queue.AddWithOpts(priorityqueue.AddOpts{Priority: new(events.IntN(2) * handler.LowPriority)}, req)
				adds[req]++
				unhandled[req] = time.Now()
				time.Sleep(time.Duration(events.IntN(3)) * time.Second)
			}
			for _, s := range w.after(20 * time.Minute) {
				adds[s.req]--
				if adds[s.req] < 0 {
					t.Errorf("seed %d: %s ran more often than it was added", seed, s.req)
				}
				if !s.at.Before(unhandled[s.req]) {
					delete(unhandled, s.req)
				}
			}
			if len(unhandled) > 0 {
				t.Errorf("seed %d: no reconcile followed %v", seed, unhandled)
			}

			q := w.queue
			if len(q.running)+len(q.resumed)+len(q.slowUntil)+q.Len() > 0 || q.freeSlots != q.slots {
				t.Errorf("seed %d: state is left at rest: %+v", seed, q)
			}
		})
	}
}

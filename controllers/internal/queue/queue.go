// Package queue is the controller's work queue. It wraps controller-runtime's priority queue, so that namespaces whose
// reconciles are slow, for example because of a hanging webhook, cannot occupy all workers.
//
// A reconcile needs one of a fixed number of slots. After two seconds it gives up its slot, and its namespace counts as
// slow. Slow namespaces use no slots. Together they run as many reconciles as there are slots, and their other
// requests are parked: they wait in a second priority queue, in the same order.
//
// A namespace can delay others until it counts as slow, or if its reconciles take just under two seconds. If the requests
// of three namespaces begin to hang together, they can occupy all workers until those requests time out. An edit that was
// made while no operator ran has the low priority of the initial list.
package queue

import (
	"sync"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

const (
	// WorkersPerSlot is how many workers the controller needs for each slot: one for the slot, one for a slow namespace,
	// and one for a reconcile that has given up its slot.
	WorkersPerSlot = 3

	// slowAfter is the duration after which a reconcile is assumed to wait for something.
	slowAfter = 2 * time.Second
	// slowFor is how long a namespace counts as slow after its last slow reconcile.
	slowFor = 30 * time.Second
)

// Queue hands a request to a worker only when its reconcile may start.
type Queue struct {
	// PriorityQueue is the main queue. Every reconcile starts from it, so no request runs twice at once.
	priorityqueue.PriorityQueue[reconcile.Request]

	// receiver has an element while a worker receives from the main queue. Two workers could park requests out of order.
	receiver chan struct{}
	slots    int
	shutDown sync.Once

	mu sync.Mutex
	// changed wakes the receiving worker when a slot is freed or a request is resumed.
	changed   sync.Cond
	freeSlots int
	running   map[reconcile.Request]*run
	parked    priorityqueue.PriorityQueue[reconcile.Request]
	// resumed has the priority of each parked request that has been chosen to run, and is back in the main queue.
	resumed map[reconcile.Request]int
	// slowUntil has an entry for each slow namespace: the earliest time at which it stops counting as slow.
	slowUntil map[string]time.Time
}

// controller-runtime silently ignores priorities if a queue does not implement this interface.
var _ priorityqueue.PriorityQueue[reconcile.Request] = (*Queue)(nil)

// run is a running reconcile.
type run struct {
	// startedInSlot is false if the namespace was already known to be slow.
	startedInSlot bool
	// isSlow is set by timer, after slowAfter.
	isSlow bool
	timer  *time.Timer
}

// New returns a queue with a number of slots. In the metrics, the queue of parked requests has the suffix
// "-slow-namespaces" after the name.
func New(name string, slots int, limiter workqueue.TypedRateLimiter[reconcile.Request], logger logr.Logger) *Queue {
	newQueue := func(name string) priorityqueue.PriorityQueue[reconcile.Request] {
		return priorityqueue.New(name, func(o *priorityqueue.Opts[reconcile.Request]) {
			o.RateLimiter = limiter
			o.Log = logger.WithValues("controller", name)
		})
	}
	q := &Queue{
		PriorityQueue: newQueue(name),
		receiver:      make(chan struct{}, 1),
		slots:         slots,
		freeSlots:     slots,
		running:       map[reconcile.Request]*run{},
		parked:        newQueue(name + "-slow-namespaces"),
		resumed:       map[reconcile.Request]int{},
		slowUntil:     map[string]time.Time{},
	}
	q.changed.L = &q.mu
	return q
}

// GetWithPriority waits for the first request that may start. The caller must call Done.
func (q *Queue) GetWithPriority() (req reconcile.Request, priority int, shutdown bool) {
	q.receiver <- struct{}{}
	defer func() { <-q.receiver }()

	for {
		q.waitForCapacity()
		req, priority, shutdown = q.PriorityQueue.GetWithPriority()
		if shutdown {
			return req, priority, true
		}
		if priority, started := q.startOrPark(req, priority); started {
			return req, priority, false
		}
		q.PriorityQueue.Done(req)
	}
}

// Get is GetWithPriority without the priority.
func (q *Queue) Get() (req reconcile.Request, shutdown bool) {
	req, _, shutdown = q.GetWithPriority()
	return req, shutdown
}

// waitForCapacity leaves the requests in the main queue until one can start, because only there can an edit overtake them.
func (q *Queue) waitForCapacity() {
	q.mu.Lock()
	defer q.mu.Unlock()
	for q.freeSlots == 0 && len(q.resumed) == 0 {
		q.changed.Wait()
	}
}

// startOrPark returns the priority for the retries of a request, and whether its reconcile starts.
func (q *Queue) startOrPark(req reconcile.Request, priority int) (int, bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if parkedPriority, isResumed := q.resumed[req]; isResumed {
		delete(q.resumed, req)
		q.start(req, &run{})
		return parkedPriority, true
	}

	// The namespace can turn out to be slow during the wait for a slot.
	for q.freeSlots == 0 && !q.isSlow(req.Namespace) {
		q.changed.Wait()
	}
	if !q.isSlow(req.Namespace) {
		q.freeSlots--
		q.start(req, &run{startedInSlot: true})
		return priority, true
	}
	if q.countInSlowNamespaces() < q.slots {
		q.start(req, &run{})
		return priority, true
	}
	q.parked.AddWithOpts(priorityqueue.AddOpts{Priority: &priority}, req)
	return priority, false
}

func (q *Queue) freeSlot() {
	q.freeSlots++
	q.changed.Signal()
}

// start records a reconcile, and sets the timer that frees its slot.
func (q *Queue) start(req reconcile.Request, r *run) {
	q.running[req] = r
	r.timer = time.AfterFunc(slowAfter, func() {
		q.mu.Lock()
		defer q.mu.Unlock()
		if q.running[req] != r {
			return // the reconcile has just ended
		}
		r.isSlow = true
		q.markSlow(req.Namespace)
		if r.startedInSlot {
			q.freeSlot()
		}
	})
}

// Done marks the reconcile of a request as finished, and lets the next request start.
func (q *Queue) Done(req reconcile.Request) {
	defer q.PriorityQueue.Done(req)
	q.mu.Lock()
	defer q.mu.Unlock()

	r := q.running[req]
	delete(q.running, req)
	r.timer.Stop()
	if r.isSlow {
		q.markSlow(req.Namespace)
	} else if r.startedInSlot {
		q.freeSlot()
	}

	// While more and more namespaces turn out to be slow, their first reconciles alone exceed the limit. Pass this
	// reconcile's place on regardless of those, or a parked edit would wait for all of them.
	if q.isSlow(req.Namespace) && q.countWithoutSlot() < q.slots {
		q.resumeFirst()
	}
	q.resumeUpToLimit()
}

// Len returns the number of requests that are due, including the parked ones.
func (q *Queue) Len() int {
	return q.PriorityQueue.Len() + q.parked.Len()
}

// ShutDown ends all waiting workers. Unlike that of the wrapped queues, it may be called twice.
func (q *Queue) ShutDown() {
	q.shutDown.Do(func() {
		q.PriorityQueue.ShutDown()
		q.parked.ShutDown()
	})
}

// ShutDownWithDrain is the same as ShutDown, as in controller-runtime's queue.
func (q *Queue) ShutDownWithDrain() {
	q.ShutDown()
}

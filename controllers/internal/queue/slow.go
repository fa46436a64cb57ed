package queue

import (
	"time"

	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// The methods in this file track the slow namespaces and their parked requests. Their callers hold the queue's mutex.

func (q *Queue) isSlow(namespace string) bool {
	_, isSlow := q.slowUntil[namespace]
	return isSlow
}

// markSlow makes a namespace count as slow for the next slowFor.
func (q *Queue) markSlow(namespace string) {
	q.slowUntil[namespace] = time.Now().Add(slowFor)
	time.AfterFunc(slowFor, func() {
		q.mu.Lock()
		defer q.mu.Unlock()
		if q.hasRecovered(namespace) {
			delete(q.slowUntil, namespace)
			q.unpark(namespace)
			q.resumeUpToLimit()
		}
	})
}

// hasRecovered reports whether a slow namespace has had no slow reconcile for slowFor.
func (q *Queue) hasRecovered(namespace string) bool {
	until, isSlow := q.slowUntil[namespace]
	if !isSlow || time.Now().Before(until) {
		return false
	}
	for req, r := range q.running {
		if req.Namespace == namespace && r.isSlow {
			return false
		}
	}
	return true
}

// countWithoutSlot counts the reconciles that have started without a slot, or are about to.
func (q *Queue) countWithoutSlot() int {
	count := len(q.resumed)
	for _, r := range q.running {
		if !r.startedInSlot {
			count++
		}
	}
	return count
}

// countInSlowNamespaces also counts the reconciles whose namespace has become slow since they started.
func (q *Queue) countInSlowNamespaces() int {
	count := q.countWithoutSlot()
	for req, r := range q.running {
		if r.startedInSlot && q.isSlow(req.Namespace) {
			count++
		}
	}
	return count
}

// resumeUpToLimit ensures that requests stay parked only while the slow namespaces are at their limit.
func (q *Queue) resumeUpToLimit() {
	free := q.slots - q.countInSlowNamespaces()
	for range min(free, q.parked.Len()) {
		q.resumeFirst()
	}
}

// resumeFirst reserves a place for the first parked request, and returns that request to the main queue.
func (q *Queue) resumeFirst() {
	req, priority, found := q.takeParked()
	if !found {
		return
	}
	q.resumed[req] = priority

	// Use the priority of an event. Behind the backlog of a start, the request would keep its place from parked edits.
	q.PriorityQueue.Add(req)
	q.changed.Signal()
}

// unpark returns the parked requests of a namespace to the main queue. The others keep their order.
func (q *Queue) unpark(namespace string) {
	// A priority queue cannot remove single items, so empty it and fill it again.
	others := map[int][]reconcile.Request{}
	for {
		req, priority, found := q.takeParked()
		if !found {
			break
		}
		if req.Namespace == namespace {
			q.PriorityQueue.AddWithOpts(priorityqueue.AddOpts{Priority: &priority}, req)
		} else {
			others[priority] = append(others[priority], req)
		}
	}
	for priority, requests := range others {
		q.parked.AddWithOpts(priorityqueue.AddOpts{Priority: &priority}, requests...)
	}
}

// takeParked removes the first parked request, if there is one.
func (q *Queue) takeParked() (req reconcile.Request, priority int, found bool) {
	if q.parked.Len() == 0 {
		return req, 0, false
	}
	req, priority, shutdown := q.parked.GetWithPriority()
	q.parked.Done(req)
	return req, priority, !shutdown
}

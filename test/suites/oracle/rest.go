package oracle

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	// silence is how long the operator must send no request for a namespace to count as at rest.
	silence = 400 * time.Millisecond
	// longSilence replaces silence when idleness itself is checked. It is longer than the operator's longest back-off.
	longSilence = 1200 * time.Millisecond
	// maxRetries limits the retry requests during longSilence: one read and one write for each of two children, with a
	// back-off that starts at 100 ms.
	maxRetries = 24
	// interruptions is how often a request that a busy machine delayed may interrupt longSilence.
	interruptions = 3
	// giveUpAfter is how long the operator must be idle before a wrong state counts as final.
	giveUpAfter = 6 * time.Second
	// afterOutage replaces giveUpAfter for this long after an API server outage, because clients are still backing off.
	afterOutage = 15 * time.Second
	// restWithin is the timeout for a namespace to come to rest.
	restWithin = 3 * time.Minute
	// pollEvery is the polling interval while waiting for rest.
	pollEvery = 25 * time.Millisecond
)

// rest waits until the state is as expected and the operator is idle, and then checks its writes since the last rest.
// If strictly is true, it also checks that the operator stays idle for longSilence.
func (r *run) rest(ctx context.Context, strictly bool) error {
	broken := 0
	for broken < interruptions {
		if err := r.settleAndJudge(ctx); err != nil {
			return err
		}
		silent := true
		if strictly {
			restarts := r.world.restarts.Load()
			var err error
			if silent, err = r.staysSilent(ctx); err != nil {
				return err
			}
			if restarts != r.world.restarts.Load() {
				continue // another program restarted the operator or the API server, so the requests prove nothing
			}
		}
		if silent {
			r.notes = append(r.notes, string(verbRest))
			return nil
		}
		broken++
	}
	all, err := r.world.requests.in(r.namespace)
	if err != nil {
		return err
	}
	return &failure{invariant: idleAtRest, text: "the operator keeps sending requests at rest: " + all[len(all)-1].String()}
}

func (r *run) settleAndJudge(ctx context.Context) error {
	if err := r.settle(ctx); err != nil {
		return err
	}
	all, err := r.world.requests.in(r.namespace)
	if err != nil {
		return err
	}
	if problems := append(r.judgeWrites(all[r.judged:]), checkTransitionTimes(r.recent(appKind))...); len(problems) > 0 {
		return problems[0]
	}
	r.judged, r.rested = len(all), r.world.history.newest(r.namespace)
	return nil
}

// settle waits until the state is as expected and the operator is idle. It returns the first violation if the operator
// stays idle in a wrong state.
func (r *run) settle(ctx context.Context) error {
	started, restarts := time.Now(), r.world.restarts.Load()
	quietSince, activity, caughtUp := started, -1, -1
	for {
		if err := ctx.Err(); err != nil {
			return err
		}
		judged := r.world.history.newest(r.namespace)
		problems, sent, quiet, err := r.poll(ctx, &activity, &quietSince)
		silent := len(problems) == 0 && quiet >= silence || quiet >= r.world.patience()
		// Both poll and patience can block during a restart, so this check follows them.
		if now := r.world.restarts.Load(); now != restarts {
			started, restarts = time.Now(), now // another program's restart has blocked this one, so restart the timeout
		}
		switch {
		case err != nil:
			return err
		case silent && caughtUp != activity:
			// The next poll decides, unless there is new activity by then.
			if err := r.world.catchUp(ctx); err != nil {
				return err
			}
			caughtUp = activity
			continue
		case silent:
			switch upToDate, err := r.upToDate(ctx, judged); {
			case err != nil:
				return err
			case upToDate && len(problems) > 0:
				return problems[0]
			case upToDate:
				return nil
			}
		case len(problems) > 0 && time.Since(started) > restWithin:
			return problems[0]
		case time.Since(started) > restWithin:
			return &failure{invariant: idleAtRest, text: fmt.Sprintf("the operator does not come to rest: %d requests in all", sent)}
		}
		select {
		case <-ctx.Done():
		case <-time.After(pollEvery):
		}
	}
}

// upToDate reports whether the recorded history, which was checked up to the resourceVersion judged, matches the API
// server's objects. After an outage, the watches may lag and catch up at any time.
func (r *run) upToDate(ctx context.Context, judged uint64) (bool, error) {
	r.world.restartLock.RLock()
	defer r.world.restartLock.RUnlock()
	if err := r.world.ok(); err != nil {
		return false, err
	}
	for kind := range watched {
		if !r.world.history.isWatching(kind) {
			return false, nil
		}
		seen, live := "", r.objectRef(kind)
		if latest := r.world.history.latest(r.namespace, kind); latest != nil {
			seen = latest.GetResourceVersion()
		}
		if err := client.IgnoreNotFound(r.world.Client.Get(ctx, client.ObjectKeyFromObject(live), live)); err != nil {
			return false, err
		}
		if live.GetResourceVersion() != seen {
			return false, nil
		}
	}
	return r.world.history.newest(r.namespace) == judged, nil
}

// patience returns how long a namespace must be inactive before a wrong state counts as final.
func (w *world) patience() time.Duration {
	w.restartLock.RLock()
	defer w.restartLock.RUnlock()
	if time.Since(w.lastOutageEnd) < afterOutage {
		return afterOutage
	}
	return giveUpAfter
}

// poll checks the current snapshot. sent is the number of the operator's requests in the namespace, and quiet is the
// time since its last request or the last change of an object. activity and quietSince carry state between calls.
func (r *run) poll(ctx context.Context, activity *int, quietSince *time.Time) (problems []*failure, sent int, quiet time.Duration, err error) {
	// Time during a restart of the operator or the API server does not count as idle.
	if !r.world.restartLock.TryRLock() {
		r.world.restartLock.RLock()
		*quietSince = time.Now()
	}
	defer r.world.restartLock.RUnlock()
	if err := r.world.ok(); err != nil {
		return nil, 0, 0, err
	}
	if err := r.collectGarbage(ctx, r.world.history.snapshot(r.namespace)); err != nil {
		return nil, 0, 0, err
	}
	if err := r.world.OperatorFailure(); err != nil {
		return nil, 0, 0, &failure{invariant: keepsRunning, text: err.Error()}
	}
	all, err := r.world.requests.in(r.namespace)
	if err != nil {
		return nil, 0, 0, err
	}
	active, _ := withoutRetries(all)
	now := len(active) + int(r.world.history.newest(r.namespace)) // the sum grows with every request and every change
	if now != *activity {
		*activity, *quietSince = now, time.Now()
	}
	return r.checkSnapshot(r.world.history.snapshot(r.namespace)), len(all), time.Since(*quietSince), nil
}

// staysSilent reports whether the operator sends nothing but a bounded number of retries during longSilence.
func (r *run) staysSilent(ctx context.Context) (bool, error) {
	for deadline := time.Now().Add(longSilence); time.Now().Before(deadline); {
		all, err := r.world.requests.in(r.namespace)
		if err != nil {
			return false, err
		}
		if active, retries := withoutRetries(all[r.judged:]); len(active) > 0 || retries > maxRetries {
			return false, nil
		}
		select {
		case <-ctx.Done():
			return false, ctx.Err()
		case <-time.After(pollEvery):
		}
	}
	return true, nil
}

// restartAtRest restarts the idle operator, and checks that this causes no write.
func (r *run) restartAtRest(ctx context.Context, s step) error {
	begin := time.Now()
	if err := r.act(ctx, s); err != nil {
		return err
	}
	if err := r.settle(ctx); err != nil {
		return err
	}
	return r.judgeRestart(begin)
}

// judgeRestart returns a failure if the operator has written in this namespace since begin, the start of a restart at rest.
func (r *run) judgeRestart(begin time.Time) error {
	all, err := r.world.requests.in(r.namespace)
	if err != nil {
		return err
	}
	if write := needlessWrite(all[r.judged:], begin); write != nil {
		return &failure{invariant: idleAfterRestart, text: "a write after a restart at rest: " + write.String()}
	}
	return nil
}

// needlessWrite returns the first of the requests that is a write after begin, or nil. A rejected request does not
// count, because a restarted operator must retry to learn that it is still rejected.
//
// Status writes and Events after a 403 do not count either. Another program may cause an outage meanwhile, a starting
// API server returns 403 until it has loaded the roles, and the operator is right to report that.
func needlessWrite(requests []*request, begin time.Time) *request {
	forbidden := false
	for _, request := range requests {
		forbidden = forbidden || request.code == http.StatusForbidden
		reports := request.resource == "events" || request.event.ObjectRef.Subresource == "status"
		if request.writes() && request.received.After(begin) && (!forbidden || !reports) {
			return request
		}
	}
	return nil
}

package oracle

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	// silence is how long the operator must not send anything for the world to count as at rest.
	silence = 400 * time.Millisecond
	// longSilence is the same where silence is what is judged. It is longer than the operator's longest back-off.
	longSilence = 1200 * time.Millisecond
	// maxRetries bounds what of refused writes may be tried again in a long silence: two children, a look and a write each,
	// by a back-off that begins at 100 ms.
	maxRetries = 24
	// interruptions is how often the long silence may be broken by what a busy machine held up.
	interruptions = 3
	// giveUpAfter is the silence after which a state that is not as expected will never be.
	giveUpAfter = 6 * time.Second
	// afterOutage takes the place of stuck for as long after an API server's outage: clients back off from it.
	afterOutage = 15 * time.Second
	// restWithin bounds the wait for rest.
	restWithin = 3 * time.Minute
	// pollEvery is how often the wait looks.
	pollEvery = 25 * time.Millisecond
)

// rest waits until everything is as expected and the operator is silent, then judges its writes since the last rest.
// Strictly, it also makes sure that the silence lasts.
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
				continue // for the sake of another program; what the operator sends then tells nothing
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
	return &failure{invariant: "I3", text: "the operator goes on at rest: " + all[len(all)-1].String()}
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

// settle waits for the expected state and for silence.
func (r *run) settle(ctx context.Context) error {
	started, restarts := time.Now(), r.world.restarts.Load()
	quietSince, activity, caughtUp := started, -1, -1
	for {
		if err := ctx.Err(); err != nil {
			return err
		}
		judged := r.world.history.newest(r.namespace)
		problems, sent, quiet, err := r.poll(ctx, &activity, &quietSince)
		if now := r.world.restarts.Load(); now != restarts {
			started, restarts = time.Now(), now // the world stood still for another program
		}
		silent := len(problems) == 0 && quiet >= silence || quiet >= r.world.patience()
		switch {
		case err != nil:
			return err
		case silent && caughtUp != activity:
			// The verdict falls at the next look, if there is nothing new by then.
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
			return &failure{invariant: "I3", text: fmt.Sprintf("the operator does not come to rest: %d requests in all", sent)}
		}
		select {
		case <-ctx.Done():
		case <-time.After(pollEvery):
		}
	}
}

// upToDate reports whether what was judged, up to that version, is what the API server has: after an outage the watches may be behind,
// and catch up at any moment.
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

// patience is how long nothing must happen before a state that is not as expected counts as final.
func (w *world) patience() time.Duration {
	w.restartLock.RLock()
	defer w.restartLock.RUnlock()
	if time.Since(w.lastOutageEnd) < afterOutage {
		return afterOutage
	}
	return giveUpAfter
}

// poll judges what is there now. Quiet is how long nothing has happened in the namespace, on anybody's part.
func (r *run) poll(ctx context.Context, activity *int, quietSince *time.Time) (problems []*failure, sent int, quiet time.Duration, err error) {
	// While the operator or the API server is being restarted, silence means nothing.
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
		return nil, 0, 0, &failure{invariant: "crash", text: err.Error()}
	}
	all, err := r.world.requests.in(r.namespace)
	if err != nil {
		return nil, 0, 0, err
	}
	active, _ := withoutRetries(all)
	now := len(active) + int(r.world.history.newest(r.namespace)) // either grows with whatever happens
	if now != *activity {
		*activity, *quietSince = now, time.Now()
	}
	return r.checkSnapshot(r.world.history.snapshot(r.namespace)), len(all), time.Since(*quietSince), nil
}

// staysSilent reports whether the operator sends nothing more: not even what comes after its longest back-off.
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

// restartAtRest restarts the operator while there is nothing for it to do.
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

// judgeRestart judges the operator's requests in this namespace since a restart at rest began.
func (r *run) judgeRestart(begin time.Time) error {
	all, err := r.world.requests.in(r.namespace)
	if err != nil {
		return err
	}
	if write := needlessWrite(all[r.judged:], begin); write != nil {
		return &failure{invariant: "I7", text: "a write after a restart at rest: " + write.String()}
	}
	return nil
}

// needlessWrite returns the first write after begin among the requests since a rest, or nil. A rejected request is no write: only a
// retry can tell that the rejection stands.
//
// Another program may cause an outage meanwhile. A starting API server answers 403 until it has loaded the roles, and the status and an
// Event rightly report that answer.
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

package compare

import (
	"context"
	"errors"
	"fmt"
	"time"

	"mycompany.io/application-operator/test/support/harness"
)

// turn is one side's run through all phases of a round. No other side runs meanwhile, and each turn has its own namespace.
type turn struct {
	program
	Setting

	env       *harness.Environment
	round     int
	namespace string
	// readyDelays has the delays that the phase "ready" has observed.
	readyDelays []time.Duration
}

// take runs all phases, and then deletes its objects so that they do not affect the next side.
func (t *turn) take(ctx context.Context) (all []Figures, err error) {
	if t.namespace, err = t.env.CreateNamespace(ctx); err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, t.stop(), t.clear(context.WithoutCancel(ctx))) }()
	if err := t.start(ctx); err != nil {
		return nil, err
	}
	if _, err := t.waitUntilIdle(ctx); err != nil {
		return nil, err
	}
	for _, p := range t.phases() {
		if (t.Full || t.sharded()) && !p.full || p.needsPods && (!t.Full || t.sharded()) || t.name() == Limit && !p.written {
			continue
		}
		f, err := t.measure(ctx, p)
		if err != nil {
			return all, fmt.Errorf("%s: %w", p.name, err)
		}
		all = append(all, f)
	}
	return all, nil
}

// sharded reports whether the side consists of sharded operators.
func (t *turn) sharded() bool {
	_, sharded := t.program.(*shards)
	return sharded
}

const (
	// idlePeriod is how long a side must use no CPU and send no requests to count as idle.
	idlePeriod   = 1500 * time.Millisecond
	pollInterval = 100 * time.Millisecond
	// idleCPU is the fraction of a core that an idle program may use for background work.
	idleCPU = 0.02
)

// waitUntilIdle waits until the side is idle, and returns the sample from when it was last busy. It sends no requests to
// the side or the API server, because that would add to their CPU time.
func (t *turn) waitUntilIdle(ctx context.Context) (sample, error) {
	busy, err := t.sample()
	if err != nil {
		return busy, err
	}
	last := busy
	mark, err := t.env.Audit().Mark()
	if err != nil {
		return busy, err
	}
	for now := busy; now.at.Sub(busy.at) < idlePeriod; last = now {
		if err := pause(ctx, pollInterval); err != nil {
			return busy, err
		}
		if now, err = t.sample(); err != nil {
			return busy, err
		}
		next, err := t.env.Audit().Mark()
		if err != nil {
			return busy, err
		}
		// Ignore the CPU time of sharded operators, because renewing their Leases keeps them above the threshold.
		working := !t.sharded() && float64(now.own-last.own) > idleCPU*float64(now.at.Sub(last.at))
		if !working {
			// A side that rate-limits its requests uses little CPU, so check the audit log too.
			requests, err := t.env.Audit().Since(mark, t.requests()...)
			if err != nil {
				return busy, err
			}
			working = len(requests) > 0
		}
		if working {
			busy = now
		}
		mark = next
	}
	return busy, nil
}

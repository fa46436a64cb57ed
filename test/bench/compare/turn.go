package compare

import (
	"context"
	"errors"
	"fmt"
	"time"

	"mycompany.io/application-operator/test/support/harness"
)

// turn is the time in which one side alone runs, with a namespace of its own.
type turn struct {
	program
	Setting

	env       *harness.Environment
	round     int
	namespace string
}

// take runs all phases, and leaves no object behind that the next side would have to look at.
func (t *turn) take(ctx context.Context) (all []Figures, err error) {
	if t.namespace, err = t.env.CreateNamespace(ctx); err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, t.stop(), t.clear(context.WithoutCancel(ctx))) }()
	if err := t.start(ctx); err != nil {
		return nil, err
	}
	if _, err := t.rest(ctx); err != nil {
		return nil, err
	}
	for _, p := range phases {
		if (t.Full || t.shared()) && !p.full || t.name() == Limit && !p.written {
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

// shared: several operators have the Applications.
func (t *turn) shared() bool {
	_, shared := t.program.(*shards)
	return shared
}

const (
	// silence is how long a side must neither compute nor ask before it counts as being at rest.
	silence = 1500 * time.Millisecond
	glance  = 100 * time.Millisecond
	// idle is the share of a processor that a program at rest may use, for its own housekeeping.
	idle = 0.02
)

// rest waits until the side is at rest, and returns what was used until it came to rest. It asks neither the side nor the API
// server, which would cost them something.
func (t *turn) rest(ctx context.Context) (sample, error) {
	busy, err := t.sample()
	if err != nil {
		return busy, err
	}
	last := busy
	mark, err := t.env.Audit().Mark()
	if err != nil {
		return busy, err
	}
	for now := busy; now.at.Sub(busy.at) < silence; last = now {
		if err := pause(ctx, glance); err != nil {
			return busy, err
		}
		if now, err = t.sample(); err != nil {
			return busy, err
		}
		next, err := t.env.Audit().Mark()
		if err != nil {
			return busy, err
		}
		// Operators that renew a Lease each are never without something to compute.
		working := !t.shared() && float64(now.own-last.own) > idle*float64(now.at.Sub(last.at))
		if !working {
			// One that holds back its own requests computes little.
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

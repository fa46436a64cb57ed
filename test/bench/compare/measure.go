package compare

import (
	"context"
	"fmt"
	"time"

	"mycompany.io/application-operator/test/support/cluster"
)

// phaseTimeout is the maximum time that a side may take for one phase.
const phaseTimeout = 30 * time.Minute

// measure runs a phase and returns its figures.
func (t *turn) measure(ctx context.Context, p phase) (f Figures, err error) {
	ctx, cancel := context.WithTimeout(ctx, phaseTimeout)
	defer cancel()
	if p.prepare != nil {
		if err := p.prepare(ctx, t); err != nil {
			return f, err
		}
	}
	if err := t.profile(ctx, ""); err != nil {
		return f, err
	}
	mark, err := t.env.Audit().Mark()
	if err != nil {
		return f, err
	}
	before, err := t.sample()
	if err != nil {
		return f, err
	}
	if err := p.act(ctx, t); err != nil {
		return f, err
	}
	after, err := t.waitForPhase(ctx, p)
	if err != nil {
		return f, err
	}
	if err := t.profile(ctx, fmt.Sprintf("%s-%d-%d", p.name, t.Applications, t.round)); err != nil {
		return f, err
	}
	return t.figures(p, mark, before, after)
}

// waitForPhase waits until the side has completed a phase, and returns the CPU usage at that point.
func (t *turn) waitForPhase(ctx context.Context, p phase) (sample, error) {
	for {
		after, err := t.waitUntilIdle(ctx)
		if err != nil || p.image == "" {
			return after, err
		}
		mark, err := t.env.Audit().Mark()
		if err != nil {
			return after, err
		}
		// A side can also be idle between two retries or during a rollout, so check the objects too.
		missing, err := t.missing(ctx, p.image)
		if err != nil || missing == 0 {
			return after, err
		}
		if err := t.waitForRequest(ctx, mark); err != nil {
			return after, fmt.Errorf("%d Applications are not as desired: %w", missing, err)
		}
	}
}

// waitForRequest waits until the side has sent a request since the mark. Listing the objects again before that would only add
// to the API server's CPU time.
func (t *turn) waitForRequest(ctx context.Context, since cluster.Mark) error {
	for {
		requests, err := t.env.Audit().Since(since, t.requests()...)
		if err != nil || len(requests) > 0 {
			return err
		}
		if err := pause(ctx, pollInterval); err != nil {
			return err
		}
	}
}

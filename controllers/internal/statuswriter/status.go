package statuswriter

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/status"
)

// applyStatus applies a status unless that would change nothing. It leaves the fields that other managers own as they are, and returns
// the status with those conflicts added. A *ratelimit.ThrottledError means that the write has to wait.
func (r *Reporter) applyStatus(
	ctx context.Context, app *v1alpha1.Application, mem *Memory, wanted *v1alpha1.ApplicationStatus,
) (*v1alpha1.ApplicationStatus, error) {
	// If a client has cleared managedFields, the operator no longer owns the status that it wrote.
	if isWiped(app) {
		if err := r.reclaimStatus(ctx, app, mem); err != nil {
			return nil, err
		}
	}

	// Decide whether a write is needed now. Some changes of the history cause no write of their own.
	now := r.Clock.Now()
	urgent, isWhole := urgentPart(app, wanted)
	p, err := r.decide(app, mem, urgent, now)
	if err != nil {
		return nil, err
	}
	if len(p.steps) == 0 {
		r.logElided(ctx)
		if p.leavesDifference {
			// An apply removes only the fields that its manager owns, so an unowned field would stay for ever.
			return p.reported, r.reclaimStatus(ctx, app, mem)
		}
		return p.reported, nil
	}
	if err := mem.Budget.Spend(priorityOf(&app.Status, p.reported), now); err != nil {
		return nil, err
	}

	// Plan the whole status, because the write takes those changes along.
	if !isWhole {
		p, err = r.plan(app, wanted)
		if err != nil {
			return nil, err
		}
	}
	return r.write(ctx, app, mem, p, now)
}

// decide returns the plan for a status, or a *ratelimit.ThrottledError if its write has to wait. It has no effect.
func (r *Reporter) decide(app *v1alpha1.Application, mem *Memory, wanted *v1alpha1.ApplicationStatus, now time.Time) (plan, error) {
	// The two most common cases need no comparison of owners: nothing has changed, or only the counts of pods have.
	if hasStatusAlone(app) && hasAppliedStatus(app) {
		if equality.Semantic.DeepEqual(&app.Status, wanted) {
			return plan{reported: wanted}, nil
		}
		if err := mem.postponeProgress(app, wanted, now); err != nil {
			return plan{}, err
		}
	}

	p, err := r.plan(app, wanted)
	if err != nil || len(p.steps) == 0 {
		return p, err
	}
	if err := mem.postponeProgress(app, p.reported, now); err != nil {
		return plan{}, err
	}
	return p, mem.outdated.Postpone(app.ResourceVersion, now)
}

// write sends a plan, and returns the status that it has reported.
func (r *Reporter) write(ctx context.Context, app *v1alpha1.Application, mem *Memory, p plan, now time.Time) (*v1alpha1.ApplicationStatus, error) {
	if err := r.send(ctx, app, mem, p.steps); err != nil {
		return nil, fmt.Errorf("applying the status of the Application: %w", ExplainRejection(app, err))
	}

	mem.written.Store(new(now))
	if status.HasOwnConflicts(p.reported) {
		log.FromContext(ctx).Info("Other field managers own fields of the status", outcome.KeyConflicts, conflictingFields(p.reported))
	}
	return p.reported, nil
}

func (r *Reporter) logElided(ctx context.Context) {
	log.FromContext(ctx).V(outcome.LevelElided).Info("Not applied", outcome.KeyChild, v1alpha1.Kind, outcome.KeyOutcome, outcome.Unchanged)
	r.Metrics.Elided.WithLabelValues(v1alpha1.Kind, string(outcome.Unchanged)).Inc()
}

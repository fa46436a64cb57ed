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
	u, err := r.decide(app, mem, urgent, now)
	if err != nil {
		return nil, err
	}
	if len(u.steps) == 0 {
		r.logElided(ctx)
		if u.leavesDifference {
			// An apply removes only the fields that its manager owns, so an unowned field would stay for ever.
			return u.reported, r.reclaimStatus(ctx, app, mem)
		}
		return u.reported, nil
	}
	if err := mem.Budget.Spend(priorityOf(&app.Status, u.reported), now); err != nil {
		return nil, err
	}

	// Compare the whole status, because the write takes those changes along.
	if !isWhole {
		u, err = r.compare(app, wanted)
		if err != nil {
			return nil, err
		}
	}
	return r.write(ctx, app, mem, u, now)
}

// decide returns the update for a status, or a *ratelimit.ThrottledError if its write has to wait. It has no effect.
func (r *Reporter) decide(app *v1alpha1.Application, mem *Memory, wanted *v1alpha1.ApplicationStatus, now time.Time) (update, error) {
	// The two most common cases need no comparison of owners: nothing has changed, or only the counts of pods have.
	if hasStatusAlone(app) && hasAppliedStatus(app) {
		if equality.Semantic.DeepEqual(&app.Status, wanted) {
			return update{reported: wanted}, nil
		}
		if err := mem.postponeProgress(app, wanted, now); err != nil {
			return update{}, err
		}
	}

	u, err := r.compare(app, wanted)
	if err != nil || len(u.steps) == 0 {
		return u, err
	}
	if err := mem.postponeProgress(app, u.reported, now); err != nil {
		return update{}, err
	}
	return u, mem.outdated.Postpone(app.ResourceVersion, now)
}

// write sends an update, and returns the status that it has reported.
func (r *Reporter) write(ctx context.Context, app *v1alpha1.Application, mem *Memory, u update, now time.Time) (*v1alpha1.ApplicationStatus, error) {
	if err := r.send(ctx, app, mem, u.steps); err != nil {
		return nil, fmt.Errorf("applying the status of the Application: %w", ExplainRejection(app, err))
	}

	mem.written.Store(new(now))
	if status.HasOwnConflicts(u.reported) {
		log.FromContext(ctx).Info("Other field managers own fields of the status", outcome.KeyConflicts, conflictingFields(u.reported))
	}
	return u.reported, nil
}

func (r *Reporter) logElided(ctx context.Context) {
	log.FromContext(ctx).V(outcome.LevelElided).Info("Not applied", outcome.KeyChild, v1alpha1.Kind, outcome.KeyOutcome, outcome.Unchanged)
	r.Metrics.Elided.WithLabelValues(v1alpha1.Kind, string(outcome.Unchanged)).Inc()
}

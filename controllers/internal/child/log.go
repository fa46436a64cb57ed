package child

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/go-logr/logr"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/pace"
)

func (c *child) sentRequest() { c.sent = true }

// log logs the outcome of a child, and counts an apply that was not sent.
func (s *Set) log(ctx context.Context, c *child) {
	result, logger := c.result, log.FromContext(ctx)
	values := []any{outcome.KeyChild, result.Kind, outcome.KeyOutcome, result.Outcome}
	switch {
	case result.Err != nil:
		s.logFailure(logger.WithValues(values...), c)
	case !c.sent && slices.Contains(outcome.ElidedOutcomes, result.Outcome):
		s.Metrics.Elided.WithLabelValues(result.Kind, string(result.Outcome)).Inc()
		logger.V(outcome.LevelElided).Info("Not applied", values...)
	case result.Outcome == outcome.Created:
		logger.Info("Applied", values...)
	case result.Outcome == outcome.Configured:
		logger.Info("Applied", withDifference(values, result.Difference)...)
	case result.Outcome == outcome.Unchanged:
		logger.V(outcome.LevelElided).Info("Applied", withDifference(values, result.Difference)...)
	case result.Outcome == outcome.Deleted:
		logger.Info("Pruned", values...)
	case result.Outcome == outcome.Orphaned:
		logger.Info("Orphaned the child", values...)
	}
}

// logFailure logs a failure once per request, not at each event before the retry. For an error from the API server it
// logs only the class, because the message may quote values of the spec.
func (s *Set) logFailure(logger logr.Logger, c *child) {
	err, retry := c.result.Err, &c.mem.retry
	if outcome.IsLocal(err) || c.backedOff {
		return
	}
	isPassingRace := outcome.IsLostRace(err) && !retry.Persistent()
	if isPassingRace || errors.As(err, new(*pace.ThrottledError)) {
		logger = logger.V(outcome.LevelElided)
	}
	if outcome.StatusOf(err).Code == 0 {
		logger = logger.WithValues("error", err.Error())
	}
	logger.Info("Failed", outcome.KeyReason, outcome.Classify(err).Reason(),
		outcome.KeyRetry, retry.At().Sub(s.Clock.Now()).Round(100*time.Millisecond).String())
}

// maxLoggedFields bounds how many fields a log line names in one key.
const maxLoggedFields = 32

func withDifference(values []any, difference ownership.Difference) []any {
	for _, part := range []struct {
		key    string
		fields *fieldpath.Set
	}{{outcome.KeyChanged, difference.Changed}, {outcome.KeyClaimed, difference.Missing}, {outcome.KeyReleased, difference.Extra}} {
		if paths := outcome.FieldPaths(part.fields); len(paths) > 0 {
			values = append(values, part.key, paths[:min(len(paths), maxLoggedFields)])
		}
	}
	return values
}

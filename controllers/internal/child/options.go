package child

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/log"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/pace"
)

// purpose says why a child is applied.
type purpose string

const (
	// applySpec executes the child's plan, and trySpec is its dry run before another child is written.
	applySpec purpose = "ApplySpec"
	trySpec   purpose = "TrySpec"
	// tryAdmission is the dry run that shows whether admission accepts the child, and still mutates it.
	tryAdmission purpose = "TryAdmission"
	// pinAutoscaler fixes the count of a retired autoscaler.
	pinAutoscaler purpose = "PinAutoscaler"
	// followPods moves the targets of a Service whose spec cannot be applied.
	followPods purpose = "FollowPods"
)

// options returns the options for every apply to a child. The caller has charged the first request to the write budget.
func (s *Set) options(ctx context.Context, c *child, why purpose) ssa.Options {
	var options ssa.Options
	switch why {
	case trySpec:
		return ssa.Options{OnConflict: s.policy(), Memo: &c.mem.memo, Key: s.want.key(), DryRun: true}
	case tryAdmission:
		return ssa.Options{OnConflict: s.policy(), Memo: &ssa.Memo{}, Preserve: c.plan.Preserve, DryRun: true}
	case applySpec:
		options = ssa.Options{OnConflict: s.policy(), Memo: &c.mem.memo, Key: s.want.key(), Preserve: c.plan.Preserve}
		// A plan during a pause ignores a postponed patch of claims, so its conflicts can end with the pause.
		conflictsDuringPause := s.app.Spec.Paused && len(c.plan.Conflicts) > 0
		if c.result.Bridged || conflictsDuringPause {
			options.Key = "" // do not memoize a result that can change while the spec and the child stay the same
		}
	case pinAutoscaler:
		options.OnConflict = ssa.Abort
	case followPods:
		options.OnConflict = ssa.Yield
	}

	// Charge each further request.
	isPaid := true
	options.BeforeWrite = func(context.Context) error {
		if isPaid {
			isPaid = false
			return nil
		}
		return s.mem.Budget.Spend(pace.Required, s.Clock.Now())
	}

	// Count each request. finish logs the outcome of the child's plan, so only the other applies are logged here.
	options.AfterWrite = func(step *ownership.Intent, action ssa.Action, err error) {
		c.sentRequest()
		applied := outcome.OfApply(string(action), err)
		s.Metrics.Applies.WithLabelValues(c.Kind.Kind, string(applied)).Inc()
		if err == nil && c.live != nil {
			s.countHandover(c, step)
		}
		message := "Applied"
		if err != nil {
			message = "Failed"
		}
		if why != applySpec {
			log.FromContext(ctx).Info(message, outcome.KeyChild, c.Kind.Kind, outcome.KeyOutcome, applied, outcome.KeyReason, string(why))
		}
	}
	return options
}

func (s *Set) policy() ssa.Policy {
	if s.app.Spec.ConflictPolicy == v1alpha1.ConflictYield {
		return ssa.Yield
	}
	return ssa.Abort
}

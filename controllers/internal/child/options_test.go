package child

import (
	"errors"
	"testing"
	"time"

	clocktesting "k8s.io/utils/clock/testing"

	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/pace"
	"mycompany.io/application-operator/test/support/fixture"
)

func TestEachRequestAfterTheFirstIsChargedToTheWriteBudget(t *testing.T) {
	for _, why := range []purpose{applySpec, pinAutoscaler, followPods} {
		set := &Set{Syncer: &Syncer{Clock: clocktesting.NewFakePassiveClock(fixture.Start)}, app: fixture.App(), want: &Desired{}, mem: &Memory{}}
		set.mem.Budget.Fill(pace.WriteBudget{Burst: 2, Interval: time.Minute}, Digest{1})
		options := set.options(t.Context(), &child{mem: &childMemory{}, result: &outcome.Result{}}, why)

		// The caller has paid for the first request, and the budget has two more.
		for n, isOverBudget := range []bool{false, false, false, true} {
			err := options.BeforeWrite(t.Context())
			if _, isThrottled := errors.AsType[*pace.ThrottledError](err); isThrottled != isOverBudget {
				t.Errorf("%s, request %d: got %v", why, n+1, err)
			}
		}
	}
}

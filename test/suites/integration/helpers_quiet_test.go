package integration

import (
	"context"
	"net/http"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/cluster"
)

const (
	// shortQuietPeriod is how long an operator that has caught up and has no retry scheduled must write nothing to
	// count as idle. It cannot be zero, because the probe does not show whether events for objects that the operator
	// does not own have arrived.
	shortQuietPeriod = 200 * time.Millisecond
	// quietPeriod replaces shortQuietPeriod when a retry may be scheduled. It is somewhat longer than the operator
	// delays a status update that changes only counts.
	quietPeriod = time.Second
)

// retryState holds the operator's process ID and the number of retries that it has scheduled. Comparing two readings
// shows whether a retry was scheduled in between.
type retryState struct {
	operator int
	retries  float64
}

// initialRetryState is the retryState at the start of the current test.
var initialRetryState retryState

func readRetryState() retryState {
	GinkgoHelper()
	read := retryState{operator: env.OperatorPid()}
	Eventually(func() (err error) {
		read.retries, err = env.Retries(context.Background())
		return err
	}).Should(Succeed())
	return read
}

// requiredQuietPeriod returns how long an operator that has caught up must write nothing to count as idle.
func requiredQuietPeriod() time.Duration {
	GinkgoHelper()
	if current := readRetryState(); current != initialRetryState && current.retries > 0 {
		return quietPeriod
	}
	return shortQuietPeriod
}

// catchUp waits until the operator has processed all changes made so far.
func catchUp() {
	GinkgoHelper()
	ctx := context.Background()
	Expect(probe.CatchUp(ctx)).To(Succeed())
	// The probe can overtake other Applications: workers run in parallel, and edits go first after a restart.
	Eventually(ctx, env.Queued).Should(BeZero())
}

// expectNoWrites waits until the operator has processed all changes, and asserts that it has written nothing since
// mark.
func expectNoWrites(mark cluster.Mark) {
	GinkgoHelper()
	catchUp()
	Consistently(func() cluster.Events { return writesSince(mark) }).WithTimeout(requiredQuietPeriod()).Should(BeEmpty())
}

// waitForQuiet waits until the operator has processed all changes and makes no more successful writes. It ignores
// rejected writes, because the operator retries them indefinitely.
func waitForQuiet() {
	GinkgoHelper()
	Eventually(func(g Gomega) {
		mark := auditMark()
		catchUp()
		g.Consistently(func() cluster.Events { return writesSince(mark, cluster.WithCode(http.StatusOK, http.StatusCreated)) }).
			WithTimeout(requiredQuietPeriod()).Should(BeEmpty())
		g.Expect(env.Queued(context.Background())).To(BeZero(), "the operator's queue should be empty")
	}).Should(Succeed())
}

// expectQuietRestart asserts that the operator writes nothing after a restart.
func expectQuietRestart(ctx context.Context) {
	GinkgoHelper()
	waitForQuiet()
	mark := auditMark()
	whileOperatorIsDown(ctx, func() {})
	expectNoWrites(mark)
}

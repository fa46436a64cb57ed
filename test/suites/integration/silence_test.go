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
	// moment is how long the operator must be silent once it has caught up and plans nothing: the probe does not show whether it
	// has heard of what happened to the objects of others.
	shortQuietPeriod = 200 * time.Millisecond
	// quiet is the same if it plans something: somewhat longer than it holds back a status that differs in numbers alone.
	quietPeriod = time.Second
)

// plans tell whether an operator has planned a retry since they were read.
type retryState struct {
	operator int
	retries  float64
}

// atRest are the plans from when the running spec began.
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

// silence is how long the operator, which has caught up, must write nothing to be at rest.
func requiredQuietPeriod() time.Duration {
	GinkgoHelper()
	if current := readRetryState(); current != initialRetryState && current.retries > 0 {
		return quietPeriod
	}
	return shortQuietPeriod
}

// catchUp waits until the operator has dealt with all that has happened so far.
func catchUp() {
	GinkgoHelper()
	ctx := context.Background()
	Expect(probe.CatchUp(ctx)).To(Succeed())
	// Several are dealt with at a time, and after a restart an edit overtakes the rest.
	Eventually(ctx, env.Queued).Should(BeZero())
}

// expectNoWrites claims that the operator has dealt with all that happened, and has written nothing since mark.
func expectNoWrites(mark cluster.Mark) {
	GinkgoHelper()
	catchUp()
	Consistently(func() cluster.Events { return writesSince(mark) }).WithTimeout(requiredQuietPeriod()).Should(BeEmpty())
}

// waitForQuiet waits until the operator has dealt with all that happened, and changes nothing. What is refused, it tries time and again.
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

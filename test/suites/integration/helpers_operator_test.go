package integration

import (
	"context"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gexec"
	"github.com/onsi/gomega/types"

	"mycompany.io/application-operator/test/support/cluster"
)

// runOperator starts a second operator process beside the suite's operator.
func runOperator(ctx context.Context, args ...string) *gexec.Session {
	GinkgoHelper()
	args = append([]string{"--metrics-bind-address=0", "--health-probe-bind-address=0"}, args...)
	session, err := gexec.Start(env.OperatorCommand(ctx, args...), GinkgoWriter, GinkgoWriter)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { session.Kill().Wait(10 * time.Second) })
	return session
}

// expectOneLineError asserts that the process exits with 1 and prints only one line, on standard error.
func expectOneLineError(session *gexec.Session, line types.GomegaMatcher) {
	GinkgoHelper()
	Eventually(session).Should(gexec.Exit(1))
	text := string(session.Err.Contents())
	Expect(strings.Count(text, "\n")).To(Equal(1), text)
	Expect(text).To(And(HavePrefix("application-operator: "), HaveSuffix("\n"), line))
	Expect(session.Out.Contents()).To(BeEmpty())
}

// loggedErrors returns the error lines in the operator's log that mention the test namespace.
func loggedErrors() []string {
	GinkgoHelper()
	log, err := env.OperatorLog()
	Expect(err).NotTo(HaveOccurred())
	var lines []string
	for line := range strings.Lines(log) {
		if strings.Contains(line, "\tERROR\t") && strings.Contains(line, namespace) {
			lines = append(lines, line)
		}
	}
	return lines
}

// expectNoFailures asserts that none of the operator's writes in this test failed, apart from lost races. The operator
// should predict a failure instead of sending the request.
func expectNoFailures() {
	GinkgoHelper()
	// If the operator is stopped during a write, the API server may receive a truncated request.
	truncated := func(e cluster.Event) bool { return e.Code() == 500 && e.RequestBody() == "" }
	Expect(withoutLostRace(writesSince(begin, cluster.WithCode(400, 403, 404, 409, 422, 500), cluster.Except(truncated)))).To(BeEmpty())
}

// Package suite has the set-up and the audit check that the Ginkgo suites share. Its functions fail the running spec
// instead of returning errors. Plain tests and benchmarks use package harness directly.
package suite

import (
	"flag"
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2" //nolint:staticcheck // Reads like the suites that use it.
	. "github.com/onsi/gomega"    //nolint:staticcheck // Reads like the suites that use it.
	"github.com/onsi/gomega/format"

	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/harness"
)

// PollingInterval is the default polling interval of Eventually.
const PollingInterval = 50 * time.Millisecond

// RunWithCore is like Run, for a suite that has Core specs. Under a plain `go test`, it runs only those.
func RunWithCore(t *testing.T, description string) {
	if isPlainGoTest(t) {
		t.Log("running only the core specs; `make test-stories` runs all")
		if err := flag.Set("ginkgo.label-filter", Core[0]); err != nil {
			t.Fatal(err)
		}
	}
	Run(t, description)
}

// isPlainGoTest reports whether all specs are selected, although the timeout is at most Go's default. A whole suite can take longer.
func isPlainGoTest(t *testing.T) bool {
	const defaultTimeout = 10 * time.Minute
	deadline, isLimited := t.Deadline()
	if !isLimited || time.Until(deadline) > defaultTimeout {
		return false
	}
	config, _ := GinkgoConfiguration()
	return len(config.FocusStrings) == 0 && len(config.FocusFiles) == 0 && config.LabelFilter == ""
}

// Run runs the specs of the calling package. A suite can override the defaults for Eventually in its BeforeSuite.
func Run(t *testing.T, description string) {
	if testing.Short() {
		t.Skip("needs a control plane")
	}
	if err := cluster.CheckBinaries(); err != nil {
		t.Fatal(err)
	}
	if isPlainGoTest(t) {
		t.Skip("this suite can exceed Go's default timeout: run `make test-stories`, or select specs with -ginkgo.focus")
	}

	RegisterFailHandler(Fail)
	EnforceDefaultTimeoutsWhenUsingContexts()
	SetDefaultEventuallyTimeout(harness.Timeout)
	SetDefaultEventuallyPollingInterval(PollingInterval)
	format.UseStringerRepresentation = true // prints each audit event as one line
	ReportAfterEach(reportEarlierAttempts)
	RunSpecs(t, description)
}

// AfterEachAttempt is like AfterEach, for a check that a second attempt must not forgive, such as that of the audit log.
// Once the check has failed, each later attempt of the spec fails too.
func AfterEachAttempt(check func()) bool {
	hasFailed := false
	return AfterEach(func() {
		if hasFailed && CurrentSpecReport().NumAttempts > 1 {
			Fail("an earlier attempt of this spec has sent a forbidden request")
		}
		hasFailed = true // a failed check does not return
		check()
		hasFailed = false
	}, Offset(1))
}

// reportEarlierAttempts reports why a flaky spec failed before it passed. Ginkgo does not print these failures.
func reportEarlierAttempts(spec SpecReport) {
	for _, earlier := range spec.AdditionalFailures {
		AddReportEntry("Failed before", earlier.Failure.Location, fmt.Sprintln(earlier.Failure.Message, earlier.Failure.ForwardedPanic))
	}
}

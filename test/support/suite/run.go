// Package suite has the set-up and the audit check that the Ginkgo suites share. Its functions fail the running spec
// instead of returning errors. Plain tests and benchmarks use package harness directly.
package suite

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/ginkgo/v2" //nolint:staticcheck // Reads like the suites that use it.
	. "github.com/onsi/gomega"    //nolint:staticcheck // Reads like the suites that use it.
	"github.com/onsi/gomega/format"

	"mycompany.io/application-operator/test/support/harness"
)

// PollingInterval is the default polling interval of Eventually.
const PollingInterval = 50 * time.Millisecond

// Run runs the specs of the calling package. A suite can override the defaults for Eventually in its BeforeSuite.
func Run(t *testing.T, description string) {
	RegisterFailHandler(Fail)
	EnforceDefaultTimeoutsWhenUsingContexts()
	SetDefaultEventuallyTimeout(harness.Timeout)
	SetDefaultEventuallyPollingInterval(PollingInterval)
	format.UseStringerRepresentation = true // prints each audit event as one line
	ReportAfterEach(reportEarlierAttempts)
	RunSpecs(t, description)
}

// reportEarlierAttempts reports why a flaky spec failed before it passed. Ginkgo does not print these failures.
func reportEarlierAttempts(spec SpecReport) {
	for _, earlier := range spec.AdditionalFailures {
		AddReportEntry("Failed before", earlier.Failure.Location, fmt.Sprintln(earlier.Failure.Message, earlier.Failure.ForwardedPanic))
	}
}

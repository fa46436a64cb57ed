// Package attempts has suites tell why a spec failed before it passed. Ginkgo keeps that to itself.
package attempts

import (
	"fmt"

	"github.com/onsi/ginkgo/v2"
)

// Report is for ReportAfterEach.
func Report(spec ginkgo.SpecReport) {
	for _, earlier := range spec.AdditionalFailures {
		ginkgo.AddReportEntry("Failed before", earlier.Failure.Location, fmt.Sprintln(earlier.Failure.Message, earlier.Failure.ForwardedPanic))
	}
}

package plugin

import (
	"context"
	"regexp"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

var lineOfFix = regexp.MustCompile(`replacesHotfix: "\S+Z"`)

// lineIn returns the line replacesHotfix that a screen prints.
func lineIn(screen string) string {
	GinkgoHelper()
	Expect(oneLine(screen)).To(MatchRegexp(lineOfFix.String()))
	return lineOfFix.FindString(oneLine(screen))
}

// printedLine waits until the Application's message prints a line that is not the given one, and returns it.
func printedLine(ctx context.Context, outdated string) (line string) {
	GinkgoHelper()
	Eventually(ctx, func(ctx context.Context) string {
		line = lineOfFix.FindString(theApplication(ctx).Status.Message)
		return line
	}).ShouldNot(BeElementOf("", outdated))
	return line
}

// awaitNextSecond lets the next write get another time in managedFields than each earlier one.
func awaitNextSecond(ctx context.Context) {
	Eventually(ctx, time.Now).Should(BeTemporally(">=", time.Now().Truncate(time.Second).Add(time.Second)))
}

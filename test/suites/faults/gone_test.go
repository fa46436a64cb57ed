package faults

import (
	"net/http"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/faultproxy"
)

var _ = Describe("The operator applies all edits after an outage", func() {
	DescribeTable("in which requests get",
		func(ctx SpecContext, match faultproxy.Match, fault faultproxy.Fault) {
			names := numbered(20)
			givenSynced(ctx, names, exposed)

			By("editing")
			begun := time.Now()
			rule := proxy.Add(match, fault)
			applyAll(ctx, names, newImage)
			Eventually(func() []string { return unaffected(names, rule) }).Should(BeEmpty())
			Consistently(func(g Gomega) {
				g.Expect(requestsByResource(rule)).To(HaveEach(BeNumerically("<=", len(names)*maxAttempts(begun))))
			}).WithTimeout(holdPeriod).Should(Succeed(), "the number of retries must be bounded")

			By("ending the fault")
			proxy.Clear()
			Eventually(ctx, unsettledProblems).Should(BeEmpty())
		},
		Entry("a load balancer's 404 for every resource", faultproxy.Match{}, faultproxy.NotServed()),
		Entry("the API server's 404 for every resource", faultproxy.Match{}, faultproxy.Status(http.StatusNotFound)),
		// The short form covers this fault for a single Application in converge_test.go.
		onlyLong(Entry("a 409 for every status write", faultproxy.Match{Resource: "applications/status"}, faultproxy.Status(http.StatusConflict))),
	)
})

// onlyLong returns the entries only if FAULTS=all is set.
func onlyLong(entries ...TableEntry) []TableEntry {
	if long() {
		return entries
	}
	return nil
}

// unaffected returns the named Applications for which the rule has not matched a request yet.
func unaffected(names []string, rule *faultproxy.Rule) (rest []string) {
	met := map[string]bool{}
	for _, request := range rule.Requests() {
		met[applicationIn(request.Name)] = true
	}
	for _, name := range names {
		if !met[name] {
			rest = append(rest, name)
		}
	}
	return rest
}

// requestsByResource counts the requests that a rule has matched. The children and the status have separate back-offs, and
// maxAttempts is the limit for one of them.
func requestsByResource(rule *faultproxy.Rule) map[string]int {
	counts := map[string]int{}
	for _, request := range rule.Requests() {
		counts[request.Resource]++
	}
	return counts
}

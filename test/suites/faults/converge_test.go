package faults

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/faultproxy"
)

// applicationCount is how many Applications meet a fault, or live beside those that do.
const applicationCount = 20

// maxAttempts is how often a kind of request may have been sent for one Application that fails since then. Back-off from
// 100 ms on takes about seven tries in the first seconds, and one in each maxBackoff from there on; a client's library
// repeats some by itself.
func maxAttempts(since time.Time) int { return 14 + 2*int(time.Since(since)/maxBackoff) }

// subject is an Application and the fault that its requests meet, nil for none.
type subject struct {
	name  string
	fault *faultproxy.Fault
}

// oneFaultEach gives each fault an Application, and leaves the rest of the crowd in peace.
func oneFaultEach() []subject {
	var subjects []subject
	for i := range everyFault {
		subjects = append(subjects, subject{"app-" + everyFault[i].String(), &everyFault[i]})
	}
	for len(subjects) < applicationCount {
		subjects = append(subjects, subject{name: fmt.Sprint("well-", len(subjects))})
	}
	return subjects
}

// sameFaultForAll gives one fault to the whole crowd.
func sameFaultForAll(fault faultproxy.Fault) []subject {
	var subjects []subject
	for _, name := range numbered(applicationCount) {
		subjects = append(subjects, subject{name, &fault})
	}
	return subjects
}

var _ = Describe("Edits arrive once it stops that", func() {
	for _, k := range requestKinds {
		if !long() {
			It(k.name+" fails, for each Application in another way", func(ctx SpecContext) { converge(ctx, k, oneFaultEach()) })
			continue
		}
		for _, fault := range everyFault {
			It(fmt.Sprintf("%s fails: %s", k.name, fault), func(ctx SpecContext) { converge(ctx, k, sameFaultForAll(fault)) })
		}
	}
})

func converge(ctx context.Context, k requestKind, subjects []subject) {
	pending := k.pending
	if pending == nil {
		pending = unsettledProblems
	}
	var names, healthy []string
	for _, s := range subjects {
		names = append(names, s.name)
		if s.fault == nil {
			healthy = append(healthy, s.name)
		}
	}
	k.before(ctx, names)

	By("editing while the requests fail")
	begun := time.Now()
	faults := map[string]*faultproxy.Rule{}
	for _, s := range subjects {
		if s.fault != nil {
			match := k.match
			match.Namespace, match.Name = namespace, named(s.name)
			faults[s.name] = proxy.Add(match, *s.fault)
		}
	}
	forEach(names, func(name string) { k.cause(ctx, name) })
	if !k.optional {
		Eventually(func() []string { return unhitRules(faults) }).Should(BeEmpty(), "all Applications meet their fault")
	}
	Eventually(ctx, func(ctx context.Context) ([]string, error) {
		problems, err := pending(ctx)
		return slices.DeleteFunc(problems, func(problem string) bool {
			name, _, _ := strings.Cut(problem, ":")
			return !slices.Contains(healthy, name)
		}), err
	}).Should(BeEmpty(), "those that meet none are as well as ever")
	Consistently(func() []string { return excessiveHits(faults, max(1, k.children)*maxAttempts(begun)) }).WithTimeout(holdPeriod).Should(BeEmpty(), "requests are bounded")

	By("letting all requests pass")
	proxy.Clear()
	Eventually(ctx, pending).Should(BeEmpty())
}

// unhitRules returns the Applications that have not met their fault.
func unhitRules(faults map[string]*faultproxy.Rule) (names []string) {
	for name, rule := range faults {
		if rule.Hits() == 0 {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// excessiveHits returns the Applications for which a request was sent too often.
func excessiveHits(faults map[string]*faultproxy.Rule, limit int) (names []string) {
	for name, rule := range faults {
		if hits := rule.Hits(); hits > limit {
			names = append(names, fmt.Sprintf("%s: %d times", name, hits))
		}
	}
	slices.Sort(names)
	return names
}

// What the table above does not know would go untried.
var _ = AfterSuite(func() {
	if env == nil {
		return
	}
	events, err := env.OperatorRequests(cluster.Mark{})
	Expect(err).NotTo(HaveOccurred())
	unknown := map[string]cluster.Event{}
	for _, e := range events {
		if e.ObjectRef == nil || e.ObjectRef.Resource == "" || e.Verb == "list" {
			continue // the API server's description of itself; lists and watches have a table of their own
		}
		request := faultproxy.Request{
			Verb: e.Verb, Resource: e.ObjectRef.Resource, Subresource: e.ObjectRef.Subresource, FieldManager: e.FieldManager(),
			Namespace: e.ObjectRef.Namespace, Name: e.ObjectRef.Name,
		}
		// The log does not tell an apply from other patches, but that of the operator's only these are lists.
		if e.Verb == "patch" && e.ObjectRef.Resource != "events" && cmp.Or(e.RequestBody(), "{")[0] != '[' {
			request.Verb = "apply"
		}
		if !slices.ContainsFunc(requestKinds, func(k requestKind) bool { return k.match.Selects(request) }) {
			unknown[fmt.Sprint(request.Verb, request.Resource, request.Subresource)] = e
		}
	}
	Expect(unknown).To(BeEmpty(), "each kind of request that the operator sends has to meet the faults")
})

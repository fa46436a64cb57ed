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

// applicationCount is the number of Applications in a spec, including those whose requests do not fail.
const applicationCount = 20

// maxAttempts returns how often the operator may have sent one kind of request for an Application that has been failing
// since the given time. A back-off from 100 ms makes about seven attempts in the first seconds, and then one per
// maxBackoff. The limit is twice that, because client-go repeats some requests itself.
func maxAttempts(since time.Time) int { return 14 + 2*int(time.Since(since)/maxBackoff) }

// subject is an Application and the fault that is injected into its requests, or nil for a healthy Application.
type subject struct {
	name  string
	fault *faultproxy.Fault
}

// oneFaultEach returns one subject for each fault, and fills the list up to applicationCount with healthy subjects.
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

// sameFaultForAll returns applicationCount subjects that all have the given fault.
func sameFaultForAll(fault faultproxy.Fault) []subject {
	var subjects []subject
	for _, name := range numbered(applicationCount) {
		subjects = append(subjects, subject{name, &fault})
	}
	return subjects
}

var _ = Describe("The operator applies all edits after it recovers from a failure of", func() {
	for _, k := range halfOfKinds(0) {
		if !long() {
			It(k.name+", with a different fault for each Application", func(ctx SpecContext) { converge(ctx, k, oneFaultEach()) })
			continue
		}
		for _, fault := range everyFault {
			It(fmt.Sprintf("%s, with the fault %s", k.name, fault), func(ctx SpecContext) { converge(ctx, k, sameFaultForAll(fault)) })
		}
	}
})

// converge makes one kind of request fail for the subjects. It expects healthy Applications to be unaffected, retries
// to be bounded, and all Applications to settle once the faults end.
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
		Eventually(func() []string { return unhitRules(faults) }).Should(BeEmpty(), "every fault must be injected at least once")
	}
	Eventually(ctx, func(ctx context.Context) ([]string, error) {
		problems, err := pending(ctx)
		return slices.DeleteFunc(problems, func(problem string) bool {
			name, _, _ := strings.Cut(problem, ":")
			return !slices.Contains(healthy, name)
		}), err
	}).Should(BeEmpty(), "Applications without a fault must settle")
	Consistently(func() []string {
		requested := int(time.Since(begun) / time.Second) // a 429 asks for a retry after a second, which client-go sends itself
		return excessiveHits(faults, max(1, k.children)*(maxAttempts(begun)+requested))
	}).WithTimeout(holdPeriod).Should(BeEmpty(), "the number of retries must be bounded")

	By("letting all requests pass")
	proxy.Clear()
	Eventually(ctx, pending).Should(BeEmpty())
}

// unhitRules returns the sorted keys of the rules that have not matched a request yet.
func unhitRules(faults map[string]*faultproxy.Rule) (names []string) {
	for name, rule := range faults {
		if rule.Hits() == 0 {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// excessiveHits returns a line for each rule that has matched more than limit requests.
func excessiveHits(faults map[string]*faultproxy.Rule, limit int) (names []string) {
	for name, rule := range faults {
		if hits := rule.Hits(); hits > limit {
			names = append(names, fmt.Sprintf("%s: %d times", name, hits))
		}
	}
	slices.Sort(names)
	return names
}

// Every request that the operator sent during the suite must match an entry of requestKinds. Otherwise no fault would
// ever be injected into it.
var _ = AfterSuite(func() {
	if env == nil {
		return
	}
	events, err := env.OperatorRequests(cluster.Mark{})
	Expect(err).NotTo(HaveOccurred())
	unknown := map[string]cluster.Event{}
	for _, e := range events {
		if e.ObjectRef == nil || e.ObjectRef.Resource == "" || e.Verb == "list" {
			continue // discovery is skipped, and list_test.go covers lists and watches
		}
		if e.ObjectRef.Resource == "poddisruptionbudgets" {
			continue // an optional kind is applied by the same code as a Service, whose faults requestKinds covers
		}
		request := faultproxy.Request{
			Verb: e.Verb, Resource: e.ObjectRef.Resource, Subresource: e.ObjectRef.Subresource, FieldManager: e.FieldManager(),
			Namespace: e.ObjectRef.Namespace, Name: e.ObjectRef.Name,
		}
		// The audit log does not distinguish an apply from other patches. Except for Events, the operator's other
		// patches are JSON patches, whose body is an array.
		if e.Verb == "patch" && e.ObjectRef.Resource != "events" && cmp.Or(e.RequestBody(), "{")[0] != '[' {
			request.Verb = "apply"
		}
		if !slices.ContainsFunc(requestKinds, func(k requestKind) bool { return k.match.Selects(request) }) {
			unknown[fmt.Sprint(request.Verb, request.Resource, request.Subresource)] = e
		}
	}
	Expect(unknown).To(BeEmpty(), "requestKinds must list every kind of request that the operator sends")
})

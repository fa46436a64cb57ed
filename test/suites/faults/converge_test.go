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

// crowd is how many Applications meet a fault, or live beside those that do.
const crowd = 20

// fewTries is how often a kind of request may have been sent for one Application that fails since then. Back-off from
// 100 ms on takes about seven tries in the first seconds, and one in each maxBackoff from there on; a client's library
// repeats some by itself.
func fewTries(since time.Time) int { return 14 + 2*int(time.Since(since)/maxBackoff) }

// subject is an Application and the fault that its requests meet, nil for none.
type subject struct {
	name  string
	fault *faultproxy.Fault
}

// sharing gives each fault an Application, and leaves the rest of the crowd in peace.
func sharing() []subject {
	var subjects []subject
	for i := range everyFault {
		subjects = append(subjects, subject{"app-" + everyFault[i].String(), &everyFault[i]})
	}
	for len(subjects) < crowd {
		subjects = append(subjects, subject{name: fmt.Sprint("well-", len(subjects))})
	}
	return subjects
}

// all gives one fault to the whole crowd.
func all(fault faultproxy.Fault) []subject {
	var subjects []subject
	for _, name := range numbered(crowd) {
		subjects = append(subjects, subject{name, &fault})
	}
	return subjects
}

var _ = Describe("Edits arrive once it stops that", func() {
	for _, k := range kinds {
		if !long() {
			It(k.name+" fails, for each Application in another way", func(ctx SpecContext) { converge(ctx, k, sharing()) })
			continue
		}
		for _, fault := range everyFault {
			It(fmt.Sprintf("%s fails: %s", k.name, fault), func(ctx SpecContext) { converge(ctx, k, all(fault)) })
		}
	}
})

func converge(ctx context.Context, k kind, subjects []subject) {
	done := k.unsettled
	if done == nil {
		done = unsettled
	}
	var names, well []string
	for _, s := range subjects {
		names = append(names, s.name)
		if s.fault == nil {
			well = append(well, s.name)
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
		Eventually(func() []string { return without(faults) }).Should(BeEmpty(), "all Applications meet their fault")
	}
	Eventually(ctx, func(ctx context.Context) ([]string, error) {
		complaints, err := done(ctx)
		return slices.DeleteFunc(complaints, func(complaint string) bool {
			name, _, _ := strings.Cut(complaint, ":")
			return !slices.Contains(well, name)
		}), err
	}).Should(BeEmpty(), "those that meet none are as well as ever")
	Consistently(func() []string { return tooMany(faults, max(1, k.children)*fewTries(begun)) }).WithTimeout(aWhile).Should(BeEmpty(), "requests are bounded")

	By("letting all requests pass")
	proxy.Clear()
	Eventually(ctx, done).Should(BeEmpty())
}

// without returns the Applications that have not met their fault.
func without(faults map[string]*faultproxy.Rule) (names []string) {
	for name, rule := range faults {
		if rule.Hits() == 0 {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// tooMany returns the Applications for which a request was sent too often.
func tooMany(faults map[string]*faultproxy.Rule, limit int) (names []string) {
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
		if !slices.ContainsFunc(kinds, func(k kind) bool { return k.match.Selects(request) }) {
			unknown[fmt.Sprint(request.Verb, request.Resource, request.Subresource)] = e
		}
	}
	Expect(unknown).To(BeEmpty(), "each kind of request that the operator sends has to meet the faults")
})

package faults

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/faultproxy"
)

// watched lists the resources that the operator lists and watches.
var watched = []string{v1alpha1.Resource, "deployments", "services"}

var _ = Describe("The operator applies the edits that it missed once its lists and watches recover", func() {
	if !long() {
		It("from a mix of faults", func(ctx SpecContext) {
			relist(ctx, map[string][]faultproxy.Fault{
				v1alpha1.Resource: {faultproxy.Status(http.StatusGone), faultproxy.Status(http.StatusTooManyRequests), faultproxy.Truncated()},
				"deployments":     {faultproxy.Status(http.StatusInternalServerError), faultproxy.CutAfter(), faultproxy.Status(http.StatusForbidden)},
				"services":        {faultproxy.Status(http.StatusNotFound), faultproxy.CutBefore(), faultproxy.Hang(hangDuration)},
			})
		})
		return
	}
	for _, fault := range everyFault {
		It(fmt.Sprintf("from the fault %s", fault), func(ctx SpecContext) {
			times := 3
			if fault.String() == "slow" {
				times = 1 // a slow watch succeeds, so the operator sends no further request
			}
			faults := map[string][]faultproxy.Fault{}
			for _, resource := range watched {
				faults[resource] = slices.Repeat([]faultproxy.Fault{fault}, times)
			}
			relist(ctx, faults)
		})
	}
})

var _ = Describe("When the API server returns stale lists, the operator", func() {
	It("applies every edit, even if the stale children already match the new spec", func(ctx SpecContext) {
		listOld(ctx, "deployments", "services")
		// The client cannot wait for the cache to show a write whose response it has not received.
		lost := proxy.Add(faultproxy.Match{Verbs: []string{"apply"}, Resource: "services", Namespace: namespace, ExcludeDryRuns: true},
			faultproxy.InTurn(faultproxy.CutAfter()))
		givenSynced(ctx, numbered(applicationCount), newPort)
		Expect(lost.Hits()).NotTo(BeZero())
		givenSynced(ctx, numbered(applicationCount), exposed) // the spec that the stale children match
	})

	It("applies an edit of both children, although a failed request reveals only one stale child at a time", func(ctx SpecContext) {
		listOld(ctx, "deployments", "services")
		// After three failures, the Service no longer waits for the Deployment. Its write is stored without a response.
		for _, name := range numbered(applicationCount) {
			applies := faultproxy.Match{Verbs: []string{"apply"}, Namespace: namespace, Name: named(name), ExcludeDryRuns: true}
			applies.Resource = "deployments"
			proxy.Add(applies, faultproxy.InTurn(slices.Repeat([]faultproxy.Fault{faultproxy.CutBefore()}, 3)...))
			applies.Resource = "services"
			proxy.Add(applies, faultproxy.InTurn(faultproxy.CutAfter()))
		}
		givenSynced(ctx, numbered(applicationCount), newPort)
	})

	It("creates a child again whose deletion got no response, although the stale child matches the new spec", func(ctx SpecContext) {
		listOld(ctx, "services")
		proxy.Add(faultproxy.Match{Verbs: []string{"delete"}, Resource: "services", Namespace: namespace}, faultproxy.CutAfter())
		applyAll(ctx, numbered(applicationCount), internal)
		Eventually(ctx, func(ctx context.Context) int { return len(must(takeSnapshot(ctx)).services) }).Should(BeZero())
		givenSynced(ctx, numbered(applicationCount), exposed)
	})

	It("applies edits late, but reverts none, if the listed Applications are stale", func(ctx SpecContext) {
		edited := listOld(ctx, v1alpha1.Resource)
		Consistently(func() cluster.Events { return requests(edited, childWrites) }).WithTimeout(holdPeriod).Should(BeEmpty())
		applyAll(ctx, numbered(applicationCount), newPort)
		proxy.Clear()
		Eventually(ctx, unsettledProblems).Should(BeEmpty())
	})
})

var _ = Describe("When the API server denies the watch of an optional kind, the operator", func() {
	It("writes no status and no Event for a brief denial, and reports a lasting one within 30 seconds", func(ctx SpecContext) {
		restartAfterSpec()
		applyAll(ctx, numbered(applicationCount), "{image: 'registry.example/web:1', disruptionBudget: {}}")
		Eventually(ctx, syncedStates).Should(HaveExactElements("True/" + v1alpha1.ReasonSynced))
		catchUp(ctx)
		reads := faultproxy.Match{Verbs: []string{"list", "watch"}, Resource: "poddisruptionbudgets"}
		deny := func() *faultproxy.Rule {
			rule := proxy.Add(reads, faultproxy.Status(http.StatusForbidden))
			Eventually(func() int { return proxy.CutOff(reads) + rule.Hits() }).ShouldNot(BeZero())
			Eventually(rule.Hits).ShouldNot(BeZero())
			return rule
		}

		By("denying the watch for two seconds, as an API server that is starting does")
		begin := now()
		denial := deny()
		Consistently(func() cluster.Events { return requests(begin, statusWrites) }).WithTimeout(holdPeriod).Should(BeEmpty())
		proxy.Remove(denial)
		watches := proxy.Add(faultproxy.Match{Verbs: []string{"watch"}, Resource: reads.Resource}, faultproxy.Pass())
		Eventually(watches.Hits).Should(BeNumerically(">=", 3), "the check of the permissions and both caches should watch again")
		catchUp(ctx)
		Expect(requests(begin, cluster.Writes())).To(BeEmpty())

		By("denying the watch for good")
		proxy.Remove(watches)
		deny()
		Eventually(ctx, syncedStates).WithTimeout(30 * time.Second).Should(HaveExactElements("False/" + v1alpha1.ReasonForbidden))
	})
})

// listOld edits the Applications, and then makes the operator list the resources as they were before the edits, while
// its watches of them fail. It returns the audit log's position after the edits were applied.
func listOld(ctx context.Context, resources ...string) cluster.Mark {
	GinkgoHelper()
	restartAfterSpec()
	givenSynced(ctx, numbered(applicationCount), exposed)
	before := &v1alpha1.ApplicationList{}
	Expect(env.Client.List(ctx, before)).To(Succeed())
	givenSynced(ctx, numbered(applicationCount), newImage)
	edited := now()
	lists := map[string]*faultproxy.Rule{}
	for _, resource := range resources {
		watches := faultproxy.Match{Verbs: []string{"watch"}, Resource: resource}
		proxy.Add(watches, faultproxy.Status(http.StatusForbidden))
		lists[resource] = proxy.Add(faultproxy.Match{Verbs: []string{"list"}, Resource: resource}, faultproxy.StaleList(before.ResourceVersion))
		proxy.CutOff(watches)
	}
	Eventually(func() []string { return unhitRules(lists) }).Should(BeEmpty())
	return edited
}

// relist breaks all watches, edits the Applications, and expects them to settle. The following lists and watches of
// each resource get that resource's faults, one per request.
func relist(ctx context.Context, faults map[string][]faultproxy.Fault) {
	GinkgoHelper()
	restartAfterSpec()
	names := numbered(applicationCount)
	givenSynced(ctx, names, exposed)
	rules := map[string]*faultproxy.Rule{}
	for resource, some := range faults {
		rules[resource] = proxy.Add(faultproxy.Match{Verbs: []string{"list", "watch"}, Resource: resource}, faultproxy.InTurn(some...))
	}
	Expect(proxy.CutOff(faultproxy.Match{Verbs: []string{"watch"}})).To(BeNumerically(">=", len(watched)))
	applyAll(ctx, names, newImage)
	for resource, rule := range rules {
		Eventually(rule.Hits).Should(BeNumerically(">=", len(faults[resource])), resource)
	}
	Eventually(ctx, unsettledProblems).Should(BeEmpty())
}

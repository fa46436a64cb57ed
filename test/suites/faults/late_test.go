package faults

import (
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/faultproxy"
)

var _ = Describe("Writes that the network delivers after later ones", func() {
	It("do not leave outdated children or an outdated status", func(ctx SpecContext) {
		names := numbered(5)
		givenSynced(ctx, names, internal)
		catchUp(ctx) // otherwise a repeated status write could be delayed instead of the intended one

		By("editing, while the proxy delays the first write to each resource")
		resources := []string{"deployments", "services", "applications/status"}
		late := map[string]*faultproxy.Rule{}
		for _, name := range names {
			for _, resource := range resources {
				late[name+" "+resource] = proxy.Add(faultproxy.Match{Verbs: []string{"apply"},
					Resource: resource, Namespace: namespace, Name: named(name)},
					faultproxy.InTurn(faultproxy.Late()))
			}
		}
		givenSynced(ctx, names, newImage)
		Expect(unhitRules(late)).To(BeEmpty())

		By("reverting the edit, and then delivering the delayed writes")
		givenSynced(ctx, names, internal)
		mark := now()
		proxy.Clear()
		for _, resource := range resources {
			Eventually(func() cluster.Events { return requests(mark, cluster.OnResource(resource), outdated) }).Should(HaveLen(len(names)), resource)
		}
		Eventually(ctx, unsettledProblems).Should(BeEmpty())
	})
})

// outdated selects the operator's writes for the spec newImage.
func outdated(e cluster.Event) bool {
	return slices.ContainsFunc([]string{"web:2", `"kind":"Service"`, `"observedGeneration":2`},
		func(part string) bool { return strings.Contains(e.RequestBody(), part) })
}

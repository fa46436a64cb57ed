package faults

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	eventsv1 "k8s.io/api/events/v1"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/faultproxy"
)

var _ = Describe("When every request for a child loses its connection, the operator", func() {
	DescribeTable("reports the failure once, without network addresses, and recovers",
		func(ctx SpecContext, before string, fault, statusFault faultproxy.Fault) {
			names := numbered(5)
			if before != "" {
				givenSynced(ctx, names, before)
			}
			for _, resource := range []string{"deployments", "services"} {
				proxy.Add(faultproxy.Match{Verbs: []string{"get", "apply", "patch", "delete"}, Resource: resource, Namespace: namespace}, fault)
			}
			proxy.Add(faultproxy.Match{Verbs: []string{"apply"}, Resource: "applications/status", Namespace: namespace}, statusFault)
			mark := now()
			applyAll(ctx, names, newImage)
			Eventually(ctx, syncedStates).Should(HaveExactElements("False/" + v1alpha1.ReasonApplyFailed))

			By("checking the conditions and Events")
			for _, name := range names {
				for _, conditionType := range []string{v1alpha1.ConditionSynced, v1alpha1.ConditionReady} {
					c := apimeta.FindStatusCondition(application(ctx, name).Status.Conditions, conditionType)
					Expect(c).NotTo(BeNil(), conditionType)
					Expect(c.Message).NotTo(Or(MatchRegexp(`\d+\.\d+\.\d+\.\d+`), MatchRegexp(`:\d+`), ContainSubstring("http")),
						"the message must not contain addresses or ports")
				}
			}
			Eventually(ctx, eventsOf(v1alpha1.ReasonApplyFailed)).Should(ContainElements(names))

			By("checking that the status is not written repeatedly")
			Consistently(func() int { return len(requests(mark, statusWrites)) }).WithTimeout(2 * maxBackoff).Should(BeNumerically("<=", 2*len(names)))

			By("ending the fault")
			proxy.Clear()
			Eventually(ctx, unsettledProblems).Should(BeEmpty())
		},
		Entry("if the children must be created, and the responses to status writes are lost too", "", faultproxy.CutBefore(), faultproxy.CutAfter()),
		Entry("if the children must be updated", exposed, faultproxy.CutBefore(), faultproxy.Pass()),
		Entry("if the requests hang before they fail", exposed, faultproxy.Hang(500*time.Millisecond), faultproxy.Pass()),
	)
})

// eventsOf returns a function that lists the names of the Applications that have an Event with the given reason.
func eventsOf(reason string) func(context.Context) ([]string, error) {
	return func(ctx context.Context) (names []string, _ error) {
		list := &eventsv1.EventList{}
		if err := env.Client.List(ctx, list, client.InNamespace(namespace)); err != nil {
			return nil, err
		}
		for i := range list.Items {
			if event := &list.Items[i]; event.Reason == reason && event.Regarding.Kind == v1alpha1.Kind {
				names = append(names, event.Regarding.Name)
			}
		}
		return names, nil
	}
}

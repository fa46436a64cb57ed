package faults

import (
	"context"
	"net/http"
	"strconv"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/faultproxy"
)

var kindsOfList = []TableEntry{Entry("with streamed lists", true), Entry("without streamed lists", false)}

// startListing starts an operator whose caches use streamed or plain lists.
func startListing(ctx context.Context, server string, isStreamed bool) {
	GinkgoHelper()
	const gate = "KUBE_FEATURE_WatchListClient"
	GinkgoT().Setenv(gate, strconv.FormatBool(isStreamed))
	defer GinkgoT().Setenv(gate, "true")
	Expect(env.StartOperatorThrough(ctx, server, operatorFlags...)).To(Succeed())
}

var _ = DescribeTable("A new list reveals each object that was changed, deleted or re-created while the watches were down,",
	func(ctx SpecContext, isStreamed bool) {
		const spec = "{image: 'registry.example/web:1', disruptionBudget: {maxUnavailable: 1}}"
		metaOf := func(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: namespace, Name: name} }
		deployment := func(name string) client.Object { return &appsv1.Deployment{ObjectMeta: metaOf(name)} }
		budget := func(name string) client.Object { return &policyv1.PodDisruptionBudget{ObjectMeta: metaOf(name)} }
		Expect(env.StopOperator()).To(Succeed())
		startListing(ctx, proxy.URL(), isStreamed)
		restartAfterSpec()
		givenSynced(ctx, []string{"unchanged", "edited", "re-created", "no-deployment", "no-budget", "edited-budget"}, spec)
		catchUp(ctx)

		By("failing the watches until the caches try to list again")
		failure := faultproxy.Status(http.StatusInternalServerError)
		lists := map[string]*faultproxy.Rule{}
		for _, resource := range []string{"applications", "deployments", "poddisruptionbudgets"} {
			lists[resource] = proxy.Add(faultproxy.Match{Verbs: []string{"list"}, Resource: resource}, failure)
			watches := faultproxy.Match{Verbs: []string{"watch"}, Resource: resource}
			proxy.Add(watches, failure)
			proxy.CutOff(watches)
		}
		Eventually(unhitRules).WithArguments(lists).Should(BeEmpty())

		mark := now()
		apply(ctx, "edited", newImage)
		deleting(ctx, "re-created")
		for _, child := range []client.Object{deployment("re-created"), budget("re-created"), deployment("no-deployment"), budget("no-budget")} {
			Expect(env.Client.Delete(ctx, child)).To(Succeed())
		}
		apply(ctx, "re-created", spec)
		Expect(env.MergeYAML(ctx, "editor", budget("edited-budget"), "spec: {maxUnavailable: null}")).To(Succeed())

		proxy.Clear()
		Eventually(ctx, unsettledProblems).Should(BeEmpty())
		for _, name := range []string{"re-created", "no-budget", "edited-budget"} {
			Eventually(ctx, func(ctx context.Context) (client.Object, error) {
				live := budget(name)
				return live, env.Client.Get(ctx, client.ObjectKeyFromObject(live), live)
			}).Should(HaveField("Spec.MaxUnavailable", Not(BeNil())), name)
		}
		Expect(requests(mark, cluster.Writes(), cluster.Named("unchanged"))).To(BeEmpty())
	},
	kindsOfList,
)

package faults

import (
	"net/http"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/faultproxy"
	"mycompany.io/application-operator/test/support/harness"
)

var _ = It("While the watches of the children lag, the operator keeps reporting a conflict that it has seen", func(ctx SpecContext) {
	const (
		spec     = "{image: 'registry.example/web:1', replicas: 2, port: 8080, expose: ClusterIP}"
		conflict = "False/" + v1alpha1.ReasonFieldConflict
	)
	// Each Application is named after the resource that gets its hotfix.
	resources := []string{"deployments", "services"}
	deployment := &appsv1.Deployment{Namespace: namespace, Name: "deployments"}
	service := &corev1.Service{Namespace: namespace, Name: "services"}
	Expect(env.StopOperator()).To(Succeed())
	startListing(ctx, proxy.URL(), false)
	restartAfterSpec()
	givenSynced(ctx, resources, spec)
	catchUp(ctx)

	By("keeping a harmless edit and a later hotfix from the caches")
	var heldLists []*faultproxy.Rule
	for _, resource := range resources {
		heldLists = append(heldLists, proxy.Add(faultproxy.Match{Verbs: []string{"list"}, Resource: resource}, faultproxy.Hang(harness.Timeout)))
		watches := faultproxy.Match{Verbs: []string{"watch"}, Resource: resource}
		proxy.Add(watches, faultproxy.Status(http.StatusInternalServerError))
		Expect(proxy.CutOff(watches)).NotTo(BeZero())
	}
	for _, child := range []client.Object{deployment, service} {
		Expect(env.MergeYAML(ctx, "editor", child, "{metadata: {annotations: {note: a}}}")).To(Succeed())
	}
	beforeHotfixes := must(takeSnapshot(ctx)).services[service.Name].ResourceVersion
	Expect(env.MergeYAML(ctx, "kubectl-edit", deployment, "{spec: {replicas: 1}}")).To(Succeed())
	Expect(env.MergeYAML(ctx, "kubectl-edit", service, "{spec: {type: NodePort}}")).To(Succeed())

	By("revealing the hotfixes through a release, and reverting it")
	apply(ctx, deployment.Name, "{image: 'registry.example/web:2', replicas: 2, port: 8080, expose: ClusterIP}")
	apply(ctx, service.Name, "{image: 'registry.example/web:1', replicas: 2, port: 8080, servicePort: 80, expose: ClusterIP}")
	Eventually(ctx, syncedStates).Should(HaveExactElements(conflict))
	applyAll(ctx, resources, spec)
	Eventually(ctx, syncedStates).Should(HaveExactElements(conflict))
	Expect(env.AwaitAllReconciled(ctx)).To(Succeed())

	By("letting the caches advance to the harmless edit")
	mark := now()
	for _, resource := range resources {
		proxy.Add(faultproxy.Match{Verbs: []string{"list"}, Resource: resource}, faultproxy.StaleList(beforeHotfixes))
	}
	proxy.Remove(heldLists...)
	for _, resource := range resources {
		reactions := cluster.Any(cluster.OnResource(resource), statusWrites)
		Eventually(func() cluster.Events { return requests(mark, cluster.Named(resource), reactions) }).ShouldNot(BeEmpty())
	}
	Expect(env.AwaitAllReconciled(ctx)).To(Succeed())
	Expect(syncedStates(ctx)).To(HaveExactElements(conflict))
})

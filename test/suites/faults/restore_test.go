package faults

import (
	"net"
	"net/http"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/faultproxy"
)

var _ = Describe("After etcd is restored from an older backup, the operator", func() {
	DescribeTable("brings all children in line with the restored Applications, without a restart,", func(ctx SpecContext, isStreamed bool) {
		// As with a real load balancer or the API server's Service, no request gets through before the API server is ready.
		balancer := &balancer{address: must(env.ReserveAddress())}
		balancer.open()
		Expect(env.StopOperator()).To(Succeed())
		startListing(ctx, "http://"+balancer.address, isStreamed)
		DeferCleanup(func(ctx SpecContext) {
			Expect(env.StopOperator()).To(Succeed())
			Expect(balancer.server.Close()).To(Succeed())
			start(ctx, operatorFlags...)
		})
		names := numbered(10)
		givenSynced(ctx, names, exposed)
		older, err := env.CopyStore()
		Expect(err).NotTo(HaveOccurred())

		By("creating one Application, deleting one and editing the others, and then restoring etcd")
		const created = "created"
		deleted := names[len(names)-1]
		givenSynced(ctx, []string{created}, exposed)
		deleting(ctx, deleted)
		for _, child := range []client.Object{&appsv1.Deployment{}, &corev1.Service{}} { // as the garbage collector does
			child.SetNamespace(namespace)
			child.SetName(deleted)
			Expect(env.Client.Delete(ctx, child)).To(Succeed())
		}
		names = names[:len(names)-1]
		applyAll(ctx, names, newImage)
		Eventually(ctx, unsettledProblems).Should(BeEmpty())
		for _, name := range names {
			Expect(application(ctx, name)).To(HaveField("Generation", BeEquivalentTo(2)))
		}
		hidden := proxy.Add(faultproxy.Match{Verbs: []string{"list", "watch"}, Resource: v1alpha1.Resource}, faultproxy.CutBefore())
		mark := now()
		Expect(balancer.server.Close()).To(Succeed())
		Expect(env.RestoreStore(ctx, older)).To(Succeed())
		balancer.open()
		Eventually(func() cluster.Events { return requests(mark, cluster.Named(created)) }).ShouldNot(BeEmpty(), "the operator must notice the missing children of the Application that is only in its cache")
		proxy.Remove(hidden)
		Expect(application(ctx, names[0])).To(HaveField("Generation", BeEquivalentTo(1)))
		names = append(names, deleted)

		By("editing half of the Applications differently, which reuses their generation numbers")
		applyAll(ctx, names[:len(names)/2], "{image: 'registry.example/web:3', port: 9090, expose: ClusterIP}")
		Expect(application(ctx, names[0])).To(HaveField("Generation", BeEquivalentTo(2)))
		Eventually(ctx, unsettledProblems).Should(BeEmpty())
		Consistently(ctx, unsettledProblems).WithTimeout(2 * maxBackoff).Should(BeEmpty())

		By("editing all Applications once more")
		applyAll(ctx, names, "{image: 'registry.example/web:4', port: 9090, expose: ClusterIP}")
		Eventually(ctx, unsettledProblems).Should(BeEmpty())
		Expect(must(takeSnapshot(ctx)).deployments).To(And(HaveLen(len(names)), Not(HaveKey(created))))
	}, kindsOfList)
})

// balancer imitates a load balancer. It passes requests to the proxy after open, and refuses connections once its
// server is closed.
type balancer struct {
	address string
	server  *http.Server
}

func (b *balancer) open() {
	GinkgoHelper()
	listener := must(net.Listen("tcp", b.address))
	b.server = &http.Server{Handler: proxy, ReadHeaderTimeout: time.Minute}
	go func(server *http.Server) { _ = server.Serve(listener) }(b.server) // returns when closed
}

package production

import (
	"context"
	"fmt"
	"net/http"
	"sync/atomic"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/faultproxy"
	"mycompany.io/application-operator/test/support/harness"
)

var _ = It("A watched namespace that loses or lacks permissions affects no other, after a renewed watch and a change of leader", func(ctx SpecContext) {
	const user = "restricted-operator"
	shop, deleted, limited := newNamespace(ctx), newNamespace(ctx), newNamespace(ctx)
	grant := func(namespace, name, verbs, resources string) {
		kubectl(ctx, "create", "role", name, "--verb="+verbs, "--resource="+resources, "--namespace="+namespace)
		kubectl(ctx, "create", "rolebinding", name, "--role="+name, "--user="+user, "--namespace="+namespace)
	}
	for _, namespace := range []string{shop, deleted} { // as the chart's watchNamespaces does
		kubectl(ctx, "create", "rolebinding", "operator", "--clusterrole=application-operator", "--user="+user, "--namespace="+namespace)
	}
	grant(shop, "election", "get,create,update,patch", "leases,events")
	grant(limited, "required", "list,watch", "applications.application.mycompany.io,deployments,services")

	network, err := faultproxy.Start(env.ConfigFor(user))
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(network.Close)
	startReplica := func(name string) *cluster.Process {
		GinkgoHelper()
		replica, err := env.StartReplicaThrough(ctx, name, network.URL(),
			"--leader-elect", "--leader-election-namespace="+shop, "--watch-namespaces="+shop+","+deleted+","+limited)
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(replica.Stop)
		return replica
	}
	expectRelease := func(name string, maxReplicas int32) {
		GinkgoHelper()
		apply(ctx, shop, name, fmt.Sprintf("{image: registry.example/web:1, autoscaling: {maxReplicas: %d}, disruptionBudget: {}}", maxReplicas))
		Eventually(ctx, func(ctx context.Context) (int32, error) {
			autoscaler := &autoscalingv2.HorizontalPodAutoscaler{}
			err := env.Client.Get(ctx, client.ObjectKey{Namespace: shop, Name: name}, autoscaler)
			return autoscaler.Spec.MaxReplicas, err
		}).Should(Equal(maxReplicas))
		Eventually(ctx, synced(shop, name)).Should(Equal("Synced"))
	}
	leader := startReplica("first")
	expectRelease("web", 2)
	startReplica("second")

	By("deleting a binding, as the deletion of its namespace does, and breaking the watches")
	since := mark()
	kubectl(ctx, "delete", "rolebinding/operator", "--namespace="+deleted)
	Eventually(func() cluster.Events {
		network.CutOff(faultproxy.Match{Namespace: deleted})
		// The denied request can be a list or a watch: client-go lists again only if the broken watch was younger than a second.
		return requests(since, cluster.InNamespace(deleted), cluster.OnResource("horizontalpodautoscalers"), cluster.WithCode(http.StatusForbidden))
	}).WithPolling(time.Second).ShouldNot(BeEmpty())
	expectRelease("web", 3)
	expectRelease("new", 3)

	By("stopping the leader")
	Expect(leader.Stop()).To(Succeed())
	expectRelease("web", 4)
	expectRelease("newer", 4)
})

var _ = It("A permission that is lost between the operator's checks and its first lists does not hang the other namespaces", func(ctx SpecContext) {
	const user = "starting-operator"
	shop, lost := newNamespace(ctx), newNamespace(ctx)
	for _, namespace := range []string{shop, lost} {
		kubectl(ctx, "create", "rolebinding", "operator", "--clusterrole=application-operator", "--user="+user, "--namespace="+namespace)
	}
	network, err := faultproxy.Start(env.ConfigFor(user))
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(network.Close)
	start := func(ctx context.Context, name string) (*cluster.Process, error) {
		return env.StartReplicaThrough(ctx, name, network.URL(), "--leader-elect=false", "--watch-namespaces="+shop+","+lost)
	}

	By("holding back the requests that follow the checks of Services, which are one list and one watch")
	const checks = 2
	var passed atomic.Int32
	held := network.Add(faultproxy.Match{Resource: "services", Namespace: lost, Name: func(string) bool { return passed.Add(1) > checks }}, faultproxy.Hang(harness.Timeout))
	exited := make(chan error, 1)
	go func() {
		_, err := start(ctx, "interrupted")
		exited <- err
	}()
	Eventually(ctx, held.Hits).ShouldNot(BeZero())

	By("deleting the binding")
	kubectl(ctx, "delete", "rolebinding/operator", "--namespace="+lost)
	Eventually(ctx, func() error {
		_, err := env.Kubectl(ctx, "auth", "can-i", "list", "services", "--as="+user, "--namespace="+lost)
		return err
	}).Should(HaveOccurred())
	network.Remove(held)
	Eventually(ctx, exited).Should(Receive(MatchError(ContainSubstring("has lost its permissions in these namespaces during its start: " + lost))))

	By("restarting, as the kubelet does")
	restarted, err := start(ctx, "restarted")
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(restarted.Stop)
	apply(ctx, shop, "web", "{image: registry.example/web:1}")
	Eventually(ctx, synced(shop, "web")).Should(Equal("Synced"))
})

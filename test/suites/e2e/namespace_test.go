package e2e

import (
	"context"
	"fmt"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/harness"
)

var _ = Describe("A namespace that is being deleted", func() {
	const (
		applications = 8
		// tries bounds the rejected writes per Application. An Application is reconciled when either child is deleted,
		// when its status is written, and when another Application is deleted. Each reconcile may try to create both
		// children.
		tries = 10
		// noRetryPeriod is longer than the first few back-off delays.
		noRetryPeriod = 12 * time.Second
	)

	It("causes no retry loop and no Events, however long the deletion takes", func(ctx context.Context) {
		s := newTestNamespace(ctx)
		w := s.watch()
		for n := range applications {
			s.apply(ctx, fmt.Sprint("web-", n), "image: '"+goodImage+"', replicas: 1, port: 80, expose: ClusterIP")
		}
		for n := range applications {
			s.expectReady(ctx, fmt.Sprint("web-", n))
		}
		By("delaying the deletion with a finalizer, and protecting the Applications from being deleted")
		anchor := &corev1.ConfigMap{Namespace: s.name, Name: "anchor", Finalizers: []string{"test.example/anchor"}}
		Expect(env.Client.Create(ctx, anchor)).To(Succeed())
		release, err := env.DenyApplicationDeletion(ctx, s.name)
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(release)
		waitForRest(ctx, s)
		deleted := mark()
		Expect(env.Client.Delete(ctx, s.namespace())).To(Succeed())
		Eventually(s.items).WithContext(ctx).WithArguments(&appsv1.DeploymentList{}).Should(BeZero())
		Eventually(s.items).WithContext(ctx).WithArguments(&corev1.ServiceList{}).Should(BeZero())
		for n := range applications {
			name := fmt.Sprint("web-", n)
			for _, children := range []string{"deployments", "services"} {
				Eventually(func() cluster.Events {
					return operatorWrites(deleted, cluster.InNamespace(s.name),
						cluster.Named(name), cluster.OnResource(children), cluster.WithCode(403))
				}).WithContext(ctx).ShouldNot(BeEmpty(), "the operator should have tried to re-create each deleted child")
			}
			s.expectCondition(ctx, name, v1alpha1.ConditionReady, "False "+v1alpha1.ReasonTerminating)
		}
		waitForQuiet(ctx)
		rest := mark()
		Consistently(func() cluster.Events { return operatorRequests(rest, cluster.InNamespace(s.name)) }).
			WithContext(ctx).WithTimeout(noRetryPeriod).WithPolling(time.Second).Should(BeEmpty(), "the operator should not retry")

		By("editing an Application in another namespace")
		elsewhere := newTestNamespace(ctx)
		for replicas := range 2 {
			elsewhere.apply(ctx, "bystander", fmt.Sprintf("image: '%s', replicas: %d", goodImage, replicas+1))
			elsewhere.expectReady(ctx, "bystander")
		}

		By("allowing the Applications to be deleted")
		Expect(release(ctx)).To(Succeed())
		Eventually(s.items).WithContext(ctx).WithArguments(&v1alpha1.ApplicationList{}).Should(BeZero())
		expectNothingQueued(ctx)

		By("checking the operator's requests during the deletion")
		for n := range applications {
			name := fmt.Sprint("web-", n)
			w.expectNeverReplaced(name)
			rejected := operatorWrites(deleted, cluster.InNamespace(s.name), cluster.Named(name), cluster.WithCode(403))
			Expect(len(rejected)).To(BeNumerically("<=", tries), "there should be only a few attempts: %s", rejected)
		}
		Expect(operatorWrites(deleted, cluster.InNamespace(s.name), cluster.WithCode(201))).To(BeEmpty())
		Expect(allRequests(deleted, cluster.ByUser(harness.OperatorUser), cluster.InNamespace(s.name),
			cluster.OnResource("events"))).To(BeEmpty(), "no Event should be sent to a terminating namespace")

		By("removing the finalizer, which completes the deletion")
		Expect(env.MergeYAML(ctx, userManager, anchor, "metadata: {finalizers: null}")).To(Succeed())
		Eventually(func() error {
			return env.Client.Get(ctx, client.ObjectKey{Name: s.name}, &corev1.Namespace{})
		}).WithContext(ctx).Should(MatchError(ContainSubstring("not found")))
	})
})

func (s *testNamespace) namespace() *corev1.Namespace {
	return &corev1.Namespace{Name: s.name}
}

// items counts the objects of the list's kind in the namespace.
func (s *testNamespace) items(ctx context.Context, list client.ObjectList) (int, error) {
	err := env.Client.List(ctx, list, client.InNamespace(s.name))
	return apimeta.LenList(list), err
}

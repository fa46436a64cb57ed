package integration

import (
	"context"
	"slices"
	"sync"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// counter records every value that one numeric property of the test's Deployment takes, such as its replica count.
type counter struct {
	mu   sync.Mutex
	seen []int32
	last string
}

func (c *counter) add(number int32, version string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.seen) == 0 || c.seen[len(c.seen)-1] != number {
		c.seen = append(c.seen, number)
	}
	c.last = version
}

// values waits until the watch has seen the current Deployment, and returns the recorded values without consecutive
// duplicates.
func (c *counter) values(ctx context.Context) []int32 {
	GinkgoHelper()
	Eventually(ctx, func(g Gomega, ctx context.Context) {
		version := mustGet(ctx, deployment).ResourceVersion
		c.mu.Lock()
		defer c.mu.Unlock()
		g.Expect(c.last).To(Equal(version))
	}).Should(Succeed())
	c.mu.Lock()
	defer c.mu.Unlock()
	return append([]int32(nil), c.seen...)
}

func countReplicas(ctx context.Context) *counter {
	GinkgoHelper()
	return countOf(ctx, func(child *appsv1.Deployment) int32 { return ptr.Deref(child.Spec.Replicas, -1) })
}

// countOf watches the Deployment until the test ends, and records each change in the result of the function of.
func countOf(ctx context.Context, of func(*appsv1.Deployment) int32) *counter {
	GinkgoHelper()
	watcher, err := client.NewWithWatch(env.Config(), client.Options{Scheme: env.Client.Scheme()})
	Expect(err).NotTo(HaveOccurred())
	events, err := watcher.Watch(ctx, &appsv1.DeploymentList{}, client.InNamespace(namespace))
	Expect(err).NotTo(HaveOccurred())
	c := &counter{}
	var running sync.WaitGroup
	running.Go(func() {
		for event := range events.ResultChan() {
			if child, ok := event.Object.(*appsv1.Deployment); ok && child.Name == web {
				c.add(of(child), child.ResourceVersion)
			}
		}
	})
	DeferCleanup(func() {
		events.Stop()
		running.Wait()
	})
	return c
}

// eventuallyReplicasOwnedBy waits until exactly these managers own the Deployment's .spec.replicas.
func eventuallyReplicasOwnedBy(ctx context.Context, managers ...string) {
	GinkgoHelper()
	Eventually(ctx, func(ctx context.Context) ([]string, error) {
		child, err := deployment(ctx)
		var owners []string
		for _, entry := range child.ManagedFields {
			if slices.Contains(owned(child, entry.Manager, entry.Operation, entry.Subresource), replicasField) {
				owners = append(owners, entry.Manager)
			}
		}
		return owners, err
	}).Should(ConsistOf(managers))
}

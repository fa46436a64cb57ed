package faults

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"golang.org/x/sync/errgroup"
	eventsv1 "k8s.io/api/events/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/contests"
)

// The write budget is small enough to run out even on a slow machine, where the competing writes are seconds apart.
const (
	writeBurst    = 10
	writeInterval = 20 * time.Second
	// pause is the time between two writes of a competing client.
	pause = 300 * time.Millisecond
)

var _ = Describe("Other controllers that endlessly revert the operator's writes", func() {
	It("are reported, and neither exceed an Application's write rate limit nor delay other Applications", func(ctx SpecContext) {
		each, duration := 1, 5*time.Second
		if long() {
			each, duration = 4, 2*time.Minute
		}
		runWith(ctx, slices.Concat(operatorFlags, []string{
			"--max-concurrent-reconciles=2", fmt.Sprint("--write-burst=", writeBurst), fmt.Sprint("--write-interval=", writeInterval),
		})...)
		arena := &contests.Arena{Environment: env, Namespace: namespace}
		flipper, err := arena.ServeFlipper(ctx)
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(flipper.Close)
		names := map[string][]string{} // by contest
		for _, c := range contests.All {
			for n := range each {
				names[c.Name] = append(names[c.Name], fmt.Sprintf("%s-%d", c.Prefix, n))
			}
			applyAll(ctx, names[c.Name], c.Spec)
		}
		apply(ctx, "bystander", exposed)
		Eventually(ctx, unsettledProblemsOf([]string{"bystander"})).Should(BeEmpty())

		By("starting the competing clients, and editing an unrelated Application")
		mark, begun := now(), time.Now()
		fighting, end := context.WithCancel(ctx)
		defer end()
		var running errgroup.Group
		for _, c := range contests.All {
			for _, name := range names[c.Name] {
				running.Go(func() error { return c.Run(fighting, arena, name, pause) })
			}
		}
		timeout := time.Duration(each) * 3 * time.Minute // all Applications share two slots, so more of them use up their budgets later
		for _, c := range contests.All {
			for _, name := range names[c.Name] {
				Eventually(ctx, func(ctx context.Context) string { return reasonOf(application(ctx, name)) }).WithTimeout(timeout).
					Should(Equal(c.SyncedReason), "%s: %s", c.Name, name)
			}
		}
		edits := 0
		for reported := time.Now(); edits < 2 || time.Since(reported) < duration; {
			edits++
			spec := strings.Replace(exposed, "web:1", fmt.Sprintf("web:%d", edits+1), 1)
			apply(ctx, "bystander", spec)
			Eventually(ctx, unsettledProblemsOf([]string{"bystander"})).Should(BeEmpty())
		}
		end()
		Expect(running.Wait()).To(Succeed())

		By("counting the operator's writes and Events")
		budget := writeBurst + int(time.Since(begun)/writeInterval) + 2
		for _, c := range contests.All {
			for _, name := range names[c.Name] {
				named := cluster.Named(name)
				Expect(len(requests(mark, named, childWrites))).To(BeNumerically("<=", budget), "%s: children of %s", c.Name, name)
				Expect(len(requests(mark, named, statusWrites))).To(BeNumerically("<=", budget), "%s: status of %s", c.Name, name)
				restored := requests(mark, named, cluster.OnResource("deployments"), cluster.Writes())
				if c.SyncedReason == v1alpha1.ReasonOrderContested {
					Expect(len(restored)).To(BeNumerically("<", writeBurst), "%s: %s", c.Name, name)
				}
				if c.SyncedReason != v1alpha1.ReasonSynced {
					Eventually(ctx, func(ctx context.Context) int { return countEvents(ctx, name, c.SyncedReason) }).Should(Equal(1), "Events: %s: %s", c.Name, name)
				}
			}
		}
		AddReportEntry("edits of the bystander", edits)
	})
})

func reasonOf(app *v1alpha1.Application) string {
	_, reason, _ := strings.Cut(syncedOf(app), "/")
	return reason
}

// countEvents returns the number of Events about an Application that have the given reason.
func countEvents(ctx context.Context, name, reason string) int {
	GinkgoHelper()
	count := 0
	for _, e := range eventsAbout(ctx, name) {
		if e.Reason == reason {
			count++
		}
	}
	return count
}

func eventsAbout(ctx context.Context, name string) []eventsv1.Event {
	GinkgoHelper()
	list := &eventsv1.EventList{}
	Expect(env.Client.List(ctx, list, client.InNamespace(namespace))).To(Succeed())
	var about []eventsv1.Event
	for i := range list.Items {
		if list.Items[i].Regarding.Name == name && list.Items[i].Regarding.Kind == v1alpha1.Kind {
			about = append(about, list.Items[i])
		}
	}
	return about
}

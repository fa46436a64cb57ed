package faults

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/cluster"
)

var _ = Describe("An Application that is edited continuously", func() {
	It("does not delay other Applications indefinitely, even if the operator has a single worker", func(ctx SpecContext) {
		runWith(ctx, slices.Concat(operatorFlags, []string{"--max-concurrent-reconciles=1"})...)
		givenSynced(ctx, []string{"hot", "bystander"}, exposed)
		version := editContinuously(ctx)

		var late []int // one late round is allowed, because this process proxies all requests and can stall
		for n := range 10 {
			mark := now()
			Eventually(func() cluster.Events { return requests(mark, cluster.Named("hot"), childWrites) }).ShouldNot(BeEmpty(), "the operator must be busy with the hot Application")
			mark = now()
			apply(ctx, "bystander", fmt.Sprintf(numberedImage, n+2))
			// The operator sees this version of the hot Application, and all later ones, only after the bystander's edit.
			later := version.Load() + 1
			Eventually(func() cluster.Events { return requests(mark, cluster.Named("bystander"), childWrites) }).ShouldNot(BeEmpty(), "the operator must apply the bystander's edit")
			if first := overtaking(requests(mark, childWrites), later); first > 5 {
				late = append(late, first)
			}
		}
		Expect(len(late)).To(BeNumerically("<=", 1), "the number of later edits that overtook the bystander's, for each late round: %v", late)
	})
})

// numberedImage is a format string for the spec exposed, with the image's tag as its argument.
const numberedImage = "{image: 'registry.example/web:%d', port: 8080, expose: ClusterIP}"

// editContinuously edits the Application "hot" until the spec ends. The result holds the image tag of the latest edit
// that was started.
func editContinuously(ctx context.Context) *atomic.Int64 {
	version, editor := &atomic.Int64{}, sync.WaitGroup{}
	ctx, stop := context.WithCancel(ctx)
	editor.Go(func() {
		defer GinkgoRecover()
		for ctx.Err() == nil {
			err := env.ApplyYAML(ctx, author, namespace, fmt.Sprintf(
				"{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: hot}, spec: "+numberedImage+"}", version.Add(1)))
			if ctx.Err() == nil {
				Expect(err).NotTo(HaveOccurred())
			}
		}
	})
	DeferCleanup(func() {
		stop()
		editor.Wait()
	})
	return version
}

// overtaking counts the writes with at least the given image version that precede the first write for the bystander.
func overtaking(writes cluster.Events, version int64) (count int) {
	for _, e := range writes {
		if cluster.Named("bystander")(e) {
			break
		}
		var got int64
		if _, image, found := strings.Cut(e.RequestBody(), "registry.example/web:"); found {
			_, err := fmt.Sscanf(image, "%d", &got)
			Expect(err).NotTo(HaveOccurred())
		}
		if got >= version {
			count++
		}
	}
	return count
}

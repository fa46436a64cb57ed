package e2e

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/harness"
)

var _ = Describe("Rapidly deleting and re-creating Applications", func() {
	const (
		lanes  = 5
		rounds = 5
	)

	It("creates no child for a deleted Application, whenever the deletion happens", func(ctx context.Context) {
		s := newTestNamespace(ctx)
		w := s.watch()
		images := &imagesByOwner{}
		// misreported holds the Applications whose Deployment is replaced during its rollout. Their status cannot be
		// checked, because of a race in kube-controller-manager: the new ReplicaSet has the name of the deleted one, so
		// a pending status update gets a conflict, re-reads the ReplicaSet by name, and writes the old counts to the
		// new one. The Deployment then appears rolled out until its own pods are counted.
		var misreported [lanes][]types.UID

		By(fmt.Sprintf("replacing %d Applications %d times each, with a new image every time", lanes, rounds))
		var running sync.WaitGroup
		for lane := range lanes {
			running.Go(func() {
				defer GinkgoRecover()
				name := fmt.Sprint("web-", lane)
				for round := range rounds {
					image := fmt.Sprintf("registry.example/%s:%d", name, round)
					s.apply(ctx, name, fmt.Sprintf("image: %q, port: 80, expose: ClusterIP", image))
					app := s.application(ctx, name)
					images.set(app.UID, image)
					switch (lane + round) % 3 {
					case 0:
						s.expectReady(ctx, name)
					case 1:
						// Delete the Application in the middle of its first reconcile.
						Eventually(s.ownsDeployment).WithContext(ctx).WithArguments(app).WithPolling(5 * time.Millisecond).Should(BeTrue())
					case 2:
						// Delete the Application just before the next reconcile, while its Deployment is being deleted
						// too.
						misreported[lane] = append(misreported[lane], app.UID)
						s.expectReady(ctx, name)
						deployment := s.deployment(ctx, name)
						s.apply(ctx, name, fmt.Sprintf("image: %q, port: %d, expose: ClusterIP", image, 81+round))
						Expect(env.Client.Delete(ctx, deployment, client.PropagationPolicy(metav1.DeletePropagationBackground))).To(Succeed())
					}
					if round < rounds-1 {
						s.delete(ctx, app)
					}
				}
			})
		}
		running.Wait()

		By("checking the final children and pods")
		for lane := range lanes {
			name := fmt.Sprint("web-", lane)
			app := s.expectReady(ctx, name)
			for _, child := range []client.Object{s.deployment(ctx, name), s.service(ctx, name)} {
				Expect(child.GetOwnerReferences()).To(HaveExactElements(HaveField("UID", app.UID)))
			}
			Eventually(s.pods).WithContext(ctx).WithArguments(name).Should(
				HaveExactElements(HaveField("Spec.Containers", HaveExactElements(HaveField("Image", app.Spec.Image)))))
			w.expectAccurateStatus(ctx, s, name, misreported[lane]...)
		}

		By("checking every write in the audit log")
		expectNoChildrenAfterDeletion(begin, s)
		for _, e := range operatorWrites(begin, cluster.InNamespace(s.name), cluster.OnResource("deployments"), cluster.WithCode(200, 201)) {
			owners := decode[child](e.ResponseBody()).owners()
			Expect(owners).To(HaveLen(1), e.String())
			Expect(e.RequestBody()).To(ContainSubstring("%q", images.get(owners[0])), "data of one Application reached a child of another")
		}
	})
})

// expectNoChildrenAfterDeletion asserts from the audit log that no child was re-created for a deleted Application.
// Reading the Application and creating the child cannot be atomic, so the check uses the time of the operator's last
// read before the creation. The first creation of a child is exempt, because it relies on the cache; the garbage
// collector removes such a child if it comes too late.
func expectNoChildrenAfterDeletion(since cluster.Mark, s *testNamespace) {
	GinkgoHelper()
	gone := map[types.UID]time.Time{}
	for _, e := range allRequests(since, cluster.InNamespace(s.name), cluster.WithVerb("delete"), cluster.OnResource("applications"), cluster.WithCode(200)) {
		uid := decode[struct {
			Preconditions struct{ UID types.UID }
		}](e.RequestBody()).Preconditions.UID
		Expect(uid).NotTo(BeEmpty(), e.String())
		gone[uid] = e.StageTimestamp.Time
	}
	Expect(gone).NotTo(BeEmpty(), "the audit log should contain deletions")

	reads := allRequests(since, cluster.ByUser(harness.OperatorUser),
		cluster.InNamespace(s.name), cluster.WithVerb("get"), cluster.OnResource("applications"))
	created := operatorWrites(since, cluster.InNamespace(s.name), cluster.WithCode(201))
	Expect(created).NotTo(BeEmpty(), "the audit log should contain the creation of children")
	had := map[string]bool{} // the children that each Application has already had
	for _, e := range created {
		for _, owner := range decode[child](e.RequestBody()).owners() {
			child := fmt.Sprint(owner, e.ObjectRef.Resource)
			end, isGone := gone[owner]
			if had[child] && isGone && end.Before(e.RequestReceivedTimestamp.Time) {
				Expect(lastRead(reads, created, e)).To(BeTemporally("<", end), "%s was deleted at %s: %s", owner, end, e)
			}
			had[child] = true
		}
	}
}

// lastRead returns when the operator last read the Application before the request create. It asserts that this read
// came after the previous creation of a child of the same kind and name.
func lastRead(reads, created cluster.Events, create cluster.Event) time.Time {
	GinkgoHelper()
	former := lastBefore(create, created, func(e cluster.Event) bool { return e.ObjectRef.Resource == create.ObjectRef.Resource })
	read := lastBefore(create, reads, func(cluster.Event) bool { return true })
	Expect(read.After(former)).To(BeTrue(), "the child was created without reading the Application first: %s", create)
	return read
}

// lastBefore finds the last matching request that is for the same name as other and completed before other was
// received. It returns the time at which that request was received, or the zero time.
func lastBefore(other cluster.Event, requests cluster.Events, matches func(cluster.Event) bool) time.Time {
	for _, e := range slices.Backward(requests) {
		if e.ObjectRef.Name == other.ObjectRef.Name && matches(e) && e.StageTimestamp.Before(&other.RequestReceivedTimestamp) {
			return e.RequestReceivedTimestamp.Time
		}
	}
	return time.Time{}
}

// ownsDeployment reports whether app controls the Deployment of its name.
func (s *testNamespace) ownsDeployment(ctx context.Context, app *v1alpha1.Application) (bool, error) {
	deployment := &appsv1.Deployment{}
	err := env.Client.Get(ctx, client.ObjectKeyFromObject(app), deployment)
	return metav1.IsControlledBy(deployment, app), client.IgnoreNotFound(err)
}

// imagesByOwner maps the UID of each Application to the image that it was created with.
type imagesByOwner struct {
	sync.Map
}

func (i *imagesByOwner) set(owner types.UID, image string) { i.Store(owner, image) }

func (i *imagesByOwner) get(owner types.UID) string {
	image, _ := i.Load(owner)
	return fmt.Sprint(image)
}

package e2e

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

const (
	orphanSpec = "image: '" + goodImage + "', replicas: 2, port: 80, expose: NodePort, deletionPolicy: Orphan"
	deleteSpec = "image: '" + goodImage + "', replicas: 2, port: 80, expose: NodePort"
)

// workload is the state that must not change when an Application's children are orphaned.
type workload struct {
	deployment *appsv1.Deployment
	service    *corev1.Service
	pods       []types.UID
}

func (s *testNamespace) workload(ctx context.Context, name string) workload {
	GinkgoHelper()
	pods, err := s.pods(ctx, name)
	Expect(err).NotTo(HaveOccurred())
	return workload{s.deployment(ctx, name), s.service(ctx, name), uids(pods)}
}

// expectOrphans waits for the garbage collector, and asserts that the workload is unchanged and has no owner.
func (s *testNamespace) expectOrphans(ctx context.Context, name string, before workload) {
	GinkgoHelper()
	Expect(s.exists(ctx, name, &v1alpha1.Application{})).To(BeFalse())
	s.awaitGarbageCollector(ctx)
	now := s.workload(ctx, name)
	Expect(now.deployment.UID).To(Equal(before.deployment.UID))
	Expect(now.deployment.Spec).To(Equal(before.deployment.Spec))
	Expect(now.deployment.Generation).To(Equal(before.deployment.Generation))
	Expect(now.service.UID).To(Equal(before.service.UID))
	Expect(now.service.Spec).To(Equal(before.service.Spec))
	Expect(now.pods).To(ConsistOf(before.pods), "no pod should be restarted")
	for _, child := range []client.Object{now.deployment, now.service} {
		Expect(child.GetOwnerReferences()).To(BeEmpty())
		Expect(child.GetDeletionTimestamp()).To(BeNil())
		Expect(managersOf(child, "spec", "selector")).NotTo(ContainElement(HavePrefix(v1alpha1.FieldManager)))
	}
}

// awaitGarbageCollector creates an object whose owner does not exist, and waits until it is deleted. By then, the
// garbage collector has also processed all earlier changes.
func (s *testNamespace) awaitGarbageCollector(ctx context.Context) {
	GinkgoHelper()
	Expect(env.ApplyYAML(ctx, userManager, s.name, `{apiVersion: v1, kind: ConfigMap, metadata: {name: lost, ownerReferences: [
		{apiVersion: v1, kind: ConfigMap, name: gone, uid: 11111111-2222-3333-4444-555555555555}]}}`)).To(Succeed())
	Eventually(s.exists).WithContext(ctx).WithArguments("lost", &corev1.ConfigMap{}).Should(BeFalse())
}

// consent adds the adopt annotation to the Deployment and the Service of the given name.
func (s *testNamespace) consent(ctx context.Context, name string) {
	GinkgoHelper()
	s.kubectl(ctx, "annotate", "deployment/"+name, "service/"+name, v1alpha1.AnnotationAdopt+"="+name)
}

var _ = Describe("Orphaning the children of a deleted Application", func() {
	var (
		s *testNamespace
		w *recorder
	)
	BeforeEach(func(ctx context.Context) {
		s = newTestNamespace(ctx)
		w = s.watch()
	})

	It("keeps the pods running, and a new Application adopts the children without restarting a pod", func(ctx context.Context) {
		s.apply(ctx, "web", orphanSpec)
		s.expectReady(ctx, "web")
		before := s.workload(ctx, "web")
		s.kubectl(ctx, "delete", webApplication, "--timeout=3m")
		s.expectOrphans(ctx, "web", before)

		By("adopting the children with a new Application")
		s.apply(ctx, "web", deleteSpec)
		s.expectCondition(ctx, "web", v1alpha1.ConditionSynced, "False "+v1alpha1.ReasonResourceExists)
		s.consent(ctx, "web")
		app := s.expectReady(ctx, "web")
		now := s.workload(ctx, "web")
		Expect(now.pods).To(ConsistOf(before.pods))
		Expect(s.replicaSets(ctx, "web")).To(HaveLen(1))
		Expect(now.deployment.OwnerReferences).To(HaveExactElements(HaveField("UID", app.UID)))
		s.expectOwnership(ctx, app)
		w.expectAccurateStatus(ctx, s, "web")

		By("deleting the new Application, whose policy is Delete")
		s.kubectl(ctx, "delete", webApplication, "--timeout=3m")
		Eventually(s.exists).WithContext(ctx).WithArguments("web", &appsv1.Deployment{}).Should(BeFalse())
		Eventually(s.exists).WithContext(ctx).WithArguments("web", &corev1.Service{}).Should(BeFalse())
		w.catchUp(ctx, s)
		w.expectNeverReplaced("web")
	})

	It("works when the Application is deleted while the operator is down", func(ctx context.Context) {
		s.apply(ctx, "web", orphanSpec)
		s.expectReady(ctx, "web")
		before := s.workload(ctx, "web")
		stopOperator()
		s.kubectl(ctx, "delete", webApplication, "--wait=false")
		s.awaitGarbageCollector(ctx)
		Expect(s.workload(ctx, "web").pods).To(ConsistOf(before.pods), "the finalizer should keep the garbage collector from deleting the pods")
		startOperator(ctx)
		Eventually(s.exists).WithContext(ctx).WithArguments("web", &v1alpha1.Application{}).Should(BeFalse())
		s.expectOrphans(ctx, "web", before)
		w.expectNeverReplaced("web")
	})

	It("also happens with kubectl delete --cascade=orphan, under either deletionPolicy", func(ctx context.Context) {
		for name, spec := range map[string]string{"kept": orphanSpec, "collected": deleteSpec} {
			By("deleting an Application whose children would be " + name)
			s.apply(ctx, name, spec)
			s.expectReady(ctx, name)
			before := s.workload(ctx, name)
			s.kubectl(ctx, "delete", "applications.application.mycompany.io/"+name, "--cascade=orphan", "--timeout=3m")
			s.awaitGarbageCollector(ctx)
			now := s.workload(ctx, name)
			Expect(now.pods).To(ConsistOf(before.pods))
			Expect(now.deployment.OwnerReferences).To(BeEmpty())
			Expect(now.service.OwnerReferences).To(BeEmpty())
			Expect(now.deployment.Spec).To(Equal(before.deployment.Spec))

			By("adopting the children with a new Application")
			s.apply(ctx, name, spec)
			s.expectCondition(ctx, name, v1alpha1.ConditionSynced, "False "+v1alpha1.ReasonResourceExists)
			s.consent(ctx, name)
			s.expectReady(ctx, name)
			Expect(s.workload(ctx, name).pods).To(ConsistOf(before.pods))
			Expect(s.replicaSets(ctx, name)).To(HaveLen(1))
			w.expectNeverReplaced(name)
		}
	})

	It("fails under kubectl delete --cascade=foreground, and an Event reports the lost children", func(ctx context.Context) {
		s.apply(ctx, "web", orphanSpec)
		s.expectReady(ctx, "web")
		By("deleting in the foreground while the operator is down, so that the garbage collector acts first")
		stopOperator()
		s.kubectl(ctx, "delete", webApplication, "--cascade=foreground", "--wait=false")
		Eventually(s.exists).WithContext(ctx).WithArguments("web", &appsv1.Deployment{}).Should(BeFalse())
		Eventually(s.exists).WithContext(ctx).WithArguments("web", &corev1.Service{}).Should(BeFalse())
		Expect(s.application(ctx, "web").Finalizers).To(ContainElement(v1alpha1.Finalizer))

		startOperator(ctx)
		Eventually(s.exists).WithContext(ctx).WithArguments("web", &v1alpha1.Application{}).Should(BeFalse())
		Eventually(func() string {
			return s.kubectl(ctx, "get", "events", "--field-selector=type=Warning,reason="+v1alpha1.ReasonChildrenLost,
				"--output=jsonpath={.items[*].message}")
		}).WithContext(ctx).Should(And(ContainSubstring("Deployment web and Service web"), ContainSubstring("--cascade=orphan")))
		w.expectNeverReplaced("web")
	})

	It("depends only on the deletionPolicy at the time of the deletion", func(ctx context.Context) {
		for _, spec := range []string{orphanSpec, deleteSpec, orphanSpec, deleteSpec} {
			s.apply(ctx, "web", spec)
			s.expectReady(ctx, "web")
		}
		Eventually(func() []string { return s.application(ctx, "web").Finalizers }).WithContext(ctx).Should(BeEmpty())
		s.kubectl(ctx, "delete", webApplication, "--timeout=3m")
		Eventually(s.exists).WithContext(ctx).WithArguments("web", &appsv1.Deployment{}).Should(BeFalse())

		s.apply(ctx, "web", deleteSpec)
		s.expectReady(ctx, "web")
		s.apply(ctx, "web", orphanSpec)
		Eventually(func() []string { return s.application(ctx, "web").Finalizers }).WithContext(ctx).Should(HaveExactElements(v1alpha1.Finalizer))
		before := s.workload(ctx, "web")
		s.kubectl(ctx, "delete", webApplication, "--timeout=3m")
		s.expectOrphans(ctx, "web", before)
	})
})

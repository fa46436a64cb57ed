package e2e

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/suite"
)

// webApplication is the kubectl argument for the Application web. It includes the group, because other projects also
// define a kind Application.
const webApplication = "applications.application.mycompany.io/web"

var _ = Describe("Deleting an Application", suite.Core, func() {
	var (
		s *testNamespace
		w *recorder
		// deleted marks the start of the deletion, after which the operator may write only the Application's status.
		deleted cluster.Mark
	)
	BeforeEach(func(ctx context.Context) {
		s = newTestNamespace(ctx)
		w = s.watch()
		s.apply(ctx, "web", "image: '"+goodImage+"', replicas: 2, port: 80, expose: ClusterIP")
		s.expectReady(ctx, "web")
		expectNothingQueued(ctx)
		deleted = mark()
	})

	for _, cascade := range []string{"background", "foreground"} {
		It("deletes its children with --cascade="+cascade, func(ctx context.Context) {
			s.kubectl(ctx, "delete", webApplication, "--cascade="+cascade, "--timeout=3m")
			for _, kind := range []client.Object{&v1alpha1.Application{}, &appsv1.Deployment{}, &corev1.Service{}} {
				Eventually(s.exists).WithContext(ctx).WithArguments("web", kind).Should(BeFalse())
			}
			Eventually(s.pods).WithContext(ctx).WithArguments("web").Should(BeEmpty())

			expectNothingQueued(ctx)
			Expect(operatorWrites(deleted, cluster.InNamespace(s.name), cluster.Except(cluster.OnResource("applications/status")))).
				To(BeEmpty(), "only the status should be written during the deletion")
			w.catchUp(ctx, s)
			w.expectNeverReplaced("web")
		})
	}

	It("also deletes children that are created just after the Application is gone", func(ctx context.Context) {
		var creates []*unstructured.Unstructured
		for _, e := range operatorWrites(begin, cluster.InNamespace(s.name), cluster.WithCode(201)) {
			creates = append(creates, &unstructured.Unstructured{Object: decode[map[string]any](e.RequestBody())})
		}
		Expect(creates).To(HaveLen(2))
		s.kubectl(ctx, "delete", webApplication, "--timeout=3m")
		for _, kind := range []client.Object{&appsv1.Deployment{}, &corev1.Service{}} {
			Eventually(s.exists).WithContext(ctx).WithArguments("web", kind).Should(BeFalse())
		}
		for _, create := range creates {
			Expect(env.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(create), client.FieldOwner(v1alpha1.FieldManager))).To(Succeed())
		}
		for _, kind := range []client.Object{&appsv1.Deployment{}, &corev1.Service{}} {
			Eventually(s.exists).WithContext(ctx).WithArguments("web", kind).Should(BeFalse())
		}
	})
})

var _ = Describe("Deleting a child", suite.Core, func() {
	It("makes the operator re-create the child once the deletion is complete", func(ctx context.Context) {
		s := newTestNamespace(ctx)
		w := s.watch()
		s.apply(ctx, "web", "image: '"+goodImage+"', replicas: 2, port: 80, expose: ClusterIP")
		s.expectReady(ctx, "web")
		deployment, service := s.deployment(ctx, "web"), s.service(ctx, "web")

		s.kubectl(ctx, "delete", "deployment/web", "--cascade=foreground")
		s.kubectl(ctx, "delete", "service/web")
		Eventually(s.exists).WithContext(ctx).WithArguments("web", &appsv1.Deployment{}).Should(BeTrue())
		Eventually(s.exists).WithContext(ctx).WithArguments("web", &corev1.Service{}).Should(BeTrue())
		s.expectReady(ctx, "web")
		Expect(s.deployment(ctx, "web").UID).NotTo(Equal(deployment.UID))
		Expect(s.service(ctx, "web").UID).NotTo(Equal(service.UID))
		w.catchUp(ctx, s)
		Expect(w.deployments.uidsOf("web")).To(HaveLen(2))
		Expect(w.services.uidsOf("web")).To(HaveLen(2))
	})

	It("keeps all pods of a scaled Deployment running if --cascade=orphan is used", func(ctx context.Context) {
		s := newTestNamespace(ctx)
		s.apply(ctx, "web", "image: '"+goodImage+"'")
		s.expectReady(ctx, "web")
		s.kubectl(ctx, "scale", "deployment/web", "--replicas=4")
		Eventually(s.pods).WithContext(ctx).WithArguments("web").Should(HaveLen(4))
		Eventually(s.application).WithContext(ctx).WithArguments("web").
			Should(HaveField("Status.DeploymentStatus.AvailableReplicas", BeEquivalentTo(4)), "the status should report the four pods")
		before, err := s.pods(ctx, "web")
		Expect(err).NotTo(HaveOccurred())
		deployment := s.deployment(ctx, "web")

		s.kubectl(ctx, "delete", "deployment/web", "--cascade=orphan")
		Eventually(s.exists).WithContext(ctx).WithArguments("web", &appsv1.Deployment{}).Should(BeTrue())
		s.expectReady(ctx, "web")
		expectNothingQueued(ctx)
		Expect(s.deployment(ctx, "web").UID).NotTo(Equal(deployment.UID))
		after, err := s.pods(ctx, "web")
		Expect(err).NotTo(HaveOccurred())
		Expect(uids(after)).To(ConsistOf(uids(before)))
	})
})

// expectNeverReplaced asserts that only one Deployment and one Service ever had this name.
func (w *recorder) expectNeverReplaced(name string) {
	GinkgoHelper()
	Expect(w.deployments.uidsOf(name)).To(HaveLen(1), "the Deployment should never be replaced")
	Expect(w.services.uidsOf(name)).To(HaveLen(1), "the Service should never be replaced")
}

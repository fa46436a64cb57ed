package e2e

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/utils/ptr"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/suite"
)

// startAutoscaler runs the HorizontalPodAutoscaler controller until the test ends. Even without metrics, the controller
// keeps its targets between minReplicas and maxReplicas.
func startAutoscaler() {
	GinkgoHelper()
	kubeconfig, err := env.KubeconfigFor("system:kube-controller-manager")
	Expect(err).NotTo(HaveOccurred())
	kubectl, err := cluster.KubectlPath()
	Expect(err).NotTo(HaveOccurred())
	process, err := env.StartProcess(cluster.ProcessOptions{
		Name: "autoscaler-" + string(rune('a'+GinkgoParallelProcess())),
		Path: filepath.Join(filepath.Dir(kubectl), "kube-controller-manager"),
		Args: []string{
			"--kubeconfig=" + kubeconfig,
			"--controllers=horizontal-pod-autoscaler-controller",
			"--horizontal-pod-autoscaler-sync-period=1s",
			"--use-service-account-credentials=true",
			"--leader-elect=false",
			"--secure-port=0",
		},
	})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() {
		_ = process.Kill() // only the exit matters, which the next line waits for
		<-process.Done()
	})
}

// autoscale applies a HorizontalPodAutoscaler for the object web. The target holds its apiVersion and kind in YAML flow
// style.
func (s *testNamespace) autoscale(ctx context.Context, target string, minReplicas, maxReplicas int) {
	GinkgoHelper()
	Expect(env.ApplyYAML(ctx, userManager, s.name, fmt.Sprintf(`{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web},
		spec: {scaleTargetRef: {%s, name: web}, minReplicas: %d, maxReplicas: %d}}`, target, minReplicas, maxReplicas))).To(Succeed())
}

// replicaHistory returns the successive values of the named Deployment's .spec.replicas, without consecutive
// duplicates.
func (w *recorder) replicaHistory(ctx context.Context, s *testNamespace, name string) []int32 {
	GinkgoHelper()
	w.catchUp(ctx, s)
	var counts []int32
	for _, version := range history[*appsv1.Deployment](w.deployments, name) {
		counts = append(counts, ptr.Deref(version.Spec.Replicas, -1))
	}
	return slices.Compact(counts)
}

var _ = Describe("Handing the replica count over when spec.replicas is removed", suite.Core, func() {
	const (
		scaled        = "image: '" + goodImage + "', replicas: 3"
		unscaled      = "image: '" + goodImage + "'"
		toDeployment  = "apiVersion: apps/v1, kind: Deployment"
		toApplication = "apiVersion: application.mycompany.io/v1alpha1, kind: Application"
	)
	var (
		s *testNamespace
		w *recorder
	)
	BeforeEach(func(ctx context.Context) {
		s = newTestNamespace(ctx)
		w = s.watch()
	})

	It("restarts no pod, and lets kubectl and an autoscaler scale without a conflict", func(ctx context.Context) {
		s.apply(ctx, "web", scaled)
		s.expectReady(ctx, "web")
		pods, err := s.pods(ctx, "web")
		Expect(err).NotTo(HaveOccurred())

		By("removing replicas from the spec")
		s.apply(ctx, "web", unscaled)
		s.expectReady(ctx, "web")
		Expect(s.deployment(ctx, "web").Spec.Replicas).To(HaveValue(BeEquivalentTo(3)))
		Eventually(func() []string { return managersOf(s.deployment(ctx, "web"), "spec", "replicas") }).WithContext(ctx).
			Should(HaveExactElements(v1alpha1.FieldManagerHandover + " Apply"))
		now, err := s.pods(ctx, "web")
		Expect(err).NotTo(HaveOccurred())
		Expect(uids(now)).To(ConsistOf(uids(pods)))
		Expect(w.replicaHistory(ctx, s, "web")).To(HaveExactElements(int32(3)))

		By("scaling with kubectl, then with a HorizontalPodAutoscaler")
		scaling := mark()
		s.kubectl(ctx, "scale", "deployment/web", "--replicas=4")
		s.expectReady(ctx, "web")
		startAutoscaler()
		s.autoscale(ctx, toDeployment, 6, 8)
		Eventually(s.pods).WithContext(ctx).WithArguments("web").Should(HaveLen(6))
		s.expectReady(ctx, "web")
		Expect(managersOf(s.deployment(ctx, "web"), "spec", "replicas")).To(HaveExactElements(autoscaler + " Update scale"))
		Expect(operatorWrites(scaling, cluster.InNamespace(s.name), cluster.OnResource("deployments"))).To(BeEmpty())

		By("changing the image, which must keep the replica count")
		s.apply(ctx, "web", "image: 'registry.example/web:2'")
		s.expectReady(ctx, "web")
		Expect(w.replicaHistory(ctx, s, "web")).To(HaveExactElements(int32(3), int32(4), int32(6)))

		By("setting spec.replicas while the autoscaler owns the count, which reports a conflict and changes nothing")
		s.apply(ctx, "web", scaled)
		s.expectConflict(ctx, "web", ".spec.replicas", autoscaler, "scale")
		Expect(w.replicaHistory(ctx, s, "web")).To(HaveExactElements(int32(3), int32(4), int32(6)))
	})

	It("is reversed without an intermediate count when spec.replicas is set again", func(ctx context.Context) {
		s.apply(ctx, "web", scaled)
		s.expectReady(ctx, "web")
		s.apply(ctx, "web", unscaled)
		s.expectReady(ctx, "web")
		s.apply(ctx, "web", "image: '"+goodImage+"', replicas: 5")
		app := s.expectReady(ctx, "web")
		s.expectOwnership(ctx, app)
		Expect(managersOf(s.deployment(ctx, "web"), "spec", "replicas")).To(HaveExactElements(v1alpha1.FieldManager + " Apply"))
		Expect(w.replicaHistory(ctx, s, "web")).To(HaveExactElements(int32(3), int32(5)))
	})

	It("is not needed when the autoscaler targets the Application itself", func(ctx context.Context) {
		s.apply(ctx, "web", "image: '"+goodImage+"', replicas: 2")
		s.expectReady(ctx, "web")
		startAutoscaler()
		s.autoscale(ctx, toApplication, 4, 6)
		Eventually(s.pods).WithContext(ctx).WithArguments("web").Should(HaveLen(4))
		app := s.expectReady(ctx, "web")
		Expect(app.Spec.Replicas).To(HaveValue(BeEquivalentTo(4)))
		Expect(managersOf(app, "spec", "replicas")).To(ContainElement(autoscaler + " Update scale"))
		s.expectOwnership(ctx, app)
		Expect(w.conditionHistory(ctx, s, "web", v1alpha1.ConditionSynced)).To(HaveExactElements("True Synced"), "there should never be a conflict")
		Expect(w.replicaHistory(ctx, s, "web")).To(HaveExactElements(int32(2), int32(4)))
	})
})

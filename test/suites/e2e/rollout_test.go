package e2e

import (
	"context"
	"fmt"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/suite"
)

// progressing is the result of conditionOf for Ready during a rollout.
const progressing = "False " + v1alpha1.ReasonProgressing

var _ = Describe("A rollout", suite.Core, func() {
	var (
		s *testNamespace
		w *recorder
	)
	BeforeEach(func(ctx context.Context) {
		s = newTestNamespace(ctx)
		w = s.watch()
	})

	It("turns an Application into serving pods and a Service that reaches them", func(ctx context.Context) {
		s.apply(ctx, "web", "image: 'registry.example/web:1', replicas: 3, port: 8080, expose: ClusterIP")
		s.kubectl(ctx, "wait", "--for=condition=Ready", "--timeout=3m", "applications.application.mycompany.io/web")

		By("checking the pods and endpoints directly")
		pods, err := s.pods(ctx, "web")
		Expect(err).NotTo(HaveOccurred())
		Expect(pods).To(HaveLen(3))
		for _, pod := range pods {
			Expect(podReady(&pod)).To(BeTrue(), pod.Name)
			Expect(pod.Spec.Containers).To(HaveExactElements(HaveField("Image", "registry.example/web:1")))
		}
		s.kubectl(ctx, "rollout", "status", "deployment/web", "--timeout=3m")
		Eventually(s.readyEndpoints).WithContext(ctx).WithArguments("web").Should(HaveExactElements(8080, 8080, 8080))

		By("checking the Application's status")
		app := s.expectReady(ctx, "web")
		Expect(conditionOf(app, v1alpha1.ConditionAvailable)).To(Equal("True MinimumReplicasAvailable"))
		Eventually(func(g Gomega) {
			status := s.application(ctx, "web").Status
			g.Expect(status.DeploymentStatus).To(HaveValue(Equal(s.deployment(ctx, "web").Status)))
			g.Expect(ptr.Deref(status.ServiceStatus, corev1.ServiceStatus{})).To(Equal(s.service(ctx, "web").Status))
		}).WithContext(ctx).Should(Succeed())
		Expect(w.conditionHistory(ctx, s, "web", v1alpha1.ConditionReady)).To(HaveExactElements(progressing, rolledOut))
		Expect(w.phases(ctx, s, "web")).To(HaveExactElements(v1alpha1.PhasePending, v1alpha1.PhaseRunning))
		w.expectAccurateStatus(ctx, s, "web")
		Eventually(s.events).WithContext(ctx).WithArguments("web").Should(ConsistOf("Normal RolledOut"))
	})

	It("waits while the Deployment is paused, and the status names the manager that paused it", func(ctx context.Context) {
		s.apply(ctx, "web", "image: 'registry.example/web:1', replicas: 1")
		s.expectReady(ctx, "web")
		s.kubectl(ctx, "rollout", "pause", "deployment/web")
		s.apply(ctx, "web", "image: 'registry.example/web:2', replicas: 1")
		Eventually(func() string { return s.application(ctx, "web").Status.Message }).WithContext(ctx).Should(Equal(
			`Deployment web is paused by field manager "kubectl-rollout": its rollout continues once its .spec.paused is no longer true`))
		s.expectCondition(ctx, "web", v1alpha1.ConditionReady, progressing)
		s.kubectl(ctx, "rollout", "resume", "deployment/web")
		s.expectReady(ctx, "web")
		w.expectAccurateStatus(ctx, s, "web")
	})

	It("creates one ReplicaSet for a new image, and makes the Application Ready only when it is complete", func(ctx context.Context) {
		s.apply(ctx, "web", "image: 'registry.example/web:1', replicas: 4, port: 8080, expose: ClusterIP")
		before := s.expectReady(ctx, "web")
		Expect(s.replicaSets(ctx, "web")).To(HaveLen(1))

		s.apply(ctx, "web", "image: 'registry.example/web:2', replicas: 4, port: 8080, expose: ClusterIP")
		s.kubectl(ctx, "wait", "--for=condition=Ready", "--timeout=3m", "applications.application.mycompany.io/web")
		pods, err := s.pods(ctx, "web")
		Expect(err).NotTo(HaveOccurred())
		Expect(pods).To(HaveLen(4))
		for _, pod := range pods {
			Expect(pod.Spec.Containers).To(HaveExactElements(HaveField("Image", "registry.example/web:2")))
		}
		s.kubectl(ctx, "rollout", "status", "deployment/web", "--timeout=3m")

		after := s.expectReady(ctx, "web")
		Expect(after.Generation).To(Equal(before.Generation + 1))
		Expect(s.replicaSets(ctx, "web")).To(HaveLen(2))
		Expect(w.conditionHistory(ctx, s, "web", v1alpha1.ConditionReady)).To(HaveExactElements(
			progressing, rolledOut, progressing, rolledOut))
		Expect(w.conditionHistory(ctx, s, "web", v1alpha1.ConditionSynced)).To(HaveExactElements("True Synced"))
		w.expectAccurateStatus(ctx, s, "web")
	})

	It("costs two status writes and one for each ten seconds, and its last counts arrive", func(ctx context.Context) {
		s.apply(ctx, "web", "image: 'registry.example/web:1', replicas: 6")
		s.expectReady(ctx, "web")
		expectNothingQueued(ctx)
		since, started := mark(), time.Now()
		s.apply(ctx, "web", "image: 'registry.example/web:2', replicas: 6")
		s.expectReady(ctx, "web")
		writes := operatorWrites(since, cluster.InNamespace(s.name), cluster.OnResource("applications/status"), cluster.WithCode(200))
		Expect(len(writes)).To(BeNumerically("<=", 2+time.Since(started)/(10*time.Second)), "%s", writes)

		By("scaling down, which changes only counts after Ready")
		s.apply(ctx, "web", "image: 'registry.example/web:2', replicas: 1")
		Eventually(func(g Gomega) {
			g.Expect(s.application(ctx, "web").Status.DeploymentStatus).To(HaveValue(And(
				HaveField("Replicas", BeEquivalentTo(1)), Equal(s.deployment(ctx, "web").Status))))
		}).WithContext(ctx).Should(Succeed())
	})

	It("lists the revisions that rolled out with pods in the history, until the Deployment is re-created", func(ctx context.Context) {
		history := func() (entries []string) {
			for _, r := range s.application(ctx, "web").Status.History {
				entries = append(entries, fmt.Sprintf("revision %d, generation %d, %s", r.Number, r.Generation, r.Image))
			}
			return entries
		}
		release := func(image string, replicas int) {
			s.apply(ctx, "web", fmt.Sprintf("image: '%s', replicas: %d", image, replicas))
			if image != brokenImage {
				s.expectReady(ctx, "web")
			}
		}
		release(goodImage, 1)
		release(goodImage, 2)
		Expect(history()).To(HaveExactElements("revision 1, generation 1, " + goodImage))

		By("starting on a status without a history, as after an upgrade")
		waitForRest(ctx, s)
		stopOperator()
		s.kubectl(ctx, "patch", "appl/web", "--subresource=status", "--type=json", `--patch=[{"op": "remove", "path": "/status/history"}]`)
		restarted := mark()
		startOperator(ctx)
		expectEverythingSeen(ctx)
		Expect(operatorWrites(restarted, cluster.InNamespace(s.name))).To(BeEmpty())
		release(brokenImage, 2)
		Eventually(history).Should(HaveExactElements("revision 1, generation 2, " + goodImage))

		By("returning to the first image, and releasing another without pods")
		Eventually(func() int { return len(s.replicaSets(ctx, "web")) }).Should(Equal(2))
		release(goodImage, 2)
		release("registry.example/web:never-ran", 0)
		Expect(history()).To(HaveExactElements("revision 1, generation 2, "+goodImage, "revision 3, generation 4, "+goodImage))

		By("deleting the Deployment")
		release("registry.example/web:last", 1)
		s.kubectl(ctx, "delete", "deployment/web")
		Eventually(history).Should(HaveExactElements("revision 1, generation 6, registry.example/web:last"))
	})

	It("keeps the cluster IP and moves the endpoints when the port number changes", func(ctx context.Context) {
		s.apply(ctx, "web", "image: 'registry.example/web:1', replicas: 3, port: 8080, expose: ClusterIP")
		s.expectReady(ctx, "web")
		clusterIP := s.service(ctx, "web").Spec.ClusterIP

		s.apply(ctx, "web", "image: 'registry.example/web:1', replicas: 3, port: 9090, expose: ClusterIP")
		s.expectReady(ctx, "web")
		service := s.service(ctx, "web")
		Expect(service.Spec.ClusterIP).To(Equal(clusterIP))
		Expect(service.Spec.Ports).To(HaveExactElements(And(
			HaveField("Name", v1alpha1.DefaultPortName),
			HaveField("Port", int32(9090)),
			HaveField("TargetPort", intstr.FromString(v1alpha1.DefaultPortName)),
		)))
		Expect(s.deployment(ctx, "web").Spec.Template.Spec.Containers[0].Ports).To(HaveExactElements(HaveField("ContainerPort", int32(9090))))
		Eventually(s.readyEndpoints).WithContext(ctx).WithArguments("web").Should(HaveExactElements(9090, 9090, 9090))
		Expect(s.replicaSets(ctx, "web")).To(HaveLen(2))
		w.expectAccurateStatus(ctx, s, "web")
	})

	It("keeps the endpoints of a numeric target port when the port is renamed and the new image is broken", func(ctx context.Context) {
		const byNumber = ", service: {spec: {ports: [{port: 8080, targetPort: 8080}]}}"
		s.apply(ctx, "web", "image: '"+goodImage+"', replicas: 2, port: 8080, expose: ClusterIP")
		s.expectReady(ctx, "web")
		s.apply(ctx, "web", "image: '"+brokenImage+"', replicas: 2, port: 8080, expose: ClusterIP, portName: http"+byNumber)
		Eventually(func() intstr.IntOrString { return s.service(ctx, "web").Spec.Ports[0].TargetPort }).Should(Equal(intstr.FromInt32(8080)))
		Eventually(func() int { return len(s.replicaSets(ctx, "web")) }).Should(Equal(2))
		waitForQuiet(ctx)
		Eventually(s.readyEndpoints).WithContext(ctx).WithArguments("web").Should(HaveExactElements(8080, 8080))

		s.apply(ctx, "web", "image: '"+goodImage+"', replicas: 2, port: 8080, expose: ClusterIP, portName: http"+byNumber)
		s.expectReady(ctx, "web")
		s.apply(ctx, "web", "image: '"+goodImage+"', replicas: 2, port: 8080, expose: ClusterIP, portName: http")
		s.expectReady(ctx, "web")
		Expect(s.service(ctx, "web").Spec.Ports[0].TargetPort).To(Equal(intstr.FromString("http")))
		Eventually(s.readyEndpoints).WithContext(ctx).WithArguments("web").Should(HaveExactElements(8080, 8080))
	})

	It("is not reported as Ready until the new pods have been ready for minReadySeconds", func(ctx context.Context) {
		s.apply(ctx, "web", "image: 'registry.example/web:1', replicas: 2")
		s.expectReady(ctx, "web")
		waitForQuiet(ctx) // so that no pending status write reports Ready after the next change
		s.applyAsPlatform(ctx, "web", "minReadySeconds: 2")
		s.apply(ctx, "web", "image: 'registry.example/web:2', replicas: 2")
		s.expectReady(ctx, "web")
		w.expectAccurateStatus(ctx, s, "web")
		Expect(s.deployment(ctx, "web").Spec.MinReadySeconds).To(BeEquivalentTo(2), "the other manager's field should be kept")
	})

	It("is never reported as Ready too early during a burst of changes", func(ctx context.Context) {
		specs := []string{
			"image: 'registry.example/web:1', replicas: 2",
			"image: 'registry.example/web:2', replicas: 4",
			"image: 'registry.example/web:3', replicas: 1",
			// A new image, because the Deployment itself reports pods too early if a ReplicaSet shrinks and grows again.
			"image: 'registry.example/web:4', replicas: 3",
		}
		for _, spec := range specs {
			s.apply(ctx, "web", spec)
			// Wait only until the operator has seen the spec, so that the next change interrupts the rollout.
			Eventually(func(g Gomega) {
				app := s.application(ctx, "web")
				g.Expect(app.Status.ObservedGeneration).To(Equal(app.Generation))
			}).WithContext(ctx).Should(Succeed())
		}
		s.expectReady(ctx, "web")
		w.expectAccurateStatus(ctx, s, "web")
		Expect(operatorWrites(begin, cluster.InNamespace(s.name), cluster.OnResource("deployments"), cluster.Except(cluster.WithCode(409)))).
			To(HaveLen(len(specs)), "there should be one apply per change, apart from lost races")
	})
})

// readyEndpoints returns the port of each ready endpoint of a Service.
func (s *testNamespace) readyEndpoints(ctx context.Context, service string) ([]int, error) {
	slices := &discoveryv1.EndpointSliceList{}
	err := env.Client.List(ctx, slices, client.InNamespace(s.name), client.MatchingLabels{discoveryv1.LabelServiceName: service})
	var ports []int
	for _, slice := range slices.Items {
		for _, endpoint := range slice.Endpoints {
			if endpoint.Conditions.Ready != nil && *endpoint.Conditions.Ready {
				ports = append(ports, int(*slice.Ports[0].Port))
			}
		}
	}
	return ports, err
}

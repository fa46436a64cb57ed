package plugin

import (
	"context"
	"net/http"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	apitypes "k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/manifests"
)

// workloadSpecs holds the live specs of a Deployment and of the Service with the same name, if there is one.
type workloadSpecs struct {
	deployment appsv1.DeploymentSpec
	service    corev1.ServiceSpec
}

func listWorkloadSpecs(ctx context.Context) map[string]workloadSpecs {
	GinkgoHelper()
	deployments, services := &appsv1.DeploymentList{}, &corev1.ServiceList{}
	Expect(env.Client.List(ctx, deployments, client.InNamespace(namespace))).To(Succeed())
	Expect(env.Client.List(ctx, services, client.InNamespace(namespace))).To(Succeed())
	all := map[string]workloadSpecs{}
	for _, deployment := range deployments.Items {
		all[deployment.Name] = workloadSpecs{deployment: deployment.Spec}
	}
	for _, service := range services.Items {
		if p, found := all[service.Name]; found {
			p.service = service.Spec
			all[service.Name] = p
		}
	}
	return all
}

func podUIDs(ctx context.Context) []apitypes.UID {
	GinkgoHelper()
	pods := &corev1.PodList{}
	Expect(env.Client.List(ctx, pods, client.InNamespace(namespace))).To(Succeed())
	uids := make([]apitypes.UID, 0, len(pods.Items))
	for _, pod := range pods.Items {
		uids = append(uids, pod.UID)
	}
	return uids
}

// countApplies returns the number of the operator's applies to each Deployment since mark, without dry runs and
// requests that were rejected with 409.
func countApplies(mark cluster.Mark) map[string]int {
	GinkgoHelper()
	writes, err := env.OperatorWrites(mark, cluster.OnResource("deployments"), cluster.InNamespace(namespace),
		cluster.Except(cluster.Event.DryRun), cluster.Except(cluster.WithCode(http.StatusConflict)))
	Expect(err).NotTo(HaveOccurred())
	counts := map[string]int{}
	for _, write := range writes {
		counts[write.ObjectRef.Name]++
	}
	return counts
}

var _ = Describe("Importing typical manifests", withControllers, func() {
	It("adopts each workload unchanged with one apply, and rolls out once for a new image", func(ctx SpecContext) {
		// The unit tests of import cover all manifests. This subset differs most in run-time behaviour.
		chosen := []string{"blog", "database", "edge", "mesh", "node-agent", "queue", "two-ports", "worker"}
		all := manifests.All()
		var texts []string
		for _, name := range chosen {
			Expect(all).To(HaveKey(name))
			texts = append(texts, all[name])
		}
		r := kubectl(ctx, strings.Join(texts, "\n---\n"), "apply", "--filename=-", "--namespace="+namespace)
		Expect(r.code).To(BeZero(), r.stderr)
		before := listWorkloadSpecs(ctx)
		Expect(before).To(HaveLen(len(chosen)))
		rolling := 0
		for _, p := range before {
			if !p.deployment.Paused {
				rolling++
			}
		}
		Eventually(ctx, replicaSets).Should(HaveLen(rolling))
		sets := replicaSets(ctx)
		running := podUIDs(ctx)
		mark, err := env.Audit().Mark()
		Expect(err).NotTo(HaveOccurred())

		r = plugin(ctx, "import", "--all", "--adopt", "--yes", "--timeout=1m")
		Expect(r.code).To(BeZero(), r.stderr)
		Expect(r.stderr).To(ContainSubstring("(8 adopted, 0 pending"))
		awaitAllSynced(ctx, len(before))
		Expect(listWorkloadSpecs(ctx)).To(Equal(before), "no value has changed")
		Expect(replicaSets(ctx)).To(ConsistOf(sets))
		Expect(podUIDs(ctx)).To(ContainElements(running), "the adoption must not replace pods")
		for name := range before {
			Expect(countApplies(mark)).To(HaveKeyWithValue(name, 1))
		}

		By("changing the image")
		for name := range before {
			app := &v1alpha1.Application{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}}
			Expect(env.MergeYAML(ctx, "kubectl", app, "{spec: {image: 'registry.example/next:1'}}")).To(Succeed())
		}
		Eventually(ctx, replicaSets).Should(HaveLen(2 * rolling))
		awaitAllSynced(ctx, len(before))
		Expect(replicaSets(ctx)).To(HaveLen(2*rolling), "each Deployment must roll out exactly once")
		for name := range before {
			Expect(countApplies(mark)).To(HaveKeyWithValue(name, 2))
		}
	})
})

// awaitAllSynced waits until the namespace has count Applications, each of them Synced at its current generation.
func awaitAllSynced(ctx context.Context, count int) {
	GinkgoHelper()
	Eventually(ctx, func(ctx context.Context) ([]v1alpha1.Application, error) {
		list := &v1alpha1.ApplicationList{}
		err := env.Client.List(ctx, list, client.InNamespace(namespace))
		return list.Items, err
	}).Should(And(HaveLen(count), HaveEach(WithTransform(func(app v1alpha1.Application) bool {
		for _, condition := range app.Status.Conditions {
			if condition.Type == v1alpha1.ConditionSynced {
				return condition.Status == metav1.ConditionTrue && condition.ObservedGeneration == app.Generation
			}
		}
		return false
	}, BeTrue()))))
}

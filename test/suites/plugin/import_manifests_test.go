package plugin

import (
	"context"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/manifests"
)

func listWorkloadSpecs(ctx context.Context) workloadSpecs {
	GinkgoHelper()
	deployments, services := &appsv1.DeploymentList{}, &corev1.ServiceList{}
	Expect(env.Client.List(ctx, deployments, client.InNamespace(namespace))).To(Succeed())
	Expect(env.Client.List(ctx, services, client.InNamespace(namespace))).To(Succeed())
	all := workloadSpecs{map[string]appsv1.DeploymentSpec{}, map[string]corev1.ServiceSpec{}}
	for _, deployment := range deployments.Items {
		all.deployments[deployment.Name] = deployment.Spec
	}
	for _, service := range services.Items {
		all.services[service.Name] = service.Spec
	}
	return all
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
		if isJSONPatch := strings.HasPrefix(write.RequestBody(), "["); !isJSONPatch { // a patch of managedFields changes no value
			counts[write.ObjectRef.Name]++
		}
	}
	return counts
}

// bindPendingPods assigns a node to the pods that the scheduler cannot place, because the test cluster lacks their volumes, node
// labels or host ports.
func bindPendingPods(ctx context.Context) {
	GinkgoHelper()
	pods, nodes := &corev1.PodList{}, &corev1.NodeList{}
	Expect(env.Client.List(ctx, pods, client.InNamespace(namespace), client.MatchingFields{"spec.nodeName": ""})).To(Succeed())
	Expect(env.Client.List(ctx, nodes)).To(Succeed())
	for _, pod := range pods.Items {
		binding := &corev1.Binding{Target: corev1.ObjectReference{Name: nodes.Items[0].Name}}
		_ = env.Client.SubResource("binding").Create(ctx, &pod, binding) // the scheduler may have been faster
	}
}

var _ = Describe("Importing typical manifests", withControllers, func() {
	It("adopts each workload unchanged with one apply, and rolls out once for a new image and new ports", func(ctx SpecContext) {
		all := manifests.All()
		text := strings.Join(slices.Collect(maps.Values(all)), "\n---\n")
		for _, match := range regexp.MustCompile(`serviceAccountName: ([a-z-]+)`).FindAllStringSubmatch(text, -1) {
			account := &corev1.ServiceAccount{Namespace: namespace, Name: match[1]}
			Expect(client.IgnoreAlreadyExists(env.Client.Create(ctx, account))).To(Succeed())
		}
		mustKubectl(ctx, "apply", "--filename="+writeFile(text))
		before := listWorkloadSpecs(ctx)
		Expect(before.deployments).To(HaveLen(len(all)))
		rolling := 0
		for _, deployment := range before.deployments {
			if !deployment.Paused {
				rolling++
			}
		}
		Eventually(ctx, replicaSets).Should(HaveLen(rolling))
		sets := replicaSets(ctx)
		running := podUIDs(ctx)
		bindPendingPods(ctx)
		mark, err := env.Audit().Mark()
		Expect(err).NotTo(HaveOccurred())

		r := plugin(ctx, "import", "--all", "--adopt", "--yes", asKubectl, "--timeout=1m")
		Expect(r.code).To(BeZero(), r.stderr)
		Expect(r.stderr).To(And(ContainSubstring("(%d adopted, 0 pending", len(all)), Not(ContainSubstring("Not adopted"))))
		awaitAllSynced(ctx, len(all))
		Expect(listWorkloadSpecs(ctx)).To(Equal(before), "no value has changed")
		Expect(replicaSets(ctx)).To(ConsistOf(sets))
		Expect(podUIDs(ctx)).To(ContainElements(running), "the adoption must not replace pods")
		for name := range before.deployments {
			Expect(countApplies(mark)).To(HaveKeyWithValue(name, 1))
		}

		By("changing the image and the ports")
		files, want := strings.Split(r.stdout, "\n---\n"), map[string]int32{}
		for n := range files {
			var endpoints map[string]int32
			files[n], endpoints = nextRelease(files[n]+"\n", before)
			maps.Copy(want, endpoints)
		}
		Expect(len(want)).To(BeNumerically(">", len(all)))
		mustKubectl(ctx, "apply", "--filename="+writeFile(strings.Join(files, "---\n")))
		Eventually(ctx, func(ctx context.Context) map[string]int32 {
			bindPendingPods(ctx)
			missing, ready := maps.Clone(want), readyEndpoints(ctx)
			maps.DeleteFunc(missing, func(port string, number int32) bool { return ready[port] == number })
			return missing
		}).Should(BeEmpty(), "these ports of the Services lack endpoints on their new numbers")
		Eventually(ctx, replicaSets).Should(HaveLen(2 * rolling))
		awaitAllSynced(ctx, len(all))
		Expect(replicaSets(ctx)).To(HaveLen(2*rolling), "each Deployment must roll out exactly once")
		for name := range before.deployments {
			Expect(countApplies(mark)).To(HaveKeyWithValue(name, 2))
		}
	})
})

package install

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/rand"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/harness"
	"mycompany.io/application-operator/test/support/manual"
)

const (
	operatorsPage = "deploy/docs/several-operators.md"
	switchPage    = "deploy/docs/reference/install.md"
)

var _ = Describe("An installation", Ordered, Label(onSite), func() {
	var s site
	s.setUp()

	It("gets a shard, switches its tool and is restricted by the manual, and replaces no pod", func(ctx SpecContext) {
		const values = "image: {repository: registry.example/application-operator, tag: v0.2.0}\n"
		shardKey := client.ObjectKey{Namespace: "application-operator-blue", Name: "application-operator-blue"}
		follow := func(page, heading string) {
			GinkgoHelper()
			for _, block := range section(page, heading) {
				Expect(s.run(ctx, block)).To(Succeed(), block)
			}
		}
		podsOfWeb := func() (string, error) {
			return s.Kubectl(ctx, "get", "pods", "--namespace="+shop, "--selector=app=web", "--output=jsonpath={.items[*].metadata.uid}")
		}
		single := example("network-policy]\nimages:")
		s.save("kustomization.yaml", single)
		Expect(s.run(ctx, "kubectl apply --server-side -k .")).To(Succeed())
		s.apply(ctx, "web", "Delete")
		s.expectReleaseBy(ctx, operatorKey, "")
		Eventually(podsOfWeb).ShouldNot(BeEmpty())
		before, err := podsOfWeb()
		Expect(err).NotTo(HaveOccurred())

		By("adding a shard")
		overlays := splitOverlays()
		s.save("operators/main/kustomization.yaml", overlays[0])
		s.save("operators/blue/kustomization.yaml", overlays[1])
		s.save("kustomization.yaml", overlays[2]+"\ncomponents: [deploy/components/routes]")
		follow(operatorsPage, "## Split a cluster")
		s.expectReleaseBy(ctx, operatorKey, "")
		s.expectReleaseBy(ctx, shardKey, shardKey.Namespace)
		for _, role := range []string{operatorKey.Name, shardKey.Name} {
			Expect(s.Kubectl(ctx, "describe", "clusterrole", role)).To(ContainSubstring("httproutes"), "the root's component should reach "+role)
		}

		By("switching the main operator to Helm")
		withHelm, err := manual.Manifests(operatorsPage, "### With Helm")
		Expect(err).NotTo(HaveOccurred())
		s.save("values.yaml", values+"monitoring: {enabled: true}\n"+withHelm[0])
		Expect(s.output(ctx, "helm template deploy/chart --values values.yaml")).To(
			ContainSubstring("kind: PrometheusRule"), "the appended values should keep the alerts")
		s.save("values.yaml", values+withHelm[0])
		s.save("kustomization.yaml", withHelm[1])
		Expect(s.run(ctx, "kubectl delete -f deploy/components/routes/user_role.yaml")).To(Succeed())
		follow(switchPage, "### From kustomize to Helm")
		follow(switchPage, "### Other installations")
		s.expectReleaseBy(ctx, operatorKey, "")
		s.expectReleaseBy(ctx, shardKey, shardKey.Namespace)

		By("removing the shard, and switching back")
		Expect(s.run(ctx, "kubectl create configmap neighbour --namespace "+shardKey.Namespace)).To(Succeed())
		s.save("operators/blue/kustomization.yaml", strings.Replace(overlays[1], "nameSuffix: -blue", "", 1))
		Expect(s.run(ctx, section(uninstallPage, "## A shard")[0])).NotTo(Succeed(), "without a suffix, the roles are the main operator's")
		s.save("operators/blue/kustomization.yaml", overlays[1])
		follow(uninstallPage, "## A shard")
		Expect(s.run(ctx, "kubectl get configmap/neighbour --namespace "+shardKey.Namespace)).To(Succeed())
		Expect(s.Kubectl(ctx, "get", "--kustomize="+s.root, "--ignore-not-found", "--output=name")).To(Equal("namespace/" + shardKey.Namespace + "\n"))
		s.save("kustomization.yaml", single)
		s.expectSwitchToStopForPodSecurity(ctx)
		follow(switchPage, "### From Helm to kustomize")
		s.expectReleaseBy(ctx, operatorKey, "")

		By("switching to Helm with values that restrict the operator")
		s.save("values.yaml", values+"watchNamespace: [shop]")
		Expect(s.run(ctx, section(switchPage, "### From kustomize to Helm")[0])).NotTo(Succeed(), "the first step should find the misspelt value")
		s.save("values.yaml", values+"watchNamespaces: [shop]\nrbac: {aggregateClusterRoles: false}")
		follow(switchPage, "### From kustomize to Helm")
		follow(switchPage, "### From kustomize to Helm") // a second run must leave an operator too
		s.expectRestrictedToShop(ctx)
		s.expectReleaseBy(ctx, operatorKey, "")
		Expect(podsOfWeb()).To(Equal(before))
	})
})

// expectSwitchToStopForPodSecurity checks that the chart stays while its namespace has a pod that the overlay's level would reject.
func (s *site) expectSwitchToStopForPodSecurity(ctx context.Context) {
	GinkgoHelper()
	const inNamespace = " --namespace " + harness.OperatorNamespace
	Expect(s.run(ctx, "kubectl label namespace/"+harness.OperatorNamespace+" pod-security.kubernetes.io/enforce-")).To(Succeed())
	Eventually(ctx, s.run).WithArguments("kubectl run neighbour --image=registry.example/neighbour:1" + inNamespace).Should(Succeed())
	Expect(s.run(ctx, section(switchPage, "### From Helm to kustomize")[0])).NotTo(Succeed())
	Expect(s.run(ctx, "helm status application-operator"+inNamespace)).To(Succeed())
	Expect(s.run(ctx, "kubectl delete pod/neighbour"+inNamespace)).To(Succeed())
}

func (s *site) save(file, content string) {
	GinkgoHelper()
	path := filepath.Join(s.root, file)
	Expect(os.MkdirAll(filepath.Dir(path), 0o700)).To(Succeed())
	Expect(os.WriteFile(path, []byte(content), 0o600)).To(Succeed())
}

// startInstalled runs the operator of a Deployment, with its ServiceAccount and its choice of Applications.
func (s *site) startInstalled(ctx context.Context, key client.ObjectKey) *cluster.Process {
	GinkgoHelper()
	deployment := &appsv1.Deployment{}
	Expect(s.Client.Get(ctx, key, deployment)).To(Succeed())
	pod := deployment.Spec.Template.Spec
	Expect(pod.Containers[0].Image).To(HavePrefix("registry.example/"))
	flags := []string{"--leader-elect", "--leader-election-namespace=" + key.Namespace}
	for _, arg := range pod.Containers[0].Args {
		if strings.HasPrefix(arg, "--application-selector") || strings.HasPrefix(arg, "--watch-namespaces") {
			flags = append(flags, strings.ReplaceAll(arg, "$(POD_NAMESPACE)", key.Namespace))
		}
	}
	operator, err := s.StartOperatorAs(ctx, "system:serviceaccount:"+key.Namespace+":"+pod.ServiceAccountName, flags...)
	Expect(err).NotTo(HaveOccurred())
	return operator
}

// expectReleaseBy releases a new image while only one operator runs. The shard is the Application's label, or empty.
func (s *site) expectReleaseBy(ctx context.Context, key client.ObjectKey, shard string) {
	GinkgoHelper()
	operator := s.startInstalled(ctx, key)
	labels := ""
	if shard != "" {
		labels = "application.mycompany.io/shard: " + shard
	}
	image := "registry.example/api:" + rand.String(8)
	Expect(s.ApplyYAML(ctx, "user", shop, fmt.Sprintf(`{apiVersion: application.mycompany.io/v1alpha1, kind: Application,
		metadata: {name: api, labels: {%s}}, spec: {image: %q}}`, labels, image))).To(Succeed())
	Expect(s.run(ctx, "kubectl wait appl/api appl/web --namespace shop --for=condition=Ready --timeout="+harness.Timeout.String())).To(Succeed())
	Expect(s.Kubectl(ctx, "get", "deployment/api", "--namespace="+shop, "--output=jsonpath={..image}")).To(Equal(image))
	Expect(operator.Stop()).To(Succeed())
}

func (s *site) may(ctx context.Context, user, request string) bool {
	return s.run(ctx, "kubectl auth can-i "+request+" --as "+user) == nil
}

// expectRestrictedToShop checks the effect of the values watchNamespaces: [shop] and rbac.aggregateClusterRoles: false.
func (s *site) expectRestrictedToShop(ctx context.Context) {
	GinkgoHelper()
	Eventually(ctx, s.may).WithArguments(harness.OperatorUser, "create deployments --namespace shop").Should(BeTrue())
	Eventually(ctx, s.may).WithArguments(harness.OperatorUser, "create deployments --namespace kube-system").Should(BeFalse())
	Eventually(ctx, s.Kubectl).WithArguments("describe", "clusterroles", "view", "edit", "admin").ShouldNot(ContainSubstring("applications"))
}

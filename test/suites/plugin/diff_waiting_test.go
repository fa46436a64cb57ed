package plugin

import (
	"context"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

var _ = Describe("The diff command predicts that the operator delays", func() {
	const (
		exposed = "image: 'a:1', port: 8080, expose: ClusterIP"
		routed  = exposed + ", route: {parentRefs: [{name: public}], hostnames: [a.example]}"
	)
	// expectWaiting expects diff, and then the operator, to leave a child unchanged for the same reason. The child is
	// written as in the status message, such as "Service web".
	expectWaiting := func(ctx context.Context, spec string, code int, child, reason string) {
		GinkgoHelper()
		reference := strings.ToLower(strings.Replace(child, " ", "/", 1))
		state := func() string {
			return kubectl(ctx, "", "get", reference, "--namespace="+namespace, "--output=jsonpath={.metadata.uid} {.spec}").stdout
		}
		before := state()
		r := pluginWithInput(ctx, manifest("{"+spec+"}"), "diff", "--filename=-", "--field-manager=author")
		Expect(r.code).To(Equal(code), r.stderr)
		Expect(r.stdout).To(ContainSubstring("# " + reference + " in namespace " + namespace + " would be left as it is, because it " + reason))
		Expect(r.stdout).NotTo(ContainSubstring("@@"), "no other child changes")

		applySpec(ctx, "{"+spec+"}")
		Eventually(ctx, synced).Should(BeEquivalentTo("False"))
		Expect(meta.FindStatusCondition(theApplication(ctx).Status.Conditions, v1alpha1.ConditionSynced).Message).To(
			ContainSubstring(child + " " + reason))
		Expect(state()).To(Equal(before))
	}

	It("a port change if the route and its Service cannot both be updated", func(ctx SpecContext) {
		enableRoutes(ctx)
		givenSynced(ctx, "{"+routed+"}")

		By("blocking the route")
		mustKubectl(ctx, "patch", "httproute/web", "--type=merge", `--patch={"spec": {"hostnames": ["b.example"]}}`)
		awaitConflicts(ctx)
		expectWaiting(ctx, routed+", servicePort: 81", 2, "Service web", "is not updated until HTTPRoute web can be updated too")

		By("blocking the Service instead")
		agreed := strings.Replace(routed, "a.example", "b.example", 1)
		givenSynced(ctx, "{"+agreed+"}")
		mustKubectl(ctx, "patch", "service/web", `--patch={"spec": {"type": "NodePort"}}`)
		awaitConflicts(ctx)
		expectWaiting(ctx, agreed+", servicePort: 81", 2, "HTTPRoute web", "is not applied until Service web has its port")
	})

	It("the change of a child if another child is invalid", func(ctx SpecContext) {
		const balanced = "port: 8080, expose: LoadBalancer, service: {spec: {loadBalancerClass: example.com/"
		givenSynced(ctx, "{image: 'a:1', "+balanced+"a}}}")
		expectWaiting(ctx, "image: 'a:2', "+balanced+"b}}", 2, "Deployment web", "is not changed until the spec is valid")
	})

	It("the deletion of a child if the new spec is invalid", func(ctx SpecContext) {
		givenSynced(ctx, "{"+exposed+", disruptionBudget: {}}")
		expectWaiting(ctx, exposed+", service: {spec: {externalIPs: [nonsense]}}", 2, "PodDisruptionBudget web",
			"is not changed until the spec is valid")
	})

	It("the deletion of an autoscaler while a conflict blocks the Deployment's update", func(ctx SpecContext) {
		givenSynced(ctx, "{image: 'a:1', autoscaling: {maxReplicas: 4}}")
		mustKubectl(ctx, "set", "image", "deployment/web", "app=a:hotfix")
		awaitConflicts(ctx)
		expectWaiting(ctx, "image: 'a:1', replicas: 3", 2, "HorizontalPodAutoscaler web", "is not deleted until the Deployment is updated")
	})

	It("the creation of the Deployment if only the Service has been restored from a backup", func(ctx SpecContext) {
		mustKubectl(ctx, "create", "service", "clusterip", "web", "--tcp=8080")
		mustKubectl(ctx, "label", "service/web", v1alpha1.LabelManagedBy+"="+v1alpha1.LabelOwnerValue)
		expectWaiting(ctx, exposed, 1, "Deployment web", "is not created during a restore")
	})
})

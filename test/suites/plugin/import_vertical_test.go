package plugin

import (
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	rbacv1 "k8s.io/api/rbac/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

const (
	verticalAutoscalers = `---
{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition,
 metadata: {name: verticalpodautoscalers.autoscaling.k8s.io, annotations: {api-approved.kubernetes.io: unapproved}},
 spec: {group: autoscaling.k8s.io, scope: Namespaced, names: {kind: VerticalPodAutoscaler, plural: verticalpodautoscalers},
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}`
	verticalAutoscaler = `{apiVersion: autoscaling.k8s.io/v1, kind: VerticalPodAutoscaler, metadata: {name: for-%s},
 spec: {targetRef: {apiVersion: apps/v1, kind: Deployment, name: %[1]s}}}`
)

var _ = Describe("The preview of an adoption", func() {
	It("warns of a VerticalPodAutoscaler that would skip the pods, or that the user may not list that kind", func(ctx SpecContext) {
		preview := func(args ...string) string {
			return pluginWithInput(ctx, "n\n", append([]string{"import", "web", "--adopt", asKubectl}, args...)...).stderr
		}
		isSilent := And(ContainSubstring("No pods will restart"), Not(MatchRegexp("(?i)vertical")))
		mustKubectl(ctx, "apply", "--filename="+writeFile(shop))
		Expect(preview()).To(isSilent)

		definition := "--filename=" + writeFile(verticalAutoscalers)
		mustKubectl(ctx, "create", definition)
		DeferCleanup(func(ctx SpecContext) { mustKubectl(ctx, "delete", definition) })
		for _, target := range []string{"web", "other"} {
			Eventually(func() error { return env.ApplyYAML(ctx, "user", namespace, fmt.Sprintf(verticalAutoscaler, target)) }).Should(Succeed())
		}
		Eventually(preview).Should(And(MatchRegexp("VerticalPodAutoscaler for-web .*kind: Application, name: web"), Not(ContainSubstring("for-other"))))

		allow(ctx, "developer", rbacv1.PolicyRule{
			APIGroups: []string{v1alpha1.GroupName, "", "apps", "autoscaling", "policy"}, Resources: []string{"*"}, Verbs: []string{"*"},
		})
		Eventually(preview).WithArguments("--as=developer").Should(And(
			ContainSubstring("No pods will restart"), MatchRegexp("could not check .*VerticalPodAutoscaler")))

		By("letting Goldilocks manage the autoscaler, whose targetRef it rewrites")
		mustKubectl(ctx, "label", "verticalpodautoscaler/for-web", "source=goldilocks")
		Expect(preview()).To(And(MatchRegexp("Goldilocks.* for-web.* get and list on Applications"), Not(ContainSubstring("targetRef"))))

		By("leaving the replica count to a HorizontalPodAutoscaler")
		mustKubectl(ctx, "apply", "--filename="+writeFile(hpa))
		Expect(preview()).To(And(MatchRegexp("VerticalPodAutoscaler for-web .*no target works"), Not(ContainSubstring("get and list"))))
	})
})

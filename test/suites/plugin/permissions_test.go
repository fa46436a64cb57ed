package plugin

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

var _ = Describe("A user who may not read Services", func() {
	It("can resolve the conflicts of an Application without a Service", func(ctx SpecContext) {
		givenSynced(ctx, ourSpec)
		scale(ctx, "kubectl", 7)
		awaitConflicts(ctx)
		allow(ctx, "settler",
			rbacv1.PolicyRule{APIGroups: []string{v1alpha1.GroupName}, Resources: []string{v1alpha1.Resource},
				Verbs: []string{"get", "list", "patch"}},
			rbacv1.PolicyRule{APIGroups: []string{"apps"}, Resources: []string{"deployments", "replicasets"},
				Verbs: []string{"get", "list", "patch"}},
			rbacv1.PolicyRule{APIGroups: []string{""}, Resources: []string{"pods", "events"}, Verbs: []string{"list"}},
		)
		var shown result
		Eventually(func() int { // RBAC changes take effect after a delay
			shown = plugin(ctx, "status", "web", "--as=settler")
			return shown.code
		}).Should(Equal(1))
		for _, command := range []string{"conflicts", "owners", "diff"} {
			Expect(plugin(ctx, command, "web", "--as=settler").stderr).To(BeEmpty())
		}
		next := commandsIn(shown.stdout)
		Expect(next).To(HaveLen(1))
		Expect(pasteWithInput(ctx, next[0], "T\n").code).To(BeZero())
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
	})

	It("sees the Deployment's field owners, and then an error, if the Application has a Service", func(ctx SpecContext) {
		givenSynced(ctx, exposed)
		allow(ctx, "half",
			rbacv1.PolicyRule{APIGroups: []string{v1alpha1.GroupName}, Resources: []string{v1alpha1.Resource}, Verbs: []string{"get"}},
			rbacv1.PolicyRule{APIGroups: []string{"apps"}, Resources: []string{"deployments"}, Verbs: []string{"get"}},
		)
		var shown result
		Eventually(func() string { // RBAC changes take effect after a delay
			shown = plugin(ctx, "owners", "web", "--as=half")
			return shown.stdout
		}).Should(ContainSubstring("# Deployment web"))
		Expect(shown.code).To(Equal(1))
		Expect(shown.stderr).To(ContainSubstring("you may not get services"))
	})
})

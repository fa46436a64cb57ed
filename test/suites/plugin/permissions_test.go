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
		scale(ctx, "kubectl", 1)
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

var _ = Describe("Under the sample Role for a person on call, the command that status prints", withControllers, func() {
	BeforeEach(func(ctx SpecContext) { bindSampleRole(ctx, onCallRole) })

	// followStatus waits until status prints a command, and returns that command's output.
	followStatus := func(ctx SpecContext, command string) string {
		GinkgoHelper()
		_, kubeconfig := serveLogs(logText("fatal: no database\n"))
		var shown string
		Eventually(ctx, func() string {
			shown = plugin(ctx, "status", "web", "--as="+onCallRole, kubeconfig).stdout
			return lastLine(shown)
		}).Should(HavePrefix(command))
		return pasteOnlyCommand(ctx, shown).stdout
	}

	It("describes a pod that cannot start, and shows the log of one that crashes", func(ctx SpecContext) {
		applySpec(ctx, "{image: '"+unpullableImage+"'}")
		Expect(followStatus(ctx, "kubectl describe pod/")).To(ContainSubstring(unpullableImage))
		givenFailingPod(ctx, "web", "crash-loop")
		Expect(followStatus(ctx, "kubectl logs pod/")).To(Equal("fatal: no database\n"))
	})

	It("describes the ReplicaSet whose pods are rejected", func(ctx SpecContext) {
		applySpec(ctx, "{image: 'shop:1.0', priorityClassName: missing}")
		Expect(followStatus(ctx, "kubectl describe replicasets")).To(ContainSubstring("ReplicaFailure"))
	})

	It("describes the quota that rejects the pods", func(ctx SpecContext) {
		mustKubectl(ctx, "create", "quota", "no-pods", "--hard=pods=0")
		mustKubectl(ctx, "wait", "quota/no-pods", "--for=jsonpath={.status.hard.pods}=0")
		applySpec(ctx, "{image: 'shop:1.0'}")
		Expect(followStatus(ctx, "kubectl describe resourcequotas")).To(ContainSubstring("no-pods"))
	})
})

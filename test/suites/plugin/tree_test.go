package plugin

import (
	"net/http"
	"os"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
	rbacv1 "k8s.io/api/rbac/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/faultproxy"
)

var _ = Describe("The tree command", withControllers, func() {
	It("shows an Application's children, ReplicaSets and pods, with their conflicts", func(ctx SpecContext) {
		givenSynced(ctx, "{image: registry.example/web:1, replicas: 2, port: 8080, expose: ClusterIP}")
		awaitTwoReplicas(ctx)
		Eventually(func() string { return succeeds(ctx, "tree", "web") }).Should(MatchRegexp(`^NAME +READY +STATUS +CONFLICTS +AGE
Application/web +True +Running, Synced +0 +\w+
├─ Deployment/web +2/2 +Available +0 +\w+
│  └─ ReplicaSet/web-\w+ +2/2 +revision 1 +\w+
│     ├─ Pod/web-\w+-\w+ +1/1 +Running +\w+
│     └─ Pod/web-\w+-\w+ +1/1 +Running +\w+
└─ Service/web +2/2 +ClusterIP 10\.\S+ 8080/TCP +0 +\w+
$`))

		scale(ctx, "hpa", 3)
		awaitConflicts(ctx)
		Expect(succeeds(ctx, "tree", "web")).To(And(
			MatchRegexp(`(?m)^Application/web +False +\w+, FieldConflict +1 `),
			MatchRegexp(`(?m)^├─ Deployment/web +\d/3 +.* +1 `),
		))
	})

	It("counts a sidecar among a pod's containers, but no other init container", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, "{image: 'a:1', initContainers: [{name: setup, image: 'a:1'}, {name: proxy, image: 'b:1', restartPolicy: Always}]}")
		Expect(succeeds(ctx, "tree", "web")).To(MatchRegexp(`Pod/web-\S+ +2/2 `))
	})

	It("shows all Applications if no name is given, as does the status command with --watch", func(ctx SpecContext) {
		givenSynced(ctx, "{image: registry.example/web:1, replicas: 2}")
		Expect(succeeds(ctx, "tree")).To(ContainSubstring("\nApplication/web "))
		command, err := env.KubectlCommand(ctx, "application", "status", "--watch", "--namespace="+namespace)
		Expect(err).NotTo(HaveOccurred())
		shown := gbytes.NewBuffer()
		command.Stdout = shown
		Expect(command.Start()).To(Succeed())
		DeferCleanup(func() { _ = command.Wait() })
		Eventually(ctx, shown).Should(gbytes.Say(`\nweb +Running +2/2 +Synced +0 `))
		scale(ctx, "kubectl", 1)
		Eventually(ctx, shown).Should(gbytes.Say(`\nweb +\w+ +\d/1 +FieldConflict +1 `))
		Expect(command.Process.Signal(os.Interrupt)).To(Succeed())
	})

	It("lends no ready pods of a stranger's Deployment to the status", func(ctx SpecContext) {
		kubectlSucceedsHere(ctx, "create", "deployment", "web", "--image=a:1")
		kubectlSucceedsHere(ctx, "rollout", "status", "deployment/web")
		applySpec(ctx, "{image: 'b:1'}")
		Eventually(ctx, func() string { return plugin(ctx, "status").stdout }).Should(ContainSubstring("ResourceExists"))
		Expect(plugin(ctx, "status").stdout).NotTo(ContainSubstring("1/1"))
		Expect(plugin(ctx, "status", "web").stdout).To(And(ContainSubstring("kubectl describe deployment/web"), Not(ContainSubstring("1/1"))))
	})

	It("polls with status --watch if a gateway rejects each watch", func(ctx SpecContext) {
		givenSynced(ctx, "{image: registry.example/web:1, replicas: 2}")
		proxy, kubeconfig := startWaitProxy()
		proxy.Add(faultproxy.Match{Verbs: []string{"watch"}}, faultproxy.Status(http.StatusBadGateway))
		command, err := env.KubectlCommand(ctx, "application", "status", "--watch", "--namespace="+namespace, kubeconfig)
		Expect(err).NotTo(HaveOccurred())
		shown := gbytes.NewBuffer()
		command.Stdout = shown
		Expect(command.Start()).To(Succeed())
		DeferCleanup(func() { _ = command.Wait() })
		Eventually(ctx, shown).Should(gbytes.Say(`\nweb +\w+ +\d/2 +Synced +0 `))
		scale(ctx, "kubectl", 1)
		Eventually(ctx, shown).Should(gbytes.Say(`\nweb +\w+ +\d/1 +FieldConflict +1 `))
		Expect(command.Process.Signal(os.Interrupt)).To(Succeed())
	})

	It("shows the objects that the user may read, and names the missing permissions", func(ctx SpecContext) {
		givenSynced(ctx, "{image: registry.example/web:1, port: 8080, expose: ClusterIP}")
		allow(ctx, "reader",
			rbacv1.PolicyRule{APIGroups: []string{v1alpha1.GroupName}, Resources: []string{v1alpha1.Resource}, Verbs: []string{"get"}},
			rbacv1.PolicyRule{APIGroups: []string{"apps"}, Resources: []string{"deployments", "replicasets"}, Verbs: []string{"get", "list"}},
		)
		var r result
		Eventually(func() string { // RBAC changes take effect after a delay
			r = plugin(ctx, "tree", "web", "--as=reader")
			return r.stdout
		}).Should(ContainSubstring("ReplicaSet/web-"))
		Expect(r.code).To(Equal(1))
		Expect(r.stdout).To(MatchRegexp(`Service/web +not readable`))
		Expect(r.stderr).To(And(
			ContainSubstring(`you may not get services in namespace "`+namespace+`"`),
			ContainSubstring(`you may not list pods in namespace "`+namespace+`"`),
		))
	})
})

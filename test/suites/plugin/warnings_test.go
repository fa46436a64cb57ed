package plugin

import (
	"context"
	"fmt"
	"regexp"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	rbacv1 "k8s.io/api/rbac/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/suite"
)

var _ = Describe("The plugin warns", func() {
	diff := func(ctx context.Context, spec string, args ...string) result {
		GinkgoHelper()
		return pluginWithInput(ctx, manifest("{"+spec+"}"), append([]string{"diff", "--filename=-"}, args...)...)
	}

	It("of a second PodDisruptionBudget for the same pods, if the user may list budgets", func(ctx SpecContext) {
		const plain, warning = "image: 'a:1', replicas: 2", "poddisruptionbudget/old and the Application's own"
		givenSynced(ctx, "{"+plain+"}")
		mustKubectl(ctx, "create", "pdb", "old", "--selector=app=web", "--max-unavailable=1")
		Expect(statusText(ctx)).NotTo(ContainSubstring("Warning:"))
		Expect(diff(ctx, plain+", disruptionBudget: {}").stderr).To(ContainSubstring(warning))

		givenSynced(ctx, "{"+plain+", disruptionBudget: {}}")
		Expect(succeeds(ctx, "status", "web")).To(And(ContainSubstring(warning), ContainSubstring("kubectl describe poddisruptionbudget/old")))
		Expect(succeeds(ctx, "status")).To(MatchRegexp(`\nweb .* OverlappingBudgets\n`))
		Eventually(streamPages(context.WithoutCancel(ctx), openUI(ctx, "web"))).Should(Receive(ContainSubstring("poddisruptionbudget/old")))
		Expect(diff(ctx, plain).stderr).To(BeEmpty(), "the edit removes the Application's own budget")

		By("running as a user who may not list budgets")
		allow(ctx, "reader",
			rbacv1.PolicyRule{APIGroups: []string{v1alpha1.GroupName, "apps", ""}, Resources: []string{"*"}, Verbs: []string{"get", "list"}},
			rbacv1.PolicyRule{APIGroups: []string{"policy"}, Resources: []string{"*"}, Verbs: []string{"get"}},
		)
		for _, command := range []string{"status", "diff"} {
			Eventually(func() result { return plugin(ctx, command, "web", "--as=reader") }).Should(Satisfy(func(r result) bool {
				return r.code == 0 && r.stderr == ""
			}))
		}
	})

	It("of a release that removes the port to which spec.service pins the Service", withControllers, func(ctx SpecContext) {
		const pinned = "image: 'a:1', expose: ClusterIP, servicePort: 80, service: {spec: {ports: [{port: 80, targetPort: 8080}]}}, "
		const warning = "Port 80 of service/web targets TCP port 8080, which the pods of this release do not declare"
		givenSynced(ctx, "{"+pinned+"port: 8080}")
		Expect(plugin(ctx, "wait", "web").stderr).NotTo(ContainSubstring("targets"))
		Expect(diff(ctx, pinned+"port: 9090").stderr).To(ContainSubstring(warning))

		givenSynced(ctx, "{"+pinned+"port: 9090}")
		r := plugin(ctx, "wait", "web")
		Expect(r.code).To(BeZero())
		Expect(r.stderr).To(ContainSubstring(warning))
		Expect(succeeds(ctx, "status", "web", "--output=json")).To(ContainSubstring(warning))
		Expect(succeeds(ctx, "status")).To(MatchRegexp(`\nweb .* StaleTargetPort\n`))

		givenSynced(ctx, "{image: 'a:1', expose: ClusterIP, servicePort: 80, port: 9090}")
		Expect(succeeds(ctx, "status", "web", "--output=json")).NotTo(ContainSubstring("StaleTargetPort"))
	})

	DescribeTable("of a target that no known release declares", withControllers, func(ctx SpecContext, limit int, lastImage string, output OmegaMatcher) {
		const proxied = "{image: '%s', revisionHistoryLimit: %d, port: 8080, expose: ClusterIP, service: {spec: {ports: [{port: 8080, targetPort: 4180}]}}}"
		for _, image := range []string{"a:1", "a:2", lastImage} {
			releaseWorkingRevision(ctx, fmt.Sprintf(proxied, image, limit))
		}
		Eventually(ctx, replicaSets).Should(HaveLen(limit + 1))
		Expect(succeeds(ctx, "status", "web", "--output=json")).To(output)
	},
		Entry("if no earlier ReplicaSet remains", 0, "a:3", ContainSubstring("StaleTargetPort")),
		Entry("but not after a return to an earlier image", 1, "a:1", Not(ContainSubstring("StaleTargetPort"))),
		Entry("but not after the oldest ReplicaSet was deleted", 1, "a:3", Not(ContainSubstring("StaleTargetPort"))),
	)

	It("of a probe and another Service that keep a removed port, until both are corrected", withControllers, func(ctx SpecContext) {
		const base, probe = "image: 'a:1', expose: ClusterIP, servicePort: 80, ", "livenessProbe: {tcpSocket: {port: 8080}}, "
		warnings := And(ContainSubstring("The livenessProbe of container app uses port 8080"), ContainSubstring("Port 81 of service/admin targets TCP port 8080"))
		givenSynced(ctx, "{"+base+probe+"port: 8080}")
		mustKubectl(ctx, "expose", "deployment/web", "--name=admin", "--port=81", "--target-port=8080", "--labels=a=b")
		mark := suite.Mark(env)
		Expect(diff(ctx, base+probe+"port: 8080, args: [a]").stderr).To(BeEmpty())
		succeeds(ctx, "wait", "web")
		succeeds(ctx, "status", "web")
		Expect(env.Audit().Since(mark, cluster.ByUserAgent("kubectl-application/"), cluster.WithVerb("list"), cluster.OnResource("services"))).To(BeEmpty())
		Expect(diff(ctx, base+probe+"port: 9090").stderr).To(warnings)

		applySpec(ctx, "{"+strings.Replace(base, "a:1", unpullableImage, 1)+probe+"port: 9090, progressDeadlineSeconds: 1}")
		r := plugin(ctx, "wait", "web")
		Expect(r.code).To(Equal(1))
		Expect(r.stderr).To(warnings)
		applySpec(ctx, "{"+base+probe+"port: 9090}")
		r = plugin(ctx, "wait", "web")
		Expect(r.code).To(BeZero())
		Expect(r.stderr).To(warnings)
		Expect(succeeds(ctx, "status", "web", "--output=json")).To(And(warnings, ContainSubstring("kubectl edit service/admin")))

		By("running as a user who may not list Services")
		allow(ctx, "reader",
			rbacv1.PolicyRule{APIGroups: []string{v1alpha1.GroupName, "apps"}, Resources: []string{"*"}, Verbs: []string{"get", "list"}},
			rbacv1.PolicyRule{APIGroups: []string{""}, Resources: []string{"services"}, Verbs: []string{"get"}},
		)
		Eventually(func() string { return plugin(ctx, "wait", "web", "--as=reader").stderr }).Should(ContainSubstring("other Services may still target it"))

		mustKubectl(ctx, "patch", "service/admin", `--patch={"spec":{"ports":[{"port":81,"targetPort":"app"}]}}`)
		applySpec(ctx, "{"+base+"livenessProbe: {tcpSocket: {port: app}}, port: 9090}")
		Expect(plugin(ctx, "wait", "web").stderr).NotTo(ContainSubstring("8080"))
		Expect(succeeds(ctx, "status", "web", "--output=json")).NotTo(ContainSubstring("StaleTargetPort"))
	})

	It("of a renamed port without advice that the CRD rejects, and not of a Service that is deleted", func(ctx SpecContext) {
		const exposed = "image: 'a:1', expose: ClusterIP, port: 8080"
		givenSynced(ctx, "{"+exposed+"}")
		r := diff(ctx, "image: 'a:1'")
		Expect(r.code).To(Equal(1))
		Expect(r.stderr).NotTo(ContainSubstring("targetPort"))

		mustKubectl(ctx, "expose", "deployment/web", "--name=admin", "--port=81", "--target-port=app", "--labels=a=b")
		Expect(diff(ctx, "image: 'a:1'").stderr).To(ContainSubstring("Port 81 of service/admin"))
		Expect(diff(ctx, exposed+", portName: http").stderr).To(And(ContainSubstring("Port 81 of service/admin"), Not(ContainSubstring("additionalPorts"))))
	})

	// Each step is a spec that follows the advice, and for which diff must warn of nothing.
	DescribeTable("of a new number that refuses requests, with advice that avoids it", withControllers, func(ctx SpecContext, before, after, advice string, steps ...string) {
		const exposed = "image: 'a:1', expose: ClusterIP, "
		applySpec(ctx, "{"+exposed+before+"}")
		awaitRollout(ctx)
		clients := theService(ctx).Spec.Ports[0]
		r := diff(ctx, exposed+after)
		Expect(r.code).To(Equal(1))
		Expect(r.stderr).To(And(ContainSubstring(" refused"), ContainSubstring(advice)))
		for _, step := range steps {
			Expect(diff(ctx, exposed+step).stderr).To(BeEmpty())
			applySpec(ctx, "{"+exposed+step+"}")
			awaitRollout(ctx)
		}
		Expect(theContainer(ctx).Ports).To(ConsistOf(HaveField("ContainerPort", int32(9090))))
		Expect(theService(ctx).Spec.Ports).To(ConsistOf(And(HaveField("Port", clients.Port), HaveField("Name", clients.Name))))
	},
		Entry("without servicePort", "port: 8080", "port: 9090", "\n  servicePort: 8080\n", "port: 9090, servicePort: 8080"),
		Entry("with targetPortsByNumber", "port: 8080, servicePort: 80, targetPortsByNumber: true", "port: 9090, servicePort: 80, targetPortsByNumber: true",
			"remove targetPortsByNumber", "port: 9090, servicePort: 80"),
		Entry("for a port without a name", "port: 8080, servicePort: 80, portName: ''", "port: 9090, servicePort: 80, portName: ''",
			"\n  portName: \"app\"\n  servicePortName: \"\"\n",
			"port: 8080, servicePort: 80, portName: app, servicePortName: ''", "port: 9090, servicePort: 80, portName: app, servicePortName: ''"),
	)

	It("of a port name that a probe uses and the container lacks", func(ctx SpecContext) {
		const spec, warning = "image: 'a:1', port: 8080, readinessProbe: {httpGet: {port: http}}", "A probe of container app uses port http"
		Expect(diff(ctx, spec).stderr).To(ContainSubstring(warning))
		givenSynced(ctx, "{"+spec+"}")
		Expect(succeeds(ctx, "status", "web", "--output=json")).To(And(ContainSubstring(warning), ContainSubstring("UnknownPortName")))
	})

	DescribeTable("of the cause of a rejection, in the same words as the status", func(ctx SpecContext, edit, cause string) {
		const base = "image: 'a:1', expose: ClusterIP, portName: '', service: {spec: {ports: [{name: web, port: 3000, targetPort: 3000}]}}, "
		givenSynced(ctx, "{"+base+"port: 3000}")
		Expect(diff(ctx, base+edit).stderr).To(ContainSubstring(cause))
		Expect(pluginWithInput(ctx, manifest("{"+base+edit+"}"), "render", "--filename=-").stderr).To(ContainSubstring(cause))
		mustKubectl(ctx, "patch", "appl/web", "--type=merge", "--patch=spec: {"+edit+"}")
		Eventually(ctx, theApplication).Should(HaveField("Status.Message", ContainSubstring(cause)))
	},
		Entry("for an entry of spec.service with an earlier port", "port: 4000", "The entry for port 3000 in spec.service.spec.ports adds a port beside port 4000"),
		Entry("for a mount without its volume", "port: 3000, volumeMounts: [{name: data, mountPath: /a}]",
			"Container app mounts the volume data, which the pods do not have: add it to spec.volumes"),
	)

	It("of a renamed further port, and names its entry", func(ctx SpecContext) {
		const spec = "image: 'a:1', expose: ClusterIP, port: 53, additionalPorts: [{port: 53, protocol: UDP, servicePort: 53, "
		givenSynced(ctx, "{"+spec+"name: dns}]}")
		Expect(diff(ctx, spec+"name: udp}]").stderr).To(ContainSubstring(`servicePortName: "dns"  # in additionalPorts[0]`))
		Expect(diff(ctx, spec+"name: udp, servicePortName: dns}]").stderr).To(BeEmpty())
	})

	DescribeTable("of a renamed port, with a snippet that keeps the name", withControllers, func(ctx SpecContext, before, after, name string) {
		const exposed = "image: 'a:1', expose: ClusterIP, "
		givenSynced(ctx, "{"+exposed+before+"}")
		r := diff(ctx, exposed+after)
		Expect(r.code).To(Equal(1))
		Expect(r.stderr).To(ContainSubstring("kube-proxy refuses connections"))
		snippet := strings.Join(regexp.MustCompile(`(?m)^  (service|servicePort|servicePortName): .*$`).FindAllString(r.stderr, -1), ",")
		Expect(snippet).NotTo(BeEmpty())

		pinned := exposed + after + "," + snippet
		Expect(diff(ctx, pinned).stderr).To(BeEmpty())
		givenSynced(ctx, "{"+pinned+"}")
		target := theDeployment(ctx).Spec.Template.Spec.Containers[0].Ports[0]
		Expect(theService(ctx).Spec.Ports).To(ConsistOf(HaveField("Name", name)))
		Eventually(ctx, theService).Should(HaveField("Spec.Ports", ConsistOf( // the target follows once the new pods run
			Or(HaveField("TargetPort.StrVal", And(Not(BeEmpty()), Equal(target.Name))), HaveField("TargetPort.IntVal", target.ContainerPort)))))
	},
		Entry("for a new portName", "port: 8080, servicePort: 80", "port: 8080, servicePort: 80, portName: http", "app"),
		Entry("for a new portName and port", "port: 8080", "port: 9090, portName: http", "app"),
		Entry("for a port that had no name", "port: 8080, portName: ''", "port: 8080", ""),
		Entry("for a port that loses its name", "port: 8080", "port: 8080, portName: ''", "app"),
	)
})

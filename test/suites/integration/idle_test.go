package integration

import (
	"fmt"
	"slices"
	"strconv"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/suite"
)

var _ = Describe("Once an Application is synced, the operator", suite.Core, func() {
	// zeros matches the zero values that appear when a typed API struct is marshalled instead of an apply
	// configuration.
	const zeros = `creationTimestamp|"status"|strategy|replicas|:\{\}|:\[\]|:null|:0[,}]|:""`
	const spec = `{
		image: registry.example/web:1, port: 80, expose: ClusterIP,
		env: [{name: A, value: a}, {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}, {name: CPU, valueFrom: {resourceFieldRef: {resource: limits.cpu}}}],
		resources: {limits: {cpu: 1000m, memory: 1024Mi}},
		livenessProbe: {httpGet: {path: /live, port: app}},
		readinessProbe: {exec: {command: [check]}}}`

	It("writes nothing when labels change or when it restarts", func(ctx SpecContext) {
		By("waiting until the Application is Ready and the operator is idle")
		given(ctx, spec)
		rollOut(ctx)
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionReady, "True", v1alpha1.ReasonRolledOut))
		waitForQuiet()
		mark := auditMark()
		children := append(snapshot(mustGet(ctx, deployment)), snapshot(mustGet(ctx, service))...)

		By("triggering twenty reconciles through a label on the Application")
		for i := range 20 {
			touch(ctx, strconv.Itoa(i))
		}
		touched := snapshot(mustGet(ctx, application))
		expectNoWrites(mark)

		Expect(append(snapshot(mustGet(ctx, deployment)), snapshot(mustGet(ctx, service))...)).To(Equal(children))

		By("triggering reconciles through labels on the children")
		kubectl(ctx, "label", "deployment/web", "service/web", "note=mine")
		expectNoWrites(mark)
		kubectl(ctx, "label", "deployment/web", "service/web", "note-")
		expectNoWrites(mark)

		By("restarting the operator")
		children = append(snapshot(mustGet(ctx, deployment)), snapshot(mustGet(ctx, service))...)
		whileOperatorIsDown(ctx, func() {})
		expectNoWrites(mark)
		Expect(append(snapshot(mustGet(ctx, deployment)), snapshot(mustGet(ctx, service))...)).To(Equal(children))
		Expect(snapshot(mustGet(ctx, application))).To(Equal(touched))
		Expect(eventWritesSince(mark)).To(BeZero())

		By("checking that an edit still causes exactly one apply of the Deployment")
		given(ctx, "{image: registry.example/web:2, port: 80, expose: ClusterIP}")
		Expect(appliesTo("deployments", mark)).To(Equal(1))
		Expect(appliesTo("services", mark)).To(BeZero())
	})

	It("sends no requests, not even reads", func(ctx SpecContext) {
		given(ctx, spec)
		waitForQuiet()
		mark := auditMark()
		Consistently(func() (cluster.Events, error) { return env.OperatorRequests(mark, cluster.InNamespace(namespace)) }).Should(BeEmpty())
	})

	It("has applied no zero values, and owns no fields that the spec does not set", func(ctx SpecContext) {
		given(ctx, spec)
		bodies := writesSince(begin, cluster.Any(cluster.OnResource("deployments"), cluster.OnResource("services")))
		Expect(bodies).To(HaveLen(2))
		for _, write := range bodies {
			Expect(write.RequestBody()).NotTo(MatchRegexp(zeros), write.String())
		}
		for _, paths := range [][]string{ownedByOperator(mustGet(ctx, deployment)), ownedByOperator(mustGet(ctx, service))} {
			Expect(paths).NotTo(ContainElement(MatchRegexp(`creationTimestamp|^\.status|strategy|replicas`)))
		}
	})

	It("owns none of the spec's empty lists and maps", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, command: [], args: [], env: [], envFrom: [], resources: {limits: {}, requests: {}}}")
		waitForQuiet()
		mark := auditMark()
		touch(ctx, "it")
		expectNoWrites(mark)
		Expect(ownedByOperator(mustGet(ctx, deployment))).NotTo(ContainElement(MatchRegexp("command|args|env|resources")))
	})

	It("keeps the variables in the spec's order, even after another manager reorders them", func(ctx SpecContext) {
		names := func() (names []string) {
			for _, variable := range mustGet(ctx, deployment).Spec.Template.Spec.Containers[0].Env {
				names = append(names, variable.Name)
			}
			return names
		}
		given(ctx, "{image: registry.example/web:1, env: [{name: A}, {name: B}, {name: C}]}")

		By("changing the order in the spec")
		given(ctx, "{image: registry.example/web:1, env: [{name: C}, {name: A}, {name: B}]}")
		Expect(names()).To(Equal([]string{"C", "A", "B"}))

		By("inserting a variable by hand")
		kubectl(ctx, "patch", "deployment/web", "--type=json", "--patch=[{op: add, path: /spec/template/spec/containers/0/env/1, value: {name: THEIRS}}]")
		waitForQuiet()
		Expect(eventNotes(ctx, v1alpha1.ReasonRestored)).To(BeEmpty())

		By("changing the order by hand and inserting another variable")
		child := mustGet(ctx, deployment)
		container := &child.Spec.Template.Spec.Containers[0]
		container.Env = []corev1.EnvVar{{Name: "B"}, {Name: "THEIRS", Value: "x"}, {Name: "A"}, {Name: "C"}}
		Expect(env.Client.Update(ctx, child, client.FieldOwner("kubectl-edit"))).To(Succeed())
		Eventually(func() []string {
			return slices.DeleteFunc(names(), func(name string) bool { return name == "THEIRS" })
		}).Should(Equal([]string{"C", "A", "B"}))
		Eventually(ctx, eventNotes).WithArguments(v1alpha1.ReasonRestored).Should(ConsistOf(
			HaveSuffix(`Restored: the order of .spec.template.spec.containers[name="app"].env`)))
		waitForQuiet()
		mark := auditMark()
		touch(ctx, "it")
		expectNoWrites(mark)
		Expect(names()).To(ContainElement("THEIRS"))
	})

	It("has applied each child exactly once, even when 40 Applications are created together", func(ctx SpecContext) {
		const many = 40
		for i := range many {
			manifest := fmt.Sprintf("{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: web-%d}, spec: %s}", i, spec)
			Expect(env.ApplyYAML(ctx, author, namespace, manifest)).To(Succeed())
		}
		Eventually(func() int { return len(writesSince(begin, cluster.WithCode(201))) }).Should(Equal(2 * many))
		waitForQuiet()
		Expect(appliesTo("deployments", begin)).To(Equal(many))
		Expect(appliesTo("services", begin)).To(Equal(many))
		expectNoWrites(auditMark())
	})
})

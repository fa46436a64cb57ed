package integration

import (
	"context"
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/support/suite"
)

// A removed field must disappear from the child and from the operator's claims. The child must then equal a child that
// never had the field.
var _ = DescribeTable("A field that is removed from the spec is removed from the child:", suite.Core,
	func(ctx SpecContext, before, after, path string) {
		By("applying a spec with " + before)
		given(ctx, fmt.Sprintf("{image: registry.example/web:1, %s}", before))
		path = `.spec.template.spec.containers[name="app"].` + path
		Expect(ownedByOperator(mustGet(ctx, deployment))).To(ContainElement(beWithin(path)))

		By("applying the spec without the field")
		spec := fmt.Sprintf("{image: registry.example/web:1, %s}", after)
		given(ctx, spec)
		changed := mustGet(ctx, deployment)
		Expect(ownedByOperator(changed)).NotTo(ContainElement(beWithin(path)))

		By("comparing the Deployment with that of an Application that never had the field")
		twin := newTwin(ctx, spec)
		Expect(changed.Spec.Template.Spec).To(Equal(twin.Spec.Template.Spec))
		Expect(changed.Spec.Replicas).To(Equal(twin.Spec.Replicas))
	},
	Entry("an entry of env", "env: [{name: KEEP, value: a}, {name: DROP, value: b}]", "env: [{name: KEEP, value: a}]", `env[name="DROP"]`),
	Entry("all of env", "env: [{name: DROP, value: b}]", "", "env"),
	Entry("the value of an env entry", "env: [{name: NAME, value: a}]", "env: [{name: NAME}]", `env[name="NAME"].value`),
	Entry("an env value that is replaced by valueFrom", "env: [{name: NAME, value: a}]",
		"env: [{name: NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]", `env[name="NAME"].value`),
	Entry("envFrom", "envFrom: [{configMapRef: {name: settings}}]", "", "envFrom"),
	Entry("command", "command: [serve]", "", "command"),
	Entry("args", "args: [--verbose]", "", "args"),
	Entry("one resource limit", "resources: {limits: {cpu: 2, memory: 1Gi}}", "resources: {limits: {cpu: 2}}", "resources.limits.memory"),
	Entry("all resources", "resources: {limits: {cpu: 2}, requests: {memory: 1Gi}}", "", "resources"),
	Entry("livenessProbe", "livenessProbe: {httpGet: {path: /live, port: 80}, periodSeconds: 7}", "", "livenessProbe"),
	Entry("readinessProbe", "readinessProbe: {tcpSocket: {port: 80}}", "", "readinessProbe"),
	Entry("startupProbe", "startupProbe: {exec: {command: [check]}, failureThreshold: 9}", "", "startupProbe"),
	Entry("a probe handler that is replaced by another", "readinessProbe: {httpGet: {path: /ready, port: 80}}", "readinessProbe: {exec: {command: [check]}}", "readinessProbe.httpGet"),
	Entry("a probe's periodSeconds", "readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 7}", "readinessProbe: {tcpSocket: {port: 80}}", "readinessProbe.periodSeconds"),
	Entry("port", "port: 8080", "", "ports"),
	Entry("imagePullPolicy", "imagePullPolicy: Never", "", "imagePullPolicy"),
)

// newTwin creates a second Application from the spec and returns its Deployment.
func newTwin(ctx context.Context, spec string) *appsv1.Deployment {
	GinkgoHelper()
	Expect(env.ApplyYAML(ctx, author, namespace,
		"{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: twin}, spec: "+spec+"}")).To(Succeed())
	child := &appsv1.Deployment{}
	Eventually(ctx, func(ctx context.Context) error {
		return env.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: "twin"}, child)
	}).Should(Succeed())
	// The labels depend on the Application's name, and are not compared.
	child.Spec.Template.Labels = nil
	return child
}

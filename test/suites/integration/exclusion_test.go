package integration

import (
	"cmp"
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/types"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
)

// exclusion is a test case in which another manager sets a field that cannot coexist with a desired field.
type exclusion struct {
	// spec holds the Application's spec fields other than image and conflictPolicy.
	spec string
	// change makes the other manager's edit, and undo ends the resulting conflict.
	change, undo func(ctx SpecContext)
	// conflict is the expected entry of status.conflicts, against is the desired field that it excludes, and advice is
	// the expected remedy in the message.
	conflict        v1alpha1.FieldConflict
	against, advice string
	// cause is the message's description of the conflict, if that does not name the excluded field.
	cause string
}

func byEditOfApp(fields string) func(SpecContext) {
	return func(ctx SpecContext) { editApp(ctx, "kubectl-edit", fields) }
}

func byEditOfService(patch string) func(SpecContext) {
	return func(ctx SpecContext) { edit(ctx, "kubectl-edit", serviceStub(), "{spec: "+patch+"}") }
}

// byDroppingManager returns an undo function that removes the claims of kubectl-edit, and changes no value.
func byDroppingManager(child func() client.Object) func(SpecContext) {
	return func(ctx SpecContext) { dropManager(ctx, "kubectl-edit", child()) }
}

var _ = Describe("Another manager's field that cannot coexist with a field of the spec", func() {
	DescribeTable("blocks the apply under Abort and is yielded under Yield, until the manager gives the field up:",
		func(ctx SpecContext, e exclusion) {
			e.conflict.Name = web
			spec := func(policy, more string) string {
				return "{image: registry.example/web:1, conflictPolicy: " + policy + ", " + e.spec + more + "}"
			}
			given(ctx, spec("Abort", ""))
			before := e.read(ctx)
			mark := auditMark()
			e.change(ctx)

			By("checking that the conflict blocks the child under Abort")
			Eventually(ctx, application).Should(haveConflicts(e.conflict))
			cause := fmt.Sprintf("%q owns %s, which excludes the desired %s", e.conflict.Manager, e.conflict.Field, e.against)
			named := And(ContainSubstring(cmp.Or(e.cause, cause)), ContainSubstring(e.advice))
			Expect(mustGet(ctx, application)).To(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonFieldConflict, named))

			By("switching to Yield, which applies the other fields")
			write(ctx, spec("Yield", ", imagePullPolicy: Always, args: [more]"))
			Eventually(ctx, application).Should(haveYielded(e.conflict))
			Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers[0].Args).To(Equal([]string{"more"}))
			waitForQuiet()
			atRest := auditMark()
			touch(ctx, "again")
			expectNoWrites(atRest)

			By("ending the conflict")
			e.undo(ctx)
			eventuallySynced(ctx)
			given(ctx, spec("Abort", ""))
			after := e.read(ctx)
			Expect(ownedByOperator(after)).To(Equal(ownedByOperator(before)))
			Expect(after).To(haveSpecOf(before))
			Expect(writesSince(mark, cluster.WithCode(400, 403, 404, 409, 422, 500))).To(BeEmpty(),
				"the operator should send no request that is bound to fail")
		},
		Entry("a variable's value replaced by valueFrom", exclusion{
			spec:     "env: [{name: A, value: ours}, {name: B, value: b}]",
			change:   byEditOfApp(`env: [{name: A, value: null, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]`),
			undo:     byEditOfApp(`env: [{name: A, value: ours, valueFrom: null}]`),
			conflict: onDeployment(appField(`env[name="A"].valueFrom.fieldRef`), "kubectl-edit", byUpdate),
			cause:    `"kubectl-edit" owns env A.valueFrom.fieldRef, which excludes the desired env A`,
			advice:   "Change one of the two fields that exclude each other",
		}),
		Entry("a Service port with a changed number", exclusion{
			spec:     "port: 8080, expose: NodePort",
			change:   byEditOfService(`{ports: [{$patch: delete, port: 8080}, {port: 9090, name: app}]}`),
			undo:     byDroppingManager(func() client.Object { return serviceStub() }),
			conflict: onService(`.spec.ports[port=9090,protocol="TCP"].name`, "kubectl-edit", byUpdate),
			against:  `.spec.ports[port=8080,protocol="TCP"]`,
			cause:    `"kubectl-edit" owns .spec.ports[port=9090,protocol="TCP"], which is 9090 (the Application has 8080). `,
			advice:   "set spec.servicePort to the number of the live port",
		}),
		Entry("a Service port with a changed protocol, which the short fields cannot express", exclusion{
			spec:     "port: 8080, expose: ClusterIP",
			change:   byEditOfService(`{ports: [{port: 8080, protocol: UDP}]}`),
			undo:     byDroppingManager(func() client.Object { return serviceStub() }),
			conflict: onService(`.spec.ports[port=8080,protocol="UDP"].name`, "kubectl-edit", byUpdate),
			against:  `.spec.ports[port=8080,protocol="TCP"]`,
			advice:   "Change one of the two fields that exclude each other",
		}),
	)

	DescribeTable("stops conflicting once the spec has the live port number, as the message advises:",
		func(ctx SpecContext, spec string, change func(SpecContext), advice, then string) {
			given(ctx, "{image: registry.example/web:1, port: 8080"+spec+"}")
			change(ctx)
			Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonFieldConflict,
				ContainSubstring(advice)))
			write(ctx, "{image: registry.example/web:1, "+then+spec+"}")
			eventuallySynced(ctx)
			expectNoFailures()
		},
		Entry("a Service port", ", expose: ClusterIP", byEditOfService(`{ports: [{$patch: delete, port: 8080}, {port: 9090, name: app, targetPort: app}]}`),
			"set spec.servicePort to the number of the live port", "port: 8080, servicePort: 9090"),
		Entry("a container port", "", byEditOfApp(`ports: [{$patch: delete, containerPort: 8080}, {containerPort: 9090, name: app}]`),
			"set spec.port to the number of the live port", "port: 9090"),
	)

	It("is a conflict when it is an unnamed port of an adopted Service", func(ctx SpecContext) {
		applyService(ctx, "somebody", consent(web)+"\nspec: {ports: [{port: 80}]}")
		write(ctx, "{image: registry.example/web:1, port: 8080, expose: ClusterIP}")
		nameless := onService(`.spec.ports[port=80,protocol="TCP"]`, "somebody", byApply)
		Eventually(ctx, application).Should(haveConflicts(nameless))
		write(ctx, "{image: registry.example/web:1, port: 8080, expose: ClusterIP, conflictPolicy: Yield}")
		Eventually(ctx, application).Should(haveYielded(nameless))
		Expect(mustGet(ctx, service)).To(beControlledBy(mustGet(ctx, application)))

		By("giving the port a name")
		applyService(ctx, "somebody", consent(web)+"\nspec: {ports: [{port: 80, name: http}]}")
		eventuallySynced(ctx)
		Expect(mustGet(ctx, service).Spec.Ports).To(ConsistOf(HaveField("Name", "http"), HaveField("Name", "app")))
		expectNoFailures()
	})

	It("is a conflict when it is valid only for a LoadBalancer and the spec changes the type", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, port: 8080, expose: LoadBalancer}")
		edit(ctx, "network-team", serviceStub(), "{spec: {loadBalancerSourceRanges: [10.0.0.0/8]}}")
		ranges := onService(".spec.loadBalancerSourceRanges", "network-team", byUpdate)
		catchUp()
		write(ctx, "{image: registry.example/web:1, port: 8080, expose: ClusterIP}")
		Eventually(ctx, application).Should(haveConflicts(ranges))
		write(ctx, "{image: registry.example/web:1, port: 8080, expose: ClusterIP, conflictPolicy: Yield}")
		Eventually(ctx, application).Should(haveYielded(ranges))
		Expect(mustGet(ctx, service).Spec.Type).To(BeEquivalentTo("LoadBalancer"), "the type should be yielded, so that the Service stays valid")

		By("removing the other manager from managedFields")
		dropManager(ctx, "network-team", serviceStub())
		eventuallySynced(ctx)
		Expect(mustGet(ctx, service).Spec).To(And(HaveField("Type", BeEquivalentTo("ClusterIP")), HaveField("LoadBalancerSourceRanges", BeEmpty())))
		expectNoFailures()
	})

	DescribeTable("is a conflict when it duplicates a list key:",
		func(ctx SpecContext, spec, list, again, field string, end func(SpecContext)) {
			given(ctx, "{image: registry.example/web:1, conflictPolicy: Yield, "+spec+"}")
			patch := func(operation string) {
				kubectl(ctx, "patch", "deployment/web", "--type=json", "--field-manager=kubectl-edit", "--patch", operation)
			}
			patch(fmt.Sprintf(`[{"op": "add", "path": "/spec/template/spec/containers/0/%s/-", "value": %s}]`, list, again))
			Eventually(ctx, application).Should(haveYielded(onDeployment(appField(field), "kubectl-edit", byUpdate)))

			By("switching to Abort and following the advice in the message")
			write(ctx, "{image: registry.example/web:1, "+spec+"}")
			Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonFieldConflict, ContainSubstring(
				"remove the duplicates from the live list")))
			if end != nil {
				end(ctx)
			} else {
				dropManager(ctx, "kubectl-edit", deploymentStub())
			}
			eventuallySynced(ctx)
			expectNoFailures()
		},
		Entry("a duplicate port, whose owner's entry is removed", "port: 8080", "ports", `{"containerPort": 8080, "name": "again"}`, `ports[containerPort=8080,protocol="TCP"]`, nil),
		Entry("a duplicate variable, whose owner's entry is removed", "env: [{name: A, value: a}]", "env", `{"name": "A", "value": "again"}`, `env[name="A"]`, nil),
		Entry("a duplicate variable, removed by kubectl application take", "env: [{name: A, value: a}]", "env", `{"name": "A", "value": "again"}`, `env[name="A"]`, takeAll),
	)
})

// read returns the live child that has the conflict.
func (e *exclusion) read(ctx SpecContext) client.Object {
	GinkgoHelper()
	var child client.Object = deploymentStub()
	if e.conflict.Kind == "Service" {
		child = serviceStub()
	}
	Expect(env.Client.Get(ctx, key(), child)).To(Succeed())
	return child
}

// haveSpecOf matches a Deployment or Service whose spec equals that of other.
func haveSpecOf(other client.Object) types.GomegaMatcher {
	switch other := other.(type) {
	case *appsv1.Deployment:
		return HaveField("Spec", Equal(other.Spec))
	case *corev1.Service:
		return HaveField("Spec", Equal(other.Spec))
	default:
		panic("the object is neither a Deployment nor a Service")
	}
}

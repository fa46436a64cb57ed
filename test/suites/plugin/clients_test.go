package plugin

import (
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

var _ = Describe("A change by an interactive client other than kubectl", func() {
	DescribeTable("is kept by the command that ends the status message, and the next release rolls out:", func(ctx SpecContext, answers string) {
		givenSynced(ctx, "{image: a:1, replicas: 2}")
		scale(ctx, "k9s", 1)
		awaitConflicts(ctx)
		_, command, _ := strings.Cut(theApplication(ctx).Status.Message, ", run ")
		r := pasteWithInput(ctx, command, answers)
		if answers == "" {
			Expect(r.code).To(Equal(1))
			Expect(commandsIn(r.stderr)).To(HaveExactElements(ContainSubstring("keep web"), ContainSubstring("take web")))
			r = paste(ctx, commandsIn(r.stderr)[0])
		}
		Expect(r.code).To(BeZero(), r.stderr)
		Expect(theApplication(ctx).Spec.Replicas).To(HaveValue(BeEquivalentTo(1)))
		expectNextRelease(ctx, "replicas: 3")
		Expect(theDeployment(ctx).Spec.Replicas).To(HaveValue(BeEquivalentTo(3)))
	},
		Entry("with a piped answer", "k\n"),
		Entry("without any input, through the command that it prints", ""),
	)

	It("keeps blocking a release under Absorb until the spec has its value again", func(ctx SpecContext) {
		givenSynced(ctx, "{image: a:1}")
		edit(ctx, "Mozilla", theDeployment(ctx), containerPatch("image: a:fix"))
		givenSynced(ctx, "{image: a:fix, hotfixPolicy: Share}")
		for _, spec := range []string{"{image: a:2, hotfixPolicy: Share}", absorbing("image: a:2")} {
			givenHandled(ctx, spec)
			Expect(theContainer(ctx).Image).To(Equal("a:fix"))
			Expect(syncedMessage(ctx)).To(ContainSubstring("To keep a value, put it into the manifest"))
		}
		givenSynced(ctx, absorbing("image: a:fix"))
		expectNextRelease(ctx, "")
	})

	It("is imported if it is a count, and left out if it is a restart", func(ctx SpecContext) {
		const restart = "spec: {template: {metadata: {annotations: {openshift.openshift.io/restartedAt: %s}}}}"
		mustKubectl(ctx, "create", "deployment", "web", "--image=a:1")
		scale(ctx, "oc", 4)
		edit(ctx, "Mozilla", theDeployment(ctx), fmt.Sprintf(restart, "monday"))
		file := succeeds(ctx, "import", "web", "--adopt", "--yes")
		Expect(theApplication(ctx).Spec.Replicas).To(HaveValue(BeEquivalentTo(4)))

		edit(ctx, "Mozilla", theDeployment(ctx), fmt.Sprintf(restart, "friday"))
		kubectlInNamespace(ctx, strings.NewReplacer("a:1", "a:2", "replicas: 4", "replicas: 2").Replace(file), "apply", "--filename=-")
		Eventually(ctx, theContainer).Should(HaveField("Image", "a:2"))
		Expect(statusText(ctx)).NotTo(ContainSubstring("restartedAt"))
	})

	It("does not make give hand a field to an entry that Absorb would drop, even if the user insists", func(ctx SpecContext) {
		givenSynced(ctx, absorbing("image: a:1, minReadySeconds: 7, revisionHistoryLimit: 3"))
		edit(ctx, "oc", theDeployment(ctx), "metadata: {annotations: {note: a}}")
		Expect(plugin(ctx, "give", "web", "--field=.spec.minReadySeconds", "--to=oc", "--yes").stderr).To(BeEmpty())
		insisted := plugin(ctx, "give", "web", "--field=.spec.revisionHistoryLimit", "--to=oc", "--to-operation=Update", "--yes")
		Expect(insisted.code).To(Equal(1))
		Expect(insisted.stderr).To(ContainSubstring("set --to-operation=Apply"))
		succeeds(ctx, "give", "web", "--field=.spec.revisionHistoryLimit", "--to=oc", "--to-operation=Apply", "--yes")
		expectNextRelease(ctx, "hotfixPolicy: Absorb")
		Expect(theDeployment(ctx).Spec).To(And(
			HaveField("MinReadySeconds", BeEquivalentTo(7)), HaveField("RevisionHistoryLimit", HaveValue(BeEquivalentTo(3)))))
	})
})

var _ = Describe("The conflict message", func() {
	DescribeTable("names a field of the spec that keeps a Service's target:", func(ctx SpecContext, manager, target, advice, remedy string) {
		const exposed = "port: 8080, expose: ClusterIP, "
		givenSynced(ctx, absorbing("image: a:1, "+exposed))
		edit(ctx, manager, theService(ctx), "spec: {ports: [{port: 8080, targetPort: "+target+"}]}")
		awaitConflicts(ctx)
		Expect(syncedMessage(ctx)).To(ContainSubstring(advice))
		expectNextRelease(ctx, exposed+remedy)
		Expect(theService(ctx).Spec.Ports[0].TargetPort.String()).To(Equal(target))
	},
		Entry("the port's number, from a hotfix", "k9s", "8080", "spec.targetPortsByNumber", "targetPortsByNumber: true"),
		Entry("the port's number, from Helm", "helm", "8080", "spec.targetPortsByNumber", "targetPortsByNumber: true"),
		Entry("another number", "k9s", "4180", "spec.service", "service: {spec: {ports: [{port: 8080, targetPort: 4180}]}}"),
	)

	It("leaves out the warning about shared fields, which otherwise names each manager once", func(ctx SpecContext) {
		givenSynced(ctx, "{image: a:1, port: 8080, expose: ClusterIP, hotfixPolicy: Share}")
		edit(ctx, "kubectl-edit", theDeployment(ctx), containerPatch("image: a:2, args: [a], command: [b]"))
		edit(ctx, "kubectl-edit", theService(ctx), "spec: {type: NodePort}")
		givenSynced(ctx, "{image: a:2, args: [a], command: [b], port: 8080, expose: NodePort, hotfixPolicy: Share}")
		Expect(strings.Count(theApplication(ctx).Status.Message, "kubectl-edit")).To(Equal(1))

		edit(ctx, "k9s", theService(ctx), "spec: {type: LoadBalancer}")
		awaitConflicts(ctx)
		Expect(theApplication(ctx).Status.Message).To(HaveSuffix("resolve web --namespace=" + namespace))
	})
})

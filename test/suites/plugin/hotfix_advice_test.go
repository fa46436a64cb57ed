package plugin

import (
	"context"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

var _ = Describe("The advice on a hotfix", func() {
	DescribeTable("for an Application with an instance label", func(ctx SpecContext, manager, advice string) {
		labelled := strings.Replace(manifest(absorbing("image: a:1")), "name: web", "name: web, labels: {app.kubernetes.io/instance: shop}", 1)
		Expect(env.ApplyYAML(ctx, manager, namespace, labelled)).To(Succeed())
		Eventually(ctx, synced).Should(BeEquivalentTo("True"))
		mustKubectl(ctx, "set", "image", "deployment/web", "app=a:fix")
		awaitConflicts(ctx)
		Expect(theApplication(ctx).Status.Message).To(ContainSubstring(advice))
	},
		Entry("is to commit if Argo CD has applied it", "argocd-controller", "Change the Application only in Git"),
		Entry("is to edit the manifest if Helm has applied it", "helm", "(the Application has a:1). To keep a value, put it into the manifest"),
	)

	DescribeTable("names the whole part to remove, and the release then goes out:", func(ctx SpecContext, fields, hotfix, part, removal string) {
		givenSynced(ctx, absorbing("image: a:1, "+fields))
		edit(ctx, "kubectl-patch", theDeployment(ctx), containerPatch(hotfix))
		givenHandled(ctx, absorbing("image: a:2"))
		Expect(theApplication(ctx).Status.Message).To(And(
			ContainSubstring("delete all of %s from the Deployment", part),
			Not(ContainSubstring("desired"))))
		Expect(plugin(ctx, "conflicts", "web").stdout).To(And(ContainSubstring(part), Not(ContainSubstring("desired"))))

		edit(ctx, "kubectl-patch", theDeployment(ctx), containerPatch(removal))
		Eventually(ctx, theContainer).Should(HaveField("Image", "a:2"))
	},
		Entry("a probe with a patched timeout",
			"livenessProbe: {httpGet: {port: 80}}", "livenessProbe: {timeoutSeconds: 5}", "livenessProbe", "livenessProbe: null"),
		Entry("a probe with a patched path",
			"livenessProbe: {httpGet: {port: 80}}", "livenessProbe: {httpGet: {path: /x}}", "livenessProbe", "livenessProbe: null"),
		Entry("a patched mount of a volume that has left the spec", "volumes: [{name: data, emptyDir: {}}]",
			"volumeMounts: [{name: data, mountPath: /data}]", `volumeMounts[mountPath="/data"]`, "volumeMounts: null"),
	)

	DescribeTable("appears on the Deployment, and names the manager and the remedy", func(ctx SpecContext, manager, remedy string) {
		givenSynced(ctx, "{image: a:1}")
		mustKubectl(ctx, "set", "image", "deployment/web", "app=a:fix", "--field-manager="+manager)
		Eventually(func() string { return kubectl(ctx, "", "describe", "deployment/web", "--namespace="+namespace).stdout }).Should(And(
			MatchRegexp(`Releases are blocked: in Deployment web, .*"%s"`, manager),
			ContainSubstring(remedy),
			ContainSubstring("kubectl application resolve web"),
			Not(ContainSubstring("not updated"))))
	},
		Entry("after kubectl set image", "kubectl-set", "set replacesHotfix"),
		Entry("after an edit in an unknown dashboard", "console", "the Application's manifest"),
	)

	DescribeTable("starts no pod of a release that was scaled to zero, if the user", withControllers, func(ctx SpecContext, restart func(context.Context)) {
		releaseWorkingRevision(ctx, "{image: a:1, replicas: 2}")
		releaseWorkingRevision(ctx, "{image: a:harmful, replicas: 2}")
		mustKubectl(ctx, "scale", "deployment/web", "--replicas=0")
		Eventually(ctx, podUIDs).Should(BeEmpty())
		givenHandled(ctx, "{image: a:1, replicas: 2}")
		Expect(theApplication(ctx).Status.Message).To(ContainSubstring("apply a good one with replicas: 0, wait for Ready"))

		before := replicaSetGeneration(ctx, "a:harmful")
		restart(ctx)
		Eventually(ctx, theContainer).Should(HaveField("Image", "a:1"))
		Eventually(ctx, podUIDs).Should(HaveLen(2))
		Expect(replicaSetGeneration(ctx, "a:harmful")).To(Equal(before))
		expectNextRelease(ctx, "replicas: 3")
	},
		Entry("scales the Application", func(ctx context.Context) {
			applySpec(ctx, "{image: a:1, replicas: 0}")
			mustKubectl(ctx, "wait", "appl/web", "--for=condition=Ready", "--timeout=3m")
			applySpec(ctx, "{image: a:1, replicas: 2}")
		}),
		Entry("takes the count", func(ctx context.Context) {
			Expect(pasteWithInput(ctx, "kubectl application resolve web --namespace="+namespace, "t\ny\n").code).To(BeZero())
		}),
	)

	DescribeTable("before an apply has one command for all fields of an owner", func(ctx SpecContext, policy string, want ...string) {
		spec := "{image: a:1, env: [{name: LOG, value: info}], hotfixPolicy: " + policy + "}"
		applyFile(ctx, serverSide, spec)
		Eventually(ctx, synced).Should(BeEquivalentTo("True"))
		edit(ctx, "kubectl-edit", theDeployment(ctx), containerPatch("image: a:fix, env: [{name: LOG, value: debug}]"))

		commands := commandsIn(plugin(ctx, "conflicts", "--field-manager=kubectl", "--filename="+writeFile(manifest(spec))).stdout)
		Expect(commands).To(HaveLen(len(want)))
		for i, command := range commands {
			Expect(command).To(ContainSubstring(want[i]))
		}
		Expect(pasteWithInput(ctx, commands[len(commands)-1], "y\n").code).To(BeZero())
		Eventually(ctx, theContainer).Should(HaveField("Image", "a:1"))
	},
		Entry("under Share", "Share", "take web --shared", "take web --object"),
		Entry("under Absorb, which needs no take --shared", "Absorb", "take web --object"),
	)

	It("ends in the command while the pods fail", withControllers, func(ctx SpecContext) {
		releaseWorkingRevision(ctx, "{image: a:1}")
		mustKubectl(ctx, "set", "image", "deployment/web", "app=does-not-exist:1")
		Eventually(ctx, theApplication).Should(HaveField("Status.Message", ContainSubstring("cannot pull")))
		Expect(theApplication(ctx).Status.Message).To(HaveSuffix("run kubectl application resolve web --namespace=" + namespace))
	})
})

package plugin

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
)

// releaseRevision applies a spec and waits until the Deployment controller has created its ReplicaSet.
func releaseRevision(ctx context.Context, spec string) {
	GinkgoHelper()
	givenSynced(ctx, spec)
	awaitReplicaSet(ctx)
}

func awaitReplicaSet(ctx context.Context) {
	GinkgoHelper()
	Eventually(ctx, func(g Gomega, ctx context.Context) {
		app, deployment := theApplication(ctx), theDeployment(ctx)
		g.Expect(app.Status.ObservedGeneration).To(Equal(app.Generation))
		g.Expect(deployment.Status.ObservedGeneration).To(Equal(deployment.Generation))
	}).Should(Succeed())
}

var _ = Describe("The rollback command", withControllers, func() {
	const (
		first = `{image: 'a:1', command: [old], env: [{name: OLD, value: x}, {name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}],
envFrom: [{configMapRef: {name: old}}], resources: {limits: {cpu: 500m}}, readinessProbe: {httpGet: {port: 80}}, livenessProbe: {exec: {command: [ok]}},
deployment: {spec: {template: {spec: {containers: [{name: app, args: [old]}]}}}}}`
		second = `{image: 'a:2', env: [{name: A, value: z}, {name: NEW, value: x}], livenessProbe: {tcpSocket: {port: 80}, periodSeconds: 5},
deployment: {spec: {template: {spec: {containers: [{name: app, args: [new]}]}}}}}`
		clientSide = "--server-side=false"
		serverSide = "--server-side"
	)

	DescribeTable("restores the previous revision until the manifest is applied again,", func(ctx SpecContext, before, after string) {
		apply := func(mode, spec string) {
			GinkgoHelper()
			r := kubectl(ctx, manifest(spec), "apply", mode, "--filename=-")
			Expect(r.code).To(BeZero(), r.stderr)
			Eventually(ctx, synced).Should(BeEquivalentTo("True"))
			awaitReplicaSet(ctx)
		}
		apply(before, first)
		firstSpec, firstContainer := theApplication(ctx).Spec, theContainer(ctx)
		apply(before, second)
		Expect(env.ApplyYAML(ctx, "platform", namespace, manifest("{replicas: 1}"))).To(Succeed())
		secondSpec, secondContainer := theApplication(ctx).Spec, theContainer(ctx)
		firstSpec.Replicas = secondSpec.Replicas

		Expect(succeeds(ctx, "rollback", "web", "--yes")).To(ContainSubstring(`.spec.image: "a:2" -> "a:1"`))
		Expect(theApplication(ctx).Spec).To(BeComparableTo(firstSpec))
		Expect(eventsOf(ctx, "RolledBack")).To(ConsistOf(HaveField("Note", "admin rolled Application web back to revision 1")))
		Eventually(ctx, theContainer).Should(BeComparableTo(firstContainer))
		Expect(replicaSets(ctx)).To(HaveLen(2))

		apply(after, second)
		Expect(theApplication(ctx).Spec).To(BeComparableTo(secondSpec))
		Expect(theContainer(ctx)).To(BeComparableTo(secondContainer))
	},
		Entry("with client-side applies", clientSide, clientSide),
		Entry("with server-side applies", serverSide, serverSide),
		Entry("with a server-side apply after client-side applies", clientSide, serverSide),
		Entry("with a client-side apply after server-side applies", serverSide, clientSide),
	)

	It("restores a manual hotfix that blocked a rollout, and the next spec change rolls out", func(ctx SpecContext) {
		releaseRevision(ctx, "{image: 'a:1'}")
		hotfix(ctx)
		applySpec(ctx, "{image: 'a:broken'}")
		awaitConflicts(ctx)
		kubectlInNamespace(ctx, "", "rollout", "status", "deployment/web")
		for _, command := range commandsIn(succeeds(ctx, "rollback", "web", "--yes")) {
			Expect(paste(ctx, command).code).To(BeZero(), command)
		}
		Expect(theApplication(ctx).Spec.Image).To(Equal("a:2"))
		Expect(replicaSets(ctx)).To(HaveLen(2))
		expectNextRelease(ctx, "")
	})

	It("previews the revision that still has pods, and writes only after confirmation", func(ctx SpecContext) {
		applySpec(ctx, "{image: 'a:1', env: [{name: TOKEN, value: secret}]}")
		awaitRollout(ctx)
		Expect(plugin(ctx, "rollback", "web").stderr).To(ContainSubstring("no earlier revision"))
		releaseRevision(ctx, "{image: '"+unpullableImage+":2'}")
		releaseRevision(ctx, "{image: '"+unpullableImage+":3', port: 80}")
		Expect(env.MergeYAML(ctx, "flux", theApplication(ctx), "{metadata: {labels: {kustomize.toolkit.fluxcd.io/name: shop}}}")).To(Succeed())

		r := plugin(ctx, "rollback", "web", "--dry-run=server", "--redact")
		Expect(r.code).To(BeZero())
		Expect(r.stdout).To(And(ContainSubstring("to revision 1"), ContainSubstring("containerPort=80"),
			ContainSubstring("TOKEN"), Not(ContainSubstring("secret"))))
		Expect(r.stderr).To(ContainSubstring("Flux tracks Application web"))
		Expect(succeeds(ctx, "rollback", "web", "--to-revision=2", "--dry-run=client")).To(ContainSubstring(unpullableImage + ":2"))
		Expect(plugin(ctx, "rollback", "web", "--to-revision=9").stderr).To(ContainSubstring("kubectl rollout history deployment/web"))
		Expect(pluginWithInput(ctx, "n\n", "rollback", "web").code).To(Equal(1))
		Expect(realWrites(auditStart)).To(BeEmpty())

		prompt := runUntilPrompt(ctx, "rollback", "web")
		applySpec(ctx, "{image: 'a:4'}")
		Expect(prompt.reply("y").stderr).To(ContainSubstring("changed after the preview"))
		Expect(theApplication(ctx).Spec.Image).To(Equal("a:4"))
	})

	It("skips fields that other managers own, and removes the shared ownership left by kubectl set", func(ctx SpecContext) {
		releaseRevision(ctx, "{image: 'a:1'}")
		kubectlSucceedsHere(ctx, "set", "image", "deployment/web", "app=a:2")
		awaitConflicts(ctx)
		awaitReplicaSet(ctx)
		Expect(succeeds(ctx, "rollback", "web", "--yes")).To(And(
			ContainSubstring(`skipped: owned by "kubectl-set"`), ContainSubstring("kubectl application take web")))
		Expect(realWrites(auditStart)).To(BeEmpty())

		givenSynced(ctx, "{image: 'a:2'}")
		kubectlSucceedsHere(ctx, "set", "env", "deployment/web", "DEBUG=1")
		Expect(succeeds(ctx, "rollback", "web", "--to-revision=1", "--yes")).To(And(
			ContainSubstring(`one-time claims of "kubectl-set"`), ContainSubstring(`env[name="DEBUG"]`)))
		awaitRollout(ctx)
		Expect(theApplication(ctx).Spec.Env).To(BeEmpty())
		Expect(theContainer(ctx)).To(And(HaveField("Image", "a:1"), HaveField("Env", ConsistOf(corev1.EnvVar{Name: "DEBUG", Value: "1"}))))
		givenSynced(ctx, "{image: 'a:3'}")
		Expect(theContainer(ctx).Image).To(Equal("a:3"))
	})
})

package plugin

import (
	"context"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
)

var _ = Describe("The manual's check of a Helm upgrade", func() {
	It("sees an object that depends on the cluster's capabilities, and accepts a password from lookup", func(ctx SpecContext) {
		h := installChart(ctx)
		mustKubectl(ctx, "patch", "pdb/web", "--patch=spec: {maxUnavailable: 2}")
		mustKubectl(ctx, "patch", "secret/web", "--patch=stringData: {password: rotated}")
		checked := h.check(ctx, "")
		Expect(checked.stdout).To(And(ContainSubstring(".spec.maxUnavailable"), Not(ContainSubstring("secret/web"))))
		Expect(h.try(ctx, "", "helm upgrade"+helmArguments).stderr).To(ContainSubstring(".spec.maxUnavailable"))

		pasteOnlyCommand(ctx, checked.stdout)
		for _, count := range []string{"1", "3"} {
			h.upgrade(ctx, "maxUnavailable: "+count)
			Expect(runHere(ctx, "kubectl get pdb/web --output=jsonpath={.spec.maxUnavailable}")).To(Equal(count))
		}
		Expect(get(ctx, &corev1.Secret{}).Data["password"]).To(BeEquivalentTo("rotated"))
	})

	It("says how to keep a hotfix so that two further releases go out", func(ctx SpecContext) {
		h := installChart(ctx)
		mustKubectl(ctx, "set", "image", "deployment/web", "app=shop:fix")
		advice := h.check(ctx, "").stdout
		Expect(advice).To(ContainSubstring(`put it into the manifest, deploy that, and then transfer the field to "helm"`))

		h.upgrade(ctx, "image: shop:fix")
		pasteOnlyCommand(ctx, advice)
		Expect(theContainer(ctx).Image).To(Equal("shop:fix"))
		for _, image := range []string{"shop:2", "shop:3"} {
			h.upgrade(ctx, "image: "+image)
			Expect(theContainer(ctx).Image).To(Equal(image))
		}
	})

	It("gives each choice on a controller's field its condition, and advises no transfer in order to keep the value", func(ctx SpecContext) {
		h := installChart(ctx)
		edit(ctx, "velero-server", theDeployment(ctx), containerPatch("image: shop:restored"))
		Expect(h.check(ctx, "").stdout).To(And(
			ContainSubstring(`Only if "velero-server" keeps writing`), ContainSubstring("Or: If the owner has stopped writing"),
			Not(ContainSubstring("and then transfer"))))
	})
})

var _ = Describe("After a move from client-side Helm to Argo CD,", func() {
	const toArgoCD = "--to=argocd-controller"
	sync := func(ctx context.Context, file string) {
		GinkgoHelper()
		mustKubectl(ctx, "apply", "--server-side", "--force-conflicts", "--field-manager=argocd-controller", "--filename="+file)
	}

	It("the count survives two releases if the user follows the last warning of transfer", func(ctx SpecContext) {
		h := installChart(ctx, clientSide)
		transfer := []string{"transfer", "deployment/web", "service/web", "--from=helm", toArgoCD, "--filename=" + h.render(ctx, "replicas: null")}
		_, warnings, _ := strings.Cut(pluginWithInput(ctx, "n\n", transfer...).stdout, "Warning:")
		Expect(warnings).To(ContainSubstring("resets the count from 3"))
		Expect(warnings).NotTo(MatchRegexp(`No value changes|(?m)^  \.spec`), "neither a plan nor a default should follow the first warning")

		pasteOnlyCommand(ctx, lastLine(warnings))
		Expect(succeeds(ctx, append(transfer, "--yes")...)).NotTo(ContainSubstring("resets the count"))
		for _, image := range []string{"shop:2", "shop:3"} {
			sync(ctx, h.render(ctx, "replicas: null, image: "+image))
			Expect(theContainer(ctx).Image).To(Equal(image))
			Expect(theDeployment(ctx).Spec.Replicas).To(HaveValue(BeEquivalentTo(3)))
		}
	})

	It("the count also survives if the user follows the last line of transfer --yes", func(ctx SpecContext) {
		file := installChart(ctx, clientSide).render(ctx, "replicas: null")
		pasteOnlyCommand(ctx, lastLine(succeeds(ctx, "transfer", "deployment/web", "--from=helm", toArgoCD, "--filename="+file, "--yes")))
		sync(ctx, file)
		Expect(theDeployment(ctx).Spec.Replicas).To(HaveValue(BeEquivalentTo(3)))
	})

	It("the note on a port that stays says how to delete only that port", func(ctx SpecContext) {
		const port = `.spec.ports[port=9100,protocol="TCP"]`
		h := installChart(ctx, clientSide)
		file := h.render(ctx, "ports: [80], sourceRanges: null")
		sync(ctx, file)
		notes := succeeds(ctx, "conflicts", "--filename="+file, "--field-manager=argocd-controller")
		Expect(notes).To(And(ContainSubstring(port), ContainSubstring(`transfer only that field to "argocd-controller"`)))
		Expect(commandsIn(notes)).To(BeEmpty())

		succeeds(ctx, "transfer", "service/web", "--from=helm", toArgoCD, "--field="+port, "--yes")
		sync(ctx, file)
		Expect(portsOf(ctx)).To(Equal("port-80 80 TCP"))
		sync(ctx, h.render(ctx, "ports: [80, 81], sourceRanges: null"))
		Expect(portsOf(ctx)).To(Equal("port-80 80 TCP, port-81 81 TCP"))
		Expect(theService(ctx).Spec.LoadBalancerSourceRanges).To(ConsistOf("10.0.0.0/8"))
	})
})

var _ = DescribeTable("The note on a field that the manifest lacks has",
	func(ctx SpecContext, manager string, commands int) {
		Expect(env.ApplyYAML(ctx, manager, namespace, configMapManifest("{theirs: a}"))).To(Succeed())
		notes := succeeds(ctx, "conflicts", "--filename="+writeFile(configMapManifest("{ours: b}")), "--field-manager=git")
		Expect(notes).To(ContainSubstring(".data.theirs"))
		Expect(commandsIn(notes)).To(HaveLen(commands))
	},
	Entry("no command if a controller has applied it", "clusterrole-aggregation-controller", 0),
	Entry("a command if Flux has applied it", "kustomize-controller", 1),
	Entry("a command if a pipeline has applied it", "pipeline", 1),
)

var _ = Describe("The prediction for Helm", func() {
	check := func(ctx context.Context, manifest string) result {
		return plugin(ctx, "conflicts", "--field-manager=helm", "--filename="+writeFile(manifest))
	}

	It("still names --take-ownership after a field of a foreign object was transferred", func(ctx SpecContext) {
		mustKubectl(ctx, "create", "configmap", "web", "--from-literal=level=debug")
		pasteOnlyCommand(ctx, check(ctx, configMapManifest("{level: info}")).stdout)
		Expect(check(ctx, configMapManifest("{level: info}")).stderr).To(ContainSubstring("--take-ownership"))
	})

	It("warns that a new TLS Secret needs its placeholders, and says that a new object is not validated", func(ctx SpecContext) {
		const secret = `{apiVersion: v1, kind: Secret, metadata: {name: web}, type: kubernetes.io/tls, data: {tls.crt: "", tls.key: ""}}`
		Expect(check(ctx, secret).stderr).To(ContainSubstring("not validated"))
		Expect(env.ApplyYAML(ctx, "helm", namespace, secret)).To(Succeed())
		mustKubectl(ctx, "patch", "secret/web", "--field-manager=issuer", "--patch=stringData: {tls.crt: a, tls.key: b}")
		Expect(check(ctx, secret).stdout).To(ContainSubstring(".Release.IsInstall"))
	})
})

package plugin

import (
	"context"
	"os"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	rbacv1 "k8s.io/api/rbac/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/manual"
)

// detachable is a kind of child that a manifest can replace.
type detachable struct {
	kind, reference string
	// field asks for the child in the spec.
	field string
	// hotfix is a JSON patch. It results in the line hotfixed of the child's manifest, which a later release changes to edited.
	hotfix, hotfixed, edited string
	// removed is a line that the operator has written, and that the later release removes.
	removed string
}

// detachables has the route before the Service, as the manual asks.
var detachables = []detachable{
	{
		kind: "HTTPRoute", reference: "httproute/web",
		field:    "route: {parentRefs: [{name: public}], hostnames: [shop.example]}",
		hotfix:   `[{op: add, path: /spec/rules/0/timeouts, value: {request: 30s}}]`,
		hotfixed: "request: 30s", edited: "request: 40s",
		removed: "  hostnames:\n  - shop.example\n",
	},
	{
		kind: "Service", reference: "service/web",
		field:    "expose: ClusterIP, service: {spec: {publishNotReadyAddresses: true}}",
		hotfix:   `[{op: add, path: /spec/type, value: NodePort}]`,
		hotfixed: "type: NodePort", edited: "type: LoadBalancer",
		removed: "  publishNotReadyAddresses: true\n",
	},
	{
		kind: "HorizontalPodAutoscaler", reference: "hpa/web",
		field:    "autoscaling: {minReplicas: 2, maxReplicas: 4}",
		hotfix:   `[{op: add, path: /spec/maxReplicas, value: 8}]`,
		hotfixed: "maxReplicas: 8", edited: "maxReplicas: 9",
		removed: "  minReplicas: 2\n",
	},
	{
		kind: "PodDisruptionBudget", reference: "pdb/web",
		field:    "disruptionBudget: {}",
		hotfix:   `[{op: add, path: /spec/maxUnavailable, value: 2}]`,
		hotfixed: "maxUnavailable: 2", edited: "maxUnavailable: 3",
		removed: "  unhealthyPodEvictionPolicy: AlwaysAllow\n",
	},
}

func specWithChildren(children ...detachable) string {
	fields := []string{"image: shop:1", "port: 8080"}
	for _, child := range children {
		fields = append(fields, child.field)
	}
	return "{" + strings.Join(fields, ", ") + "}"
}

// exported returns the child's manifest from the output of export.
func (d detachable) exported(ctx context.Context) string {
	GinkgoHelper()
	var found string
	documents := strings.SplitAfter(succeeds(ctx, "export", "web"), "\n---\n")
	Expect(documents).To(ContainElement(ContainSubstring("\nkind: "+d.kind+"\n"), &found))
	return strings.TrimSuffix(found, "---\n")
}

var _ = DescribeTable("The manual detaches each kind of child with its hotfix, so that it outlasts the Application,", withControllers,
	func(ctx SpecContext, mode string) {
		const readUIDs = "kubectl get httproute/web service/web hpa/web pdb/web --output=jsonpath='{.items[*].metadata.uid}'"
		steps, err := manual.Scripts("deploy/docs/scale-and-expose.md", "## Detach an object")
		Expect(err).NotTo(HaveOccurred())
		detach, transfer, deploy := steps[0], steps[1], steps[2]
		enableRoutes(ctx)
		applyFile(ctx, mode, specWithChildren(detachables...))
		runHere(ctx, "kubectl application wait web --allow-unreachable")
		uids := runHere(ctx, readUIDs)
		pods := podUIDs(ctx)

		for i, child := range detachables {
			By("detaching " + child.reference + " after an adoption and a hotfix")
			runHere(ctx, "kubectl annotate "+child.reference+" "+v1alpha1.AnnotationAdopt+"=web")
			runHere(ctx, "kubectl patch "+child.reference+" --type=json --patch='"+child.hotfix+"'")
			awaitConflicts(ctx)
			content := child.exported(ctx)
			file := writeFile(content)
			names := strings.NewReplacer("httproute/web", child.reference, "detached.yaml", file, "--to=helm", "--to=kubectl",
				"app.yaml", writeFile("---\n"+manifest(specWithChildren(detachables[i+1:]...))), "kubectl apply", "kubectl apply "+mode)
			Expect(tryHere(ctx, names.Replace(deploy)).code).To(Equal(1), "the last step should stop while the object has an owner")

			runHere(ctx, names.Replace(detach+"\n"+detach))
			Eventually(ctx, syncedMessage).Should(ContainSubstring("If you have detached it"))
			Expect(plugin(ctx, "status", "web").stdout).NotTo(MatchRegexp("restore|application adopt"))
			refused := plugin(ctx, "adopt", "--all", "--yes")
			Expect(refused.stdout + refused.stderr).To(ContainSubstring("does not look restored"))
			if mode == serverSide {
				runHere(ctx, names.Replace(transfer))
				runHere(ctx, names.Replace(strings.Replace(transfer, "--from=application-operator", "--from=kubectl-patch", 1)))
			}
			runHere(ctx, names.Replace(deploy))
			Eventually(ctx, synced).Should(BeEquivalentTo("True"))
			read := "kubectl get " + child.reference + " --output=yaml"
			Expect(runHere(ctx, read)).To(And(ContainSubstring(child.hotfixed), ContainSubstring(child.removed)))

			By("editing its manifest")
			content = strings.NewReplacer(child.hotfixed, child.edited, child.removed, "").Replace(content)
			Expect(os.WriteFile(file, []byte(content), 0o600)).To(Succeed())
			runHere(ctx, names.Replace(deploy))
			Expect(runHere(ctx, read)).To(And(ContainSubstring(child.edited), Not(ContainSubstring(child.removed))))
		}
		Expect(podUIDs(ctx)).To(ConsistOf(pods))
		Expect(eventsOf(ctx, v1alpha1.ReasonFieldsRemoved)).To(BeEmpty())

		By("releasing, and deleting the Application")
		applyFile(ctx, mode, "{image: shop:2, port: 8080}")
		awaitRollout(ctx)
		Eventually(ctx, readyEndpoints).Should(HaveKey("web/app"))
		runHere(ctx, "kubectl delete appl/web")
		Eventually(ctx, podUIDs).Should(BeEmpty())
		Expect(runHere(ctx, readUIDs)).To(Equal(uids))
	},
	Entry("under client-side apply", clientSide),
	Entry("under Server-Side Apply", serverSide),
)

var _ = It("A release that replaces children by manifests without detaching them gets warnings, and fails until it is repeated", withControllers, func(ctx SpecContext) {
	const warning = "although your files declare it"
	enableRoutes(ctx)
	applyFile(ctx, clientSide, specWithChildren(detachables...))
	runHere(ctx, "kubectl application wait web --allow-unreachable")
	application := "--filename=" + writeFile("---\n"+manifest(specWithChildren()))
	var documents []string
	for _, child := range detachables {
		documents = append(documents, child.exported(ctx))
	}
	replacements := "--filename=" + writeFile(strings.Join(documents, "---\n"))
	unrelated := "--filename=" + writeFile(`---
{apiVersion: v1, kind: ConfigMap, metadata: {name: web}}
---
{apiVersion: v1, kind: Service, metadata: {name: other}}
---
{apiVersion: v1, kind: Service, metadata: {name: web, namespace: default}}`)

	for _, command := range []string{"diff", "conflicts"} {
		By("previewing with " + command)
		preview := func(files ...string) string {
			return plugin(ctx, append([]string{command, "--field-manager=kubectl-client-side-apply"}, files...)...).stderr
		}
		warnings := preview(application, replacements)
		for _, child := range detachables {
			Expect(warnings).To(ContainSubstring("would delete %s/web, %s", strings.ToLower(child.kind), warning))
		}
		Expect(preview(application, unrelated)).NotTo(Or(ContainSubstring(warning), ContainSubstring("error:")))
		Expect(preview("--filename="+writeFile(manifest(specWithChildren(detachables...))), replacements)).NotTo(ContainSubstring(warning))
	}
	Expect(plugin(ctx, "diff", replacements, unrelated).code).To(Equal(2), "without any Application")
	misspelt := "--filename=" + writeFile(strings.Replace(manifest("{image: a}"), "application.", "applications.", 1))
	Expect(plugin(ctx, "diff", application, misspelt).code).To(Equal(2), "with a misspelt group in the second file")

	By("releasing")
	mustKubectl(ctx, "apply", replacements, application)
	Expect(plugin(ctx, "wait", application, replacements).code).To(Equal(1), "right after the apply")
	Eventually(ctx, eventsOf).WithArguments(v1alpha1.ReasonFieldsRemoved).Should(And(HaveLen(4), HaveEach(HaveField("Type", "Normal"))))
	failed := plugin(ctx, "wait", application, replacements, "--rollback-on-failure", "--stable-for=0")
	Expect(failed.code).To(Equal(1))
	Expect(failed.stdout).NotTo(ContainSubstring("has rolled out"))
	for _, child := range detachables {
		Expect(failed.stderr).To(MatchRegexp("the operator has deleted .*%s/web.*, which your files declare", strings.ToLower(child.kind)))
	}
	Expect(failed.stderr).To(ContainSubstring("apply your files again"))

	By("waiting for files whose other objects a later step creates")
	waited := plugin(ctx, "wait", application, unrelated)
	Expect(waited.code).To(BeZero(), waited.stderr)
	for _, child := range detachables {
		Expect(waited.stderr).To(ContainSubstring("The operator deleted %s web", child.kind))
	}
	Expect(runHere(ctx, "kubectl get httproutes,services,hpa,pdb --output=name")).To(BeEmpty())

	By("applying the files again")
	mustKubectl(ctx, "apply", replacements, application)
	waited = plugin(ctx, "wait", application, replacements)
	Expect(waited.code).To(BeZero(), waited.stderr)
	Expect(pasteOnlyCommand(ctx, failed.stderr).code).To(BeZero())
	Eventually(ctx, readyEndpoints).Should(HaveKey("web/app"))
})

var _ = DescribeTable("A preview warns about a declared Service that has its own name, and about a declared budget, in",
	func(ctx SpecContext, command ...string) {
		givenSynced(ctx, "{image: shop:1, port: 8080, expose: ClusterIP, serviceName: front, disruptionBudget: {}}")
		allow(ctx, "developer",
			rbacv1.PolicyRule{APIGroups: []string{"*"}, Resources: []string{"*"}, Verbs: []string{"get", "list"}},
			rbacv1.PolicyRule{APIGroups: []string{v1alpha1.GroupName}, Resources: []string{v1alpha1.Resource}, Verbs: []string{"patch"}})
		Eventually(func() int { return tryHere(ctx, "kubectl get service/front --as=developer").code }).Should(BeZero())
		preview := func(spec string) string {
			file := writeFile("---\n" + manifest(spec) + `
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web}}
---
{apiVersion: v1, kind: Service, metadata: {name: front}, spec: {ports: [{name: app, port: 8080}]}}`)
			return plugin(ctx, append(command, "--field-manager=author", "--filename="+file)...).stderr
		}

		Expect(preview("{image: shop:2, port: 8080}")).To(And(
			ContainSubstring("would delete service/front, although your files declare it"),
			ContainSubstring("would delete poddisruptionbudget/web, although your files declare it")))
		Expect(preview("{image: shop:2, port: 8080, expose: ClusterIP, serviceName: front, disruptionBudget: {}}")).NotTo(ContainSubstring("would delete"))
	},
	Entry("diff", "diff"),
	Entry("conflicts", "conflicts"),
	Entry("conflicts, if the user may not patch the children", "conflicts", "--as=developer"),
)

var _ = It("The advice on a route names pathPrefix and detaching only for a hotfix of its rules", func(ctx SpecContext) {
	routed := func(fields string) string {
		return "port: 8080, expose: ClusterIP, hotfixPolicy: Absorb, route: {parentRefs: [{name: public}], " + fields + "}"
	}
	nameBothWays := And(ContainSubstring("spec.route.pathPrefix"), ContainSubstring("#detach-an-object"))
	enableRoutes(ctx)
	givenSynced(ctx, "{image: a:1, "+routed("hostnames: [a.example]")+"}")

	By("changing a hostname")
	mustKubectl(ctx, "patch", "httproute/web", "--type=merge", "--patch=spec: {hostnames: [b.example]}")
	awaitConflicts(ctx)
	Expect(syncedMessage(ctx)).To(And(ContainSubstring("choose a value that works"), Not(ContainSubstring("pathPrefix"))))
	Expect(pluginWithInput(ctx, "s\n", "resolve", "web").stderr).To(And(ContainSubstring("[k/t/s]"), Not(ContainSubstring("pathPrefix"))))
	givenSynced(ctx, "{image: a:1, "+routed("hostnames: [b.example]")+"}")

	By("changing a rule")
	mustKubectl(ctx, "patch", "httproute/web", "--type=json", "--patch=[{op: add, path: /spec/rules/0/matches/0/path/value, value: /cart}]")
	awaitConflicts(ctx)
	Expect(syncedMessage(ctx)).To(And(ContainSubstring("spec.route.pathPrefix"), ContainSubstring("ownerReferences")))
	Expect(syncedMessage(ctx)).NotTo(ContainSubstring("choose a value that works"))
	Expect(plugin(ctx, "conflicts", "web").stdout).To(nameBothWays)
	Expect(plugin(ctx, "keep", "web", "--all", "--yes").stdout).To(nameBothWays)
	Expect(pluginWithInput(ctx, "s\n", "resolve", "web").stderr).To(And(nameBothWays, ContainSubstring("Take or skip?")))

	givenSynced(ctx, "{image: a:1, "+routed("pathPrefix: /cart")+"}")
	expectNextRelease(ctx, routed("pathPrefix: /shop"))
})

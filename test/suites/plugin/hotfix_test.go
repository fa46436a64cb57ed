package plugin

import (
	"context"
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/suite"
)

func managersOf(object client.Object) (names []string) {
	for _, entry := range object.GetManagedFields() {
		names = append(names, entry.Manager)
	}
	return names
}

var _ = Describe("After a manual hotfix of the Deployment, the next spec change", func() {
	BeforeEach(func(ctx SpecContext) { givenSynced(ctx, `{image: "a:1"}`) })

	It("is blocked if the hotfix was copied into the spec by hand, until the printed command is run", func(ctx SpecContext) {
		hotfix(ctx)
		givenSynced(ctx, `{image: "a:2", hotfixPolicy: Share}`)
		Expect(syncedMessage(ctx)).To(And(
			ContainSubstring(imageField+` of "kubectl-set"`), MatchRegexp(lineOfFix.String())))
		Expect(succeeds(ctx, "owners", "web", "--output=html")).To(ContainSubstring("next change in the spec would conflict"))
		shown := succeeds(ctx, "status", "web")
		Expect(shown).To(And(ContainSubstring("would conflict: "+imageField), Not(ContainSubstring("is healthy"))))
		pasteOnlyCommand(ctx, shown)
		Eventually(ctx, syncedMessage).ShouldNot(ContainSubstring("shared"))
		expectNextRelease(ctx, "")
	})

	It("can remove a variable and a probe that the hotfix added", func(ctx SpecContext) {
		edit(ctx, "kubectl-edit", theDeployment(ctx),
			`{spec: {template: {spec: {containers: [{name: app, env: [{name: B, value: b}], livenessProbe: {httpGet: {port: 80}}}]}}}}`)
		givenSynced(ctx, `{image: "a:1", env: [{name: B, value: b}], livenessProbe: {httpGet: {port: 80}}, hotfixPolicy: Share}`)
		pasteOnlyCommand(ctx, succeeds(ctx, "status", "web"))
		expectNextRelease(ctx, "")
		Expect(theContainer(ctx)).To(And(HaveField("Env", BeEmpty()), HaveField("LivenessProbe", BeNil())))
	})

	It("is reported as yielded under Yield, and rolls out after the printed command is run", func(ctx SpecContext) {
		givenSynced(ctx, `{image: "a:1", conflictPolicy: Yield}`)
		hotfix(ctx)
		givenSynced(ctx, `{image: "a:3", conflictPolicy: Yield}`)
		Expect(theApplication(ctx).Status.Message).To(ContainSubstring(`the image is yielded, because it is owned by "kubectl-set"`))
		waited := plugin(ctx, "wait", "web", "--timeout=0")
		Expect(commandsIn(waited.stderr)).To(ConsistOf(HavePrefix("kubectl application resolve web")), "either image can be the bad one")
		resolved := pasteWithInput(ctx, commandsIn(succeeds(ctx, "status", "web"))[0], "t\n")
		Expect(resolved.code).To(BeZero())
		Expect(resolved.stdout + resolved.stderr).To(ContainSubstring("If the Application's release is bad"))
		Eventually(ctx, theContainer).Should(HaveField("Image", "a:3"))
	})

	DescribeTable("waits until Git has the hotfix's value if the Application is tracked by", func(ctx SpecContext, mark string, flags ...string) {
		if len(flags) > 0 {
			Expect(env.RestartOperator(ctx, flags...)).To(Succeed())
			DeferCleanup(func(ctx SpecContext) { Expect(env.RestartOperator(ctx)).To(Succeed()) })
		}
		Expect(env.MergeYAML(ctx, "gitops", theApplication(ctx), mark)).To(Succeed())
		hotfix(ctx)
		printed := succeeds(ctx, "keep", "web", "--all", "--yes")
		Expect(managersOf(theDeployment(ctx))).To(And(ContainElement(v1alpha1.FieldManagerKept), Not(ContainElement("kubectl-set"))))

		Expect(succeeds(ctx, "take", "web", "--shared", "--yes")).To(Equal("Nothing needs to be changed.\n"))

		By("resetting the spec")
		applySpec(ctx, `{image: "a:1"}`)
		awaitConflicts(ctx)
		Expect(syncedMessage(ctx)).To(ContainSubstring("put the kept value into Git"))
		Expect(theContainer(ctx).Image).To(Equal("a:2"))

		givenSynced(ctx, `{image: "a:2"}`)
		pasteOnlyCommand(ctx, printed)
		expectNextRelease(ctx, "")
	},
		Entry("Argo CD, under --one-time-field-managers",
			`{metadata: {annotations: {argocd.argoproj.io/tracking-id: "shop:application.mycompany.io/Application:shop/web"}}}`,
			"--one-time-field-managers=kubectl-set"),
		Entry("Flux, under hotfixPolicy Absorb", `{metadata: {labels: {kustomize.toolkit.fluxcd.io/name: shop}}, spec: {hotfixPolicy: Absorb}}`),
	)

	It("is predicted to roll out under hotfixPolicy Absorb only if an earlier spec had the hotfix", func(ctx SpecContext) {
		const release = `{image: "a:3", hotfixPolicy: Absorb}`
		predict := func(command string) result {
			return pluginWithInput(ctx, manifest(release), command, "--filename=-", "--field-manager=author")
		}
		hotfix(ctx)
		Expect(predict("diff").stdout).To(ContainSubstring("would be left as it is"))
		Expect(predict("conflicts").code).To(Equal(1))

		givenSynced(ctx, `{image: "a:2", hotfixPolicy: Share}`)
		applySpec(ctx, `{image: "a:3", hotfixPolicy: Share}`)
		awaitConflicts(ctx)
		Expect(predict("diff").stdout).To(And(ContainSubstring("would be changed"), ContainSubstring("image: a:3"), Not(ContainSubstring("conflict"))))
		Expect(predict("conflicts").code).To(BeZero())
		givenSynced(ctx, release)
		Expect(theContainer(ctx).Image).To(Equal("a:3"))

		By("giving a field to a one-time manager, from which the operator would take it back")
		give := []string{"give", "web", `--field=.spec.template.spec.containers[name="app"].image`, "--yes", "--to-operation=Update"}
		Expect(plugin(ctx, append(give, "--to=kubectl-edit")...).stderr).To(ContainSubstring("the operator would take the field back"))
		Expect(managersOf(theDeployment(ctx))).NotTo(ContainElement("kubectl-edit"))
		succeeds(ctx, append(give, "--to=canary")...)
	})

	It("rolls out after the follow-up step printed by the keep command if the user cannot patch the Deployment", func(ctx SpecContext) {
		givenSynced(ctx, `{image: "a:1", hotfixPolicy: Share}`)
		hotfix(ctx)
		allow(ctx, "author",
			rbacv1.PolicyRule{APIGroups: []string{v1alpha1.GroupName}, Resources: []string{v1alpha1.Resource}, Verbs: []string{"get", "patch"}},
			rbacv1.PolicyRule{APIGroups: []string{"apps"}, Resources: []string{"deployments"}, Verbs: []string{"get"}},
		)
		Eventually(ctx, func(ctx context.Context) int { return plugin(ctx, "conflicts", "web", "--as=author").code }).Should(Equal(1))
		printed := succeeds(ctx, "keep", "web", "--all", "--yes", "--as=author")
		Expect(theApplication(ctx).Spec.Image).To(Equal("a:2"))
		expectNextRelease(ctx, "hotfixPolicy: Share, "+lineInOutput.FindString(oneLine(printed)))
	})

	It("is recorded in a core Event if the user may create no other, as with the built-in roles of Kubernetes 1.34", func(ctx SpecContext) {
		hotfix(ctx)
		allow(ctx, "editor", rbacv1.PolicyRule{APIGroups: []string{"", "apps", v1alpha1.GroupName}, Resources: []string{"*"}, Verbs: []string{"*"}})
		Eventually(ctx, func(ctx context.Context) int { return plugin(ctx, "conflicts", "web", "--as=editor").code }).Should(Equal(1))
		Expect(plugin(ctx, "take", "web", "--all", "--yes", "--as=editor").stderr).NotTo(ContainSubstring("Event"))
		Expect(eventsOf(ctx, "FieldTaken")).To(ConsistOf(HaveField("Note", HavePrefix("editor took"))))
	})

	It("rolls out after the follow-up step printed by the keep command if no operator runs", func(ctx SpecContext) {
		hotfix(ctx)
		Expect(env.StopOperator()).To(Succeed())
		r := plugin(ctx, "keep", "web", "--all", "--yes")
		Expect(env.StartOperator(ctx)).To(Succeed())
		Expect(r.code).To(BeZero())
		Expect(r.stderr).To(ContainSubstring("the operator has not observed the spec"))
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		pasteOnlyCommand(ctx, r.stdout)
		expectNextRelease(ctx, "")
	})

	It("rolls out once the resolve command has ended the conflicts", func(ctx SpecContext) {
		givenSynced(ctx, `{image: "a:1", replicas: 2}`)
		kubectlInNamespace(ctx, "", "scale", "deployment/web", "--replicas=4")
		hotfix(ctx)
		r := pluginWithInput(ctx, "k\nT\n", "resolve", "web")
		Expect(r.code).To(BeZero(), r.stderr)
		Expect(r.stdout).NotTo(ContainSubstring("still conflict"))
		Expect(strings.Count(r.stdout, "Done.")).To(Equal(1))
		Expect(theApplication(ctx).Spec.Replicas).To(HaveValue(BeEquivalentTo(4)))
		expectNextRelease(ctx, "replicas: 5")
	})

	It("is not blocked if another manager changes the label \"owner\"", func(ctx SpecContext) {
		givenSynced(ctx, `{image: "a:1", port: 80, expose: ClusterIP}`)
		kubectlInNamespace(ctx, "", "label", "deployment/web", "service/web", "owner=payments", "--overwrite")
		expectNextRelease(ctx, "port: 81, expose: ClusterIP")
		Expect(theDeployment(ctx).Labels).To(HaveKeyWithValue("owner", "payments"))
		Expect(theService(ctx)).To(And(HaveField("Labels", HaveKeyWithValue("owner", "payments")),
			HaveField("Spec.Ports", ConsistOf(HaveField("Port", BeEquivalentTo(81))))))
	})

	It("is blocked by a duplicated variable, whose last entry is shown as the live value", func(ctx SpecContext) {
		givenSynced(ctx, `{image: "a:1", env: [{name: L, value: x}]}`)
		patched("json", "deployment/web",
			`[{"op": "add", "path": "/spec/template/spec/containers/0/env/-", "value": {"name": "L", "value": "z"}}]`)(ctx)
		awaitConflicts(ctx)
		Expect(listConflicts(ctx, "web")).To(
			ConsistOf(And(HaveField("Live", HaveKeyWithValue("value", "z")), HaveField("Wanted", HaveKeyWithValue("value", "x")))))
		Expect(succeeds(ctx, "take", "web", "--all", "--yes", "--redact=false")).To(showChange(`env[name="L"]`, `{"name":"L","value":"z"}`, `{"name":"L","value":"x"}`))
		Eventually(ctx, theContainer).Should(HaveField("Env", Equal([]corev1.EnvVar{{Name: "L", Value: "x"}})))
	})
})

var _ = Describe("The fields that kubectl rollout undo restores", withControllers, func() {
	DescribeTable("are removed by a single command that is printed by", func(ctx SpecContext, printer, first string) {
		givenSynced(ctx, first)
		kubectlInNamespace(ctx, "", "rollout", "status", "deployment/web")
		givenSynced(ctx, `{image: "a:2"}`)
		kubectlInNamespace(ctx, "", "rollout", "status", "deployment/web")
		kubectlInNamespace(ctx, "", "rollout", "undo", "deployment/web")
		applySpec(ctx, `{image: "a:3"}`)
		awaitConflicts(ctx)
		printed := succeeds(ctx, "take", "web", "--all", "--manager=kubectl", "--yes")
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		if printer == "status" {
			printed = succeeds(ctx, "status", "web")
		}
		pasteOnlyCommand(ctx, printed)
		Eventually(ctx, theContainer).Should(And(HaveField("Env", BeEmpty()), HaveField("Args", BeEmpty()), HaveField("ReadinessProbe", BeNil())))
		kubectlInNamespace(ctx, "", "rollout", "status", "deployment/web")
		Eventually(ctx, func(ctx context.Context) string { return plugin(ctx, "status", "web").stdout }).Should(ContainSubstring("is healthy"))
	},
		Entry("the status command", "status", `{image: "a:1", env: [{name: OLD, value: "1"}]}`),
		Entry("the take command", "take", `{image: "a:1", env: [{name: OLD, value: "1"}], args: [--old], readinessProbe: {httpGet: {port: 80}}}`),
	)
})

var _ = It("After the operator has restored a removed field, status gives no all-clear until the next release", withControllers, func(ctx SpecContext) {
	releaseWorkingRevision(ctx, "{image: 'a:1', env: [{name: DEBUG, value: '1'}]}")
	mustKubectl(ctx, "set", "env", "deployment/web", "DEBUG-")
	Eventually(eventsOf).WithContext(ctx).WithArguments(v1alpha1.ReasonRestored).ShouldNot(BeEmpty())
	awaitRollout(ctx)
	Expect(oneLine(statusText(ctx))).To(ContainSubstring("but the operator has restored fields"))

	releaseWorkingRevision(ctx, "{image: 'a:1'}")
	Eventually(ctx, statusText).Should(ContainSubstring("is healthy."))
})

var _ = Describe("A controller that keeps rewriting a field", func() {
	DescribeTable("stops blocking rollouts once the printed command has set conflictPolicy to Yield, if the field is",
		func(ctx SpecContext, write func(ctx context.Context, round int)) {
			const rest = "port: 80, expose: ClusterIP, replicas: 2"
			givenSynced(ctx, `{image: "a:1", `+rest+`}`)
			write(ctx, 0)
			awaitConflicts(ctx)
			Expect(syncedMessage(ctx)).To(ContainSubstring("keeps writing a field, set spec.conflictPolicy to Yield"))
			kept := succeeds(ctx, "keep", "web", "--all", "--yes", "--allow-unreachable") // no pod has the controller's label
			Expect(kept).To(ContainSubstring(`"conflictPolicy":"Yield"`))
			write(ctx, 1)
			awaitConflicts(ctx)
			Expect(syncedMessage(ctx)).NotTo(ContainSubstring("remove the field from spec.service"))
			Expect(commandsIn(plugin(ctx, "conflicts", "web").stdout)).To(ContainElement(Satisfy(func(command string) bool {
				return strings.Contains(command, "Yield") && paste(ctx, command).code == 0
			})))
			write(ctx, 2)
			givenSynced(ctx, `{image: "a:3", `+rest+`}`)
			Expect(theContainer(ctx).Image).To(Equal("a:3"))
		},
		Entry("the Service's selector", func(ctx context.Context, round int) {
			Expect(env.MergeYAML(ctx, "rollouts", theService(ctx), fmt.Sprintf("{spec: {selector: {hash: h%d}}}", round))).To(Succeed())
		}),
		Entry("the Deployment's replicas", func(ctx context.Context, round int) {
			Expect(env.MergeYAML(ctx, "downscaler", theDeployment(ctx), fmt.Sprintf("{spec: {replicas: %d}}", 3*round))).To(Succeed())
		}),
	)
})

var _ = It("Under Share, a kept hotfix outlasts a file that lacks it", suite.Core, func(ctx SpecContext) {
	givenSynced(ctx, `{image: "a:1", hotfixPolicy: Share}`)
	hotfix(ctx)
	succeeds(ctx, "keep", "web", "--all", "--yes")
	Eventually(ctx, synced).Should(BeEquivalentTo("True"))

	givenHandled(ctx, `{image: "a:1", args: [unrelated], hotfixPolicy: Share}`)
	Expect(theContainer(ctx).Image).To(Equal("a:2"))
})

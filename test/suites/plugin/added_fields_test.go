package plugin

import (
	"context"
	"html"
	"regexp"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

var _ = Describe("A field that a hotfix has added", func() {
	const (
		addedVariable = `.spec.template.spec.containers[name="app"].env[name="SKIP"]`
		before        = "hotfixPolicy: Absorb, env: [{name: LOG, value: info}]"
		onlyChanged   = "hotfixPolicy: Absorb, env: [{name: LOG, value: debug}]"
		withAdded     = "hotfixPolicy: Absorb, env: [{name: LOG, value: debug}, {name: SKIP, value: secret-value}]"
	)
	nameVariable := func() OmegaMatcher { return Or(ContainSubstring(addedVariable), ContainSubstring("added env SKIP")) }
	givenHotfix := func(ctx context.Context, fields string) {
		givenSynced(ctx, "{image: a:1, "+fields+"}")
		mustKubectl(ctx, "set", "env", "deployment/web", "LOG=debug", "SKIP=secret-value")
		awaitConflicts(ctx)
	}

	It("is named without its value wherever somebody decides, and the fields of tools are not", func(ctx SpecContext) {
		givenSynced(ctx, "{image: a:1, "+before+"}")
		mustKubectl(ctx, "rollout", "restart", "deployment/web")
		edit(ctx, "Reloader", theDeployment(ctx), containerPatch("env: [{name: STAKATER_SETTINGS_CONFIGMAP, value: '1'}]"))
		edit(ctx, "injector", theDeployment(ctx), "spec: {template: {spec: {containers: [{name: mesh, image: mesh}]}}}")
		givenHotfix(ctx, before)

		for name, text := range textsBeforeDecision(ctx) {
			Expect(text).To(nameVariable(), name)
			Expect(text).To(MatchRegexp(`(?i)put (them|it) into \w+ manifest.*(, or remove (them|it)|also discards these live values.*SKIP)`), name)
			Expect(text).NotTo(MatchRegexp("secret-value|restartedAt|STAKATER|mesh"), name)
		}
		Expect(succeeds(ctx, "owners", "web", "--output=html")).To(
			MatchRegexp(`(?s)keep web --all.*take web --all.*<b>To remove the added fields[^\n]*--remove`), "the page should offer the removal last")
	})

	It("is named at the end of the message without a conflict too, until the spec has it", func(ctx SpecContext) {
		message := func(ctx context.Context) string { return theApplication(ctx).Status.Message }
		givenSynced(ctx, "{image: a:1, "+before+"}")
		mustKubectl(ctx, "rollout", "restart", "deployment/web")
		edit(ctx, "Reloader", theDeployment(ctx), containerPatch("env: [{name: STAKATER_SETTINGS_CONFIGMAP, value: '1'}]"))
		edit(ctx, "injector", theDeployment(ctx), "spec: {template: {spec: {containers: [{name: mesh, image: mesh}]}}}")
		givenSynced(ctx, "{image: a:2, "+before+"}")
		Expect(message(ctx)).NotTo(ContainSubstring("hotfix"))

		By("adding a variable")
		mustKubectl(ctx, "set", "env", "deployment/web", "SKIP=secret-value")
		endInVariable := And(MatchRegexp(`\. A hotfix has added [^:]+: env SKIP$`), Not(ContainSubstring("secret-value")))
		Eventually(ctx, message).Should(endInVariable)
		Expect(theApplication(ctx).Status.Conditions).To(HaveEach(HaveField("Message", Not(ContainSubstring("hotfix")))))
		for _, command := range []string{"status web", "tree web", "conflicts web", "owners web --output=html"} {
			Expect(plugin(ctx, strings.Fields(command)...).stdout).NotTo(ContainSubstring("A hotfix has added"), command)
		}

		By("releasing, under Yield and during a pause")
		for _, fields := range []string{"image: a:3", "image: a:4, conflictPolicy: Yield", "image: a:5, paused: true"} {
			givenHandled(ctx, "{"+fields+", "+before+"}")
			Expect(message(ctx)).To(endInVariable, fields)
		}

		By("putting the variable into the spec")
		givenSynced(ctx, "{image: a:5, "+withAdded+"}")
		Expect(message(ctx)).NotTo(ContainSubstring("hotfix"))
	})

	It("is still named after later reconciles if it is no list item, and no longer once it is removed", func(ctx SpecContext) {
		givenSynced(ctx, "{image: a:1}")
		mustKubectl(ctx, "patch", "deployment/web", "--patch="+containerPatch("args: [--skip-auth]"))
		Eventually(ctx, theApplication).Should(HaveField("Status.Message", HaveSuffix("args")))

		mustKubectl(ctx, "patch", "deployment/web", "--subresource=status", "--patch=status: {replicas: 1, observedGeneration: 2}")
		Eventually(ctx, theApplication).Should(HaveField("Status.DeploymentStatus.Replicas", BeEquivalentTo(1)))
		Expect(theApplication(ctx).Status.Message).To(HaveSuffix("args"))

		mustKubectl(ctx, "patch", "deployment/web", "--patch="+containerPatch("args: null"))
		Eventually(ctx, theApplication).Should(HaveField("Status.Message", Not(ContainSubstring("hotfix"))))
	})

	It("is named once under Yield, apart from the line and the command that remove it", func(ctx SpecContext) {
		givenHotfix(ctx, before+", conflictPolicy: Yield")
		screen, removal, _ := strings.Cut(statusText(ctx), "take web --remove")
		Expect(removal).To(ContainSubstring(addedVariable))
		discardedByLine := regexp.MustCompile(`That also discards these live values.*?SKIP`)
		for _, text := range []string{screen, syncedMessage(ctx)} {
			_, rest, isNamed := strings.Cut(discardedByLine.ReplaceAllString(oneLine(text), ""), "SKIP")
			Expect(isNamed).To(BeTrue(), text)
			Expect(rest).NotTo(ContainSubstring("SKIP"))
		}
	})

	DescribeTable("follows the decision to the next release and a recreated Deployment, if the user",
		func(ctx SpecContext, file string, want []string, decide func(context.Context)) {
			givenHotfix(ctx, before)
			decide(ctx)
			Eventually(ctx, synced).Should(BeEquivalentTo("True"))
			expectNextRelease(ctx, file)
			Expect(assignments(theContainer(ctx))).To(Equal(want))
			Expect(statusText(ctx)).NotTo(ContainSubstring("not in the spec"))
			Expect(assignments(recreatedPods(ctx).Containers[0])).To(Equal(want))
		},
		Entry("keeps it with kubectl", withAdded, []string{"LOG=debug", "SKIP=secret-value"}, func(ctx context.Context) {
			givenSynced(ctx, "{image: a:1, "+withAdded+"}")
		}),
		Entry("removes it with kubectl", before, []string{"LOG=info"}, func(ctx context.Context) {
			mustKubectl(ctx, "set", "env", "deployment/web", "SKIP-")
			mustKubectl(ctx, "set", "env", "deployment/web", "LOG=info")
		}),
		Entry("runs keep, and copies it", withAdded, []string{"LOG=debug", "SKIP=secret-value"}, func(ctx context.Context) {
			succeeds(ctx, "keep", "web", "--all", "--yes")
		}),
		Entry("runs the printed removal, and then keep", onlyChanged, []string{"LOG=debug"}, func(ctx context.Context) {
			pasteRemoval(ctx, statusText(ctx))
			succeeds(ctx, "keep", "web", "--all", "--yes")
		}),
		Entry("runs take, and then its printed removal", before, []string{"LOG=info"}, func(ctx context.Context) {
			pasteRemoval(ctx, plugin(ctx, "take", "web", "--all", "--yes").stderr)
		}),
	)

	It("gets both ways out if it is a variable that an argument uses, and its removal is never the next command", func(ctx SpecContext) {
		const using = ", envFrom: [{configMapRef: {name: settings}}], args: [$(SKIP)]"
		offerBothWays := And(nameVariable(), MatchRegexp("Copy (them|such a variable) into"),
			ContainSubstring("only if envFrom or the image sets"), Not(MatchRegexp("manifest (or Helm values )?need")))
		givenHotfix(ctx, before+using)
		for name, text := range textsBeforeDecision(ctx) {
			Expect(text).To(offerBothWays, name)
		}

		givenSynced(ctx, "{image: a:1, "+onlyChanged+using+"}")
		Expect(statusText(ctx)).To(offerBothWays)
		Expect(html.UnescapeString(succeeds(ctx, "owners", "web", "--output=html"))).To(offerBothWays)
		Expect(plugin(ctx, "status", "web", "--output=json").stdout).NotTo(ContainSubstring("--remove"))
		pasteRemoval(ctx, statusText(ctx))
		expectNextRelease(ctx, before+using)
		Expect(assignments(theContainer(ctx))).To(Equal([]string{"LOG=info"}))
	})

	Context("and that a changed mount refers to", func() {
		const addedVolume = `.spec.template.spec.volumes[name="rescue"]`
		mounting := func(volume string) string {
			return "hotfixPolicy: Absorb, volumes: [{name: " + volume + ", emptyDir: {}}], volumeMounts: [{name: " + volume + ", mountPath: /data}]"
		}
		expectVolumeFromNowOn := func(ctx context.Context, volume string) {
			GinkgoHelper()
			expectNextRelease(ctx, mounting(volume))
			Expect(theDeployment(ctx).Spec.Template.Spec.Volumes).To(ConsistOf(HaveField("Name", volume)))
			Expect(recreatedPods(ctx).Volumes).To(ConsistOf(HaveField("Name", volume)))
		}
		sayThatItIsNeeded := func() OmegaMatcher {
			return And(ContainSubstring(addedVolume), MatchRegexp("manifest (or Helm values )?need"), Not(MatchRegexp("--remove|remove (them|it)")))
		}
		BeforeEach(func(ctx SpecContext) {
			givenSynced(ctx, "{image: a:1, "+mounting("data")+"}")
			mustKubectl(ctx, "patch", "deployment/web", "--patch=spec: {template: {spec: {volumes: [{name: rescue, emptyDir: {}}], "+
				"containers: [{name: app, volumeMounts: [{name: rescue, mountPath: /data}]}]}}}")
			awaitConflicts(ctx)
		})

		It("is not offered for removal, before or after keep", func(ctx SpecContext) {
			for name, text := range textsBeforeDecision(ctx) {
				Expect(text).To(sayThatItIsNeeded(), name)
			}
			succeeds(ctx, "keep", "web", "--all", "--yes")
			Eventually(ctx, synced).Should(BeEquivalentTo("True"))
			Expect(statusText(ctx)).To(sayThatItIsNeeded())
			Expect(succeeds(ctx, "take", "web", "--all", "--manager=kubectl-patch", "--yes")).To(sayThatItIsNeeded())
			expectVolumeFromNowOn(ctx, "rescue")
		})

		It("can be removed after take", func(ctx SpecContext) {
			succeeds(ctx, "take", "web", "--all", "--yes")
			Eventually(ctx, synced).Should(BeEquivalentTo("True"))
			pasteRemoval(ctx, statusText(ctx))
			expectVolumeFromNowOn(ctx, "data")
		})
	})
})

// textsBeforeDecision returns each text on which somebody can decide a conflict, up to its first question.
func textsBeforeDecision(ctx context.Context) map[string]string {
	_, cautions, _ := strings.Cut(succeeds(ctx, "owners", "web", "--output=html"), "Before you decide")
	cautions, _, _ = strings.Cut(cautions, "</div>")
	texts := map[string]string{"the operator's message": theApplication(ctx).Status.Message, "the page": html.UnescapeString(cautions)}
	for _, command := range []string{"status web", "conflicts web", "resolve web", "keep web --all", "take web --all"} {
		r := plugin(ctx, strings.Fields(command)...)
		beforeQuestion, _, _ := strings.Cut(r.stderr, "? [")
		texts[command] = r.stdout + beforeQuestion
	}
	return texts
}

func pasteRemoval(ctx context.Context, text string) {
	GinkgoHelper()
	removals := slices.DeleteFunc(commandsIn(text), func(command string) bool { return !strings.Contains(command, "--remove") })
	Expect(removals).To(HaveLen(1), text)
	r := pasteWithInput(ctx, removals[0], "y\n")
	Expect(r.code).To(BeZero(), r.stderr)
}

// recreatedPods deletes the Deployment, and returns the pod spec of its successor.
func recreatedPods(ctx context.Context) corev1.PodSpec {
	GinkgoHelper()
	deleted := theDeployment(ctx)
	Expect(env.Client.Delete(ctx, deleted)).To(Succeed())
	recreated := &appsv1.Deployment{}
	Eventually(func() error { return env.Client.Get(ctx, client.ObjectKeyFromObject(deleted), recreated) }).Should(Succeed())
	return recreated.Spec.Template.Spec
}

func assignments(container corev1.Container) (all []string) {
	for _, variable := range container.Env {
		all = append(all, variable.Name+"="+variable.Value)
	}
	return all
}

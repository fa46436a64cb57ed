package plugin

import (
	"context"
	"fmt"
	"regexp"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/types"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
)

// kubeGreenSleeps applies the whole live object with force, so that kube-green shares every field.
func kubeGreenSleeps(ctx context.Context) {
	GinkgoHelper()
	d := theDeployment(ctx)
	d.TypeMeta = metav1.TypeMeta{APIVersion: "apps/v1", Kind: "Deployment"}
	d.ManagedFields = nil
	d.ResourceVersion = ""
	d.Spec.Replicas = new(int32(0))
	whole, err := yaml.Marshal(d)
	Expect(err).NotTo(HaveOccurred())
	Expect(env.ApplyYAML(ctx, "kube-green", namespace, string(whole), client.ForceOwnership)).To(Succeed())
}

func appliesReplicas(manager string, replicas int) toolWrite {
	return func(ctx context.Context) {
		changed := strings.Replace(threeReplicas, "replicas: 3", fmt.Sprint("replicas: ", replicas), 1)
		Expect(env.ApplyYAML(ctx, manager, namespace, changed, client.ForceOwnership)).To(Succeed())
	}
}

// scalerApplies sends an apply as a controller does. Without force, it fails if the Application has taken a share in the count.
func scalerApplies(count int, options ...client.ApplyOption) toolWrite {
	return func(ctx context.Context) {
		manifest := fmt.Sprintf("{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: %d}}", count)
		Expect(env.ApplyYAML(ctx, "scaler", namespace, manifest, options...)).To(Succeed())
	}
}

// toolStory is an import between the writes of a tool.
type toolStory struct {
	// creator is the manager that creates the Deployment. The default is kubectl apply.
	creator string
	before  []toolWrite
	// isFromFile imports the original manifest instead of the live Deployment.
	isFromFile bool
	// file matches the printed Application, with its comments unwrapped.
	file types.GomegaMatcher
	// warning is a regular expression for the only warning about a tool. It is empty if there must be none.
	warning string
	// A release follows the import, and each write in after. No release may change the replica count.
	after []toolWrite
}

func leavesCountTo(manager string) types.GomegaMatcher {
	return And(Not(ContainSubstring("replicas:")), MatchRegexp(`no replicas, because "%s".* manages`, manager))
}

func hasCount(replicas int) types.GomegaMatcher {
	return ContainSubstring("\n  replicas: %d\n", replicas)
}

// releaseFile applies an imported file with a new tag. The Deployment must get the tag, and have this replica count.
func releaseFile(ctx context.Context, file string, tag int, replicas int32) {
	GinkgoHelper()
	image := fmt.Sprint("registry.example/web:", tag)
	mustKubectl(ctx, "apply", "--filename="+writeFile(imageLine.ReplaceAllString(file, "  image: "+image)))
	Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
	released := theDeployment(ctx).Spec
	Expect(released.Template.Spec.Containers[0].Image).To(Equal(image))
	Expect(released.Replicas).To(HaveValue(Equal(replicas)))
}

var _ = Describe("An import beside another tool", func() {
	DescribeTable("keeps the replica count and lets releases go out", func(ctx SpecContext, s toolStory) {
		givenWrites(ctx, s.creator, s.before...)
		count := *theDeployment(ctx).Spec.Replicas
		source := "web"
		if s.isFromFile {
			source = "--filename=" + writeFile(threeReplicas)
		}

		adopted := pluginWithInput(ctx, "y\n", "import", source, "--adopt", asKubectl)
		Expect(adopted.code).To(BeZero(), adopted.stderr)
		file := selectorComment.ReplaceAllString(adopted.stdout, "")
		Expect(commentBreak.ReplaceAllString(file, " ")).To(s.file)
		beforeQuestion, _, _ := strings.Cut(adopted.stderr, "Proceed?")
		var warnings []types.GomegaMatcher
		if s.warning != "" {
			warnings = append(warnings, MatchRegexp(s.warning))
		}
		Expect(warningLine.FindAllString(beforeQuestion, -1)).To(ConsistOf(warnings))

		releaseFile(ctx, adopted.stdout, 2, count)
		for n, write := range s.after {
			write(ctx)
			releaseFile(ctx, adopted.stdout, n+3, *theDeployment(ctx).Spec.Replicas)
		}
	},
		Entry("beside an unknown scaler that applies only the count", toolStory{
			before: []toolWrite{scalerApplies(5, client.ForceOwnership)},
			file:   leavesCountTo("scaler"),
			after:  []toolWrite{scalerApplies(6)},
		}),
		Entry("while py-kube-downscaler holds the Deployment at zero", toolStory{
			before: []toolWrite{pyDownscalerSleeps},
			file:   And(leavesCountTo("new-pykube"), Not(ContainSubstring("original-replicas:"))),
			after:  []toolWrite{pyDownscalerWakes, pyDownscalerSleeps},
		}),
		Entry("after py-kube-downscaler has woken it", toolStory{
			before: []toolWrite{pyDownscalerSleeps, pyDownscalerWakes},
			file:   leavesCountTo("new-pykube"),
			after:  []toolWrite{pyDownscalerSleeps, pyDownscalerWakes},
		}),
		Entry("after py-kube-downscaler has woken it, and Helm has applied the same count", toolStory{
			before: []toolWrite{pyDownscalerSleeps, pyDownscalerWakes, appliesReplicas("helm", 3)},
			file:   leavesCountTo("new-pykube"),
			after:  []toolWrite{pyDownscalerSleeps},
		}),
		Entry("from a manifest, if py-kube-downscaler has scaled the live Deployment", toolStory{
			before:     []toolWrite{pyDownscalerSleeps, pyDownscalerWakes},
			isFromFile: true,
			file:       leavesCountTo("new-pykube"),
			after:      []toolWrite{pyDownscalerSleeps},
		}),
		Entry("while Flagger holds it at zero", toolStory{
			before: []toolWrite{flaggerRests},
			file:   leavesCountTo("flagger"),
			after:  []toolWrite{flaggerAnalyses, flaggerRests},
		}),
		Entry("during an analysis of Flagger", toolStory{
			before: []toolWrite{flaggerRests, flaggerAnalyses},
			file:   leavesCountTo("flagger"),
			after:  []toolWrite{flaggerRests},
		}),
		Entry("after Argo Rollouts has scaled it down", toolStory{
			before: []toolWrite{rolloutsTakesOver},
			file:   leavesCountTo("rollouts-controller"),
		}),
		Entry("while KEDA scales it", toolStory{
			before: []toolWrite{scalesTo("keda", 4)},
			file:   leavesCountTo("keda"),
			after:  []toolWrite{scalesTo("keda", 0), scalesTo("keda", 1)},
		}),
		Entry("after GoKubeDownscaler has woken it, with a warning", toolStory{
			before:  []toolWrite{goDownscalerSleeps, goDownscalerWakes},
			file:    hasCount(3),
			warning: "GoKubeDownscaler .* no longer scales",
		}),
		Entry("while kube-green holds it at zero, with a warning", toolStory{
			before:  []toolWrite{kubeGreenSleeps},
			file:    leavesCountTo("kube-green"),
			warning: "kube-green .* no longer",
			after:   []toolWrite{kubeGreenWakes},
		}),
		Entry("after kube-green has woken it, with a warning", toolStory{
			before:  []toolWrite{kubeGreenSleeps, kubeGreenWakes},
			file:    leavesCountTo("manager"),
			warning: "kube-green .* no longer",
		}),
		Entry("with Keel's label, with a warning", toolStory{
			before:  []toolWrite{merges("kubectl-label", "{metadata: {labels: {keel.sh/policy: minor}}}")},
			file:    hasCount(3),
			warning: "Keel.* blocks every release",
		}),
		Entry("with Keel's annotation, with a warning", toolStory{
			before:  []toolWrite{merges("kubectl-annotate", "{metadata: {annotations: {keel.sh/policy: force}}}")},
			file:    hasCount(3),
			warning: "Keel.* blocks every release",
		}),
		Entry("with Keel's policy never", toolStory{
			before: []toolWrite{merges("kubectl-label", "{metadata: {labels: {keel.sh/policy: never}}}")},
			file:   hasCount(3),
		}),
		Entry("after Terraform has created it, with a warning", toolStory{
			creator: "HashiCorp", file: hasCount(3), warning: "Terraform.* deletes Deployment web .*removed.*destroy = false",
		}),
		Entry("after Terraform has applied it as a manifest, with a warning", toolStory{
			before: []toolWrite{appliesReplicas("Terraform", 3)}, isFromFile: true, file: hasCount(3), warning: "destroy = false",
		}),
		Entry("after Terraform has created only its Service, with a warning", toolStory{
			before: []toolWrite{func(ctx context.Context) {
				mustKubectl(ctx, "expose", "deployment/web", "--port=80", "--field-manager=HashiCorp")
			}},
			file: hasCount(3), warning: "Terraform.* deletes Service web ",
		}),
		Entry("after Pulumi has created it, with a warning", toolStory{
			creator: "pulumi-kubernetes-5c1d2a7e", file: hasCount(3), warning: "Pulumi deletes Deployment web .*retainOnDelete",
		}),
		Entry("after kubectl scale", toolStory{before: []toolWrite{scalesTo("kubectl", 5)}, file: hasCount(5)}),
		Entry("after an edit in k9s", toolStory{before: []toolWrite{merges("k9s", "{spec: {replicas: 5}}")}, file: hasCount(5)}),
		Entry("after Flux has set the count", toolStory{before: []toolWrite{appliesReplicas("kustomize-controller", 5)}, file: hasCount(5)}),
		Entry("after an unknown deployment tool has created and scaled it", toolStory{
			creator: "deployer",
			before:  []toolWrite{merges("deployer", "{spec: {replicas: 5}}")},
			file:    hasCount(5),
		}),
		Entry("after a person has scaled it to zero, with a warning", toolStory{
			before:  []toolWrite{merges("kubectl-patch", "{spec: {replicas: 0}}")},
			file:    hasCount(0),
			warning: "replicas: 0, which keeps the pods off",
		}),
	)

	It("warns of the zero that a paused KEDA has left, and KEDA resumes once the file omits it", func(ctx SpecContext) {
		givenWrites(ctx, "", scalesTo("keda", 4), scalesTo("keda", 0))
		adopted := plugin(ctx, "import", "web", "--adopt", "--yes")
		Expect(adopted.stderr).To(MatchRegexp("Warning: .*keeps the pods off.* remove that line"))

		file := strings.Replace(adopted.stdout, "  replicas: 0\n", "", 1)
		releaseFile(ctx, file, 2, 0)
		scale(ctx, "keda", 2)
		releaseFile(ctx, file, 3, 2)
	})

	It("lets the file change the count of a deleted autoscaler after the steps in the warning", func(ctx SpecContext) {
		givenWrites(ctx, "", scalesTo(autoscalerManager, 5))
		adopted := plugin(ctx, "import", "web", "--adopt", "--yes")
		steps := regexp.MustCompile(`add "(.*)" .* run: (kubectl .*)`).FindStringSubmatch(adopted.stderr)
		Expect(steps).NotTo(BeNil(), adopted.stderr)
		releaseFile(ctx, adopted.stdout+"  "+steps[1]+"\n", 2, 5)
		Expect(paste(ctx, steps[2]).code).To(BeZero())
		releaseFile(ctx, adopted.stdout+"  replicas: 2\n", 3, 2)
	})

	DescribeTable("writes the count, and lets the file change it,", func(ctx SpecContext, write toolWrite) {
		givenWrites(ctx, "", write)
		adopted := plugin(ctx, "import", "web", "--adopt", "--yes")
		Expect(adopted.stdout).To(hasCount(5))
		Expect(adopted.stderr).NotTo(ContainSubstring("Warning"))
		releaseFile(ctx, strings.Replace(adopted.stdout, "replicas: 5", "replicas: 2", 1), 2, 2)
	},
		Entry("if a web console has patched it", merges("agent", "{spec: {replicas: 5}}")),
		Entry("if a script has scaled it", scalesTo("night-script", 5)),
	)

	It("adopts a sleeping Deployment after the steps in the refusal, if GoKubeDownscaler is gone", func(ctx SpecContext) {
		givenWrites(ctx, "", goDownscalerSleeps)
		Expect(plugin(ctx, "import", "web", "--adopt", "--yes").stderr).To(MatchRegexp("scale .* remove .*downscaler/original-replicas"))
		mustKubectl(ctx, "scale", "deployment/web", "--replicas=3")
		mustKubectl(ctx, "annotate", "deployment/web", "downscaler/original-replicas-")
		releaseFile(ctx, succeeds(ctx, "import", "web", "--adopt", "--yes"), 2, 3)
	})

	DescribeTable("previews only the steps for a module", func(ctx SpecContext, creator string) {
		givenWrites(ctx, creator)
		preview := plugin(ctx, "import", "web")
		Expect(preview.code).To(BeZero(), preview.stderr)
		Expect(preview.stderr).To(ContainSubstring("Next, move the module as in deploy/docs/adopt-terraform.md"))
		Expect(commentBreak.ReplaceAllString(preview.stdout, " ") + preview.stderr).NotTo(MatchRegexp("--adopt|Change it to Delete|Argo CD|kustomize"))
	},
		Entry("of Terraform", "HashiCorp"),
		Entry("of Pulumi", "pulumi-kubernetes-5c1d2a7e"),
	)

	DescribeTable("refuses to adopt what a module can still delete", func(ctx SpecContext, creator string) {
		givenWrites(ctx, creator)
		refused := plugin(ctx, "import", "web", "--adopt", "--yes")
		Expect(refused.code).To(Equal(1))
		Expect(refused.stderr).To(And(ContainSubstring("adopt-terraform.md"), ContainSubstring(asKubectl)))
		Expect(tryHere(ctx, "kubectl get appl --output=name").stdout).To(BeEmpty())
		releaseFile(ctx, succeeds(ctx, "import", "web", "--adopt", "--yes", asKubectl), 2, 3)
	},
		Entry("of Terraform", "HashiCorp"),
		Entry("of Pulumi", "pulumi-kubernetes-5c1d2a7e"),
	)

	DescribeTable("refuses to adopt a Service that a module can still delete, and its preview offers no adoption", func(ctx SpecContext, creator, edit string) {
		givenWrites(ctx, "")
		mustKubectl(ctx, "expose", "deployment/web", "--port=80", "--field-manager="+creator)
		if edit != "" {
			runHere(ctx, edit)
		}
		Expect(plugin(ctx, "import", "web").stderr).To(And(ContainSubstring("Next, move the module"), Not(ContainSubstring("--adopt"))))
		refused := plugin(ctx, "import", "web", "--adopt", "--yes")
		Expect(refused.code).To(Equal(1))
		Expect(refused.stderr).To(And(ContainSubstring("adopt-terraform.md"), ContainSubstring(asKubectl)))
		Expect(tryHere(ctx, "kubectl get appl --output=name").stdout).To(BeEmpty())

		service := theService(ctx).UID
		releaseFile(ctx, succeeds(ctx, "import", "web", "--adopt", "--yes", asKubectl), 2, 3)
		Expect(theService(ctx).UID).To(Equal(service))
	},
		Entry("of Terraform", "HashiCorp", ""),
		Entry("of Pulumi", "pulumi-kubernetes-5c1d2a7e", ""),
		Entry("whose selector kubectl has switched since", "HashiCorp", "kubectl set selector service/web app=green && kubectl set selector service/web app=web"),
	)

	It("adopts a Service of which Terraform has written only an annotation", func(ctx SpecContext) {
		givenWrites(ctx, "")
		mustKubectl(ctx, "expose", "deployment/web", "--port=80")
		mustKubectl(ctx, "annotate", "service/web", "team=shop", "--field-manager=Terraform")
		releaseFile(ctx, succeeds(ctx, "import", "web", "--adopt", "--yes"), 2, 3)
	})

	It("adopts a Deployment of which Terraform has written only an annotation", func(ctx SpecContext) {
		givenWrites(ctx, "", merges("Terraform", "{metadata: {annotations: {team: shop}}}"))
		releaseFile(ctx, succeeds(ctx, "import", "web", "--adopt", "--yes"), 2, 3)
	})

	It("warns of Pulumi if the Application exists before the adoption", func(ctx SpecContext) {
		givenWrites(ctx, "pulumi-kubernetes")
		givenHandled(ctx, "{image: 'registry.example/web:1', selector: {matchLabels: {app: web}}}")
		r := plugin(ctx, "adopt", "web", "--yes")
		Expect(r.code).To(BeZero())
		Expect(r.stderr).To(MatchRegexp("Warning: Pulumi deletes Deployment web .*retainOnDelete"))
	})

	It("keeps the IP families of a Service that was saved without managedFields, and names its address", func(ctx SpecContext) {
		givenWrites(ctx, "")
		mustKubectl(ctx, "expose", "deployment/web", "--port=80", `--overrides={"spec": {"ipFamilies": ["IPv6"]}}`)
		saved := kubectlInNamespace(ctx, "", "get", "deployment,service", "--output=yaml")
		file := pluginWithInput(ctx, saved, "import", "--filename=-").stdout
		removeEverything(ctx)
		kubectlInNamespace(ctx, file, "create", "--filename=-")
		awaitAllSynced(ctx, 1)
		Expect(theService(ctx).Spec.IPFamilies).To(ConsistOf(BeEquivalentTo("IPv6")))
		Expect(file).To(And(MatchRegexp("#.* clusterIP"), Not(ContainSubstring("clusterIP:"))))
	})

	It("omits a downscaler's annotation from a manifest that was saved at night", func(ctx SpecContext) {
		givenWrites(ctx, "", pyDownscalerSleeps)
		saved := kubectl(ctx, "", "get", "deployment/web", "--output=yaml", "--namespace="+namespace).stdout
		converted := pluginWithInput(ctx, saved, "import", "--filename=-")
		Expect(converted.stdout).To(And(ContainSubstring("kind: Application"), Not(ContainSubstring("original-replicas:"))))
		Expect(converted.stderr).To(ContainSubstring("keeps the pods off"))
	})

	It("lets kube-green scale the Application after the steps in its warning", func(ctx SpecContext) {
		givenWrites(ctx, "", kubeGreenSleeps, kubeGreenWakes)
		adopted := plugin(ctx, "import", "web", "--adopt", "--yes")
		take := regexp.MustCompile(`run: (kubectl .*)`).FindStringSubmatch(adopted.stderr)
		Expect(take).NotTo(BeNil(), adopted.stderr)

		releaseFile(ctx, adopted.stdout+"  replicas: 3\n", 2, 3)
		mustKubectl(ctx, append(strings.Fields(take[1])[1:], "--yes")...)
		for _, replicas := range []int32{0, 3} {
			Expect(env.MergeYAML(ctx, "kube-green", theApplication(ctx), fmt.Sprintf("{spec: {replicas: %d}}", replicas))).To(Succeed())
			Eventually(ctx, theDeployment).Should(HaveField("Spec.Replicas", HaveValue(Equal(replicas))))
		}
	})

	It("adopts no Deployment that GoKubeDownscaler has yet to wake, and goes on with the others", func(ctx SpecContext) {
		givenWrites(ctx, "", goDownscalerSleeps)
		createDeployment(ctx, "worker")
		converted := plugin(ctx, "import", "--all")
		Expect(converted.code).To(BeZero(), converted.stderr)
		Expect(converted.stderr).To(ContainSubstring("Warning: deployment/web: GoKubeDownscaler"))

		for _, source := range []string{"web", "--filename=" + writeFile(threeReplicas), "--all"} {
			refused := plugin(ctx, "import", source, "--adopt", "--yes")
			Expect(refused.code).To(Equal(1), source)
			Expect(refused.stderr).To(MatchRegexp("GoKubeDownscaler .* never wake"), source)
			Expect(refused.stdout).NotTo(ContainSubstring("name: web"), source)
			Expect(theDeployment(ctx).OwnerReferences).To(BeEmpty(), source)
		}
		expectRelease(ctx, "worker")

		By("adopting it for an Application that exists")
		applySpec(ctx, "{image: 'registry.example/web:1', selector: {matchLabels: {app: web}}}")
		refused := plugin(ctx, "adopt", "web", "--yes")
		Expect(refused.code).To(Equal(1))
		Expect(refused.stdout + refused.stderr).To(MatchRegexp("GoKubeDownscaler .* never wake"))
		Expect(theDeployment(ctx).OwnerReferences).To(BeEmpty())

		By("adopting it in the morning")
		goDownscalerWakes(ctx)
		succeeds(ctx, "adopt", "web", "--yes")
		expectRelease(ctx, "web")
		Expect(theDeployment(ctx).Spec.Replicas).To(HaveValue(BeEquivalentTo(3)))
	})

	DescribeTable("pins a Service's IP families only if a user has chosen them", func(ctx SpecContext, fields string, isPinned bool) {
		givenWrites(ctx, "")
		mustKubectl(ctx, "apply", "--filename="+writeFile(
			"---\n{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}], "+fields+"}}"))
		families := theService(ctx).Spec.IPFamilies
		file := succeeds(ctx, "import", "web", "--adopt", "--yes")
		Expect(file).To(ContainSubstring("ipFamilyPolicy: PreferDualStack"))
		Expect(strings.Contains(file, "ipFamilies:")).To(Equal(isPinned), file)
		Expect(theService(ctx).Spec.IPFamilies).To(Equal(families))
	},
		Entry("with only a policy", "ipFamilyPolicy: PreferDualStack", false),
		Entry("with a policy and an order", "ipFamilyPolicy: PreferDualStack, ipFamilies: [IPv6, IPv4]", true),
	)
})

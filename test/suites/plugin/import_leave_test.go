package plugin

import (
	"context"
	"fmt"
	"regexp"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admission/v1"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// deployCompanions applies the objects of withCompanions as a deployment tool does, each with additional metadata.
func deployCompanions(ctx context.Context, manager, metadata string) {
	GinkgoHelper()
	manifests := strings.ReplaceAll(withCompanions, "metadata: {name:", "metadata: {"+metadata+", name:")
	mustKubectl(ctx, "apply", "--server-side", "--field-manager="+manager, "--filename="+writeFile(manifests))
}

// companions reads the objects of withCompanions.
func companions(ctx context.Context) []client.Object {
	GinkgoHelper()
	service := &corev1.Service{}
	Expect(env.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: "front"}, service)).To(Succeed())
	return []client.Object{theDeployment(ctx), service, get(ctx, &autoscalingv2.HorizontalPodAutoscaler{}), get(ctx, &policyv1.PodDisruptionBudget{})}
}

func haveAnnotation(key, value string) OmegaMatcher {
	return HaveEach(HaveField("Annotations", HaveKeyWithValue(key, value)))
}

var _ = Describe("The import of a deployment tool's objects", func() {
	DescribeTable("protects each object before any other change, and says beforehand what to do next",
		func(ctx SpecContext, manager, metadata string, want map[string]string, advice string) {
			deployCompanions(ctx, manager, metadata)
			declined := pluginWithInput(ctx, "n\n", "import", "--all", "--adopt", asKubectl)
			Expect(declined.stderr).To(MatchRegexp(`(?s)Plan:\n  - Annotate deployment/web, service/front, [^\n]*poddisruptionbudget/web with ".*` +
				advice + `.*Proceed\?`))
			Expect(realWrites(auditStart)).To(BeEmpty())

			r := plugin(ctx, "import", "--all", "--adopt", "--yes", asKubectl)
			Expect(r.code).To(BeZero(), r.stderr)
			for key, value := range want {
				Expect(companions(ctx)).To(haveAnnotation(key, value))
				Expect(r.stdout).NotTo(ContainSubstring(key))
			}
			Expect(realWrites(auditStart)[:4]).To(HaveEach(Satisfy(isProtection)))
			Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
			Expect(plugin(ctx, "status", "web").stdout).To(And(ContainSubstring("web"), Not(ContainSubstring("not in the spec")),
				Not(ContainSubstring(adoptionManager))))
			Expect(plugin(ctx, "import", "web", "--adopt", "--yes").stderr).To(ContainSubstring("There is nothing to do."))
		},
		Entry("for Helm", "helm", helmMarks, map[string]string{helmPolicy: "keep"}, `adopt-helm.md#after-import---adopt.*"helm uninstall" still deletes them`),
		Entry("for a HelmRelease", "helm-controller", helmMarks+", labels: {helm.toolkit.fluxcd.io/name: shop}",
			map[string]string{helmPolicy: "keep"}, `Deleting the HelmRelease`),
		Entry("for Flux and Helm together, if the chart has the annotation", "kustomize-controller",
			"annotations: {meta.helm.sh/release-name: shop, helm.sh/resource-policy: keep}",
			map[string]string{helmPolicy: "keep", fluxPrune: "disabled"}, `Helm keeps track.*Flux keeps track`),
		Entry("for Argo CD", "argocd-controller", "labels: {app.kubernetes.io/managed-by: Helm}",
			map[string]string{argoOptions: "Prune=false,Delete=false", argoCompare: "IgnoreExtraneous"}, `--propagation-policy=background`),
	)

	It("gives the output of helm template neither the annotation nor the advice for a release", func(ctx SpecContext) {
		deployCompanions(ctx, "kubectl", "labels: {app.kubernetes.io/managed-by: Helm}")
		r := plugin(ctx, "import", "--all", "--adopt", "--yes")
		Expect(r.code).To(BeZero(), r.stderr)
		Expect(oneLine(r.stderr)).NotTo(MatchRegexp(`Helm keeps track|helm uninstall|after-import---adopt`))
		Expect(theDeployment(ctx).Annotations).NotTo(HaveKey(helmPolicy))
	})

	It("leaves the steps for a Helm release to the manual", func(ctx SpecContext) {
		deployCompanions(ctx, "helm", helmMarks)
		r := plugin(ctx, "import", "--all", "--adopt", "--yes", "--field-manager=helm")
		Expect(r.code).To(BeZero(), r.stderr)
		GinkgoWriter.Println(r.stderr)
		Expect(len(strings.Fields(r.stderr))).To(BeNumerically("<", 400), r.stderr)
	})

	DescribeTable("is refused without --field-manager, and the named flag lets the tool remove a variable",
		func(ctx SpecContext, manager, metadata string, previewedCommands int) {
			asTool := "--field-manager=" + manager
			old := fmt.Sprintf(workload, metadata)
			applyAs(ctx, []string{serverSide, asTool}, old)
			for _, source := range []string{"web", "--all", "--filename=" + writeFile(old)} {
				refused := plugin(ctx, "import", source, "--adopt", "--yes")
				Expect(refused.code).To(Equal(1), source)
				Expect(refused.stdout).To(BeEmpty(), source)
				Expect(refused.stderr).To(ContainSubstring("repeat the command with "+asTool+" if"), source)
			}
			Expect(realWrites(auditStart)).To(BeEmpty())
			commands := commandsIn(plugin(ctx, "import", "web").stderr)
			Expect(commands).To(HaveLen(previewedCommands))
			Expect(commands).NotTo(ContainElement(Not(ContainSubstring(asTool))))

			file := succeeds(ctx, "import", "web", "--adopt", "--yes", asTool)
			applyAs(ctx, []string{serverSide, asTool}, regexp.MustCompile(` *- name: OLD\n.*\n`).ReplaceAllString(file, ""))
			Eventually(ctx, theContainer).Should(HaveField("Env", ConsistOf(HaveField("Name", "MODE"))))
		},
		Entry("for Helm", "helm", ", "+helmMarks, 0),
		Entry("for a HelmRelease", "helm-controller", ", "+helmMarks+", labels: {helm.toolkit.fluxcd.io/name: shop}", 0),
		Entry("for Flux", "kustomize-controller", "", 1),
		Entry("for Argo CD", "argocd-controller", "", 1),
	)

	DescribeTable("carries the user's own protection to the Application, and back to the manifests", func(ctx SpecContext, manager, key, value string) {
		asTool := "--field-manager=" + manager
		applyAs(ctx, []string{serverSide, asTool}, fmt.Sprintf(workload, ", annotations: {"+key+": "+value+"}"))
		file := succeeds(ctx, "import", "web", "--adopt", "--yes", asTool)
		Expect(theApplication(ctx).Annotations).To(HaveKeyWithValue(key, value))
		applyAs(ctx, []string{serverSide, asTool}, file)
		Expect(theApplication(ctx).Annotations).To(HaveKeyWithValue(key, value))

		createInEmptyNamespace(ctx, succeeds(ctx, "export", "web"), namespace)
		Expect(theDeployment(ctx).Annotations).To(HaveKeyWithValue(key, ContainSubstring(value)))
		Expect(theService(ctx).Annotations).To(HaveKeyWithValue(key, ContainSubstring(value)))
	},
		Entry("for Argo CD", "argocd-controller", argoOptions, "Prune=false"),
		Entry("for Flux", "kustomize-controller", fluxPrune, "disabled"),
	)

	It("appends to Argo CD's sync options, warns that a sync restores them, and causes no conflict if it does", func(ctx SpecContext) {
		deployCompanions(ctx, "argocd-controller", "annotations: {"+argoOptions+": ServerSideApply=true}")
		for range 2 {
			r := plugin(ctx, "import", "web", "--adopt", "--yes", asKubectl)
			Expect(r.code).To(BeZero(), r.stderr)
			Expect(r.stderr).To(MatchRegexp(`(?s)Warning: service/front .*first set "` + argoOptions + `: ServerSideApply=true,Prune=false,Delete=false".*Plan:`))
			Expect(r.stderr).NotTo(ContainSubstring("You can remove"))
			Expect(r.stdout).NotTo(ContainSubstring(argoOptions))
			Expect(companions(ctx)).To(haveAnnotation(argoOptions, "ServerSideApply=true,Prune=false,Delete=false"))
			edit(ctx, "argocd-controller", theDeployment(ctx), "{metadata: {annotations: {"+argoOptions+": ServerSideApply=true}}}")
		}
		expectRelease(ctx, "web")
	})

	It("completes the protection of an earlier release with the command that status prints", func(ctx SpecContext) {
		deployCompanions(ctx, "argocd-controller", "labels: {app.kubernetes.io/instance: shop}")
		Expect(succeeds(ctx, "import", "web", "--adopt", "--yes", asKubectl)).NotTo(ContainSubstring("app.kubernetes.io/instance"))
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		for _, object := range []string{"apps/v1, kind: Deployment, metadata: {name: web", "v1, kind: Service, metadata: {name: front"} {
			mustKubectl(ctx, "apply", "--server-side", "--field-manager="+adoptionManager,
				"--filename="+writeFile("---\n{apiVersion: "+object+", annotations: {"+argoOptions+": Prune=false}}}"))
		}
		Expect(plugin(ctx, "status", "web", "--output=json").stdout).To(And(ContainSubstring(`"Unprotected"`),
			ContainSubstring("deployment/web, service/front."), ContainSubstring("kubectl application import web --adopt")))

		r := plugin(ctx, "import", "web", "--adopt", "--yes")
		Expect(r.code).To(BeZero(), r.stderr)
		Expect(r.stderr).NotTo(ContainSubstring("Warning"))
		Expect(companions(ctx)).To(And(haveAnnotation(argoOptions, "Prune=false,Delete=false"), haveAnnotation(argoCompare, "IgnoreExtraneous"),
			HaveEach(HaveField("Labels", HaveKeyWithValue("app.kubernetes.io/instance", "shop")))))
		Expect(plugin(ctx, "status", "web", "--output=json").stdout).NotTo(ContainSubstring("Unprotected"))
		expectRelease(ctx, "web")
	})

	It("writes nothing without --adopt, and continues after an interruption that left only the annotation", func(ctx SpecContext) {
		deployCompanions(ctx, "helm", helmMarks)
		Expect(commentBreak.ReplaceAllString(succeeds(ctx, "import", "web", "--dry-run=server"), " ")).To(ContainSubstring(`An adoption by "import"`))
		Expect(realWrites(auditStart)).To(BeEmpty())
		mustKubectl(ctx, "annotate", "deployment/web", helmPolicy+"=keep", "--field-manager="+adoptionManager)
		Expect(succeeds(ctx, "import", "web", "--adopt", "--yes", asKubectl)).NotTo(ContainSubstring(helmPolicy))
		Expect(companions(ctx)).To(haveAnnotation(helmPolicy, "keep"))
	})

	It("restores the annotation of adopted objects with --all, and leaves later claims alone", func(ctx SpecContext) {
		deployCompanions(ctx, "helm", helmMarks)
		succeeds(ctx, "import", "--all", "--adopt", "--yes", asKubectl)
		mustKubectl(ctx, "annotate", "deployment/web", "pdb/web", helmPolicy+"-")
		deployCompanions(ctx, "helm", helmMarks)
		mark, err := env.Audit().Mark()
		Expect(err).NotTo(HaveOccurred())
		succeeds(ctx, "import", "--all", "--adopt", "--yes")
		Expect(companions(ctx)).To(haveAnnotation(helmPolicy, "keep"))
		Expect(realWrites(mark)).To(HaveExactElements(Satisfy(isProtection), Satisfy(isProtection)))
	})

	It("adopts nothing if admission changes the annotation", func(ctx SpecContext) {
		deployCompanions(ctx, "helm", helmMarks)
		webhook, err := env.ServeMutating(ctx, namespace, func(*admissionv1.AdmissionRequest) *admissionv1.AdmissionResponse {
			return &admissionv1.AdmissionResponse{Allowed: true, PatchType: new(admissionv1.PatchTypeJSONPatch),
				Patch: []byte(`[{"op": "add", "path": "/metadata/annotations/helm.sh~1resource-policy", "value": "none"}]`)}
		})
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(webhook.Close)
		Eventually(ctx, func(ctx context.Context) (*appsv1.Deployment, error) {
			deployment := theDeployment(ctx)
			return deployment, env.Client.Patch(ctx, deployment, client.RawPatch(types.MergePatchType, []byte("{}")), client.DryRunAll)
		}).Should(HaveField("Annotations", HaveKey(helmPolicy)))

		r := plugin(ctx, "import", "web", "--adopt", "--yes", asKubectl)
		Expect(r.code).To(Equal(1))
		Expect(r.stderr).To(ContainSubstring("does not store the annotation"))
		Expect(realWrites(auditStart)).To(BeEmpty())
	})
})

var _ = It("After an adoption from an ApplySet, kubectl apply --prune keeps the pods and releases the Application", withControllers, func(ctx SpecContext) {
	const label = "applyset.kubernetes.io/part-of"
	GinkgoT().Setenv("KUBECTL_APPLYSET", "true")
	sync := func(manifests string) {
		GinkgoHelper()
		kubectlInNamespace(ctx, manifests, "apply", "--prune", "--applyset=set", "--filename=-")
	}
	old := fmt.Sprintf(workload, "")
	sync(old)
	Eventually(ctx, podUIDs).Should(HaveLen(2))
	pods := podUIDs(ctx)
	Expect(succeeds(ctx, "import", "web")).To(ContainSubstring(`"kubectl apply --prune" deletes Deployment web`))
	r := plugin(ctx, "import", "web", "--adopt", "--yes")
	Expect(r.code).To(BeZero(), r.stderr)
	Expect(r.stdout).NotTo(ContainSubstring(label))
	Expect(r.stderr).To(ContainSubstring(`before the next "kubectl apply --prune"`))
	Expect(theDeployment(ctx).Labels).NotTo(HaveKey(label))

	for _, selection := range []string{"web", "--all"} {
		By("syncing the old manifests once more, and repeating the import of " + selection)
		sync(old)
		Expect(statusText(ctx)).To(ContainSubstring("because they have the label " + label + ": deployment/web, service/web"))
		succeeds(ctx, "import", selection, "--adopt", "--yes")
		Expect(statusText(ctx)).NotTo(ContainSubstring(label))
	}
	succeeds(ctx, "import", "web", "--adopt", "--yes") // --all leaves the claims of the last sync
	sync(r.stdout)
	sync(r.stdout)
	Expect(podUIDs(ctx)).To(ConsistOf(pods))
	sync(strings.Replace(r.stdout, "a:1", "a:2", 1))
	awaitServing(ctx, "a:2")

	By("putting the label into the spec, as earlier releases of the plugin did")
	mustKubectl(ctx, "patch", "appl/web", "--type=merge", `--patch={"spec":{"labels":{"`+label+`":"set"}}}`)
	const advice = "Remove the label from the spec"
	Expect(statusText(ctx)).To(ContainSubstring(advice))
	Expect(plugin(ctx, "import", "web", "--adopt", "--yes").stderr).To(And(ContainSubstring(advice), Not(ContainSubstring("nothing to do"))))
})

var _ = DescribeTable("After an adoption, kubectl apply --prune with a selector keeps the objects, and releases the Application,",
	func(ctx SpecContext, labels string, reappliesOld bool) {
		sync := func(manifests string) {
			GinkgoHelper()
			kubectlInNamespace(ctx, manifests, "apply", "--prune", "--selector=team=shop", "--filename=-",
				"--prune-allowlist=apps/v1/Deployment", "--prune-allowlist=core/v1/Service")
		}
		old := fmt.Sprintf(workload, ", labels: {"+labels+"}")
		sync(old)
		deployment, service := theDeployment(ctx), theService(ctx)
		file := succeeds(ctx, "import", "web", "--adopt", "--yes")
		if reappliesOld {
			sync(old)
			succeeds(ctx, "import", "web", "--adopt", "--yes")
		}

		sync(strings.NewReplacer("\nmetadata:\n", "\nmetadata:\n  labels: {team: shop}\n", "a:1", "a:2").Replace(file))
		Eventually(ctx, theContainer).Should(HaveField("Image", "a:2"))
		Expect(theDeployment(ctx).UID).To(Equal(deployment.UID))
		Expect(theService(ctx).UID).To(Equal(service.UID))
	},
	Entry("for plain manifests", "team: shop", false),
	Entry("for the output of helm template", "team: shop, app.kubernetes.io/managed-by: Helm", false),
	Entry("if the import is repeated after an apply of the old manifests", "team: shop", true),
)

var _ = It("An adoption leaves the last applied manifest to an Argo CD that syncs client-side", func(ctx SpecContext) {
	applyAs(ctx, []string{"--field-manager=argocd-controller"}, fmt.Sprintf(workload, ""))
	succeeds(ctx, "import", "web", "--adopt", "--yes")
	Expect(theDeployment(ctx).Annotations).To(HaveKey(corev1.LastAppliedConfigAnnotation))
})

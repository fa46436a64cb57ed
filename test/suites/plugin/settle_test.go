package plugin

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admission/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	apitypes "k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
)

// A kindOfConflict is an initial spec, and a write by another manager that leads to a conflict.
type kindOfConflict struct {
	spec    string
	provoke func(ctx context.Context)
	// nextSpec, if set, is applied after the other manager's write, and only then does the conflict arise.
	nextSpec string
	// onlyTake means that no spec can express the live value, so keep cannot end the conflict.
	onlyTake bool
}

func patched(kind, object, patch string) func(context.Context) {
	return func(ctx context.Context) {
		GinkgoHelper()
		Expect(kubectl(ctx, "", "patch", object, "--type="+kind, "--patch="+patch, "--namespace="+namespace).code).To(BeZero())
	}
}

func appliedBlank(fields string) func(context.Context) {
	return func(ctx context.Context) {
		GinkgoHelper()
		Expect(env.ApplyYAML(ctx, "blank", namespace, "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web"+fields+"}")).To(Succeed())
	}
}

const exposed = `{image: "registry.example/web:ours", port: 8080, expose: ClusterIP}`

var kindsOfConflict = map[string]kindOfConflict{
	"the Service's selector, a generated atomic map": {spec: exposed, provoke: patched("merge", "service/web", `{"spec":{"selector":{"x":"y"}}}`)},
	"a Service's targetPort":                         {spec: exposed, provoke: patched("json", "service/web", `[{"op": "replace", "path": "/spec/ports/0/targetPort", "value": 8080}]`)},
	"a Service type that the spec does not support":  {spec: exposed, provoke: patched("merge", "service/web", `{"spec":{"type":"ExternalName","externalName":"db.example"}}`), onlyTake: true},
	"an atomic map in the spec": {
		spec:    `{image: "registry.example/web:ours", deployment: {spec: {template: {spec: {nodeSelector: {disk: ssd}}}}}}`,
		provoke: patched("merge", "deployment/web", `{"spec":{"template":{"spec":{"nodeSelector":{"zone":"a"}}}}}`),
	},
	"a value that replaced a valueFrom": {
		spec: `{image: "registry.example/web:ours", env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]}`,
		provoke: func(ctx context.Context) {
			edit(ctx, "kubectl-edit", theDeployment(ctx),
				`{spec: {template: {spec: {containers: [{name: app, env: [{name: A, value: theirs, valueFrom: null}]}]}}}}`)
		},
	},
	"an atomic list": {
		spec: `{image: "registry.example/web:ours", args: [--quiet]}`,
		provoke: func(ctx context.Context) {
			edit(ctx, "kubectl-edit", theDeployment(ctx), `{spec: {template: {spec: {containers: [{name: app, args: [--loud, --louder]}]}}}}`)
		},
	},
	"a keyed list that another manager applied as null": {
		spec: `{image: "registry.example/web:ours"}`, provoke: appliedBlank("}, spec: {template: {spec: {containers: [{name: app, env: }]}}}"),
		nextSpec: `{image: "registry.example/web:ours", env: [{name: A, value: ours}]}`,
	},
	"a map that another manager applied as null": {
		spec: `{image: "registry.example/web:ours"}`, provoke: appliedBlank("}, spec: {template: {metadata: {annotations: }}}"),
		nextSpec: `{image: "registry.example/web:ours", deployment: {spec: {template: {metadata: {annotations: {example.com/a: b}}}}}}`,
	},
}

var _ = Describe("A resolution printed by kubectl application conflicts", func() {
	for name, kind := range kindsOfConflict {
		for _, verb := range []string{"keep", "take"} {
			It("ends a conflict on "+name+" with the "+verb+" command", func(ctx SpecContext) {
				givenSynced(ctx, kind.spec)
				kind.provoke(ctx)
				if kind.nextSpec != "" {
					applySpec(ctx, kind.nextSpec)
				}
				awaitConflicts(ctx)
				printed := commandsIn(plugin(ctx, "conflicts", "web").stdout)
				printed = slices.DeleteFunc(printed, func(command string) bool { return strings.Contains(command, "Yield") })
				Expect(printed).To(HaveLen(map[bool]int{false: 2, true: 1}[kind.onlyTake]))
				if kind.onlyTake && verb == "keep" {
					kept := plugin(ctx, "keep", "web", "--all", "--yes")
					Expect(kept.code).To(Equal(1))
					instead := commandsIn(kept.stdout)
					Expect(instead).To(HaveLen(1))
					Expect(paste(ctx, instead[0]).code).To(BeZero())
				}
				for _, command := range printed {
					if strings.HasPrefix(command, "kubectl application "+verb+" ") {
						Expect(paste(ctx, command).code).To(BeZero(), command)
					}
				}
				Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
				Expect(listConflicts(ctx, "web")).To(BeEmpty())
			})
		}
	}
})

const sevenFields = `{image: "registry.example/web:ours", replicas: 2, args: [--quiet], imagePullPolicy: Always,
 env: [{name: A, value: ours}, {name: B, value: ours}], resources: {limits: {cpu: "1"}}}`

// provokeSevenConflicts creates an Application, and has two other managers change seven fields of its Deployment.
func provokeSevenConflicts(ctx context.Context) {
	GinkgoHelper()
	givenSynced(ctx, sevenFields)
	edit(ctx, "kubectl-edit", theDeployment(ctx), `{spec: {replicas: 3, template: {spec: {containers: [{name: app, image: "registry.example/web:theirs", args: [--loud], imagePullPolicy: Never}]}}}}`)
	Expect(env.ApplyYAML(ctx, "helm", namespace, `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web},
 spec: {template: {spec: {containers: [{name: app, env: [{name: A, value: theirs}, {name: B, value: theirs}], resources: {limits: {cpu: "2"}}}]}}}}`, client.ForceOwnership)).To(Succeed())
	Eventually(ctx, theApplication).Should(HaveField("Status.Conflicts", HaveLen(7)))
	Expect(listConflicts(ctx, "web")).To(HaveLen(7))
}

var _ = Describe("Seven conflicts with two managers", func() {
	BeforeEach(func(ctx SpecContext) { provokeSevenConflicts(ctx) })

	DescribeTable("are resolved by the single command printed by kubectl application status:", func(ctx SpecContext, input string, image string, replicas int) {
		shown := plugin(ctx, "status", "web")
		Expect(shown.code).To(Equal(1))
		Expect(strings.Count(shown.stdout, "\n")).To(BeNumerically("<", 40))
		next := commandsIn(shown.stdout)
		Expect(next).To(HaveLen(1))
		r := pasteWithInput(ctx, next[0], input)
		Expect(r.code).To(BeZero(), r.stderr)

		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		Eventually(ctx, func(ctx context.Context) int { return plugin(ctx, "status", "web").code }).Should(BeZero())
		Expect(liveValue(ctx, imageField)).To(Equal(image))
		Expect(liveValue(ctx, ".spec.replicas")).To(BeEquivalentTo(replicas))
		// Each object gets one patch. The limit leaves a margin for retries after concurrent writes.
		accepted := realWrites(auditStart, cluster.WithCode(http.StatusOK))
		Expect(len(accepted)).To(BeNumerically("<=", 6), "%s", accepted)
	},
		Entry("keeping all fields", "K\n", "registry.example/web:theirs", 3),
		Entry("taking all fields", "T\n", "registry.example/web:ours", 2),
		Entry("keeping one field and taking the rest", "k\nnonsense\nT\n", "registry.example/web:ours", 3),
	)

	It("are unchanged by dry runs, and are resolved by the commands take --manager and keep --all", func(ctx SpecContext) {
		shown := plugin(ctx, "conflicts", "web").stdout
		Expect(strings.Count(shown, "\n")).To(BeNumerically("<", 30))
		Expect(commandsIn(shown)).To(HaveLen(4))

		By("previewing with dry runs")
		for _, args := range [][]string{{"take", "--all"}, {"keep", "--all"}} {
			r := plugin(ctx, append(args, "web", "--dry-run=server")...)
			Expect(r.code).To(BeZero(), r.stderr)
			Expect(r.stdout).To(ContainSubstring("Nothing was changed (server dry run)"))
		}
		Expect(pluginWithInput(ctx, "s\ns\n", "resolve", "web").code).To(Equal(1), "the input ends before the last prompt")
		Expect(realWrites(auditStart)).To(BeEmpty())

		By("taking the fields of one manager, and keeping the rest")
		Expect(plugin(ctx, "take", "web", "--manager=helm", "--yes").code).To(BeZero())
		Expect(listConflicts(ctx, "web")).To(HaveLen(4))
		Expect(plugin(ctx, "keep", "web", "--all", "--yes").code).To(BeZero())
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		Expect(theContainer(ctx).Env).To(HaveEach(HaveField("Value", "ours")))
		Expect(liveValue(ctx, imageField)).To(Equal("registry.example/web:theirs"))
	})
})

var _ = Describe("An autoscaler", func() {
	It("scales without a new conflict after the keep command has ended the first conflict", func(ctx SpecContext) {
		givenSynced(ctx, ourSpec)
		scale(ctx, "kube-controller-manager", 5)
		awaitConflicts(ctx)
		Expect(plugin(ctx, "keep", "web", "--all", "--yes").code).To(BeZero())
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		Expect(theApplication(ctx).Spec.Replicas).To(BeNil())
		scale(ctx, "kube-controller-manager", 6)
		Expect(plugin(ctx, "conflicts", "web").code).To(BeZero())
	})
})

var _ = Describe("A user who may not read Services", func() {
	It("can resolve the conflicts of an Application without a Service", func(ctx SpecContext) {
		givenSynced(ctx, ourSpec)
		scale(ctx, "kubectl", 7)
		awaitConflicts(ctx)
		allow(ctx, "settler",
			rbacv1.PolicyRule{APIGroups: []string{v1alpha1.GroupName}, Resources: []string{v1alpha1.Resource},
				Verbs: []string{"get", "list", "patch"}},
			rbacv1.PolicyRule{APIGroups: []string{"apps"}, Resources: []string{"deployments", "replicasets"},
				Verbs: []string{"get", "list", "patch"}},
			rbacv1.PolicyRule{APIGroups: []string{""}, Resources: []string{"pods", "events"}, Verbs: []string{"list"}},
		)
		var shown result
		Eventually(func() int { // RBAC changes take effect after a delay
			shown = plugin(ctx, "status", "web", "--as=settler")
			return shown.code
		}).Should(Equal(1))
		for _, command := range []string{"conflicts", "owners", "diff"} {
			Expect(plugin(ctx, command, "web", "--as=settler").stderr).To(BeEmpty())
		}
		next := commandsIn(shown.stdout)
		Expect(next).To(HaveLen(1))
		Expect(pasteWithInput(ctx, next[0], "T\n").code).To(BeZero())
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
	})

	It("sees the Deployment's field owners, and then an error, if the Application has a Service", func(ctx SpecContext) {
		givenSynced(ctx, exposed)
		allow(ctx, "half",
			rbacv1.PolicyRule{APIGroups: []string{v1alpha1.GroupName}, Resources: []string{v1alpha1.Resource}, Verbs: []string{"get"}},
			rbacv1.PolicyRule{APIGroups: []string{"apps"}, Resources: []string{"deployments"}, Verbs: []string{"get"}},
		)
		var shown result
		Eventually(func() string { // RBAC changes take effect after a delay
			shown = plugin(ctx, "owners", "web", "--as=half")
			return shown.stdout
		}).Should(ContainSubstring("# Deployment web"))
		Expect(shown.code).To(Equal(1))
		Expect(shown.stderr).To(ContainSubstring("you may not get services"))
	})
})

var _ = Describe("The manager that applies an Application", func() {
	It("can change a field without a conflict after the keep command wrote that field", func(ctx SpecContext) {
		givenSynced(ctx, `{image: "registry.example/web:ours"}`)
		Expect(kubectl(ctx, "", "set", "image", "deployment/web", "app=registry.example/web:theirs", "--namespace="+namespace).code).To(BeZero())
		awaitConflicts(ctx)
		Expect(plugin(ctx, "keep", "web", "--all", "--yes").code).To(BeZero())
		givenSynced(ctx, `{image: "registry.example/web:theirs"}`)
		applySpec(ctx, `{image: "registry.example/web:newer"}`)
	})

	It("can change a field after an interrupted keep command is run again", func(ctx SpecContext) {
		givenSynced(ctx, `{image: "registry.example/web:ours"}`)
		cutOff := client.RawPatch(apitypes.MergePatchType, []byte(`{"spec": {"image": "registry.example/web:theirs"}}`))
		Expect(env.Client.Patch(ctx, theApplication(ctx), cutOff, client.FieldOwner("kubectl-application"))).To(Succeed())
		again := plugin(ctx, "keep", "web", "--all", "--yes")
		Expect(again.code).To(BeZero(), again.stderr)
		applySpec(ctx, `{image: "registry.example/web:newer"}`)
	})

	It("can replace a valueFrom that the keep command wrote with a plain value", func(ctx SpecContext) {
		givenSynced(ctx, sourceForValue.spec)
		sourceForValue.provoke(ctx)
		awaitConflicts(ctx)
		Expect(plugin(ctx, "keep", "web", "--all", "--yes").code).To(BeZero())
		Expect(theApplication(ctx).Spec.Env[1].ValueFrom).NotTo(BeNil())
		applySpec(ctx, sourceForValue.spec)
		Expect(theApplication(ctx).Spec.Env[1].ValueFrom).To(BeNil())
	})
})

var _ = Describe("A Deployment that kubectl apply created", func() {
	It("is adopted and updated to the spec by the commands that kubectl application status prints", func(ctx SpecContext) {
		Expect(env.CreateYAML(ctx, "kubectl-client-side-apply", namespace, fmt.Sprintf(`{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: %s}, spec: {
 replicas: 3, selector: {matchLabels: {app: web, owner: application-operator}},
 template: {metadata: {labels: {app: web, owner: application-operator}}, spec: {containers: [{name: app, image: "registry.example/web:old", env: [{name: MODE, value: old}]}]}}}}`, namespace))).To(Succeed())
		applySpec(ctx, ourSpec)
		Eventually(ctx, synced).Should(Equal(metav1.ConditionFalse))
		advised := func(command string) string {
			GinkgoHelper()
			next := commandsIn(plugin(ctx, "status", "web").stdout)
			Expect(next).To(HaveExactElements(HavePrefix("kubectl application " + command)))
			return next[0]
		}

		By("adopting, which stops at the values that differ from the spec")
		adopt := advised("adopt web")
		blocked := pasteWithInput(ctx, adopt, "y\n")
		Expect(blocked.code).To(Equal(1))
		Expect(blocked.stdout).To(ContainSubstring(`is owned by "kubectl-client-side-apply"`))
		Expect(blocked.stderr).To(ContainSubstring("repeat the command"))
		Expect(liveValue(ctx, imageField)).To(Equal("registry.example/web:old"))

		By("resolving the conflicts")
		resolve := advised("resolve web")
		Expect(pasteWithInput(ctx, resolve, "T\n").code).NotTo(BeZero(), "resolve must also ask to confirm the spec's other changes")
		Expect(pasteWithInput(ctx, resolve, "T\ny\n").code).To(BeZero())
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		Expect(liveValue(ctx, imageField)).To(Equal("registry.example/web:ours"))

		By("repeating the adoption, and releasing")
		Expect(pasteWithInput(ctx, adopt, "y\n").stdout).To(ContainSubstring("Total: 1 adopted"))
		givenSynced(ctx, `{image: "registry.example/web:newer", replicas: 4}`)
		Expect(liveValue(ctx, imageField)).To(Equal("registry.example/web:newer"))
	})
})

var _ = Describe("A field that a mutating webhook changes on each write", func() {
	It("is not shown as a difference by the diff command, which explains why", func(ctx SpecContext) {
		webhook, err := env.ServeMutating(ctx, namespace, func(request *admissionv1.AdmissionRequest) *admissionv1.AdmissionResponse {
			response := &admissionv1.AdmissionResponse{Allowed: true}
			if request.Kind.Kind == "Deployment" {
				kind := admissionv1.PatchTypeJSONPatch
				response.PatchType, response.Patch = &kind,
					[]byte(`[{"op": "replace", "path": "/spec/template/spec/containers/0/image", "value": "mirror.example/web:1"}]`)
			}
			return response
		})
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(webhook.Close)
		Eventually(ctx, func(ctx context.Context) (string, error) {
			return env.Kubectl(ctx, "create", "deployment", "probe", "--namespace="+namespace,
				"--image=registry.example/web:1", "--dry-run=server", "--output=yaml")
		}).Should(ContainSubstring("mirror.example"))
		givenSynced(ctx, `{image: "registry.example/web:1"}`)
		r := plugin(ctx, "diff", "web") // concurrent writes of the Deployment controller must not show either
		Expect(r.code).To(BeZero(), r.stdout)
		Expect(r.stdout).To(BeEmpty())
		Expect(r.stderr).To(ContainSubstring("a webhook or policy overrides"))
		Expect(r.stderr).To(ContainSubstring(imageField))
	})
})

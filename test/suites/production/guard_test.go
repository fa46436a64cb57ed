package production

import (
	"context"
	"fmt"
	"os/exec"
	"regexp"
	"strconv"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admission/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/support/harness"
)

var _ = Describe("The admission guard against manual edits, in Deny mode,", func() {
	withoutRaceDetector()

	const denied = "belongs in "

	// edit sends a strategic merge patch for a child of the Application web, as a dry run.
	edit := func(ctx context.Context, as client.Client, child client.Object, namespace, patch string) error {
		child.SetNamespace(namespace)
		child.SetName("web")
		return as.Patch(ctx, child, client.RawPatch(types.StrategicMergePatchType, []byte(patch)), client.DryRunAll)
	}
	app := func(fields string) string {
		return `{"spec":{"template":{"spec":{"containers":[{"name":"app",` + fields + `}]}}}}`
	}

	It("admits an operator from any namespace, but not another ServiceAccount with the operator's name", func(ctx SpecContext) {
		shop, accountNamespace := newNamespace(ctx), newNamespace(ctx)
		account := "system:serviceaccount:" + accountNamespace + ":" + shardAccount
		bind(ctx, accountNamespace, shop, "ClusterRole", "application-operator")
		operator, err := env.StartOperatorAs(ctx, account, "--watch-namespaces="+shop)
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(operator.Stop)
		apply(ctx, shop, "web", "{image: registry.example/web:1, replicas: 2, port: 80, expose: ClusterIP, command: [a], env: [{name: A, value: a}]}")
		Eventually(synced(shop, "web")).WithContext(ctx).Should(Equal("Synced"))
		installGuard(ctx, "guard-deny", shop)

		apply(ctx, shop, "web", "{image: registry.example/web:2, replicas: 3, port: 81, expose: NodePort, command: [b], env: [{name: A, value: b}], deployment: {spec: {minReadySeconds: 3}}}")
		Eventually(synced(shop, "web")).WithContext(ctx).Should(Equal("Synced"))
		Expect(imageOf(shop, "web")(ctx)).To(Equal("registry.example/web:2"))
		apply(ctx, shop, "web", "{image: registry.example/web:2, port: 81, expose: NodePort, env: [{name: A, value: c}], deployment: {spec: {minReadySeconds: 4}}}")
		Eventually(synced(shop, "web")).WithContext(ctx).Should(Equal("Synced"))

		By("editing as a ServiceAccount with the same name in another namespace")
		another := newNamespace(ctx)
		Expect(env.Client.Create(ctx, &rbacv1.Role{
			Namespace: shop, Name: "editor",
			Rules: []rbacv1.PolicyRule{{APIGroups: []string{appsv1.GroupName}, Resources: []string{"deployments"}, Verbs: []string{"patch"}}},
		})).To(Succeed())
		bind(ctx, another, shop, "Role", "editor")
		namesake, err := client.New(env.ConfigFor("system:serviceaccount:"+another+":"+shardAccount), client.Options{Scheme: env.Client.Scheme()})
		Expect(err).NotTo(HaveOccurred())
		Eventually(func(ctx context.Context) error {
			return edit(ctx, namesake, &appsv1.Deployment{}, shop, `{"spec":{"revisionHistoryLimit":3}}`)
		}).WithContext(ctx).Should(Succeed())
		Expect(edit(ctx, namesake, &appsv1.Deployment{}, shop, app(`"image":"other"`))).To(
			MatchError(ContainSubstring(denied + "spec.image of Application web")))
	})

	It("denies edits of fields that spec.deployment or spec.service sets, unless the Application is paused", func(ctx SpecContext) {
		namespace := newNamespace(ctx)
		start(ctx, "guarded", "--watch-namespaces="+namespace)
		spec := func(rest string) string {
			return "{image: registry.example/web:1, port: 80, expose: ClusterIP, " + rest + `
				deployment: {metadata: {annotations: {team: red}}, spec: {minReadySeconds: 3, template: {spec: {containers: [{name: proxy, image: envoy}]}}}},
				service: {spec: {sessionAffinity: ClientIP}}}`
		}
		apply(ctx, namespace, "web", spec(""))
		Eventually(synced(namespace, "web")).WithContext(ctx).Should(Equal("Synced"))
		installGuard(ctx, "guard-deny", namespace)

		changes := []struct {
			child   client.Object
			patch   string
			message string
		}{
			{&appsv1.Deployment{}, `{"spec":{"minReadySeconds":4}}`, "Application web: make it in"},
			{&appsv1.Deployment{}, `{"spec":{"minReadySeconds":null}}`, "Application web: make it in"},
			{&appsv1.Deployment{}, `{"metadata":{"annotations":{"team":"blue"}}}`, "Application web: make it in"},
			{&appsv1.Deployment{}, `{"spec":{"template":{"spec":{"containers":[{"name":"proxy","image":"other"}]}}}}`, "Application web: make it in"},
			{&appsv1.Deployment{}, `{"spec":{"template":{"spec":{"containers":[{"name":"proxy","$patch":"delete"}]}}}}`, "Application web: make it in"},
			{&appsv1.Deployment{}, `{"metadata":{"ownerReferences":null},` + app(`"image":"other"`)[1:], "spec.image of Application web"},
			{&appsv1.Deployment{}, `{"metadata":{"labels":{"owner":null}},` + app(`"image":"other"`)[1:], "spec.image of Application web"},
			{&corev1.Service{}, `{"spec":{"sessionAffinity":"None"}}`, "Application web: make it in"},
			{&corev1.Service{}, `{"metadata":{"ownerReferences":null},"spec":{"type":"NodePort"}}`, "spec.expose of Application web"},
		}
		for _, change := range changes {
			Expect(edit(ctx, env.Client, change.child, namespace, change.patch)).To(MatchError(ContainSubstring(denied+change.message)), change.patch)
		}

		By("changing fields that the spec does not set, or setting the spec's own values")
		for _, patch := range []string{
			`{"spec":{"progressDeadlineSeconds":30,"minReadySeconds":3}}`,
			`{"metadata":{"annotations":{"team":"red","mine":"1"},"labels":{"mine":"1"}}}`,
			`{"spec":{"template":{"spec":{"containers":[{"name":"proxy","image":"envoy","tty":true},{"name":"mine","image":"mine"}]}}}}`,
			app(`"image":"registry.example/web:1","tty":true`),
		} {
			Expect(edit(ctx, env.Client, &appsv1.Deployment{}, namespace, patch)).To(Succeed(), patch)
		}

		By("restarting the Deployment while a webhook rewrites its image")
		webhook, err := env.ServeMutating(ctx, namespace, func(_ *admissionv1.AdmissionRequest) *admissionv1.AdmissionResponse {
			return &admissionv1.AdmissionResponse{
				Allowed: true, PatchType: new(admissionv1.PatchTypeJSONPatch),
				Patch: []byte(`[{"op":"replace","path":"/spec/template/spec/containers/0/image","value":"mirror.example/web:1"}]`),
			}
		})
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(webhook.Close)
		Eventually(func(ctx context.Context) (string, error) {
			restarted := &appsv1.Deployment{}
			err := edit(ctx, env.Client, restarted, namespace,
				`{"spec":{"template":{"metadata":{"annotations":{"kubectl.kubernetes.io/restartedAt":"now"}}}}}`)
			return restarted.Spec.Template.Spec.Containers[0].Image, err
		}).WithContext(ctx).Should(Equal("mirror.example/web:1"))
		Expect(webhook.Unregister(ctx)).To(Succeed())

		By("pausing the Application")
		apply(ctx, namespace, "web", spec("paused: true,"))
		for _, change := range changes {
			Eventually(func(ctx context.Context) error { return edit(ctx, env.Client, change.child, namespace, change.patch) }).
				WithContext(ctx).Should(Succeed(), change.patch)
		}

		By("checking that a match condition skips unrelated Applications before the policy is evaluated")
		const others = 3
		for i := range others {
			apply(ctx, namespace, fmt.Sprintf("other-%d", i), "{image: registry.example/web:1, paused: true}")
		}
		Eventually(func(ctx context.Context) (int, error) {
			before := skippedEvaluations(ctx)
			err := edit(ctx, env.Client, &appsv1.Deployment{}, namespace, app(`"image":"other"`))
			return skippedEvaluations(ctx) - before, err
		}).WithContext(ctx).Should(Equal(others))
	})

	It("does not block the plugin's take and diff commands", func(ctx SpecContext) {
		namespace := newNamespace(ctx)
		start(ctx, "beside", "--watch-namespaces="+namespace)
		apply(ctx, namespace, "web", "{image: registry.example/web:1, replicas: 2, port: 80, expose: ClusterIP}")
		Eventually(synced(namespace, "web")).WithContext(ctx).Should(Equal("Synced"))
		installGuard(ctx, "guard-deny", namespace)
		path, err := harness.BuildPlugin(ctx)
		Expect(err).NotTo(HaveOccurred())
		plugin := func(args ...string) string {
			GinkgoHelper()
			kubectlCommand, err := env.KubectlCommand(ctx)
			Expect(err).NotTo(HaveOccurred())
			command := exec.CommandContext(ctx, path, append(args, "--namespace="+namespace)...)
			command.Env = kubectlCommand.Env
			output, _ := command.CombinedOutput() // diff exits with 1 if there is a difference
			return string(output)
		}

		By("taking the replicas, which have no owner after a scale to zero")
		kubectl(ctx, "scale", "deployment/web", "--replicas=0", "--namespace", namespace)
		Eventually(synced(namespace, "web")).WithContext(ctx).Should(Equal("FieldConflict"))
		Expect(plugin("take", "web", "--field=.spec.replicas", "--yes")).To(ContainSubstring("Done."))
		Eventually(synced(namespace, "web")).WithContext(ctx).Should(Equal("Synced"))

		By("running diff on a file that sets more fields")
		Expect(plugin("diff", "-f", application("{image: registry.example/web:2, replicas: 2, port: 80, expose: ClusterIP, command: [a], service: {spec: {sessionAffinity: ClientIP}}}"))).To(And(
			ContainSubstring("+        image: registry.example/web:2"), ContainSubstring("sessionAffinity: ClientIP"), Not(ContainSubstring("denied"))))
	})
})

// skippedEvaluations returns how often a match condition has skipped the Deployment policy for an Application. The API
// server's metric counts only the evaluations that were skipped.
func skippedEvaluations(ctx context.Context) int {
	GinkgoHelper()
	count := regexp.MustCompile(`apiserver_admission_match_condition_evaluation_seconds_count\{.*name="application-operator-guard-deployments".*\} (\d+)`).
		FindStringSubmatch(kubectl(ctx, "get", "--raw=/metrics"))
	if count == nil {
		return 0
	}
	number, err := strconv.Atoi(count[1])
	Expect(err).NotTo(HaveOccurred())
	return number
}

// shardAccount is the name of the ServiceAccount of one operator among several.
const shardAccount = "application-operator-blue"

// bind grants the role, in namespace, to the ServiceAccount shardAccount of accountNamespace.
func bind(ctx context.Context, accountNamespace, namespace, kind, role string) {
	GinkgoHelper()
	Expect(env.Client.Create(ctx, &rbacv1.RoleBinding{
		Namespace: namespace, Name: role,
		RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: kind, Name: role},
		Subjects: []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: accountNamespace, Name: shardAccount}},
	})).To(Succeed())
}

package plugin

import (
	"context"
	"html"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admission/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// The unit tests of package redact sweep each place in which a user's text can stand. These specs put a password into one place of
// each kind, and run each command that redacts. Their oracle is a search for the password.

const placedPassword = "Pw0rd"

// withPasswords replaces each PASSWORD in a text with the password of a release or a hotfix.
func withPasswords(text, version string) string {
	return strings.NewReplacer("PASSWORD", placedPassword+"-"+version, "\t", " ").Replace(text)
}

const (
	annotationsWithPasswords = `{login: PASSWORD-own, kubernetes.io/description: PASSWORD-description,
		nginx.ingress.kubernetes.io/auth-snippet: PASSWORD-snippet, argocd.argoproj.io/sync-wave: '7'}`
	volumesWithPasswords = `[
		{name: csi, csi: {driver: store.example, volumeAttributes: {login: PASSWORD-csi}, nodePublishSecretRef: {name: store-keys}}},
		{name: flex, flexVolume: {driver: example/cifs, options: {login: PASSWORD-flex}}},
		{name: git, gitRepo: {repository: 'https://me:PASSWORD-git@git.example/shop'}},
		{name: claim, ephemeral: {volumeClaimTemplate: {metadata: {annotations: {login: PASSWORD-claim}},
			spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}}]`
)

func specWithPasswords(image, version string) string {
	return withPasswords(`{image: '`+image+`', replicas: 0, port: 80, expose: ClusterIP, route: {parentRefs: [{name: public}]},
		disruptionBudget: {}, volumes: `+volumesWithPasswords+`, serviceAnnotations: `+annotationsWithPasswords+`,
		service: {metadata: {annotations: {partial: PASSWORD-partial}}}, deployment: {metadata: {annotations: `+annotationsWithPasswords+`}}}`, version)
}

// expectNoPassword runs each command as a job does, and skips each question. A command must also print its text in the map, which
// shows that it has not failed early.
func expectNoPassword(ctx context.Context, commands map[string]string) {
	GinkgoHelper()
	screens := map[string]string{}
	for command := range commands {
		r := pluginWithInput(ctx, strings.Repeat("s\n", 20), strings.Fields(command)...)
		screens[command] = html.UnescapeString(r.stdout + r.stderr)
	}
	Expect(linesWithPassword(screens)).To(BeEmpty())
	for command, want := range commands {
		Expect(oneLine(screens[command])).To(ContainSubstring(want), command)
	}
}

func linesWithPassword(screens map[string]string) (leaks []string) {
	for name, screen := range screens {
		for line := range strings.Lines(screen) {
			if strings.Contains(line, placedPassword) {
				leaks = append(leaks, name+": "+strings.TrimSpace(line))
			}
		}
	}
	return leaks
}

var _ = Describe("A password in an annotation, a volume or a route", withControllers, func() {
	It("is on no redacted screen of a release or a hotfix", func(ctx SpecContext) {
		enableRoutes(ctx)
		releaseRevision(ctx, specWithPasswords("a:1", "first"))
		releaseRevision(ctx, specWithPasswords("a:2", "second"))
		next := writeFile(manifest(specWithPasswords("a:3", "third")))
		expectNoPassword(ctx, map[string]string{
			"render --redact --filename=" + next:                  "store-keys",
			"diff --redact --filename=" + next:                    "login: '*** (after)'",
			"conflicts --redact --field-manager=ci -f " + next:    "serviceAnnotations.login",
			"rollback web --to-revision=1 --yes --dry-run=server": "volumeAttributes",
			"owners web --redact":                                 "sync-wave: \"7\"",
			"owners web --redact --object=application -o json":    "store.example",
		})

		By("hotfixing each place")
		annotations := "metadata: {annotations: " + annotationsWithPasswords + "}"
		rules := `[{matches: [{headers: [{name: X-Key, value: PASSWORD-header}], queryParams: [{name: key, value: PASSWORD-query}]}],
			filters: [{type: RequestHeaderModifier, requestHeaderModifier: {set: [{name: Authorization, value: PASSWORD-filter}]}}]}]`
		for object, patch := range map[string]string{
			"deployment/web": "{" + annotations + ", spec: {template: {spec: {volumes: " + volumesWithPasswords + "}}}}",
			"service/web":    "{" + annotations + "}",
			"pdb/web":        "{" + annotations + "}",
			"httproute/web":  "{" + annotations + ", spec: {rules: " + rules + "}}",
		} {
			kubectlSucceedsHere(ctx, "patch", object, "--type=merge", "--patch=---\n"+withPasswords(patch, "hotfix"))
		}
		Eventually(ctx, theApplication).Should(HaveField("Status.Conflicts", ContainElements(
			HaveField("Kind", "Deployment"), HaveField("Kind", "Service"), HaveField("Kind", "HTTPRoute"))))
		Expect(env.Client.Create(ctx, &corev1.Event{
			Namespace: namespace, Name: "cloud", Type: corev1.EventTypeWarning,
			LastTimestamp:  metav1.NewTime(time.Now().Add(time.Hour)), // a screen has only the latest Events
			InvolvedObject: corev1.ObjectReference{Kind: "Service", Namespace: namespace, Name: "web", UID: theService(ctx).UID},
			Reason:         "SyncLoadBalancerFailed", Message: withPasswords("the login PASSWORD-own has expired", "hotfix"),
		})).To(Succeed())

		page := html.UnescapeString(<-streamPages(context.WithoutCancel(ctx), openUI(ctx, "web", "--redact")))
		Expect(linesWithPassword(map[string]string{"the page": page})).To(BeEmpty())
		Expect(page).To(ContainSubstring("Authorization"))
		const (
			preview = " --yes --dry-run=server"
			login   = ".metadata.annotations.login"
			give    = "give web --to=ci --object=service --field=.metadata.annotations.partial"
		)
		expectNoPassword(ctx, map[string]string{
			"status web --redact --output=json":      "the login *** has expired",
			"conflicts web --redact":                 login,
			"conflicts web --redact --output=json":   "Authorization",
			"diff web --redact":                      login,
			"diff --redact --filename=" + next:       login,
			"owners web --output=html":               "Authorization",
			"owners pdb/web --redact":                "login: '***'",
			"wait web --timeout=0":                   "conflict",
			"resolve web":                            login,
			"keep web --all" + preview:               "serviceAnnotations.login",
			"take web --all" + preview:               login,
			give + preview:                           "annotations.partial",
			"rollback web --to-revision=1" + preview: "volumes",
		})
		Expect(plugin(ctx, "conflicts", "web", "--output=json").stdout).To(ContainSubstring(placedPassword + "-hotfix-filter"))
	})

	It("is not in the denial that a job prints", func(ctx SpecContext) {
		const spec = "{image: 'a:1', deployment: {metadata: {annotations: {login: PASSWORD}}}}"
		givenSynced(ctx, withPasswords(spec, "first"))
		denial := &metav1.Status{Code: 403, Message: withPasswords("the login PASSWORD is banned", "second")}
		webhook, err := env.ServeMutating(ctx, namespace, func(request *admissionv1.AdmissionRequest) *admissionv1.AdmissionResponse {
			return &admissionv1.AdmissionResponse{Allowed: request.SubResource != "", Result: denial}
		})
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(webhook.Close)
		Eventually(ctx, func() string { return tryHere(ctx, "kubectl label deployment/web a=b --dry-run=server").stderr }).Should(ContainSubstring("banned"))

		applySpec(ctx, withPasswords(spec, "second"))
		Eventually(ctx, syncedMessage).Should(ContainSubstring("banned"))
		expectNoPassword(ctx, map[string]string{"wait web --timeout=0": "the login *** is banned"})
	})

	It("is only in the manifest that import prints", func(ctx SpecContext) {
		deployment := `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, annotations: ` + annotationsWithPasswords + `},
			spec: {replicas: 0, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}},
			spec: {containers: [{name: app, image: 'a:1'}], volumes: VOLUMES}}}}`
		withVolumes := func(volumes string) string {
			return withPasswords(strings.Replace(deployment, "VOLUMES", volumes, 1), "plain")
		}
		Expect(env.ApplyYAML(ctx, "author", namespace, withVolumes("[]"))).To(Succeed())
		r := plugin(ctx, "import", "--dry-run=server", "--filename="+writeFile(withVolumes(volumesWithPasswords)))
		Expect(linesWithPassword(map[string]string{"import": r.stderr})).To(BeEmpty())
		Expect(r.stderr).To(ContainSubstring("repository: '*** (after)'"))
	})
})

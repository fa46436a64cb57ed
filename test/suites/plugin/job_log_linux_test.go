package plugin

import (
	"context"
	"io"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admission/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

var _ = Describe("The log of a job", withControllers, func() {
	// withTokens returns a spec that has a token of this release in each kind of place.
	withTokens := func(image, release string) string {
		const fields = `command: [TOKEN-command], args: [--key=TOKEN-arg], env: [{name: KEY, value: TOKEN-env}],
			readinessProbe: {httpGet: {port: 80, httpHeaders: [{name: Authorization, value: TOKEN-header}]}},
			livenessProbe: {exec: {command: [check, TOKEN-probe]}},
			lifecycle: {preStop: {exec: {command: [TOKEN-hook]}}, postStart: {httpGet: {port: 80, httpHeaders: [{name: A, value: TOKEN-start}]}}}`
		spec := `{image: '` + image + `', progressDeadlineSeconds: 3, podAnnotations: {agent: TOKEN-annotation}, ` + fields + `,
			initContainers: [{name: init-` + release + `, image: 'a:1', restartPolicy: Always, ` + fields + `}],
			deployment: {spec: {template: {spec: {containers: [{name: side, image: 'a:1', ` + fields + `}]}}}}}`
		return strings.NewReplacer("TOKEN", "s3cr3t-"+release, "\t", " ").Replace(spec)
	}
	expectHidden := func(ctx context.Context, code int, command string) string {
		GinkgoHelper()
		r := plugin(ctx, strings.Fields(command)...)
		Expect(r.code).To(Equal(code), "%s: %s", command, r.stderr)
		Expect(r.stdout+r.stderr).NotTo(ContainSubstring("s3cr3t"), command)
		return r.stdout + r.stderr
	}
	hotfixTokens := func(ctx context.Context, value string) {
		GinkgoHelper()
		patch := `{"metadata": {"annotations": {"kubernetes.io/change-cause": "kubectl set env KEY=TOKEN"}},
			"spec": {"template": {"spec": {"containers": [{"name": "app", "args": ["TOKEN"], "command": ["TOKEN"],
			"env": [{"name": "KEY", "value": "TOKEN"}, {"name": "ADDED", "value": "TOKEN"}],
			"startupProbe": {"exec": {"command": ["TOKEN"]}}, "livenessProbe": {"exec": {"command": ["TOKEN"]}},
			"readinessProbe": {"httpGet": {"httpHeaders": [{"name": "Authorization", "value": "TOKEN"}]}}}]}}}}`
		kubectlSucceedsHere(ctx, "patch", "deployment/web", "--patch="+strings.ReplaceAll(patch, "TOKEN", "s3cr3t-"+value))
		awaitConflicts(ctx)
	}

	It("has no token of a release that is rolled back", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, withTokens("a:1", "first"))
		applySpec(ctx, withTokens(unpullableImage, "second"))
		log := expectHidden(ctx, 1, "wait web --rollback-on-failure --stable-for=0")
		Expect(log).To(And(ContainSubstring(".spec.args: *** -> *** (differs)"), ContainSubstring(unpullableImage), ContainSubstring("was rolled back")))

		releaseWorkingRevision(ctx, withTokens("a:3", "third"))
		By("showing the values to a person, or on request")
		const preview = "rollback web --yes --dry-run=client"
		Expect(inTerminal(ctx, preview)).To(ContainSubstring("s3cr3t-first-arg"))
		Expect(succeeds(ctx, strings.Fields(preview+" --redact=false")...)).To(ContainSubstring("s3cr3t-first-arg"))
		Expect(inTerminalWith(ctx, "CI=false", preview)).To(ContainSubstring("s3cr3t-first-arg"))

		By("hiding them in a job that has a terminal, or lacks --yes")
		Expect(inTerminalWith(ctx, "CI=true", preview)).To(And(ContainSubstring("***"), Not(ContainSubstring("s3cr3t"))))
		expectHidden(ctx, 1, "rollback web")

		expectHidden(ctx, 0, "rollback web --yes")
		awaitRollout(ctx)
		Expect(theContainer(ctx).Args).To(ConsistOf("--key=s3cr3t-first-arg"))
	})

	It("has no token of a hotfix, and neither has the page to share", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, withTokens("a:1", "first"))
		releaseWorkingRevision(ctx, withTokens("a:2", "second"))
		hotfixTokens(ctx, "taken")
		expectHidden(ctx, 1, "wait web --rollback-on-failure")
		expectHidden(ctx, 0, "owners web --output=html")
		expectHidden(ctx, 0, "owners web --output=html --object=application")
		expectHidden(ctx, 0, "owners web --redact --field=.metadata")
		expectHidden(ctx, 0, "rollback web --to-revision=1 --yes --dry-run=server")
		expectHidden(ctx, 0, "transfer deployment/web --from=kubectl-patch --to=helm --yes --dry-run=server")
		expectHidden(ctx, 0, `give web --to=helm --field=.spec.template.spec.containers[name="side"].args --yes --dry-run=server`)
		expectHidden(ctx, 0, `take web --object=deployment --remove --field=.spec.template.spec.containers[name="app"].startupProbe --yes --dry-run=server`)
		expectHidden(ctx, 1, "take web --all")
		expectHidden(ctx, 1, "keep web --all")
		answered := pluginWithInput(ctx, "S\n", "resolve", "web")
		Expect(answered.stdout + answered.stderr).To(And(ContainSubstring("***"), Not(ContainSubstring("s3cr3t"))))
		Expect(pluginWithInput(ctx, "S\n", "resolve", "web", "--redact=false").stderr).To(ContainSubstring("s3cr3t-taken"))
		Expect(inTerminal(ctx, "resolve web", "S")).To(ContainSubstring("s3cr3t-taken"))
		expectHidden(ctx, 0, "take web --all --yes")
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))

		hotfixTokens(ctx, "kept")
		expectHidden(ctx, 0, "keep web --all --yes")
		Expect(theApplication(ctx).Spec.Args).To(ConsistOf("s3cr3t-kept"))
	})

	It("lacks a webhook's warning about an import, which a person sees while either stream goes to a file", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, specWithSecrets("a:1"))
		mustKubectl(ctx, "create", "deployment", "plain", "--image=a:1")
		inAdmission("deployments", admissionv1.AdmissionResponse{Allowed: true, Warnings: []string{quotedSecrets}})(ctx)
		Expect(plugin(ctx, "import", "plain").stderr).To(And(ContainSubstring("a warning of the API server is hidden"), Not(ContainSubstring(formerSecret))))

		for _, redirected := range []string{"the manifest", "the messages"} {
			user, program := openTerminal()
			command, err := env.KubectlCommand(ctx, "application", "import", "plain", "--namespace="+namespace)
			Expect(err).NotTo(HaveOccurred())
			var file strings.Builder
			command.Env, command.Stdout, command.Stderr = append(command.Environ(), "CI=false"), &file, program
			if redirected == "the messages" {
				command.Stdout, command.Stderr = program, &file
			}
			Expect(command.Run()).To(Succeed())
			Expect(program.Close()).To(Succeed())
			screen, _ := io.ReadAll(user) // the end of a terminal is an error
			Expect(string(screen)+file.String()).To(And(ContainSubstring("kind: Application"), ContainSubstring(formerSecret)), redirected)
		}
	})

	It("keeps the text of a denial, without a token of the spec", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, "{image: 'a:1', args: [--key=s3cr3t-first]}")
		webhook, err := env.ServeMutating(ctx, namespace, func(request *admissionv1.AdmissionRequest) *admissionv1.AdmissionResponse {
			return &admissionv1.AdmissionResponse{
				Allowed: !strings.Contains(string(request.Object.Raw), "s3cr3t-second"),
				Result:  &metav1.Status{Code: 422, Reason: metav1.StatusReasonInvalid, Message: "the argument --key=s3cr3t-second is banned"},
			}
		})
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(webhook.Close)
		Eventually(ctx, func() string {
			return tryHere(ctx, "kubectl create deployment s3cr3t-second --image=a:1 --dry-run=server").stderr
		}).Should(ContainSubstring("banned"))

		applySpec(ctx, "{image: 'a:2', args: [--key=s3cr3t-second]}")
		Eventually(ctx, syncedMessage).Should(ContainSubstring("banned"))
		Expect(expectHidden(ctx, 1, "wait web --rollback-on-failure --timeout=0")).To(ContainSubstring("the argument *** is banned"))
	})
})

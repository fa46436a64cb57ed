package plugin

import (
	"context"
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admission/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// denialText has a password that no object has, so that the plugin cannot recognize it.
const denialText = "the password hunter2 is banned"

// denyByPolicy denies each write of a resource. It returns the policy's name.
func denyByPolicy(ctx context.Context, resource string) string {
	GinkgoHelper()
	policy := fmt.Sprintf(`{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: %s}, spec: {
  matchConstraints: {resourceRules: [{apiGroups: ['*'], apiVersions: ['*'], operations: [CREATE, UPDATE], resources: [%s]}]},
  validations: [{expression: 'false', message: %s}]}}`, namespace, resource, denialText)
	binding := fmt.Sprintf(`{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: %s}, spec: {
  policyName: %[1]s, validationActions: [Deny], matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %[1]s}}}}}`, namespace)
	for _, manifest := range []string{policy, binding} {
		Expect(env.ApplyYAML(ctx, "admin", "", manifest)).To(Succeed())
	}
	return namespace
}

func denyByWebhook(ctx context.Context, resource string) string {
	GinkgoHelper()
	webhook, err := env.ServeMutating(ctx, namespace, func(request *admissionv1.AdmissionRequest) *admissionv1.AdmissionResponse {
		return &admissionv1.AdmissionResponse{
			Allowed: request.Resource.Resource != resource || request.SubResource != "",
			Result:  &metav1.Status{Code: 422, Reason: metav1.StatusReasonInvalid, Message: "\n\n" + denialText},
		}
	})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(webhook.Close)
	return "admission webhook"
}

var _ = Describe("Under --redact", withControllers, func() {
	DescribeTable("no command prints the text of a denial", func(ctx SpecContext, deny func(context.Context, string) string, resource string, commands []string) {
		releaseWorkingRevision(ctx, "{image: 'a:0'}")
		releaseWorkingRevision(ctx, "{image: 'a:1', replicas: 1}")
		denier := deny(ctx, resource)
		probes := map[string]string{
			"applications": "kubectl label appl/web a=b --dry-run=server",
			"deployments":  "kubectl label deployment/web a=b --dry-run=server",
			"pods":         "kubectl run probe --image=a:1 --dry-run=server",
		}
		Eventually(ctx, func() string { return tryHere(ctx, probes[resource]).stderr }).Should(ContainSubstring("hunter2"))
		if resource != "applications" {
			applySpec(ctx, "{image: 'a:2', replicas: 1}")
			Eventually(ctx, theApplication).Should(HaveField("Status.Message", ContainSubstring("hunter2")))
			page := streamPages(context.WithoutCancel(ctx), openUI(ctx, "web", "--redact"))
			Eventually(page).Should(Receive(And(ContainSubstring(denier), Not(ContainSubstring("hunter2")))))
			shared := succeeds(ctx, "owners", "web", "--output=html") + succeeds(ctx, "owners", "web", "--output=html", "--object=application")
			Expect(shared).To(And(ContainSubstring(denier), Not(ContainSubstring("hunter2"))))
		}

		file := writeFile(manifest("{image: 'a:3'}"))
		for _, command := range commands {
			args := strings.Fields(strings.ReplaceAll(command, "FILE", file))
			plain := plugin(ctx, args...)
			Expect(plain.stdout+plain.stderr).To(ContainSubstring("hunter2"), "%s, as in a job", command)
			hidden := plugin(ctx, append(args, "--redact")...)
			Expect(hidden.stdout+hidden.stderr).To(And(ContainSubstring(denier), Not(ContainSubstring("hunter2"))), command)
			Expect(hidden.code).To(Equal(plain.code), command)
		}
	},
		Entry("of a Deployment, by a policy", denyByPolicy, "deployments", deniedDeploymentCommands),
		Entry("of a Deployment, by a webhook", denyByWebhook, "deployments", deniedDeploymentCommands),
		Entry("of a pod", denyByPolicy, "pods", []string{"status web", "status web --output=json", "owners web --field=.status"}),
		Entry("of the Application", denyByPolicy, "applications", []string{
			"rollback web --to-revision=1 --yes", "diff --filename=FILE",
			"conflicts --filename=FILE --field-manager=kustomize-controller --output=json",
		}),
	)
})

var deniedDeploymentCommands = []string{
	"status web", "status --output=wide", "status --output=yaml", "diff web", "diff --filename=FILE",
	"owners web --object=application --field=.status",
}

var _ = It("Under --redact, a batch of take prints no text of a denial", withControllers, func(ctx SpecContext) {
	releaseWorkingRevision(ctx, "{image: 'a:1', replicas: 1}")
	scale(ctx, "kubectl", 2)
	awaitConflicts(ctx)
	denier := denyByWebhook(ctx, "deployments")
	Eventually(ctx, func() string { return tryHere(ctx, "kubectl label deployment/web a=b --dry-run=server").stderr }).Should(ContainSubstring("hunter2"))
	r := plugin(ctx, "take", "--all-applications", "--all", "--yes", "--redact")
	Expect(r.stdout + r.stderr).To(And(ContainSubstring(denier), Not(ContainSubstring("hunter2"))))
})

package integration

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/types"
	admissionv1 "k8s.io/api/admission/v1"
	appsv1 "k8s.io/api/apps/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/support/harness"
)

// pinImages registers a webhook that appends a digest to image tags until the test ends. The digest is @sha256:a until
// push sets another one.
func pinImages(ctx context.Context) (webhook *harness.Webhook, push func(digest string)) {
	GinkgoHelper()
	var digest atomic.Value
	push = func(pushed string) { digest.Store(pushed) }
	push("@sha256:a")
	webhook = rewriteDeployments(ctx, func(d *appsv1.Deployment) {
		if image := &d.Spec.Template.Spec.Containers[0].Image; !strings.Contains(*image, "@") {
			*image += digest.Load().(string)
		}
	})
	Eventually(ctx, probedImage).Should(HaveSuffix("@sha256:a"))
	return webhook, push
}

// probedImage returns the image of probeDeployment after mutating admission.
func probedImage(ctx context.Context) (string, error) {
	probe := probeDeployment()
	err := env.Client.Create(ctx, probe, client.DryRunAll)
	return probe.Spec.Template.Spec.Containers[0].Image, err
}

// rewriteDeployments registers a mutating webhook for the Deployments in the test namespace until the test ends.
func rewriteDeployments(ctx context.Context, change func(*appsv1.Deployment)) *harness.Webhook {
	GinkgoHelper()
	webhook, err := env.ServeMutating(ctx, namespace, func(request *admissionv1.AdmissionRequest) *admissionv1.AdmissionResponse {
		object := &appsv1.Deployment{}
		if err := json.Unmarshal(request.Object.Raw, object); err != nil {
			return &admissionv1.AdmissionResponse{Result: &metav1.Status{Message: err.Error()}}
		}
		change(object)
		patch, err := json.Marshal([]map[string]any{
			{"op": "replace", "path": "/metadata", "value": object.ObjectMeta}, {"op": "replace", "path": "/spec", "value": object.Spec},
		})
		return &admissionv1.AdmissionResponse{Allowed: err == nil, PatchType: new(admissionv1.PatchTypeJSONPatch), Patch: patch}
	})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(webhook.Close)
	return webhook
}

// addPolicy adds an admission policy for the Deployments in the test namespace until the test ends. The kind is
// "Validating" or "Mutating".
func addPolicy(ctx context.Context, kind, spec string) (name string) {
	GinkgoHelper()
	return addPolicyFor(ctx, appsv1.Resource("deployments"), kind, spec)
}

// addPolicyFor is like addPolicy, for any resource.
func addPolicyFor(ctx context.Context, matched schema.GroupResource, kind, spec string) (name string) {
	GinkgoHelper()
	if kind == "Mutating" {
		Expect(env.SkipBefore("1.36", "MutatingAdmissionPolicy is served", Skip)).To(Succeed())
	}
	By("adding a policy: " + kind)
	name = namespace
	const version = "admissionregistration.k8s.io/v1"
	Expect(env.CreateYAML(ctx, "platform", "", fmt.Sprintf(`
apiVersion: %s
kind: %sAdmissionPolicy
metadata: {name: %s}
spec:
  matchConstraints:
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %s}}
    resourceRules: [{apiGroups: [%q], apiVersions: [v1], resources: [%s], operations: [CREATE, UPDATE]}]%s`,
		version, kind, name, namespace, matched.Group, matched.Resource, spec))).To(Succeed())
	actions := ""
	if kind == "Validating" {
		actions = ", validationActions: [Deny]"
	}
	Expect(env.CreateYAML(ctx, "platform", "", fmt.Sprintf(
		"{apiVersion: %s, kind: %sAdmissionPolicyBinding, metadata: {name: %s}, spec: {policyName: %s%s}}",
		version, kind, name, name, actions))).To(Succeed())
	DeferCleanup(func(ctx SpecContext) {
		kubectl(ctx, "delete", "--ignore-not-found", fmt.Sprintf("%[1]sadmissionpolicybinding,%[1]sadmissionpolicy", kind), name)
	})
	return name
}

// createQuota creates a ResourceQuota named few with a limit of 0 for a resource. The returned function changes the
// limit.
func createQuota(ctx context.Context, of corev1.ResourceName) (set func(limit string)) {
	GinkgoHelper()
	quota := &corev1.ResourceQuota{Namespace: namespace, Name: "few"}
	Expect(env.Client.Create(ctx, quota)).To(Succeed())
	set = func(limit string) {
		GinkgoHelper()
		// No quota controller runs in this suite, so the test fills in the status.
		hard := corev1.ResourceList{of: resource.MustParse(limit)}
		quota.Spec.Hard = hard
		Expect(env.Client.Update(ctx, quota)).To(Succeed())
		quota.Status = corev1.ResourceQuotaStatus{Hard: hard, Used: corev1.ResourceList{of: resource.MustParse("0")}}
		Expect(env.Client.Status().Update(ctx, quota)).To(Succeed())
	}
	set("0")
	return set
}

// eventuallyDryRun waits until the error from a dry-run creation of probeDeployment satisfies the matcher. Quotas and
// policies take effect with a delay.
func eventuallyDryRun(ctx context.Context, matcher types.GomegaMatcher) {
	GinkgoHelper()
	Eventually(ctx, func(ctx context.Context) error { return env.Client.Create(ctx, probeDeployment(), client.DryRunAll) }).Should(matcher)
}

// webhook is a validating webhook whose response a test sets with allow, deny or breakDown.
type webhook struct {
	verdict  atomic.Pointer[admissionv1.AdmissionResponse]
	requests atomic.Int64
}

// reviews returns the number of admission requests received so far.
func (w *webhook) reviews() int64 { return w.requests.Load() }

func (w *webhook) allow() { w.verdict.Store(&admissionv1.AdmissionResponse{Allowed: true}) }

func (w *webhook) breakDown() { w.verdict.Store(nil) }

// deny makes the webhook reject all requests. If code is 0, the API server chooses the status code.
func (w *webhook) deny(message string, code int32) {
	w.verdict.Store(&admissionv1.AdmissionResponse{Result: &metav1.Status{Message: message, Code: code}})
}

func (w *webhook) ServeHTTP(response http.ResponseWriter, request *http.Request) {
	w.requests.Add(1)
	review := &admissionv1.AdmissionReview{}
	verdict := w.verdict.Load()
	if err := json.NewDecoder(request.Body).Decode(review); err != nil || verdict == nil {
		http.Error(response, "out of order", http.StatusInternalServerError)
		return
	}
	review.Response = verdict.DeepCopy()
	review.Response.UID = review.Request.UID
	_ = json.NewEncoder(response).Encode(review) // the API server reports an unreadable response
}

// revoke removes a permission from the operator's role until grant is called or the test ends.
func revoke(ctx context.Context, verb, group, resource string) (grant func()) {
	GinkgoHelper()
	By(fmt.Sprintf("revoking the permission to %s %s", verb, resource))
	mayBeDenied = true
	role := &rbacv1.ClusterRole{}
	Expect(env.Client.Get(ctx, client.ObjectKey{Name: "application-operator"}, role)).To(Succeed())
	shipped := slices.Clone(role.Rules)
	var rest []rbacv1.PolicyRule
	for _, rule := range shipped {
		if slices.Contains(rule.APIGroups, group) && slices.Contains(rule.Resources, resource) {
			Expect(rule.Verbs).To(ContainElement(verb), "the shipped role should have the permission")
			rule.Verbs = slices.DeleteFunc(slices.Clone(rule.Verbs), func(v string) bool { return v == verb })
		}
		if len(rule.Verbs) > 0 {
			rest = append(rest, rule)
		}
	}
	set := func(ctx context.Context, rules []rbacv1.PolicyRule, allowed bool) {
		GinkgoHelper()
		role.Rules, role.ResourceVersion = rules, ""
		Expect(env.Client.Update(ctx, role)).To(Succeed())
		Eventually(ctx, func(ctx context.Context) (bool, error) { return operatorMay(ctx, namespace, verb, group, resource) }).Should(Equal(allowed))
	}
	set(ctx, rest, false)
	DeferCleanup(func(ctx SpecContext) { set(ctx, shipped, true) })
	return func() { set(ctx, shipped, true) }
}

// operatorMay asks the API server's authorizer, which sees a role change with a delay. If in is empty, it asks about
// all namespaces.
func operatorMay(ctx context.Context, in, verb, group, resource string) (bool, error) {
	resource, subresource, _ := strings.Cut(resource, "/")
	review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
		User: harness.OperatorUser,
		ResourceAttributes: &authorizationv1.ResourceAttributes{
			Namespace: in, Verb: verb, Group: group, Resource: resource, Subresource: subresource,
		},
	}}
	err := env.Client.Create(ctx, review)
	return review.Status.Allowed, err
}

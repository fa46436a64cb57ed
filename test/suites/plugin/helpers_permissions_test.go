package plugin

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// allow grants a user the rules in the spec's namespace. It does not wait until they take effect.
func allow(ctx SpecContext, user string, rules ...rbacv1.PolicyRule) {
	GinkgoHelper()
	meta := metav1.ObjectMeta{Name: user, Namespace: namespace}
	Expect(env.Client.Create(ctx, &rbacv1.Role{ObjectMeta: meta, Rules: rules})).To(Succeed())
	Expect(env.Client.Create(ctx, &rbacv1.RoleBinding{
		ObjectMeta: meta,
		RoleRef:    rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: user},
		Subjects:   []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: "User", Name: user}},
	})).To(Succeed())
}

// grant lets a user get Applications, and use the verbs on Deployments, in the spec's namespace. It waits until the
// permissions take effect.
func grant(ctx context.Context, user string, verbs ...string) {
	GinkgoHelper()
	Expect(env.Client.Create(ctx, &rbacv1.Role{
		Namespace: namespace, Name: user,
		Rules: []rbacv1.PolicyRule{
			{APIGroups: []string{v1alpha1.GroupName}, Resources: []string{v1alpha1.Resource}, Verbs: []string{"get"}},
			{APIGroups: []string{"apps"}, Resources: []string{"deployments"}, Verbs: verbs},
		},
	})).To(Succeed())
	Expect(env.Client.Create(ctx, &rbacv1.RoleBinding{
		Namespace: namespace, Name: user,
		RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: user},
		Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, APIGroup: rbacv1.GroupName, Name: user}},
	})).To(Succeed())
	// The API server's authorizer sees the new binding only after a delay.
	Eventually(ctx, func(ctx context.Context) int {
		return kubectl(ctx, "", "auth", "can-i", verbs[len(verbs)-1], "deployments.apps", "--as="+user, "--namespace="+namespace, "--quiet").code
	}).Should(BeZero())
}

// allowReading lets the user "viewer" read everything in the namespace.
func allowReading(ctx context.Context) {
	GinkgoHelper()
	Expect(env.ApplyYAML(ctx, "admin", namespace, `{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: viewer},
		rules: [{apiGroups: ["*"], resources: ["*"], verbs: [get, list]}]}`)).To(Succeed())
	Expect(env.ApplyYAML(ctx, "admin", namespace, `{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: viewer},
		roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: viewer}, subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: viewer}]}`)).To(Succeed())
	Eventually(ctx, func() int {
		return kubectl(ctx, "", "auth", "can-i", "get", "secrets", "--as=viewer", "--namespace="+namespace).code
	}).Should(BeZero())
}

// permissionWarning matches the plugin's words for a forbidden request.
const permissionWarning = "(?i)may not|forbidden|cannot (be checked|check|record)"

// bindSampleRole gives a Role of deploy/samples/roles.yaml to the user of the same name, and waits until it takes effect.
func bindSampleRole(ctx context.Context, role string) {
	GinkgoHelper()
	kubectlSucceedsHere(ctx, "apply", "--filename=../../../deploy/samples/roles.yaml")
	kubectlSucceedsHere(ctx, "create", "rolebinding", role, "--role="+role, "--user="+role)
	Eventually(ctx, func() int {
		return kubectl(ctx, "", "auth", "can-i", "list", "pods", "--as="+role, "--namespace="+namespace).code
	}).Should(BeZero())
}

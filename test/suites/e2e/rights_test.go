package e2e

import (
	"context"
	"maps"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	authorizationv1 "k8s.io/api/authorization/v1"
	rbacv1 "k8s.io/api/rbac/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/harness"
)

// provedElsewhere lists the operator's permissions that this suite never uses. Other suites show that they are needed.
var provedElsewhere = []harness.Permission{
	// The admission plugin OwnerReferencesPermissionEnforcement requires these to set or remove an owner reference. The
	// integration suite shows that the operator fails without each of them.
	{Verb: "update", Resource: "applications.application.mycompany.io/finalizers"},
	{Verb: "delete", Resource: "deployments.apps"},
	// Needed when spec.expose is removed. Covered by the integration suite.
	{Verb: "delete", Resource: "services"},
	// Needed when an Event repeats for an unchanged Application. Covered by the upgrade suite.
	{Verb: "patch", Resource: "events.events.k8s.io"},
	// Needed for leader election and its Events. Covered by the production suite.
	{Verb: "create", Resource: "leases.coordination.k8s.io"},
	{Verb: "get", Resource: "leases.coordination.k8s.io"},
	{Verb: "update", Resource: "leases.coordination.k8s.io"},
	{Verb: "create", Resource: "events"},
	// Needed to authenticate and authorize clients of the metrics endpoint. Covered by the production suite.
	{Verb: "create", Resource: "tokenreviews.authentication.k8s.io"},
	{Verb: "create", Resource: "subjectaccessreviews.authorization.k8s.io"},
}

// usedByChance lists the permissions that this suite uses only if a reconcile finds the cache without a child that was
// just created. The integration suite shows that a pause and orphaning need them.
var usedByChance = []harness.Permission{
	{Verb: "get", Resource: "horizontalpodautoscalers.autoscaling"},
	{Verb: "get", Resource: "poddisruptionbudgets.policy"},
}

// unneeded is the name of the report entry in which each parallel test process lists the permissions that it did not
// use.
const unneeded = "unneeded rights"

// expectLeastPrivilege asserts that no request of the operator was denied in this test process, and adds the unused
// permissions to the report.
func expectLeastPrivilege(ctx context.Context) {
	GinkgoHelper()
	Expect(env.Denied(harness.OperatorUser, cluster.Mark{})).To(BeEmpty())
	unused, err := env.UnusedPermissions(ctx, harness.OperatorUser, cluster.Mark{})
	Expect(err).NotTo(HaveOccurred())
	AddReportEntry(unneeded, lines(unused), ReportEntryVisibilityNever)
}

func lines(rights []harness.Permission) string {
	var all []string
	for _, right := range rights {
		all = append(all, right.String())
	}
	return strings.Join(all, "\n")
}

// Every permission of the operator must be used by some test process, or be listed in provedElsewhere or usedByChance.
var _ = ReportAfterSuite("least privilege", func(report Report) {
	config := report.SuiteConfig
	if len(config.FocusStrings)+len(config.SkipStrings)+len(config.FocusFiles)+len(config.SkipFiles) > 0 || config.LabelFilter != "" || !report.SuiteSucceeded {
		return // a partial run uses only some of the permissions
	}
	processes, without := 0, map[string]int{}
	for _, spec := range report.SpecReports {
		for _, entry := range spec.ReportEntries {
			if entry.Name != unneeded {
				continue
			}
			processes++
			for right := range strings.SplitSeq(entry.StringRepresentation(), "\n") {
				without[right]++
			}
		}
	}
	Expect(processes).To(Equal(config.ParallelTotal))
	maps.DeleteFunc(without, func(_ string, count int) bool { return count < processes })
	for _, right := range usedByChance {
		delete(without, right.String())
	}
	Expect(slices.Collect(maps.Keys(without))).To(ConsistOf(strings.Split(lines(provedElsewhere), "\n")),
		"only the permissions in provedElsewhere should be unused")
})

var _ = Describe("The shipped roles", func() {
	It("deny the operator Secrets, ConfigMaps and other sensitive operations", func(ctx context.Context) {
		for _, right := range []harness.Permission{
			{Verb: "get", Resource: "secrets"}, {Verb: "list", Resource: "secrets"}, {Verb: "watch", Resource: "secrets"},
			{Verb: "get", Resource: "configmaps"}, {Verb: "list", Resource: "configmaps"},
			{Verb: "create", Resource: "pods"}, {Verb: "create", Resource: "pods/exec"}, {Verb: "get", Resource: "pods/log"},
			{Verb: "create", Resource: "serviceaccounts/token"}, {Verb: "impersonate", Resource: "users"},
			{Verb: "update", Resource: "deployments.apps"}, {Verb: "update", Resource: "services"},
			{Verb: "create", Resource: "applications.application.mycompany.io"}, {Verb: "delete", Resource: "applications.application.mycompany.io"},
			{Verb: "update", Resource: "applications.application.mycompany.io"},
			{Verb: "bind", Resource: "clusterroles.rbac.authorization.k8s.io"}, {Verb: "patch", Resource: "roles.rbac.authorization.k8s.io"},
			{Verb: "patch", Resource: "customresourcedefinitions.apiextensions.k8s.io"},
		} {
			for _, namespace := range []string{"", "default", harness.OperatorNamespace} {
				Expect(may(ctx, harness.OperatorUser, namespace, right)).To(BeFalse(), "%s in %q", right, namespace)
			}
		}
	})

	It("add Applications to the view, edit and admin roles of a namespace", func(ctx context.Context) {
		s, other := newTestNamespace(ctx), newTestNamespace(ctx)
		for _, role := range []string{"view", "edit", "admin"} {
			Expect(env.Client.Create(ctx, &rbacv1.RoleBinding{
				Namespace: s.name, Name: role,
				RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: role},
				Subjects: []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: s.name + ":" + role}},
			})).To(Succeed())
		}
		const allRoles, writers, noRole = "view edit admin", "edit admin", ""
		for _, granted := range []struct{ verbs, subresource, to string }{
			{"get list watch", "", allRoles},
			{"get", "/status", allRoles},
			{"get", "/scale", allRoles},
			{"create update patch delete deletecollection", "", writers},
			{"update patch", "/scale", writers},
			{"update patch", "/status", noRole},
			{"update", "/finalizers", noRole},
		} {
			for verb := range strings.FieldsSeq(granted.verbs) {
				right := harness.Permission{Verb: verb, Resource: v1alpha1.Resource + "." + v1alpha1.GroupName + granted.subresource}
				for _, role := range []string{"view", "edit", "admin"} {
					expected := strings.Contains(granted.to, role)
					// Role aggregation takes effect with a delay.
					Eventually(may).WithContext(ctx).WithArguments(s.name+":"+role, s.name, right).Should(Equal(expected), "%s by %s", right, role)
					Expect(may(ctx, s.name+":"+role, other.name, right)).To(BeFalse(), "%s by %s elsewhere", right, role)
				}
			}
		}
	})
})

// may asks the API server's authorizer whether a user has a permission. An empty namespace means all namespaces.
func may(ctx context.Context, user, namespace string, right harness.Permission) (bool, error) {
	resource, subresource, _ := strings.Cut(right.Resource, "/")
	resource, group, _ := strings.Cut(resource, ".")
	review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
		User: user,
		ResourceAttributes: &authorizationv1.ResourceAttributes{
			Namespace: namespace, Verb: right.Verb, Group: group, Resource: resource, Subresource: subresource,
		},
	}}
	err := env.Client.Create(ctx, review)
	return review.Status.Allowed, err
}

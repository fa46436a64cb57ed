package harness

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"

	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/support/cluster"
)

// Permission is an RBAC permission: one verb on one resource.
type Permission struct {
	Verb string
	// Resource is the plural name with the API group and the subresource: "deployments.apps",
	// "applications.example/status", "services". For a non-resource URL, it is the path.
	Resource string
}

// String formats the permission like "patch deployments.apps".
func (r Permission) String() string { return r.Verb + " " + r.Resource }

func newPermission(verb, group, resource string) Permission {
	name, subresource, _ := strings.Cut(resource, "/")
	if group != "" {
		name += "." + group
	}
	if subresource != "" {
		name += "/" + subresource
	}
	return Permission{Verb: verb, Resource: name}
}

// Denied returns the requests of a user since mark that no role permitted.
func (e *Environment) Denied(user string, mark cluster.Mark) (cluster.Events, error) {
	return e.Audit().Since(mark, cluster.ByUser(user), cluster.Complete(), func(event cluster.Event) bool {
		return event.Annotations["authorization.k8s.io/decision"] == "forbid"
	})
}

// UnusedPermissions returns the permissions that are bound directly to a service account ("system:serviceaccount:…") but
// that none of its requests since mark needed. Permissions of groups, such as system:authenticated, are ignored.
func (e *Environment) UnusedPermissions(ctx context.Context, user string, mark cluster.Mark) ([]Permission, error) {
	granted, err := e.granted(ctx, user)
	if err != nil {
		return nil, err
	}
	events, err := e.Audit().Since(mark, cluster.ByUser(user))
	if err != nil {
		return nil, err
	}
	used := map[Permission]bool{}
	for _, event := range events {
		permission := requiredPermission(event)
		used[permission] = true
		if event.Verb == "patch" && event.Code() == http.StatusCreated {
			// An apply that creates its object also requires the create permission.
			used[Permission{Verb: "create", Resource: permission.Resource}] = true
		}
	}
	return slices.DeleteFunc(granted, func(permission Permission) bool { return used[permission] }), nil
}

// requiredPermission returns the permission that a request needed.
func requiredPermission(event cluster.Event) Permission {
	if event.ObjectRef == nil || event.ObjectRef.Resource == "" {
		path := event.RequestURI
		if uri, err := url.ParseRequestURI(path); err == nil {
			path = uri.Path
		}
		return Permission{Verb: event.Verb, Resource: path}
	}
	resource := event.ObjectRef.Resource
	if event.ObjectRef.Subresource != "" {
		resource += "/" + event.ObjectRef.Subresource
	}
	return newPermission(event.Verb, event.ObjectRef.APIGroup, resource)
}

// granted returns the permissions that role bindings grant to the service account, without duplicates.
func (e *Environment) granted(ctx context.Context, user string) ([]Permission, error) {
	clusterBindings, bindings := &rbacv1.ClusterRoleBindingList{}, &rbacv1.RoleBindingList{}
	if err := e.Client.List(ctx, clusterBindings); err != nil {
		return nil, fmt.Errorf("listing the bindings: %w", err)
	}
	if err := e.Client.List(ctx, bindings); err != nil {
		return nil, fmt.Errorf("listing the bindings: %w", err)
	}
	var permissions []Permission
	add := func(namespace string, subjects []rbacv1.Subject, role rbacv1.RoleRef) error {
		if !slices.ContainsFunc(subjects, func(s rbacv1.Subject) bool { return subjectName(&s) == user }) {
			return nil
		}
		rules, err := e.rules(ctx, namespace, role)
		for i := range rules {
			permissions = append(permissions, permissionsOf(&rules[i])...)
		}
		return err
	}
	for i := range clusterBindings.Items {
		b := &clusterBindings.Items[i]
		if err := add("", b.Subjects, b.RoleRef); err != nil {
			return nil, err
		}
	}
	for i := range bindings.Items {
		b := &bindings.Items[i]
		if err := add(b.Namespace, b.Subjects, b.RoleRef); err != nil {
			return nil, err
		}
	}
	slices.SortFunc(permissions, func(a, b Permission) int {
		return strings.Compare(a.Resource+" "+a.Verb, b.Resource+" "+b.Verb)
	})
	return slices.Compact(permissions), nil
}

func subjectName(s *rbacv1.Subject) string {
	if s.Kind == rbacv1.ServiceAccountKind {
		return "system:serviceaccount:" + s.Namespace + ":" + s.Name
	}
	return s.Name
}

func (e *Environment) rules(ctx context.Context, namespace string, ref rbacv1.RoleRef) ([]rbacv1.PolicyRule, error) {
	if ref.Kind == "ClusterRole" {
		role := &rbacv1.ClusterRole{}
		err := e.Client.Get(ctx, client.ObjectKey{Name: ref.Name}, role)
		return role.Rules, err
	}
	role := &rbacv1.Role{}
	err := e.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: ref.Name}, role)
	return role.Rules, err
}

func permissionsOf(rule *rbacv1.PolicyRule) []Permission {
	var permissions []Permission
	for _, verb := range rule.Verbs {
		for _, path := range rule.NonResourceURLs {
			permissions = append(permissions, Permission{Verb: verb, Resource: path})
		}
		for _, group := range rule.APIGroups {
			for _, resource := range rule.Resources {
				permissions = append(permissions, newPermission(verb, group, resource))
			}
		}
	}
	return permissions
}

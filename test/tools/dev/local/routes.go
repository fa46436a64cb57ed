package main

import (
	"context"
	"fmt"
	"path/filepath"

	"mycompany.io/application-operator/test/support/cluster"
)

// routeRole names a role with the permissions of deploy/components/routes. It is a separate role, so that a second run
// can apply deploy/rbac without a conflict.
const routeRole = "application-operator-routes"

// applyStorefront installs the HTTPRoute CRD, and applies the sample that has all optional children. It does nothing on a
// user's existing cluster.
func (i *installation) applyStorefront(ctx context.Context, t *terminal) error {
	if cluster.UsesExisting() {
		return nil
	}
	if _, err := t.cluster.Kubectl(ctx, "get", "clusterrolebinding/"+routeRole); err == nil {
		return nil // a second run in the same cluster
	}
	if err := t.cluster.InstallRouteCRD(ctx); err != nil {
		return err
	}
	for _, args := range [][]string{
		{"create", "clusterrole", routeRole, "--resource=httproutes.gateway.networking.k8s.io", "--verb=create,delete,get,list,patch,watch"},
		{"create", "clusterrolebinding", routeRole, "--clusterrole=" + routeRole, "--user=" + operatorAccount},
	} {
		if _, err := t.cluster.Kubectl(ctx, args...); err != nil {
			return fmt.Errorf("grant permissions for HTTPRoutes: %w", err)
		}
	}
	if _, err := t.kubectl(ctx, "apply", "--server-side", "--filename", filepath.Join(i.samples(), "storefront.yaml")); err != nil {
		return err
	}
	t.say("storefront has an autoscaler, a disruption budget and a route. No gateway serves traffic here, so its route stays pending, and no metrics scale it.")
	return nil
}

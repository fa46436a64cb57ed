// Package takeover plans the adoption of existing objects by an Application: which objects need the user's consent, and
// which claims of their former owners are dropped. Package write carries it out.
package takeover

import (
	"context"
	"encoding/json"
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/claims"
)

func isSpared(m managedfields.Manager) bool {
	return m.IsAutoscaler() || m.Name == v1alpha1.FieldManagerKept
}

// Plan plans the removal of the former owners' claims on a child. Defaulted is the result of WithDefaults.
func Plan(child *children.Child, defaulted *unstructured.Unstructured) *claims.Takeover {
	return claims.PlanTakeover(child, defaulted, isSpared)
}

// FormerOwners returns the managers from which the adoption takes fields of an existing child.
func FormerOwners(ctx context.Context, c *kube.Client, child *children.Child) ([]managedfields.Manager, error) {
	defaulted, err := WithDefaults(ctx, c, child)
	if err != nil {
		return nil, err
	}
	return Plan(child, defaulted).From, nil
}

// WithDefaults returns the desired child with the API server's defaults, from a dry run that replaces the live spec. If
// the dry run is rejected, it returns the desired child alone, and the defaults stay with their owners.
func WithDefaults(ctx context.Context, c *kube.Client, child *children.Child) (*unstructured.Unstructured, error) {
	desired, replaced := child.Intent.Object(), child.Live.DeepCopy()
	spec, err := json.Marshal(desired.Object["spec"])
	if err != nil {
		return nil, err
	}
	patch := fmt.Appendf(nil, `[{"op":"replace","path":"/spec","value":%s}]`, spec)
	switch err := c.DryRunPatch(ctx, replaced, client.RawPatch(types.JSONPatchType, patch), kube.PluginManager); {
	case kube.IsRejection(err):
		return desired, nil
	case err != nil:
		return nil, err
	}
	desired.Object["spec"] = replaced.Object["spec"]
	if !child.IsDesired(fieldpath.MakePathOrDie("spec", "replicas")) {
		unstructured.RemoveNestedField(desired.Object, "spec", "replicas") // other managers keep the count, even if it equals the default
	}
	return desired, nil
}

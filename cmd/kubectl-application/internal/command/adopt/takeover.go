package adopt

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/claims"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/conversion"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// maxAttempts bounds the patches of a child that keeps changing, for example during a rollout.
const maxAttempts = 10

func isSpared(m managedfields.Manager) bool {
	return conversion.IsAutoscaler(m) || m.Name == v1alpha1.FieldManagerKept
}

// FormerOwners returns the managers from which Run takes fields of an existing child.
func FormerOwners(ctx context.Context, c *kube.Client, child *children.Child) ([]managedfields.Manager, error) {
	defaulted, err := withDefaults(ctx, c, child)
	if err != nil {
		return nil, err
	}
	return claims.PlanTakeover(child, defaulted, isSpared).From, nil
}

// takeOver removes the former owners' claims on a child, and updates child.Live.
func takeOver(ctx context.Context, c *kube.Client, child *children.Child) error {
	defaulted, err := withDefaults(ctx, c, child)
	if err != nil {
		return err
	}
	for range maxAttempts {
		takeover := claims.PlanTakeover(child, defaulted, isSpared)
		if len(takeover.From) == 0 {
			return nil
		}
		patch, err := takeover.Patch()
		if err != nil {
			return err
		}
		live := child.Live.DeepCopy()
		err = c.Patch(ctx, live, client.RawPatch(types.JSONPatchType, patch), fieldOwner)
		if apierrors.IsConflict(err) || apierrors.IsInvalid(err) { // a failed test operation is reported as Invalid
			var readErr error
			if live, readErr = c.Read(ctx, kube.Reference{Kind: live.GroupVersionKind(), Name: live.GetName()}); readErr != nil {
				return readErr
			}
		} else if err != nil {
			return err
		}
		if live.GetResourceVersion() == child.Live.GetResourceVersion() {
			if err == nil {
				err = &PendingError{fmt.Errorf("an admission webhook or policy restores the claims of %s", words.Managers(takeover.From))}
			}
			return err
		}
		child.Live = live
	}
	return &PendingError{errors.New("the object keeps changing")}
}

// withDefaults returns the desired child with the API server's defaults, from a dry run that replaces the live spec. If the dry run is
// rejected, it returns the desired child alone, and the defaults stay with their owners.
func withDefaults(ctx context.Context, c *kube.Client, child *children.Child) (*unstructured.Unstructured, error) {
	desired, replaced := child.Intent.Object(), child.Live.DeepCopy()
	spec, err := json.Marshal(desired.Object["spec"])
	if err != nil {
		return nil, err
	}
	patch := fmt.Appendf(nil, `[{"op":"replace","path":"/spec","value":%s}]`, spec)
	switch err := c.Patch(ctx, replaced, client.RawPatch(types.JSONPatchType, patch), fieldOwner, client.DryRunAll); {
	case isRejection(err):
		return desired, nil
	case err != nil:
		return nil, err
	}
	desired.Object["spec"] = replaced.Object["spec"]
	if !child.Wants(fieldpath.MakePathOrDie("spec", "replicas")) {
		unstructured.RemoveNestedField(desired.Object, "spec", "replicas") // left to others, even while it equals the default
	}
	return desired, nil
}

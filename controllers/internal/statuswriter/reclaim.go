package statuswriter

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/ratelimit"
)

// reclaimStatus restores the operator's ownership of the status after a client has cleared managedFields. If it sends a patch, it returns
// ErrStale, and the resulting event continues the reconcile.
func (r *Reporter) reclaimStatus(ctx context.Context, app *v1alpha1.Application, mem *Memory) error {
	live, err := r.intentOf(app, &app.Status)
	if err != nil {
		return err
	}
	patch, err := reclaimPatch(app, live.Fields())
	if patch == nil || err != nil {
		return err
	}
	if err := mem.outdated.Postpone(app.ResourceVersion, r.Clock.Now()); err != nil {
		return err
	}
	if err := mem.Budget.Spend(ratelimit.Required, r.Clock.Now()); err != nil {
		return err
	}
	patched := app.DeepCopy()
	//nolint:forbidigo // managedFields cannot be changed by an apply
	err = r.Client.Patch(ctx, patched, client.RawPatch(types.JSONPatchType, patch), client.FieldOwner(v1alpha1.FieldManagerStatus))
	if patched.ResourceVersion != app.ResourceVersion || outcome.IsStaleVersion(err) {
		mem.outdated.Record(app.ResourceVersion, r.Clock.Now().Add(r.MaxCacheWait))
	}
	if err != nil {
		return fmt.Errorf("reclaiming the status of the Application: %w", err)
	}
	log.FromContext(ctx).Info("Reclaimed the status, because a client had cleared managedFields")
	return outcome.ErrStale
}

package child

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/adoption"
	"mycompany.io/application-operator/applyconfigs/record"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/pace"
)

// migrate folds what an older operator left on a child, an Update entry under the operator's own name or one of the
// legacy names, into the operator's Apply entry. Such an entry keeps removed fields alive, and the operator's own
// applies conflict with it. It returns the child as it is then.
//
// One patch does it, under an optimistic lock. It changes managedFields and nothing else; an object that this Application
// neither controls nor has the consent to adopt is not touched.
func (s *childSync) migrate(ctx context.Context, live client.Object) (client.Object, error) {
	if live == nil || s.app.Spec.Paused || !metav1.IsControlledBy(live, s.app) && !adoption.Consents(live, s.app) {
		return live, nil
	}
	names := record.Former(live, s.LegacyManagers)
	if names.Len() == 0 {
		return live, nil
	}
	patch, err := record.Fold(live, names)
	if err != nil {
		return nil, err
	}
	migrated, _ := live.DeepCopyObject().(client.Object)
	if err := s.patchRecord(ctx, migrated, "fold", patch); err != nil {
		return nil, err
	}
	s.Metrics.Deprecated.Migrations.WithLabelValues(s.kind.Kind).Inc()
	log.FromContext(ctx).Info("Folded the field managers of an older operator", outcome.KeyChild, s.kind.Kind, outcome.KeyOutcome, outcome.Migrated, outcome.KeyManagers, sets.List(names))
	return migrated, nil
}

// patchRecord sends a JSON patch that changes who owns what, and no value. Among the writes that were refused, it is remembered by what
// it is for: the patch itself holds a resourceVersion, so it would never be the same again.
func (s *childSync) patchRecord(ctx context.Context, live client.Object, what string, patch []byte) error {
	return s.write(live, what, pace.ForChange, func() error {
		//nolint:forbidigo // managedFields cannot be changed by an apply
		return s.Client.Patch(ctx, live, client.RawPatch(types.JSONPatchType, patch), client.FieldOwner(v1alpha1.FieldManager))
	})
}

package child

import (
	"context"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/record"
	"mycompany.io/application-operator/controllers/internal/outcome"
)

// Orphan gives a child up without changing what it does: in one patch it loses its owner reference to app, the operator's
// entries in managedFields, and the labels that the operator set by itself, by which tools would take it for somebody's. It
// reports whether the child is there to stay, or never was there.
func (s *Syncer) Orphan(ctx context.Context, app *v1alpha1.Application, mem *Memory, kind *desired.Kind) (kept bool, err error) {
	// What matters is what is there now: the Application goes with the last child that was missed.
	live := kind.New()
	err = s.APIReader.Get(ctx, client.ObjectKeyFromObject(app), live)
	if apierrors.IsNotFound(err) {
		// A load balancer's 404 looks the same, and the garbage collector would delete what is believed to be gone. An empty list is the API
		// server's own word.
		there := &metav1.PartialObjectMetadataList{}
		there.SetGroupVersionKind(kind.GroupVersionKind)
		if unknown := s.APIReader.List(ctx, there, client.InNamespace(app.Namespace), client.MatchingFields{"metadata.name": app.Name}); unknown != nil {
			return false, unknown
		}
		if len(there.Items) == 0 {
			return !mem.seen && !meta.IsStatusConditionTrue(app.Status.Conditions, v1alpha1.ConditionSynced), nil
		}
	}
	if err != nil {
		return false, err
	}
	if !live.GetDeletionTimestamp().IsZero() {
		return false, nil
	}
	if owner := metav1.GetControllerOf(live); owner != nil && owner.UID != app.UID {
		return true, nil
	}
	if !metav1.IsControlledBy(live, app) && !record.ClaimedFor(live, app) {
		// With kubectl delete --cascade=orphan the garbage collector takes the owner reference, but not the claims.
		return true, nil
	}
	patch, err := record.Release(live, app, desired.OwnLabels(app, kind))
	if err != nil {
		return false, err
	}
	release := &childSync{Syncer: s, app: app, mem: mem, want: &Desired{}}
	if err := release.patchRecord(ctx, live, "release", patch); err != nil {
		return false, err
	}
	log.FromContext(ctx).Info("Let go", outcome.KeyChild, kind.Kind, outcome.KeyOutcome, outcome.Orphaned)
	return true, nil
}

// IsNamespaceGoing asks, by a dry run, whether the namespace of app takes no new objects since it is being deleted. The operator has no
// right to read namespaces.
func (s *Syncer) IsNamespaceGoing(ctx context.Context, app *v1alpha1.Application) bool {
	object := &unstructured.Unstructured{}
	object.SetGroupVersionKind(desired.DeploymentKind.GroupVersionKind)
	object.SetNamespace(app.Namespace)
	object.SetName(string(app.UID)) // which no object is called
	return outcome.Classify(s.dryRun(ctx, object, desired.DeploymentKind.New())) == outcome.FailureTerminating
}

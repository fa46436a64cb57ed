package controller

import (
	"bytes"
	"context"
	"slices"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	storev1 "example.com/store-operator/api/v1"

	"mycompany.io/application-operator/applyconfigs/ssa"
)

// spareUsedConfigMaps returns the Options.Spare that keeps the ConfigMap of an earlier release while a pod can still need it.
func (r *Reconciler) spareUsedConfigMaps(ctx context.Context, store *storev1.Store) func(client.Object, ssa.SetResult) bool {
	return func(old client.Object, applied ssa.SetResult) bool {
		if _, isConfigMap := old.(*corev1.ConfigMap); !isConfigMap {
			return false
		}
		return isRollingOut(applied) || r.isInHistory(ctx, store, old)
	}
}

// isRollingOut reports whether an old pod may still need its ConfigMap to restart. Until the StatefulSet controller has observed the
// latest generation, the status describes the previous rollout.
func isRollingOut(applied ssa.SetResult) bool {
	sts := statefulSetIn(applied)
	return sts.Status.ObservedGeneration < sts.Generation ||
		sts.Status.CurrentRevision != sts.Status.UpdateRevision ||
		sts.Status.UpdatedReplicas < sts.Status.Replicas
}

// isInHistory reports whether kubectl rollout undo can return to a pod template that names a ConfigMap.
func (r *Reconciler) isInHistory(ctx context.Context, store *storev1.Store, old client.Object) bool {
	revisions := &appsv1.ControllerRevisionList{}
	err := r.children.Client.List(ctx, revisions, client.InNamespace(store.Namespace), client.MatchingLabels(labels(store)))
	if err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Cannot read the StatefulSet's history, so an old object stays", "object", old.GetName())
		return true
	}
	return slices.ContainsFunc(revisions.Items, func(revision appsv1.ControllerRevision) bool {
		return bytes.Contains(revision.Data.Raw, []byte(strconv.Quote(old.GetName())))
	})
}

package conflict

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/record"
)

// isSyncedFromGit reports whether Argo CD or Flux would undo an edit of the Application. If that edit had ended the claim
// on a hotfix, the operator would then roll out the value that the hotfix has replaced.
func isSyncedFromGit(app *v1alpha1.Application) bool {
	// Argo CD can also track by a label that charts set too. Only its field manager reveals it then.
	isArgoCD := func(entry metav1.ManagedFieldsEntry) bool { return entry.Manager == "argocd-controller" }
	return slices.ContainsFunc(app.ManagedFields, isArgoCD) ||
		app.Annotations[record.ArgoCDTrackingAnnotation] != "" ||
		app.Labels[record.FluxKustomizationLabel] != "" ||
		app.Labels[record.FluxHelmReleaseLabel] != ""
}

// gitWarning returns the sentence that precedes any advice to edit the spec, or "" if the Application is not synced from Git.
func gitWarning(app *v1alpha1.Application) string {
	if !isSyncedFromGit(app) {
		return ""
	}
	return "Change the spec only in Git, because a sync would undo an edit of the Application in the cluster"
}

package conflict

import (
	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/fieldmanager"
)

// isSyncedFromGit reports whether Argo CD or Flux would undo an edit of the Application. If that edit had ended the claim
// on a hotfix, the operator would then roll out the value that the hotfix has replaced.
func isSyncedFromGit(app *v1alpha1.Application) bool { return fieldmanager.OfGitOpsTool(app) != "" }

// gitWarning returns the sentence that precedes any advice to edit the spec, or "" if the Application is not synced from Git.
func gitWarning(app *v1alpha1.Application) string {
	return when(isSyncedFromGit(app), "Change the Application only in Git, because a sync undoes other edits")
}

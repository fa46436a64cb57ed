package conflict

import (
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/controllers/childplan"
	"mycompany.io/application-operator/controllers/childplan/hotfix"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
)

// remedyOfHotfix is childplan.Remedy for the result of a Deployment without an undo.
func remedyOfHotfix(app *v1alpha1.Application, deployment *outcome.Result) string {
	return childplan.Remedy(app, hotfixChild(deployment), childplan.NoUndo, false, speller{app})
}

func hotfixChild(r *outcome.Result) hotfix.Child {
	return hotfix.Child{Row: desired.RowOf(r.Kind), Live: r.Live, Desired: r.Intent, Conflicts: r.Conflicts}
}

// speller is the childplan.Speller of the status.
type speller struct{ app *v1alpha1.Application }

func (speller) Line(line string) string { return line }

func (s speller) Fields(paths []fieldpath.Path) string {
	return phrase.And(phrase.Fields(s.app, paths)) + when(len(paths) > phrase.MaxListed, ", see the Deployment's managedFields")
}

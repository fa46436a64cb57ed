package conflict

import (
	"fmt"
	"slices"
	"strings"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
)

// adviceOnFields returns the remedies for some conflicting fields of a child: the edits of the spec, and then the step takeField.
func adviceOnFields(
	app *v1alpha1.Application, sources *desired.Sources, result *outcome.Result, fields []ownership.FieldConflict, takeField string,
) string {
	var parts, edits []string
	var conflicts []ownership.Conflict
	paths := map[string][]string{} // by their edit
	valueAt := liveValues(result)
	for _, field := range phrase.FirstOf(fields, phrase.MaxConflicts) { // the status does not list further fields
		conflicts = append(conflicts, field.Conflicts...)
		edit := specEdits(sources, result, valueAt, field)
		if edit != "" && paths[edit] == nil {
			edits = append(edits, edit)
		}
		paths[edit] = append(paths[edit], phrase.Field(app, field.Field))
	}

	if isStoppedByHotfix(result) {
		parts = append(parts, "Scaling the Deployment up can start the stopped release again",
			"To start another release, deploy it with replicas: 0, wait for Ready, and then raise replicas",
			when(isSyncedFromGit(app), "In Git, that takes two commits"))
	}
	if len(edits) > 0 && !isSyncedFromGit(app) { // gitWarning names the place for the other Applications
		parts = append(parts, "To change the spec, edit "+usersFile+", and deploy that")
	}
	for _, edit := range edits {
		parts = append(parts, fmt.Sprintf("For %s, you can %s", strings.Join(phrase.FirstOf(paths[edit], maxNamedConflicts), " and "), edit))
	}
	if slices.ContainsFunc(conflicts, func(c ownership.Conflict) bool { return targetsOwnNumber(app, sources, result, c) }) {
		parts = append(parts, "To keep a targetPort that is the port's number, "+setTargetsByNumber)
	}
	if slices.ContainsFunc(conflicts, func(c ownership.Conflict) bool { return isOnRules(sources, result, c) }) {
		parts = append(parts, keepRules)
	}
	take := "To apply the spec's value, " + takeField
	if slices.ContainsFunc(conflicts, func(c ownership.Conflict) bool { return fieldmanager.MayKeepWriting(c.Owner()) && !c.IsFirm() }) {
		take = "If a manager keeps writing a field, set spec.conflictPolicy to Yield. If it has stopped, and the spec's value should apply, " + takeField
	} else if slices.ContainsFunc(conflicts, isWithAutoscaler) {
		take = "If no HorizontalPodAutoscaler sets the count any more, and the spec's value should apply, " + takeField
	}
	return phrase.Sentences(append(parts, take)...)
}

package conflict

import (
	"fmt"
	"slices"
	"strings"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/record"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
)

// advice returns the remedies for some conflicting fields of a child: the edits of the spec, and then taking the fields.
func advice(
	app *v1alpha1.Application, sources *desired.Sources, result *outcome.Result, fields []ownership.FieldConflict, manifest *manifestName,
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
		paths[edit] = append(paths[edit], phrase.Path(field.Field))
	}

	if isStoppedByHotfix(result) {
		parts = append(parts, "Scaling the Deployment up can start the stopped release again",
			fmt.Sprintf("To start another release, put it into %s with replicas: 0, deploy that, wait until the Application is Ready, "+
				"and then raise replicas", manifest.mention()))
		if isSyncedFromGit(app) {
			parts = append(parts, "In Git, that takes two commits")
		}
	}
	if len(edits) > 0 && !isSyncedFromGit(app) { // gitWarning names the place for the other Applications
		parts = append(parts, fmt.Sprintf("To change the spec, edit %s, and deploy that", manifest.mention()))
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
	if slices.ContainsFunc(conflicts, func(c ownership.Conflict) bool { return record.MayKeepWriting(c.Owner()) && !c.IsFirm() }) {
		take = "If its manager has stopped writing a field, " + takeField + " to apply the spec's value; if not, set spec.conflictPolicy to Yield"
	} else if slices.ContainsFunc(conflicts, isWithAutoscaler) {
		take = "If no HorizontalPodAutoscaler sets the count any more, " + takeField + " to apply the spec's value"
	}
	return phrase.Sentences(append(parts, take)...)
}

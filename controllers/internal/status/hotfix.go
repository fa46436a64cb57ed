package status

import (
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/record"
	"mycompany.io/application-operator/controllers/internal/outcome"
)

// setAbsorb is the step that ends the claims of one-time managers. They never release a field, so an equal value in the
// spec alone would only postpone the conflict.
const setAbsorb = "set spec.hotfixPolicy to Absorb"

// areOneTime reports whether kubectl commands have caused all of the conflicts.
func areOneTime(conflicts []ownership.Conflict) bool {
	return !slices.ContainsFunc(conflicts, func(c ownership.Conflict) bool { return !c.Owner().IsOneTime() })
}

// hotfixMessage describes conflicts that kubectl commands have caused: their effect, the edit that ends them, and the
// plugin's commands.
func hotfixMessage(app *v1alpha1.Application, sources *desired.Sources, result *outcome.Result) string {
	blocked := "its changes"
	if result.Kind == desired.DeploymentKind.Kind {
		blocked = "releases"
	}

	conflicts := slices.Clone(result.Conflicts)
	var steps []string
	needsEqualValues := false
	for i, conflict := range firstOf(conflicts, maxConflicts) {
		switch way := wayToKeepPort(sources, result, conflict); {
		case way != "":
			// The number of the port is the cause, and not its name.
			conflicts[i].Field, conflicts[i].Against = strings.TrimSuffix(conflict.Field, ".name"), ""
			steps = append(steps, "either "+way+" or undo the change")
		case conflict.IsRepeated():
			steps = append(steps, removeDuplicates)
		case conflict.Against != "": // two different fields exclude each other
			steps = append(steps, "change one of the two fields")
		default:
			needsEqualValues = true
		}
	}
	steps = firstOf(slices.Compact(steps), maxNamedConflicts)
	if needsEqualValues {
		steps = append(steps, "give the spec and the "+result.Kind+" the same value")
	}
	if app.Spec.HotfixPolicy != v1alpha1.HotfixAbsorb {
		if areShared(result) && metav1.IsControlledBy(result.Live, app) {
			steps = nil
		}
		steps = append(steps, setAbsorb)
	}

	edit := strings.Join(steps, ", and ")
	return fmt.Sprintf("%s was not updated, so %s are blocked: %s. %s; or run kubectl application keep or take",
		result.Describe(), blocked, listConflicts(conflicts), strings.ToUpper(edit[:1])+edit[1:])
}

// areShared reports whether the operator also owns every conflicting field, so that an earlier spec had its live value.
func areShared(result *outcome.Result) bool {
	owned := record.Of(result.Live).Fields(record.Operator)
	return !slices.ContainsFunc(result.Conflicts, func(c ownership.Conflict) bool { return c.IsRepeated() || !owned.Has(c.Path) })
}

// wayToKeepPort says which field of the spec keeps a live port, if the conflict is about one. The wrong field would change
// the port of the pods.
func wayToKeepPort(sources *desired.Sources, result *outcome.Result, conflict ownership.Conflict) string {
	source, exists := sourceOf(sources, result, conflict)
	if !exists || conflict.Against == "" || source.Copied || !source.Held || conflict.IsRepeated() {
		return ""
	}
	return wayToSetPort(source, result.Kind, conflict)
}

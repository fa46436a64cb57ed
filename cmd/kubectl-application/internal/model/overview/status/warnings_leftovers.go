package status

import (
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// Leftovers warns about the fields of a child that are not in the spec and that no controller manages. List items without an owner get
// their own warning, so that the command which removes a variable of a hotfix spares an injected sidecar.
func Leftovers(target shell.Target, s *snapshot.State, child *children.Child, conflicting []conflicts.Conflict, except ...fieldpath.Path) []Warning {
	parts := slices.DeleteFunc(child.Leftovers(), func(part fieldpath.Path) bool {
		// A yielded part replaces one of the spec.
		isInPart := func(c conflicts.Conflict) bool {
			return c.Object == child.Object && managedfields.IsWithin(c.Path, part)
		}
		return slices.ContainsFunc(conflicting, isInPart) || slices.ContainsFunc(except, part.Equals)
	})
	if len(parts) == 0 {
		return nil
	}

	var all []Warning
	edited, unowned := splitByOwner(child, parts)
	if w := LeftoverWarning(target, s, child, edited, conflicting...); w != nil {
		all = append(all, *w)
	}
	if w := LeftoverWarning(target, s, child, unowned, conflicting...); w != nil {
		w.Message += " They have no owner, so a webhook or policy may have added them."
		w.Remedy.Why = "leave these fields if a webhook or policy is meant to add them. Otherwise, " + w.Remedy.Why
		all = append(all, *w)
	}
	return all
}

// splitByOwner separates the list items that no manager has added. Only the owner of the item itself counts, because kubectl set env
// also writes into a sidecar.
func splitByOwner(child *children.Child, parts []fieldpath.Path) (edited, unowned []fieldpath.Path) {
	owned := managedfields.Recorded(child.Live).AllFields()
	for _, part := range parts {
		isItem := part[len(part)-1].Key != nil
		if isItem && !owned.Has(part) {
			unowned = append(unowned, part)
		} else {
			edited = append(edited, part)
		}
	}
	return edited, unowned
}

// LeftoverWarning describes the given leftovers of a child. It returns nil if there are none, or if the plugin cannot read the whole spec.
func LeftoverWarning(target shell.Target, s *snapshot.State, child *children.Child, parts []fieldpath.Path, conflicting ...conflicts.Conflict) *Warning {
	if len(parts) == 0 || s.HasUnknownFields {
		return nil
	}
	format := "%s has fields that are not in the spec, and that an ordinary release leaves: %s."
	if !metav1.IsControlledBy(child.Live, s.App) { // an adoption removes some, such as a replaced port
		format = "%s has fields that are not in the spec, and that may stay: %s."
	}
	w := &Warning{Reason: "LeftoverFields", Message: fmt.Sprintf(format, child.Reference(), words.Paths(parts, maxListedPaths))}

	// Name the parts that other values refer to.
	split := conflicts.SplitByNeed(s, child, conflicting, parts)
	if len(split.Needed) == len(parts) {
		w.Message += " Your manifest needs them in their live order, because other values refer to them."
	} else if len(split.Needed) > 0 {
		w.Message += " Your manifest needs those that other values refer to, in their live order: " + words.Paths(split.Needed, maxListedPaths) + "."
	}
	if used := split.UsedVariables; len(used) > 0 {
		variables := "these variables"
		if len(used) < len(parts) {
			variables += ": " + words.Paths(used, maxListedPaths)
		}
		w.Message += " Another value uses " + variables + ". Copy them into your manifest, in their live order."
		w.Alternative = &Next{Why: conflicts.RemoveUsedVariables, Command: conflicts.RemoveCommand(target, child, used)}
	}

	// The remedy removes none of those.
	w.Remedy.Command = conflicts.RemoveCommand(target, child, split.Removable)
	switch len(split.Removable) {
	case len(parts):
		w.Remedy.Why = "add these fields to your manifest or Helm values or, if they are not needed, remove them"
	case 0:
		w.Remedy.Why = "look up these fields, and add them to your manifest or Helm values"
		w.Remedy.Command = target.Kubectl("get", child.Reference(), "--output=yaml")
	default:
		w.Remedy.Why = "add the needed fields to your manifest or Helm values, and add or remove the others"
	}
	return w
}

package message

import (
	"fmt"
	"maps"
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
)

// Retained returns the leftovers of an apply, and a message that names them: the fields that the operator has stopped
// applying and that other managers keep in the child. It omits the replica count, whose hand-over is intended.
func Retained(result *outcome.Result) (fields []string, message string) {
	if result.Outcome != outcome.Configured || result.Difference.Extra.Empty() {
		return nil, ""
	}
	released := result.Difference.Extra.Difference(result.Intent.Fields()).Leaves().Difference(fieldpath.NewSet(desired.ReplicasPath))
	managed, _ := managedfields.Parse(result.Live.GetManagedFields()) // an entry that cannot be parsed is left out of the message
	owners := map[string][]string{}
	for _, entry := range managed {
		if entry.Manager == fieldmanager.Operator {
			continue
		}
		entry.Fields.Intersection(released).Iterate(func(path fieldpath.Path) {
			field := phrase.Path(phrase.ForeignPart(path, result.Intent.Fields()).String())
			owners[field] = append(owners[field], fmt.Sprintf("%q", entry.Name))
		})
	}
	return slices.Sorted(maps.Keys(owners)), fmt.Sprintf("The spec no longer sets these fields, but %s keeps them, since other managers own them as well: %s. "+
		"They stay until they are removed from the %s", result.Describe(), listOwned(owners), result.Kind)
}

// Removed returns the fields of other managers that an apply has removed, and a message that names them.
func Removed(result *outcome.Result) (fields []string, message string) {
	if len(result.Removed) == 0 {
		return nil, ""
	}
	owners := ownersByField(result.Removed)
	return slices.Sorted(maps.Keys(owners)), fmt.Sprintf("%s has lost values of other managers, "+
		"because the spec has removed or renamed their container, port or other list item. "+
		"If they are still needed, put them into the Application's manifest or Helm values. Removed: %s", result.Describe(), listOwned(owners))
}

// Dropped returns the fields that the operator has taken from one-time managers, and a message that names them.
func Dropped(result *outcome.Result) (fields []string, message string) {
	if len(result.Dropped) == 0 {
		return nil, ""
	}
	owners := ownersByField(result.Dropped)
	verb := "has"
	for _, entry := range result.Dropped {
		if !entry.Fields.Leaves().Intersection(result.Difference.Changed.Union(result.Difference.Extra)).Empty() {
			verb = "had"
		}
	}
	return slices.Sorted(maps.Keys(owners)), fmt.Sprintf("The spec %s the live values of these fields of %s, so the operator dropped the claims of "+
		"their one-time field managers: %s", verb, result.Describe(), listOwned(owners))
}

// Replaced returns the fields of a hotfix that spec.replacesHotfix has ended, and a message that names them with their managers.
func Replaced(result *outcome.Result) (fields []string, message string) {
	if len(result.Replaced) == 0 {
		return nil, ""
	}
	owners := ownersByField(result.Replaced)
	return slices.Sorted(maps.Keys(owners)), fmt.Sprintf("spec.replacesHotfix has ended a hotfix of %s, so these fields now follow the spec: %s",
		result.Describe(), listOwned(owners))
}

// ownersByField returns the quoted names of the managers for each field of some entries.
func ownersByField(entries managedfields.Entries) map[string][]string {
	owners := map[string][]string{}
	for _, entry := range entries {
		for path := range entry.Fields.Leaves().All() {
			field := phrase.Path(path.String())
			owners[field] = append(owners[field], fmt.Sprintf("%q", entry.Name))
		}
	}
	return owners
}

package status

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/plan"
	"mycompany.io/application-operator/applyconfigs/record"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
)

var specPath = fieldpath.MakePathOrDie("spec")

// unmanagedMessage names the list items that a child has besides those of the spec, such as a variable of another manager. The operator
// leaves them in place, but users should know that the child has more than the spec says.
func unmanagedMessage(result *outcome.Result, except ...string) string {
	if result.Live == nil || result.Intent == nil || result.Intent.Fits(result.Live) {
		return ""
	}
	foreign, err := result.Intent.Foreign(result.Live, nil)
	if err != nil {
		return "" // unreachable after a successful comparison with the intent
	}
	unowned, err := result.Intent.Unowned(result.Live, nil)
	if err != nil {
		return ""
	}
	owners := map[string][]string{}
	for _, entry := range foreign {
		if entry.Subresource != "" {
			continue
		}
		entry.Fields.Iterate(func(path fieldpath.Path) {
			part := phrase.ForeignPart(path, result.Intent.Fields())
			isEntry := managedfields.IsWithin(path, specPath) && part[len(part)-1].Key != nil
			if isEntry {
				owners[phrase.Path(part.String())] = append(owners[phrase.Path(part.String())], fmt.Sprintf("%q", entry.Name))
			}
		})
	}
	for _, field := range except {
		delete(owners, field)
	}
	unownedItems := map[string][]string{}
	unowned.Iterate(func(path fieldpath.Path) {
		isEntry := managedfields.IsWithin(path, specPath) && path[len(path)-1].Key != nil
		if isEntry {
			unownedItems[phrase.Path(path.String())] = nil
		}
	})
	var parts []string
	if len(owners) > 0 {
		parts = append(parts, fmt.Sprintf("%s has fields that are not in the spec: %s. They stay until they are removed",
			result.Describe(), listOwned(owners)))
	}
	if len(unownedItems) > 0 {
		parts = append(parts, fmt.Sprintf("%s has fields that no manager owns: %s. They are %s",
			result.Describe(), listOwned(unownedItems), unownedOrigins))
	}
	return phrase.Sentences(parts...)
}

// Retained returns the leftovers of an apply, and a message that names them: the fields that the operator has stopped
// applying and that other managers keep in the child. It omits the replica count, whose hand-over is intended.
func Retained(result *outcome.Result) (fields []string, message string) {
	if result.Outcome != outcome.Configured || result.Difference.Extra.Empty() {
		return nil, ""
	}
	released := result.Difference.Extra.Difference(result.Intent.Fields()).Leaves().Difference(fieldpath.NewSet(replicasPath))
	managed, _ := managedfields.Parse(result.Live.GetManagedFields()) // an entry that cannot be parsed is left out of the message
	owners := map[string][]string{}
	for _, entry := range managed {
		if entry.Manager == record.Operator {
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

// unownedObstacles names the live fields without an owner that make the apply invalid. The operator does not remove
// them, because the spec does not mention them.
func unownedObstacles(result *outcome.Result) string {
	if result.Live == nil || result.Intent == nil {
		return ""
	}
	var fields []string
	for _, path := range plan.UnownedObstacles(result.Intent, result.Live, outcome.RejectedFields(result.Err)) {
		fields = append(fields, phrase.Path(path.String()))
	}
	if len(fields) == 0 {
		return ""
	}
	return fmt.Sprintf("%s has %s, which no manager owns: set a suitable value in the Application's manifest or Helm values, "+
		"or remove the field from the %s", result.Describe(), phrase.List(fields), result.Kind)
}

// unownedOrigins lists the origins of an unowned field. They cannot be distinguished, because admission is not recorded as an owner.
const unownedOrigins = "left over from an earlier spec, or set by a webhook or policy"

func listOwned(owners map[string][]string) string {
	fields := slices.Sorted(maps.Keys(owners))
	for i, field := range phrase.FirstOf(fields, phrase.MaxListed) {
		slices.Sort(owners[field])
		if len(owners[field]) > 0 {
			fields[i] = fmt.Sprintf("%s of %s", field, strings.Join(slices.Compact(owners[field]), " and "))
		}
	}
	return phrase.List(fields)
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

package hotfix

import (
	"slices"

	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

var podMetadataPath = fieldpath.MakePathOrDie("spec", "template", "metadata")

// HeldBack returns the pod fields that ending the conflicts of a Deployment deploys too: those that do not conflict, and whose
// values the live template lacks. missing groups the fields without any live value into whole parts, such as a probe or a variable.
func HeldBack(intent *ownership.Intent, live ownership.Object, conflicts []ownership.Conflict) (fields, missing []fieldpath.Path) {
	if intent == nil || live == nil {
		return nil, nil
	}
	difference, err := intent.Compare(live)
	if err != nil || difference.Untracked {
		return nil, nil
	}

	// A field that admission has changed or removed is still the operator's, and so is not Missing.
	lacking := intent.WithoutDefaults(difference.Changed.Intersection(difference.Missing))
	lacking = lacking.RecursiveDifference(HeldFields(conflicts))
	content, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(live) // does not fail for an object that could be compared
	fields = slices.DeleteFunc(managedfields.LeavesWithin(lacking, ownership.PodTemplatePath), func(path fieldpath.Path) bool {
		value, _ := intent.Value(path)
		if value == "" && isOfVariable(path) {
			// The API server does not store that value. A missing variable still counts, because its name is a field too.
			return ownership.ValueAt(content, path) == nil
		}
		object, isObject := value.(map[string]any)
		return isObject && len(object) == 0 // an empty struct alone replaces no pod
	})
	if len(fields) == 0 {
		return nil, nil
	}

	parts := fieldpath.NewSet()
	for _, field := range fields {
		if ownership.ValueAt(content, field) == nil {
			parts.Insert(missingPart(content, field))
		}
	}
	return fields, managedfields.LeavesWithin(parts, nil)
}

// HeldFields returns the fields that other managers hold: the desired field of each conflict, and the live one that it is against.
func HeldFields(conflicts []ownership.Conflict) *fieldpath.Set {
	held := fieldpath.NewSet()
	for _, c := range conflicts {
		held.Insert(c.Path)
		held.Insert(c.AgainstPath)
	}
	return held
}

// isOfVariable reports whether a field inside a pod template is the name or the value of an environment variable.
func isOfVariable(field fieldpath.Path) bool {
	return field[len(field)-3].Equals(fieldpath.FieldNameElement("env"))
}

// missingPart returns the largest part around a field that an object lacks. It names an item, a label or an annotation singly.
func missingPart(live map[string]any, field fieldpath.Path) fieldpath.Path {
	if managedfields.IsWithin(field, podMetadataPath) {
		return field
	}
	for n := 1; n < len(field); n++ {
		if field[n].Key == nil && ownership.ValueAt(live, field[:n]) == nil {
			return field[:n]
		}
	}
	return field
}

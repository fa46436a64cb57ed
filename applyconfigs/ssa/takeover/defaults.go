package takeover

import (
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/planner"
	"mycompany.io/application-operator/applyconfigs/ssa/serverdefault"
)

// DropDefaults returns the object as it is once the selected managers have lost their claims on the API server's defaults
// in fields that the intent omits. That changes no value and ends no conflict. It returns live itself if there is no such claim.
func DropDefaults(
	types apimanagedfields.TypeConverter, intent *ownership.Intent, live ownership.Object, selected func(managedfields.Manager) bool,
) (ownership.Object, error) {
	if !canTake(intent, live, selected) {
		return live, nil
	}

	// A claim can block the removal of other fields in a way that only a rejected apply reveals. Dropping that claim would start
	// a blocked release at an upgrade of the operator, so wait until no field is leaving the intent.
	self, managed := intent.Manager(), managedfields.Recorded(live)
	if !managed.Fields(self).Difference(intent.Fields()).Empty() {
		return live, nil
	}
	claimed := fieldpath.NewSet()
	for _, entry := range managed {
		if selected(entry.Manager) {
			claimed = claimed.Union(entry.Fields.Leaves())
		}
	}
	defaults, err := omittedDefaults(intent, live, claimed)
	if err != nil || defaults.Empty() {
		return live, err
	}

	// An omitted field can still conflict, as maxSurge does with the strategy Recreate.
	plan, err := planner.New(intent, live, planner.Options{Types: types, Yield: true})
	if err != nil {
		return nil, err
	}
	conflicting := managedfields.Select(defaults, func(path fieldpath.Path) bool {
		return managedfields.Holds(plan.Difference.Changed, path) // at another API version, a claim on a struct can cover its values
	})
	for _, conflict := range plan.Conflicts {
		conflicting.Insert(conflict.Path)
	}
	defaults = defaults.RecursiveDifference(conflicting)

	claims := candidatesFor(live, self, selected, defaults)
	if len(claims) == 0 {
		return live, nil
	}
	for i := range claims {
		claims[i].Fields = withEmptiedParents(claims[i].Fields, defaults)
	}
	entries, err := Take(plan.Target, live, claims, self)
	return WithEntries(live, entries), err
}

// metadata are the parts of an object in which the API server fills in no default.
var metadata = fieldpath.NewSet(fieldpath.MakePathOrDie("metadata"), fieldpath.MakePathOrDie("spec", "template", "metadata"))

// omittedDefaults returns those of the claimed leaves that the intent lacks, and that protect no chosen value.
func omittedDefaults(intent *ownership.Intent, live ownership.Object, claimed *fieldpath.Set) (*fieldpath.Set, error) {
	omitted := claimed.Difference(intent.Fields()).RecursiveDifference(metadata)
	if omitted.Empty() {
		return omitted, nil
	}
	values, err := liveValues(intent, live)
	if err != nil {
		return nil, err
	}

	return managedfields.Select(omitted, func(path fieldpath.Path) bool {
		// The API server gives each container empty resources. Another empty struct can be a choice, such as emptyDir.
		_, isStruct := values.ValueAt(path).(map[string]any)
		mayBeChoice := isStruct && !path[len(path)-1].Equals(fieldpath.FieldNameElement("resources"))
		isDefault := !mayBeChoice && values.HasDefault(path)

		// A manager that has added a struct still owns it after a second command has taken all its fields.
		isDesiredStruct := managedfields.Holds(intent.Fields(), path)
		return isDefault || isDesiredStruct
	}), nil
}

// withEmptiedParents returns the owned fields that are released, and the owned structs that contain no other owned field.
// A list item stays with the owner of its key.
func withEmptiedParents(owned, released *fieldpath.Set) *fieldpath.Set {
	kept := owned.Leaves().Difference(released)
	return managedfields.Select(owned, func(path fieldpath.Path) bool { return !managedfields.Holds(kept, path) })
}

func liveValues(intent *ownership.Intent, live ownership.Object) (serverdefault.Object, error) {
	lookUp, err := intent.LiveValues(live)
	valueAt := func(path fieldpath.Path) any {
		value, _ := lookUp(path)
		return value
	}
	return serverdefault.Object{Kind: intent.GroupVersionKind().GroupKind(), ValueAt: valueAt}, err
}

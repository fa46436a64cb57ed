package ownership

import (
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
)

// WithDefaults returns a copy of the intent in which the given fields are marked as defaults, which give way to other
// managers; see [Intent.YieldDefaults]. The fields must have string values.
func (i *Intent) WithDefaults(fields *fieldpath.Set) *Intent {
	with := *i
	with.defaults = fields.Intersection(i.fields)
	return &with
}

// WithoutDefaults returns those of the given fields that were not declared as defaults of the intent by
// [Intent.WithDefaults].
func (i *Intent) WithoutDefaults(fields *fieldpath.Set) *fieldpath.Set {
	if i.defaults == nil {
		return fields
	}
	return fields.Difference(i.defaults)
}

// podLabels is the path of the pod template's labels. Adding or changing one of them restarts all pods.
var podLabels = fieldpath.NewSet(fieldpath.MakePathOrDie("spec", "template", "metadata", "labels"))

// YieldDefaults returns the intent without the defaults that other managers own with a different live value. These are
// not conflicts, because no user asked for the fields. The intent includes them again once their owners release them.
//
// To avoid a restart, default pod labels are never added to an existing object: the intent keeps only those that its
// manager owns, or that already have the desired value.
//
// It returns an error if live does not match the schema of the intent's kind.
func (i *Intent) YieldDefaults(live Object) (*Intent, error) {
	if i.defaults == nil || isNil(live) {
		return i, nil
	}
	owned, ofPods := i.defaults, Within(i.defaults, podLabels)
	if managed := managedfields.Recorded(live); len(managed) > 0 { // otherwise before-first-apply will own every field
		owned, ofPods = owned.Intersection(managed.OtherFields(i.manager)), ofPods.Difference(managed.Fields(i.manager))
	}
	if owned.Empty() && ofPods.Empty() {
		return i, nil
	}
	liveValue, err := i.LiveValues(live)
	if err != nil {
		return nil, err
	}
	yielded := managedfields.Select(owned.Union(ofPods), func(path fieldpath.Path) bool {
		desired, _ := i.Value(path)
		current, exists := liveValue(path)
		if current == desired {
			return false
		}
		return exists || ofPods.Has(path)
	})
	return i.WithoutFields(yielded)
}

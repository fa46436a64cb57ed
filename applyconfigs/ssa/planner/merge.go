package planner

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Merge returns the object that one or more steps produce from live, which is nil if the object does not exist. It is
// computed locally, so it has no managedFields, and lacks the effects of defaulting and admission. If the API server
// would reject a step because of conflicts, Merge returns those conflicts instead.
func Merge(live ownership.Object, steps []*ownership.Intent) (*unstructured.Unstructured, []ownership.Conflict, error) {
	step, merged := steps[0], steps[0].Alone()
	if live != nil {
		var conflicts []ownership.Conflict
		var err error
		merged, conflicts, err = step.Merge(live)
		if merged == nil {
			return nil, conflicts, err
		}
	}
	object := merged.Object()
	if len(steps) == 1 {
		return object, nil, nil
	}
	if kindOf(step).hasPods { // the API server stores no null in a built-in kind
		object.Object, _ = ownership.Omit(object.Object, func(value any) bool { return value == nil }).(map[string]any)
	}

	// An unforced apply changes only the entry of its own manager.
	owners := &ownership.Rewrite{}
	for _, owner := range merged.Owners().Filter(func(e managedfields.Entry) bool { return e.Manager != step.Manager() }) {
		owners.Add(owner.Fields, owner.Manager, owner.APIVersion, metav1.Time{})
	}
	owners.Add(step.Fields(), step.Manager(), step.GroupVersionKind().GroupVersion().String(), metav1.Time{})
	entries, err := owners.Entries()
	if err != nil {
		return nil, nil, err
	}
	object.SetManagedFields(entries)
	return Merge(object, steps[1:])
}

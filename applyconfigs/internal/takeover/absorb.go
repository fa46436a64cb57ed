package takeover

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"

	"mycompany.io/application-operator/applyconfigs/internal/planner"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Absorb returns the object as it is once kubectl's one-time managers have lost their claims on the values that the
// intent has, or that an earlier intent had. It returns live itself if there is no such claim.
func Absorb(types apimanagedfields.TypeConverter, intent *ownership.Intent, live ownership.Object) (ownership.Object, error) {
	isOneTime := func(entry metav1.ManagedFieldsEntry) bool { return managedfields.ManagerOf(&entry).IsOneTime() }
	if !slices.ContainsFunc(live.GetManagedFields(), isOneTime) {
		return live, nil
	}
	live, err := dropShared(intent, live)
	if err != nil {
		return nil, err
	}

	// Plan under Yield, so that the applier takes no field that it would yield along with a conflicting one.
	plan, err := planner.New(intent, live, planner.Options{Types: types, Yield: true})
	if err != nil {
		return nil, err
	}
	return take(plan.Target, live)
}

// dropShared removes the claims on the fields that the applier owns too. An earlier intent had their live values.
func dropShared(intent *ownership.Intent, live ownership.Object) (ownership.Object, error) {
	self := intent.Manager()
	owned := managedfields.Recorded(live).Fields(self)
	candidates := candidatesFor(live, self, managedfields.Manager.IsOneTime, owned)
	if len(candidates) == 0 {
		return live, nil
	}
	valueAt, err := intent.LiveValues(live)
	if err != nil {
		return nil, err
	}
	claims := reduce(candidates, owned, owned.Has, valueAt)
	if len(claims) == 0 {
		return live, nil
	}
	entries, err := Move(live, claims, owned, self, intent.GroupVersionKind().GroupVersion())
	return WithEntries(live, entries), err
}

// take moves the claims on the intent's values to its manager.
func take(intent *ownership.Intent, live ownership.Object) (ownership.Object, error) {
	claims, err := Claims(intent, live, intent.Manager(), managedfields.Manager.IsOneTime, intent.Fields())
	if err != nil || len(claims) == 0 {
		return live, err
	}
	entries, err := Take(intent, live, claims, intent.Manager())
	return WithEntries(live, entries), err
}

// WithEntries returns a copy of an object with other managedFields.
func WithEntries(live ownership.Object, entries []metav1.ManagedFieldsEntry) ownership.Object {
	changed, _ := live.DeepCopyObject().(ownership.Object)
	changed.SetManagedFields(entries)
	return changed
}

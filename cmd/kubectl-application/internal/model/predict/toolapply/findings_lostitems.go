package toolapply

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// findLostItems records the list items of the manifest that a strategic merge patch drops, or merges with another item. Such a
// patch identifies an item by one field, although a port needs its number and its protocol:
// https://github.com/kubernetes/kubernetes/issues/105610. Admission may change values, so merged is the object before it.
func (p *prediction) findLostItems(merged *unstructured.Unstructured) {
	if !isBuiltIn(p.Live) { // the patch of a custom resource replaces whole lists
		return
	}
	repeated := slices.Concat(p.repetitions(p.Live), p.repetitions(p.manifest))
	for path := range p.intent.Fields().All() {
		if key := path[len(path)-1].Key; key == nil || len(*key) < 2 || slices.ContainsFunc(repeated, path.Equals) {
			continue
		}
		desired, _ := ownership.ValueAt(p.manifest.Object, path).(map[string]any)
		result, _ := ownership.ValueAt(merged.Object, path).(map[string]any)
		if !hasValues(result, desired) {
			finding := p.finding(Overwritten, path, p.owners.Filter(func(e managedfields.Entry) bool { return managedfields.Holds(e.Fields, path) }))
			finding.IsLostItem = true
			p.add(finding)
		}
	}
}

// hasValues reports whether a list item, which may be nil, has the plain values of the desired item.
func hasValues(item, desired map[string]any) bool {
	for name, wanted := range desired {
		if isScalar(wanted) && !ownership.IsEmpty(wanted) && !equal(wanted, item[name]) {
			return false
		}
	}
	return true
}

package toolapply

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/typed"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// repetitions returns the list items whose key occurs more than once, such as a variable that is set twice.
func (p *prediction) repetitions(object *unstructured.Unstructured) (items []fieldpath.Path) {
	content, err := p.schemas.ObjectToTyped(withoutOwners(object), typed.AllowDuplicates)
	if err != nil {
		return nil // building the intent reports it
	}
	fields, err := content.ToFieldSet()
	if err != nil {
		return nil
	}
	for path := range fields.Leaves().All() { // a field set does not descend into a repeated item
		if path[len(path)-1].FieldName == nil && len(occurrences(object.Object, path)) > 1 {
			items = append(items, path.Copy())
		}
	}
	return items
}

// withoutRepetitions returns a copy of an object with only the last item for each key, which is the effective variable.
func (p *prediction) withoutRepetitions(object *unstructured.Unstructured) *unstructured.Unstructured {
	for _, path := range p.repetitions(object) {
		for range len(occurrences(object.Object, path)) - 1 {
			object = without(object, path)
		}
	}
	return object
}

// restoreRepetitions puts the repeated items of the live object back into a manifest that was derived from it. The order
// is that of the live list, because the patch depends on it.
func (p *prediction) restoreRepetitions(manifest map[string]any) {
	repeated := p.repetitions(p.Live)
	for _, path := range repeated {
		list, key := path[:len(path)-1], path[len(path)-1].Key
		holder, isMap := ownership.ValueAt(manifest, list[:len(list)-1]).(map[string]any)
		if !isMap || key == nil || ownership.ValueAt(manifest, path) == nil {
			continue
		}
		var restored []any
		items, _ := ownership.ValueAt(p.Live.Object, list).([]any)
		for _, item := range items {
			fields, _ := item.(map[string]any)
			itemKey := slices.Clone(*key)
			for n := range itemKey {
				itemKey[n].Value = value.NewValueInterface(fields[itemKey[n].Name])
			}
			itemPath := append(list.Copy(), fieldpath.PathElement{Key: &itemKey})
			switch owned := ownership.ValueAt(manifest, itemPath); {
			case owned == nil:
			case slices.ContainsFunc(repeated, itemPath.Equals):
				restored = append(restored, item)
			default:
				restored = append(restored, owned)
			}
		}
		holder[nameOf(list)] = restored
	}
}

// findLostRepetitions records the repeated items that a client-side patch does not bring to the manifest's value. The
// patch addresses an item by its key, so it deletes all occurrences at once, and changes only the first.
func (p *prediction) findLostRepetitions(after *unstructured.Unstructured) {
	for _, path := range slices.Concat(p.repetitions(p.Live), p.repetitions(p.manifest)) {
		desired, result := lastOccurrence(p.manifest.Object, path), lastOccurrence(after.Object, path)
		// Helm's previous manifest is unknown, so it is assumed to have all live occurrences, whoever owns them now.
		isFewer := p.Method.UsesHelm() && len(occurrences(p.manifest.Object, path)) < len(occurrences(p.Live.Object, path))
		if desired == nil {
			continue
		}
		if result == nil || isFewer || !hasValues(result, desired) {
			finding := p.finding(Overwritten, path, p.owners.Filter(func(e managedfields.Entry) bool { return managedfields.Holds(e.Fields, path) }))
			finding.Desired, finding.Live, finding.IsRepeated = desired, lastOccurrence(p.Live.Object, path), true
			p.add(finding)
		}
	}
}

func occurrences(object map[string]any, item fieldpath.Path) []any {
	items, _ := ownership.ValueAt(object, item[:len(item)-1]).([]any)
	return slices.DeleteFunc(slices.Clone(items), func(other any) bool { return ownership.IndexOf([]any{other}, item[len(item)-1]) < 0 })
}

func lastOccurrence(object map[string]any, item fieldpath.Path) (fields map[string]any) {
	if all := occurrences(object, item); len(all) > 0 {
		fields, _ = all[len(all)-1].(map[string]any)
	}
	return fields
}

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

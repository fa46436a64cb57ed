package planner

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Example: another manager has added a port 80 named http, and the intent has a port 81 with that name. The API server
// names only one of the two, so the other has to be found by its value:
//
//	...containers[0].ports[1].name: Duplicate value: "http"

// duplicateGroup lists, sorted, the fields that must differ but have one value, such as the names of two ports. It is never empty.
type duplicateGroup []fieldpath.Path

// duplicateGroupID is a map key that stays short even for a group of thousands of fields.
type duplicateGroupID struct {
	first string
	size  int
}

func (g duplicateGroup) id() duplicateGroupID {
	return duplicateGroupID{first: g[0].String(), size: len(g)}
}

// duplicatesOf returns the rejected field and the nearest fields of the same shape and value. Only the nearest count,
// because uniqueness is local: port names are unique in a container, and container names in a pod.
func (r *rejection) duplicatesOf(rejected fieldpath.Path) (group duplicateGroup) {
	value := asMapKey(r.merged.Value(rejected))
	nearestDepth := 0
	for _, path := range r.fieldsByValue(shapeOf(rejected))[value] {
		if path.Equals(rejected) {
			continue
		}
		switch depth := commonPrefixLen(path, rejected); {
		case depth > nearestDepth:
			group, nearestDepth = duplicateGroup{path}, depth
		case depth == nearestDepth:
			group = append(group, path)
		}
	}

	group = append(group, rejected)
	slices.SortFunc(group, fieldpath.Path.Compare)
	return group
}

// blameDuplicates returns an exclusion for each duplicate that the intent lacks. It returns none
// if the intent has no field of the group.
func (r *rejection) blameDuplicates(group duplicateGroup) (found []Exclusion) {
	var desired, notDesired []fieldpath.Path
	for _, path := range group {
		if r.intent.Fields().Has(path) {
			desired = append(desired, duplicatedPart(path))
		} else {
			notDesired = append(notDesired, path)
		}
	}
	if len(desired) == 0 {
		return nil
	}

	for _, path := range notDesired {
		obstacle := duplicatedPart(path)
		var conflicts []ownership.Conflict
		for _, owner := range r.otherManagers {
			if managedfields.Holds(owner.Fields, obstacle) {
				conflicts = append(conflicts, ownership.NewConflict(obstacle, owner))
			}
		}
		if len(conflicts) == 0 {
			obstacle = path // the plan removes an unowned duplicate, and the rest of an item leaves with its key
		}
		found = append(found, refusedExclusion(desired, obstacle, conflicts))
	}
	return found
}

// duplicatedPart returns the whole item for a list key, such as a container's name, and otherwise the field itself.
func duplicatedPart(path fieldpath.Path) fieldpath.Path {
	if ownership.IsKey(path) {
		return path[:len(path)-1]
	}
	return path
}

// fieldsByValue returns all fields of one shape, indexed by their value.
func (r *rejection) fieldsByValue(shape string) map[any][]fieldpath.Path {
	if byValue, isCached := r.fieldsByShape[shape]; isCached {
		return byValue
	}

	byValue := map[any][]fieldpath.Path{}
	for path := range r.merged.Fields().All() {
		if shapeOf(path) == shape {
			value := asMapKey(r.merged.Value(path))
			byValue[value] = append(byValue[value], path.Copy())
		}
	}
	r.fieldsByShape[shape] = byValue
	return byValue
}

// shapeOf returns a path without its list keys, such as "spec/template/spec/containers//ports//name".
func shapeOf(path fieldpath.Path) string {
	var names []string
	for _, element := range path {
		name := ptr.Deref(element.FieldName, "")
		if name == "initContainers" {
			name = "containers" // a name must be unique across both lists
		}
		names = append(names, name)
	}
	return strings.Join(names, "/")
}

// asMapKey returns a comparable form of a value.
func asMapKey(value any) any {
	switch value.(type) {
	case map[string]any, []any:
		return fmt.Sprint(value) // the keys of maps are sorted
	default:
		return value
	}
}

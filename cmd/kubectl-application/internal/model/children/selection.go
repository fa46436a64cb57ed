package children

import (
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
)

// Selection chooses among the contested fields of an Application. The zero value means all.
type Selection struct {
	// Object is the one that they are of.
	Object appobject.ID
	// Fields are the paths of fields, by object. What is in them, and what excludes them, is meant as well.
	Fields map[appobject.ID][]string
	// Manager is the name of their owner.
	Manager string
	// Former: nothing of the spec shall be the manager's any more, contested or not.
	Former bool
}

// Includes reports whether anything of an object may be selected.
func (s *Selection) Includes(object appobject.ID) bool {
	return (s.Object == "" || s.Object == object) && (s.Fields == nil || len(s.Fields[object]) > 0)
}

// Conflicts returns the selected fields of a child that are contested, each with the selected owners.
func (s *Selection) Conflicts(child *Child) ([]ownership.FieldConflict, error) {
	if child.Intent == nil || child.Live == nil || child.Hindrance() != "" || !s.Includes(child.Object) {
		return nil, nil
	}
	plan, err := child.Plan()
	if err != nil {
		return nil, err
	}
	var named []fieldpath.Path
	for _, text := range s.Fields[child.Object] {
		if field, err := appobject.ParsePath(child.Object, text); err == nil {
			named = append(named, field)
		}
	}
	return ownership.GroupByField(slices.DeleteFunc(plan.Conflicts, func(c ownership.Conflict) bool { return !s.has(named, c) })), nil
}

func (s *Selection) has(named []fieldpath.Path, c ownership.Conflict) bool {
	if s.Manager != "" && s.Manager != c.Manager {
		return false
	}
	return s.Fields == nil || isWithin(c.Path, named) || isWithin(c.AgainstPath, named)
}

func isWithin(path fieldpath.Path, parents []fieldpath.Path) bool {
	return slices.ContainsFunc(parents, func(parent fieldpath.Path) bool { return Within(path, parent) })
}

// Within reports whether a path leads to a field or into it.
func Within(path, field fieldpath.Path) bool {
	return len(path) >= len(field) && path[:len(field)].Equals(field)
}

package children

import (
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
)

// Selection selects some of an Application's conflicting fields. The zero value selects all.
type Selection struct {
	// Object, if set, limits the selection to one object.
	Object appobject.ID
	// Fields, if set, lists the selected field paths of each object. A path also selects the fields inside it, and the
	// fields that are incompatible with it.
	Fields map[appobject.ID][]string
	// Manager, if set, limits the selection to the fields that this manager owns.
	Manager string
	// AllClaims is set if Manager must lose all its claims in the children's specs, whether or not they conflict.
	AllClaims bool
}

// Includes reports whether the selection can contain fields of an object.
func (s *Selection) Includes(object appobject.ID) bool {
	if s.Object != "" && s.Object != object {
		return false
	}
	return s.Fields == nil || len(s.Fields[object]) > 0
}

// Conflicts returns the selected conflicts of a child, grouped by field.
func (s *Selection) Conflicts(child *Child) ([]ownership.FieldConflict, error) {
	if !child.IsManaged() || !s.Includes(child.Object) {
		return nil, nil
	}
	plan, err := child.Plan()
	if err != nil {
		return nil, err
	}
	return s.ConflictsIn(child, plan), nil
}

// ConflictsIn is like Conflicts for a child that has been planned. It leaves the plan as it is.
func (s *Selection) ConflictsIn(child *Child, plan *ssa.Plan) []ownership.FieldConflict {
	var named []fieldpath.Path
	for _, text := range s.Fields[child.Object] {
		if field, err := child.ParsePath(text); err == nil {
			named = append(named, field)
		}
	}
	selected := slices.DeleteFunc(slices.Clone(plan.Conflicts), func(c ownership.Conflict) bool { return !s.has(named, c) })
	return ownership.GroupByField(selected)
}

func (s *Selection) has(named []fieldpath.Path, c ownership.Conflict) bool {
	if s.Manager != "" && s.Manager != c.Manager {
		return false
	}
	return s.Fields == nil || isWithin(c.Path, named) || isWithin(c.AgainstPath, named)
}

func isWithin(path fieldpath.Path, parents []fieldpath.Path) bool {
	return slices.ContainsFunc(parents, func(parent fieldpath.Path) bool { return managedfields.IsWithin(path, parent) })
}

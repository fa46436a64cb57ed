package claims

import (
	"fmt"
	"slices"
	"strings"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// heldUp lists the other edits that the operator applies once the changes have ended the last conflict of a child. One conflict blocks all
// later edits of the spec, which may be long forgotten and may replace all pods.
func (t *transfer) heldUp(changes []*Change, before *children.Child) string {
	if before.Intent == nil || before.Live == nil || before.Hindrance() != "" || before.App.Spec.Paused {
		return ""
	}
	if plan, err := before.Plan(); err != nil || !plan.Blocked {
		return ""
	}
	child, settled := before, fieldpath.NewSet()
	for _, change := range changes { // what is taken comes before what is kept
		var err error
		switch {
		case change.Kept != nil:
			if child, err = child.After(change.Kept.Edited); err != nil || child.Intent == nil {
				return ""
			}
		case change.Child.Object == before.Object && change.move == nil:
			child = change.After
			for i := range change.Fields {
				settled.Insert(change.Fields[i].Path)
			}
		}
	}
	plan, err := child.Plan()
	if err != nil || plan.Blocked {
		return ""
	}
	var lines []string
	fieldsOf(plan.Difference.Changed.Union(dropped(child, plan.Difference.Extra))).Iterate(func(path fieldpath.Path) {
		if settled.Has(path) {
			return
		}
		then := t.value(path, child.WantedAt(path))
		if t.hides(path) && child.WantedAt(path) != nil {
			then = "another"
		}
		lines = append(lines, fmt.Sprintf("  %s: %s -> %s\n", words.Path(path), t.value(path, child.LiveAt(path)), then))
	})
	if len(lines) == 0 {
		return ""
	}
	if more := len(lines) - maxShown; more > 0 {
		lines = append(lines[:maxShown], fmt.Sprintf("  and %d more\n", more))
	}
	return fmt.Sprintf("The operator then also applies these changes of %s, which the conflict has blocked:\n%s", child.Reference(), strings.Join(lines, ""))
}

// dropped returns those of the fields that nobody has once the operator gives them up. The count of replicas is handed over.
func dropped(child *children.Child, extra *fieldpath.Set) *fieldpath.Set {
	lost, managed := fieldpath.NewSet(), record(child)
	extra.Leaves().Iterate(func(path fieldpath.Path) {
		isShared := slices.ContainsFunc(managed.Owners(path), func(owner managedfields.Entry) bool { return isOther(owner.Manager) })
		if !isShared && !path.Equals(fieldpath.MakePathOrDie("spec", "replicas")) {
			lost.Insert(path.Copy())
		}
	})
	return lost
}

// fieldsOf returns the leaves of a set, and for keys the list items of which nothing else is in it.
func fieldsOf(set *fieldpath.Set) *fieldpath.Set {
	fields, items := fieldpath.NewSet(), []fieldpath.Path{}
	set.Leaves().Iterate(func(path fieldpath.Path) {
		if ownership.IsKey(path) {
			items = append(items, path[:len(path)-1].Copy())
			return
		}
		fields.Insert(path.Copy())
	})
	for _, item := range items {
		if !managedfields.Holds(fields, item) {
			fields.Insert(item)
		}
	}
	return fields
}

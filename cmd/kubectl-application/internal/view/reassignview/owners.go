package reassignview

import (
	"cmp"
	"fmt"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/reassign"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// move is a change of the owners of some fields of one object.
type move struct {
	object, from, to string
	paths            []fieldpath.Path
	changesValues    bool
}

// moves collects the changes of ownership in a preview, so that each pair of owners is named once.
type moves []*move

func (all *moves) add(m *move) {
	for _, known := range *all {
		if known.object == m.object && known.from == m.from && known.to == m.to {
			known.paths = append(known.paths, m.paths...)
			known.changesValues = known.changesValues || m.changesValues
			return
		}
	}
	*all = append(*all, m)
}

// addClaims adds a change that only moves claims. It omits the defaulted fields that move along with those of the spec.
func (all *moves) addClaims(change *reassign.Change, to managedfields.Manager) {
	fields := fieldsWhere(change, func(field reassign.FieldChange) bool { return !field.OutsideSpec })
	if len(fields) == 0 {
		fields = change.Fields
	}
	from := words.ShortManagers(reassign.ManagersLosingClaims(change)...)
	all.add(&move{object: inNamespace(change.Child), from: from, to: words.ShortManagers(to), paths: pathsOf(fields)})
}

// addTaken adds fields whose values change too.
func (all *moves) addTaken(change *reassign.Change, fields []reassign.FieldChange) {
	for _, field := range fields {
		if len(field.From) == 0 {
			continue
		}
		all.add(&move{
			object:        inNamespace(change.Child),
			from:          words.ShortManagers(field.From...),
			to:            ownersAfter(change, field.Path),
			paths:         []fieldpath.Path{field.Path},
			changesValues: true,
		})
	}
}

// print names the owners. It lists the fields too, unless one move covers exactly the blocks that precede it.
func (all *moves) print(screen cli.Screen, blocks int) {
	for _, m := range *all {
		if len(*all) == 1 && len(m.paths) == blocks {
			m.printForBlocks(screen)
			continue
		}
		heading := fmt.Sprintf("Ownership of these fields of %s moves from %s to %s", m.object, m.from, m.to)
		if !m.changesValues {
			heading += ". No value changes"
		}
		listPaths(screen, heading+":", m.paths)
	}
}

func (m *move) printForBlocks(screen cli.Screen) {
	fields := fmt.Sprintf("all %d fields", len(m.paths))
	unchanged := "Their live values do not change."
	switch len(m.paths) {
	case 1:
		fields = "the field"
		unchanged = "Its live value does not change."
	case 2:
		fields = "both fields"
	}
	screen.Textf("Ownership of %s moves from %s to %s.", fields, m.from, m.to)
	if !m.changesValues {
		screen.Text(unchanged)
	}
}

const nobody = "nobody"

// ownersAfter names the owners of a field after a change. The operator claims a taken field with its next apply.
func ownersAfter(change *reassign.Change, path fieldpath.Path) string {
	after := owners(change.After, path)
	if change.Verb == reassign.VerbTake && after == nobody {
		return words.ShortManagers(fieldmanager.Operator)
	}
	return after
}

func owners(child *children.Child, path fieldpath.Path) string {
	managed, err := managedfields.Parse(child.Live.GetManagedFields())
	if err != nil {
		return "<unreadable>"
	}
	var all []managedfields.Manager
	for _, owner := range managed.Owners(path) {
		all = append(all, owner.Manager)
	}
	return cmp.Or(words.ShortManagers(all...), nobody)
}

package ownership

import (
	"strings"
	"testing"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

func TestDifferenceReportsWhetherOnlyValuesOrOnlyOrderChanged(t *testing.T) {
	some := set(t, ".spec.template.spec.containers")
	for name, change := range map[string]func(*Difference){
		"none":   func(*Difference) {},
		"values": func(d *Difference) { d.Changed = some },
		"order":  func(d *Difference) { d.Reordered = some },
		"both":   func(d *Difference) { d.Changed, d.Reordered = some, some },
	} {
		difference := UpToDate()
		change(&difference)
		wantEqual(t, name+": OfValuesAlone", difference.OfValuesAlone(), name == "values")
		wantEqual(t, name+": OfOrderAlone", difference.OfOrderAlone(), name == "order")
	}
}

// String describes the difference in a stable order, for the expectations of tests.
func (d Difference) String() string {
	if d.Empty() {
		return "up to date"
	}
	var reasons []string
	add := func(applies bool, reason string) {
		if applies {
			reasons = append(reasons, reason)
		}
	}
	addFields := func(reason string, fields *fieldpath.Set) {
		fields.Iterate(func(path fieldpath.Path) { reason += " " + path.String() })
		add(!fields.Empty(), reason)
	}
	add(d.Untracked, "ownership is not recorded")
	add(d.OldVersion != "", "applied at version "+d.OldVersion)
	addFields("value differs:", d.Changed)
	addFields("not owned yet:", d.Missing)
	addFields("no longer desired:", d.Extra)
	addFields("list order differs:", d.Reordered)
	return strings.Join(reasons, "; ")
}

package ownership

import (
	"testing"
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

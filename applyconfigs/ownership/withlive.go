package ownership

import (
	"fmt"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/typed"
)

// WithLive returns the intent extended by the given fields, and all fields inside them, with their live values. Fields
// that live lacks are skipped. An unforced apply of the result shares these fields without changing any value. Use it
// to hand fields over before their current owner releases them.
//
// It returns an error if live is nil or does not match the schema of the intent's kind.
func (i *Intent) WithLive(live Object, fields *fieldpath.Set) (*Intent, error) {
	if isNil(live) {
		return nil, fmt.Errorf("no live %s", i.kind.gvk.Kind)
	}
	object, all, err := i.kind.liveFields(live)
	if err != nil {
		return nil, err
	}
	existing := object.ExtractItems(Within(all, fields).Difference(unownedFields), typed.WithAppendKeyFields())
	config, err := i.config.Merge(existing)
	if err != nil {
		return nil, fmt.Errorf("merging %s: %w", i.kind.gvk.Kind, err)
	}
	return newIntent(i.kind, i.manager, config)
}

package ownership

import "sigs.k8s.io/structured-merge-diff/v6/fieldpath"

// Value returns the desired value at a path, and false if the path is not in [Intent.Fields]. The value must not be modified.
func (i *Intent) Value(path fieldpath.Path) (any, bool) {
	if !i.fields.Has(path) {
		return nil, false
	}
	return ValueAt(i.content(), path), true
}

// LiveValue returns the value of a field of a live object, and false if the object lacks the field. The path must be
// one that a manager can own. Quantities are in canonical form, as in the intent. The value must not be modified.
//
// It returns an error if live does not match the schema of the intent's kind.
func (i *Intent) LiveValue(live Object, path fieldpath.Path) (any, bool, error) {
	valueAt, err := i.LiveValues(live)
	if err != nil {
		return nil, false, err
	}
	value, exists := valueAt(path)
	return value, exists, nil
}

// LiveValues returns a lookup function that works like [Intent.LiveValue], but converts the object only once.
func (i *Intent) LiveValues(live Object) (func(fieldpath.Path) (any, bool), error) {
	if isNil(live) {
		return func(fieldpath.Path) (any, bool) { return nil, false }, nil
	}
	object, fields, err := i.kind.liveFields(live)
	if err != nil {
		return nil, err
	}
	content := object.AsValue().Unstructured()
	return func(path fieldpath.Path) (any, bool) {
		if !fields.Has(path) {
			return nil, false
		}
		return ValueAt(content, path), true
	}, nil
}

package partial

import (
	"reflect"

	smdschema "sigs.k8s.io/structured-merge-diff/v6/schema"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

// emptyValues are the fields whose empty value is one like others, although the kind's Go type does not tell it from none,
// each with the field beside which it counts as none.
var emptyValues = map[string]struct{ field, unless string }{
	"io.k8s.api.core.v1.EnvVar": {field: "value", unless: "valueFrom"},
}

// normalizer brings a partial object to the form in which it can be compared with a live one.
//
// What is atomic gets the form in which the API server stores it: without empty values, with quantities in normal form. All
// else stays as the user wrote it, but for what is as good as nothing.
//
// A null goes, with the object that held nothing else. To an apply, a null is a field that is owned and has no value, so
// that the API server gives it the default. Without the null it gets the default as well, unless somebody else wants
// another value. As the live object does not tell a value that was defaulted from one that was applied, an owned null
// could not be told from a value that is still to be removed.
//
// The same goes for an empty value that the kind's Go type does not tell from none: dnsPolicy "", nodePort 0, ipFamilies [].
// Where it does, for instance by a pointer, the empty value is one like others, and owned: terminationGracePeriodSeconds 0,
// emptyDir {}. So are emptyValues.
type normalizer struct {
	schema *smdschema.Schema
}

// value returns v in normal form. Stored is what the API server would make of it, and bare what it would make of the
// object without any empty value; either is nil where it would drop it.
func (n normalizer) value(v, stored, bare any, ref smdschema.TypeRef) any {
	atom, ok := n.schema.Resolve(ref)
	if !ok {
		return v
	}
	switch v := v.(type) {
	case map[string]any:
		if atom.Map == nil || len(v) == 0 {
			return v
		}
		stored, isStored := stored.(map[string]any)
		if isStored && atom.Map.ElementRelationship == smdschema.Atomic {
			return stored
		}
		bare, _ := bare.(map[string]any)
		return n.fields(v, stored, bare, atom.Map, ref)
	case []any:
		if atom.List == nil {
			return v
		}
		stored, isStored := stored.([]any)
		if isStored && atom.List.ElementRelationship == smdschema.Atomic {
			return stored
		}
		bare, _ := bare.([]any)
		if len(stored) != len(v) || len(bare) != len(v) {
			return v
		}
		normal := make([]any, len(v))
		for i, child := range v {
			normal[i] = n.item(child, stored[i], bare[i], atom.List)
		}
		return normal
	default:
		return v
	}
}

func (n normalizer) fields(v, stored, bare map[string]any, t *smdschema.Map, ref smdschema.TypeRef) map[string]any {
	normal := make(map[string]any, len(v))
	for name, child := range v {
		if isNothing(child) {
			continue
		}
		if !ownership.IsEmpty(child) || isTold(stored, bare, name) || isEmptyValue(ref, v, name) {
			normal[name] = n.value(child, stored[name], bare[name], fieldType(t, name))
		}
	}
	return normal
}

// isTold reports whether the Go type tells an empty value of a field from none.
func isTold(stored, bare map[string]any, name string) bool {
	without, always := bare[name]
	return (!always || !ownership.IsEmpty(without)) && !reflect.DeepEqual(stored[name], without)
}

// isEmptyValue reports whether a field, which is empty, is one of emptyValues.
func isEmptyValue(ref smdschema.TypeRef, fields map[string]any, name string) bool {
	if ref.NamedType == nil {
		return false
	}
	known, exists := emptyValues[*ref.NamedType]
	return exists && name == known.field && isNothing(fields[known.unless])
}

// item keeps the keys, which say what entry it is.
func (n normalizer) item(v, stored, bare any, t *smdschema.List) any {
	normal := n.value(v, stored, bare, t.ElementType)
	fields, ok := normal.(map[string]any)
	if !ok {
		return normal
	}
	written, _ := v.(map[string]any)
	element, _ := n.schema.Resolve(t.ElementType)
	for _, name := range t.Keys {
		if key := written[name]; key != nil && (!ownership.IsEmpty(key) || keyDefault(element, name) == nil) {
			fields[name] = key
		}
	}
	return fields
}

func fieldType(t *smdschema.Map, name string) smdschema.TypeRef {
	if field, declared := t.FindField(name); declared {
		return field.Type
	}
	return t.ElementType
}

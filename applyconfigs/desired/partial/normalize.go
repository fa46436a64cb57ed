package partial

import (
	"reflect"

	smdschema "sigs.k8s.io/structured-merge-diff/v6/schema"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

// emptyValues lists, by type, the fields whose empty value is kept although the Go type cannot distinguish it from an
// unset field. The empty value is dropped only if the sibling field named by unless is set.
var emptyValues = map[string]struct{ field, unless string }{
	"io.k8s.api.core.v1.EnvVar":      {field: "value", unless: "valueFrom"},
	"io.k8s.api.core.v1.SleepAction": {field: "seconds"}, // releasing its only field would remove the sleep
}

// normalizer converts a partial object to a form that can be compared with a live object.
//
// Atomic values get the form that the API server stores: without empty values, and with canonical quantities. All other
// values stay as the user wrote them, except that the following are dropped.
//
// A null is dropped, and so is an object that contains only nulls. An applied null is an owned field without a value,
// which the API server then defaults. An omitted field gets the default too, unless another manager sets it. The live
// object does not distinguish defaulted from applied values, so an owned null would look like a value that still has to
// be removed.
//
// An empty value is dropped for the same reason if the Go type cannot distinguish it from an unset field: dnsPolicy "",
// nodePort 0, ipFamilies []. If the type can, for example through a pointer, the empty value is kept and owned:
// terminationGracePeriodSeconds 0, emptyDir {}. The fields in emptyValues are kept as well.
type normalizer struct {
	schema *smdschema.Schema
}

// value returns v in normal form. The argument stored is v as the API server would store it, and storedWithoutEmpties is the
// same after all empty values were removed from the object. Either is nil if the API server would drop the value.
func (n normalizer) value(v, stored, storedWithoutEmpties any, ref smdschema.TypeRef) any {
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
		storedWithoutEmpties, _ := storedWithoutEmpties.(map[string]any)
		return n.fields(v, stored, storedWithoutEmpties, atom.Map, ref)
	case []any:
		if atom.List == nil {
			return v
		}
		stored, isStored := stored.([]any)
		if isStored && atom.List.ElementRelationship == smdschema.Atomic {
			return stored
		}
		storedWithoutEmpties, _ := storedWithoutEmpties.([]any)
		if len(stored) != len(v) || len(storedWithoutEmpties) != len(v) {
			return v
		}
		normal := make([]any, len(v))
		for i, child := range v {
			normal[i] = n.item(child, stored[i], storedWithoutEmpties[i], atom.List)
		}
		return normal
	default:
		return v
	}
}

func (n normalizer) fields(v, stored, storedWithoutEmpties map[string]any, t *smdschema.Map, ref smdschema.TypeRef) map[string]any {
	normal := make(map[string]any, len(v))
	for name, child := range v {
		if isAllNull(child) {
			continue
		}
		if !ownership.IsEmpty(child) || distinguishesEmpty(stored, storedWithoutEmpties, name) || keepsEmptyValue(ref, v, name) {
			normal[name] = n.value(child, stored[name], storedWithoutEmpties[name], ownership.FieldType(t, name))
		}
	}
	return normal
}

// distinguishesEmpty reports whether the Go type distinguishes an empty value of the named field from an unset field.
func distinguishesEmpty(stored, storedWithoutEmpties map[string]any, name string) bool {
	without, always := storedWithoutEmpties[name]
	if always && ownership.IsEmpty(without) {
		return false
	}
	return !reflect.DeepEqual(stored[name], without)
}

// keepsEmptyValue reports whether the named field, which is empty, must be kept according to emptyValues.
func keepsEmptyValue(ref smdschema.TypeRef, fields map[string]any, name string) bool {
	if ref.NamedType == nil {
		return false
	}
	known, exists := emptyValues[*ref.NamedType]
	return exists && name == known.field && isAllNull(fields[known.unless])
}

// item normalizes a list entry, but keeps the keys that identify it.
func (n normalizer) item(v, stored, storedWithoutEmpties any, t *smdschema.List) any {
	normal := n.value(v, stored, storedWithoutEmpties, t.ElementType)
	fields, ok := normal.(map[string]any)
	if !ok {
		return normal
	}
	written, _ := v.(map[string]any)
	element, _ := n.schema.Resolve(t.ElementType)
	for _, name := range t.Keys {
		key := written[name]
		if key == nil {
			continue
		}
		if !ownership.IsEmpty(key) || keyDefault(element, name) == nil {
			fields[name] = key
		}
	}
	return fields
}

// isAllNull reports whether v is null, or a non-empty object that contains only nulls at any depth.
func isAllNull(v any) bool {
	fields, ok := v.(map[string]any)
	if !ok || len(fields) == 0 {
		return v == nil
	}
	for _, field := range fields {
		if !isAllNull(field) {
			return false
		}
	}
	return true
}

// keyDefault returns the default value of a key of list entries, or nil if the key has no non-empty default.
func keyDefault(entry smdschema.Atom, name string) any {
	if entry.Map == nil {
		return nil
	}
	field, _ := entry.Map.FindField(name)
	if ownership.IsEmpty(field.Default) || field.Default == 0 {
		return nil
	}
	return field.Default
}

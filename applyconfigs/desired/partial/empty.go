package partial

import (
	smdschema "sigs.k8s.io/structured-merge-diff/v6/schema"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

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

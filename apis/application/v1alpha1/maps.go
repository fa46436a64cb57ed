package v1alpha1

import "encoding/json"

// StringMap holds labels or annotations. A key whose JSON value is null is absent, as in a partial object.
type StringMap map[string]string

// UnmarshalJSON implements [json.Unmarshaler]. A plain map would decode null as an empty string.
func (m *StringMap) UnmarshalJSON(data []byte) error {
	var values map[string]*string
	if err := json.Unmarshal(data, &values); err != nil {
		return err
	}
	*m = nil
	for key, value := range values {
		if value == nil {
			continue
		}
		if *m == nil {
			*m = make(StringMap, len(values))
		}
		(*m)[key] = *value
	}
	return nil
}

// NodeSelector holds the labels that a node must have. It is a single value: as in a partial object, it is absent if
// all of its JSON values are null, and otherwise a null is an empty string.
//
// +mapType=atomic
type NodeSelector map[string]string

// UnmarshalJSON implements [json.Unmarshaler].
func (s *NodeSelector) UnmarshalJSON(data []byte) error {
	*s = nil
	var values StringMap
	if err := values.UnmarshalJSON(data); err != nil || len(values) == 0 {
		return err
	}
	return json.Unmarshal(data, (*map[string]string)(s))
}

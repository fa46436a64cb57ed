package partial

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/printable"
)

// decode round-trips content through the kind's Go type, which gives the form that the API server would store, without
// defaults. It reports the values that match the schema but not the Go type, such as a number that overflows.
func decode(kind Kind, root string, content any) (any, error) {
	raw, err := json.Marshal(content)
	if err != nil {
		return nil, fmt.Errorf("encoding the partial %s: %w", kind.Kind, err)
	}
	object := kind.New()
	if err := json.Unmarshal(raw, object); err != nil {
		if mismatch, isMismatch := errors.AsType[*json.UnmarshalTypeError](err); isMismatch {
			return nil, invalid(Problem{Path: root + "." + printable.Bound(mismatch.Field, maxMessage), Message: describeRange(mismatch.Type)})
		}
		return nil, invalid(Problem{Path: root, Message: printable.Bound(fmt.Sprintf("it cannot be read as a %s: %v", kind.Kind, err), maxMessage)})
	}
	return ownership.ToContent(object)
}

func describeRange(t reflect.Type) string {
	switch t.Kind() {
	case reflect.Int32, reflect.Int64, reflect.Uint32, reflect.Uint64:
		return fmt.Sprintf("it must be a whole number of at most %d bits", t.Bits())
	default:
		return fmt.Sprintf("it must be a %s", t.Kind())
	}
}

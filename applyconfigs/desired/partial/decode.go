package partial

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"

	utiljson "k8s.io/apimachinery/pkg/util/json"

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
		mismatch := &json.UnmarshalTypeError{}
		if errors.As(err, &mismatch) {
			return nil, invalid(Problem{Path: root + "." + printable.Bound(mismatch.Field, maxMessage), Message: describeRange(mismatch.Type)})
		}
		return nil, invalid(Problem{Path: root, Message: printable.Bound(fmt.Sprintf("it cannot be read as a %s: %v", kind.Kind, err), maxMessage)})
	}
	encoded, err := json.Marshal(object)
	if err != nil {
		return nil, fmt.Errorf("encoding the %s: %w", kind.Kind, err)
	}
	var stored any
	if err := utiljson.Unmarshal(encoded, &stored); err != nil {
		return nil, fmt.Errorf("reading the %s again: %w", kind.Kind, err)
	}
	return stored, nil
}

func describeRange(t reflect.Type) string {
	switch t.Kind() {
	case reflect.Int32, reflect.Int64, reflect.Uint32, reflect.Uint64:
		return fmt.Sprintf("it must be a whole number of at most %d bits", t.Bits())
	default:
		return fmt.Sprintf("it must be a %s", t.Kind())
	}
}

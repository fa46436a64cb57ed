package desired

import (
	"encoding/json"
	"fmt"
)

// convert turns an API object into its apply configuration through JSON. The omitempty tags drop the unset fields, and
// quantities get the canonical form that the API server stores: 1000m becomes 1.
func convert[To any](from any) (*To, error) {
	raw, err := json.Marshal(from)
	if err != nil {
		return nil, fmt.Errorf("marshalling %T: %w", from, err)
	}
	to := new(To)
	if err := json.Unmarshal(raw, to); err != nil {
		return nil, fmt.Errorf("unmarshalling %T: %w", to, err)
	}
	return to, nil
}

package write

import (
	"errors"
	"testing"

	"sigs.k8s.io/yaml"
)

func TestChangesThatTheServerDidNotStoreAreDetected(t *testing.T) {
	for name, tc := range map[string]struct{ before, planned, stored, want string }{
		"a stored value":         {"{image: a}", "{image: b}", "{image: b}", ""},
		"a pinned image":         {"{image: a}", "{image: b}", "{image: b@sha256}", ""},
		"a restored value":       {"{image: a, port: 1}", "{image: b, port: 2}", "{image: a, port: 2}", ".spec.image"},
		"a restored list":        {"{args: [a], port: 1}", "{args: [b], port: 2}", "{args: [a], port: 2}", ".spec.args"},
		"a pruned field":         {"{image: a}", "{image: b, route: {port: 1}}", "{image: b}", ".spec.route.port"},
		"a restored removal":     {"{image: a, port: 1}", "{image: a}", "{image: a, port: 1}", ".spec"},
		"a default that returns": {"{grpc: {port: 1, service: ''}}", "{grpc: {port: 2}}", "{grpc: {port: 2, service: ''}}", ""},
	} {
		var before, planned, stored map[string]any
		err := errors.Join(
			yaml.Unmarshal([]byte(tc.before), &before), yaml.Unmarshal([]byte(tc.planned), &planned), yaml.Unmarshal([]byte(tc.stored), &stored))
		if got := discardedField(".spec", before, planned, stored); got != tc.want || err != nil {
			t.Errorf("%s: got %q, %v, want %q", name, got, err, tc.want)
		}
	}
}

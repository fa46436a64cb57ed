package desired

import (
	"reflect"
	"testing"
)

// TestEachChildKindHasItsAPIVersionAndGoType checks that each kind has the right API version and Go type, and that New
// returns a new object each time.
func TestEachChildKindHasItsAPIVersionAndGoType(t *testing.T) {
	for _, c := range []struct {
		child   *Kind
		kind    string
		version string
	}{
		{DeploymentKind, "Deployment", "apps/v1"},
		{ServiceKind, "Service", "v1"},
	} {
		if c.child.Kind != c.kind || c.child.GroupVersion().String() != c.version || reflect.TypeOf(c.child.New()).Elem().Name() != c.kind {
			t.Errorf("%s: %s, %s, %T", c.kind, c.child.Kind, c.child.GroupVersion(), c.child.New())
		}
		if c.child.New() == c.child.New() {
			t.Errorf("%s: New returned the same object twice", c.kind)
		}
	}
}

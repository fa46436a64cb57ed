package appobject

import "testing"

func TestIDSetMethodAcceptsOnlyKnownObjects(t *testing.T) {
	for _, name := range []string{"deployment", "service", "application", "status"} {
		var object ID
		if err := object.Set(name); err != nil || object.String() != name {
			t.Errorf("%s: %q, %v", name, object, err)
		}
	}
	var object ID
	if err := object.Set("pod"); err == nil || err.Error() != "must be one of deployment, service, horizontalpodautoscaler, poddisruptionbudget, httproute, application, status" {
		t.Errorf("pod: %v", err)
	}
}

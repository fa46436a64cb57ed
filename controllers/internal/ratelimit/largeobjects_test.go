package ratelimit

import (
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

func TestOnlyOneLargeSpecIsReconciledAtATime(t *testing.T) {
	var lock LargeObjectLock
	apps := []client.ObjectKey{{Name: "a"}, {Name: "b"}, {Name: "c"}}
	expect := func(step string, app client.ObjectKey, want bool) {
		t.Helper()
		if err := lock.TryLock(app); (err == nil) != want {
			t.Errorf("%s: %v", step, err)
		}
	}
	expect("first", apps[0], true)
	expect("second", apps[1], false)
	lock.Unlock(apps[0])
	expect("after the first has ended", apps[1], true)
	expect("third", apps[2], false)
	lock.Unlock(apps[2])
	expect("after a reconcile without the lock has ended", apps[2], false)
	expect("the second again", apps[1], true)
}

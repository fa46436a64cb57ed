package pace

import (
	"testing"
	"testing/synctest"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

func TestSlowNamespacesDoNotBlockOthers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		key := func(namespace, name string) client.ObjectKey {
			return client.ObjectKey{Namespace: namespace, Name: name}
		}
		turns := NewTurns(4)
		take := func(namespace, name string, want bool, waits time.Duration) {
			t.Helper()
			begun := time.Now()
			wait, ok := turns.Take(key(namespace, name))
			if ok != want || ok && wait != 0 || !ok && (wait < slow/2 || wait > slow) {
				t.Errorf("%s/%s: %t, retry in %s", namespace, name, ok, wait)
			}
			if waited := time.Since(begun); waited != waits {
				t.Errorf("%s/%s: waited %s, want %s", namespace, name, waited, waits)
			}
		}
		end := func(namespace string, names ...string) {
			for _, name := range names {
				turns.End(key(namespace, name))
			}
		}

		// The namespace gets all slots, because it is not yet known to be slow.
		for _, name := range []string{"a", "b", "c", "d"} {
			take("hangs", name, true, 0)
		}
		take("works", "a", true, slow)
		take("hangs", "e", false, 0)
		turns.slowUntil["hangs too"] = time.Now().Add(slowFor)
		take("hangs too", "a", false, 0)

		// At most four fast reconciles run at a time.
		for _, name := range []string{"b", "c", "d"} {
			take("works", name, true, 0)
		}
		time.AfterFunc(time.Millisecond, func() { end("works", "a") })
		take("works", "e", true, time.Millisecond)
		end("works", "b", "c", "d", "e")

		end("hangs", "a", "b", "c", "d")
		take("hangs", "d", true, 0)
		take("hangs", "e", true, 0)
		take("hangs", "f", false, 0)
		end("hangs", "d", "e")

		time.Sleep(slowFor)
		for _, name := range []string{"a", "b", "c", "d"} {
			take("hangs", name, true, 0)
		}
		end("hangs", "a", "b", "c", "d")
		if len(turns.running) > 0 || len(turns.slots) > 0 || len(turns.slowUntil) > 0 {
			t.Errorf("state is left after all turns have ended: %v", turns)
		}
	})
}

// A slow namespace is remembered, and may always run one reconcile at a time.
func TestSlowNamespaceRunsOneReconcileAtATime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		first, second := client.ObjectKey{Namespace: "hangs", Name: "a"}, client.ObjectKey{Namespace: "hangs", Name: "b"}
		other := client.ObjectKey{Namespace: "works", Name: "a"}
		turns := NewTurns(2)
		turns.Take(first)
		time.Sleep(slow)
		turns.End(first)
		turns.Take(other)
		if _, ok := turns.Take(first); !ok {
			t.Error("a fast reconcile blocks the slow namespace")
		}
		turns.End(other)
		if _, ok := turns.Take(second); ok {
			t.Error("the slow namespace got a second turn")
		}
		turns.End(first)
	})
	synctest.Test(t, func(t *testing.T) {
		only := client.ObjectKey{Namespace: "hangs", Name: "a"}
		turns := NewTurns(1)
		for range 2 {
			if _, ok := turns.Take(only); !ok {
				t.Error("with a single slot, a slow namespace gets no turn")
			}
			time.Sleep(slow)
			turns.End(only)
		}
	})
}

func TestOnlyOneLargeSpecIsReconciledAtATime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		turns, apps := NewTurns(3), []client.ObjectKey{{Name: "a"}, {Name: "b"}, {Name: "c"}}
		for _, app := range apps {
			turns.Take(app)
		}
		expect := func(step string, app client.ObjectKey, want bool) {
			t.Helper()
			if err := turns.TakeLarge(app); (err == nil) != want {
				t.Errorf("%s: %v", step, err)
			}
		}
		expect("first", apps[0], true)
		expect("second", apps[1], false)
		turns.End(apps[0])
		expect("after the first has ended", apps[1], true)
		expect("third", apps[2], false)
		time.Sleep(slow)
		expect("while the second hangs", apps[2], false)
		expect("the second again", apps[1], true)
		turns.End(apps[1])
		turns.End(apps[2])
	})
}

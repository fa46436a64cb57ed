package conflicts

import (
	"testing"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

func TestAConflictBetweenTwoHandlersHidesTheQueryOfEither(t *testing.T) {
	request := fieldpath.MakePathOrDie("readinessProbe", "httpGet", "path")
	socket := fieldpath.MakePathOrDie("readinessProbe", "tcpSocket", "port")
	for _, c := range []struct {
		name          string
		conflict      Conflict
		desired, live any
	}{
		{
			name:     "the request is desired",
			conflict: Conflict{Path: socket, Live: int64(80), against: request, Desired: "/up?key=pw"},
			desired:  "/up?***", live: int64(80),
		},
		{
			name:     "the request is live",
			conflict: Conflict{Path: request, Live: "/up?key=pw", against: socket, Desired: int64(80)},
			desired:  int64(80), live: "/up?***",
		},
	} {
		c.conflict.Redact()
		if got := c.conflict; got.Desired != c.desired || got.Live != c.live {
			t.Errorf("%s: got %v and %v, want %v and %v", c.name, got.Desired, got.Live, c.desired, c.live)
		}
	}
}

package oracle

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"time"

	"mycompany.io/application-operator/test/support/cluster"
)

func TestNeedlessWritesAreDetected(t *testing.T) {
	restart := time.Now()
	sent := func(second int, verb, resource, subresource string, code int) *request {
		var event cluster.Event
		text := fmt.Sprintf(`{"verb": %q, "objectRef": {"resource": %q, "subresource": %q}, "responseStatus": {"code": %d}}`,
			verb, resource, subresource, code)
		if err := json.Unmarshal([]byte(text), &event); err != nil {
			t.Fatal(err)
		}
		event.RequestReceivedTimestamp.Time = restart.Add(time.Duration(second) * time.Second)
		return newRequest(event)
	}
	status, event := sent(2, "patch", "applications", "status", 200), sent(3, "create", "events", "", 201)
	forbidden := sent(-1, "get", "applications", "", 403)
	for name, c := range map[string]struct {
		requests []*request
		want     int // the index of the write, or -1
	}{
		"a write before the restart":        {[]*request{sent(-1, "patch", "deployments", "", 200)}, -1},
		"a rejected retry":                  {[]*request{sent(1, "patch", "deployments", "", 422)}, -1},
		"a status write after a rejection":  {[]*request{sent(1, "patch", "deployments", "", 422), status}, 1},
		"the report of a 403":               {[]*request{forbidden, status, event}, -1},
		"a status write before a 403":       {[]*request{status, sent(4, "get", "applications", "", 403)}, 0},
		"a write to a child after that 403": {[]*request{forbidden, status, sent(4, "patch", "services", "", 200)}, 2},
	} {
		if got := slices.Index(c.requests, needlessWrite(c.requests, restart)); got != c.want {
			t.Errorf("%s: got request %d, want %d", name, got, c.want)
		}
	}
}

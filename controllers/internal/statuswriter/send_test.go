package statuswriter

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/runtime"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs"
	"mycompany.io/application-operator/controllers/internal/metrics"
	"mycompany.io/application-operator/controllers/internal/ratelimit"
	"mycompany.io/application-operator/test/support/fixture"
)

// statusServer counts the applies of the status. It responds with an error, or else with a resourceVersion.
type statusServer struct {
	client.SubResourceClient
	err     error
	version string
	applies int
}

func (s *statusServer) Apply(_ context.Context, config runtime.ApplyConfiguration, _ ...client.SubResourceApplyOption) error {
	s.applies++
	if s.err != nil {
		return s.err
	}
	return json.Unmarshal(fmt.Appendf(nil, `{"kind":"Application","metadata":{"name":"web","resourceVersion":%q}}`, s.version), config)
}

type statusClient struct {
	client.Client
	scheme *runtime.Scheme
	server *statusServer
}

func (c statusClient) Scheme() *runtime.Scheme { return c.scheme }

func (c statusClient) SubResource(string) client.SubResourceClient { return c.server }

func TestSecondStatusWaitsOnlyWhileItsVersionIsKnownToBeOutdated(t *testing.T) {
	const cached, newer, maxWait = "100", "101", time.Minute
	scheme := runtime.NewScheme()
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	denial := fixture.StatusError(409, "Conflict", `admission webhook "freeze.example.com" denied the request: no`)
	for name, c := range map[string]struct {
		first      statusServer
		nextCached string
		after      time.Duration
		wantWait   time.Duration
	}{
		"the first apply has replaced the version": {first: statusServer{version: newer}, nextCached: cached, wantWait: maxWait},
		"the first apply was rejected as stale": {
			first: statusServer{err: fixture.StaleVersion()}, nextCached: cached, after: time.Second, wantWait: maxWait - time.Second,
		},
		"the cache has caught up":             {first: statusServer{version: newer}, nextCached: newer},
		"no event has followed the rejection": {first: statusServer{err: fixture.StaleVersion()}, nextCached: cached, after: maxWait},
		"the first apply has changed nothing": {first: statusServer{version: cached}, nextCached: cached},
		"a webhook has denied it with a 409":  {first: statusServer{err: denial}, nextCached: cached},
		"the API server was unavailable":      {first: statusServer{err: fixture.StatusError(503, "", "later")}, nextCached: cached},
	} {
		t.Run(name, func(t *testing.T) {
			server, clock, mem := &c.first, clocktesting.NewFakePassiveClock(fixture.Start), &Memory{}
			r := &Reporter{
				Client: statusClient{scheme: scheme, server: server}, Types: applyconfigs.NewTypeConverter(scheme),
				Clock: clock, Metrics: metrics.New(), MaxCacheWait: maxWait,
			}
			mem.Budget.Fill(ratelimit.WriteBudget{Burst: 2, Interval: time.Hour}, [32]byte{})
			applyAt := func(version string) error {
				app := fixture.App()
				app.ResourceVersion = version
				_, err := r.applyStatus(t.Context(), app, mem, &v1alpha1.ApplicationStatus{ObservedGeneration: app.Generation})
				return err
			}
			if err := applyAt(cached); !errors.Is(err, server.err) {
				t.Fatalf("got %v from the first apply, want %v", err, server.err)
			}

			clock.SetTime(fixture.Start.Add(c.after))
			var wait time.Duration
			if postponed, isPostponed := errors.AsType[*ratelimit.ThrottledError](applyAt(c.nextCached)); isPostponed {
				wait = postponed.Wait
			}
			if wait != c.wantWait {
				t.Errorf("the second status waits for %s, want %s", wait, c.wantWait)
			}
			if isSent := server.applies == 2; isSent != (c.wantWait == 0) {
				t.Errorf("got %d applies, although the second should wait for %s", server.applies, c.wantWait)
			}
		})
	}
}

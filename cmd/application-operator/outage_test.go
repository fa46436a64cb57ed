package main

import (
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"testing"
	"testing/synctest"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/net"
)

func TestResumedWatchExpiresAfterOutageToForceARelist(t *testing.T) {
	const resumed = "watch=true&resourceVersion=7"
	reset := errors.New("read: connection reset by peer")
	for name, c := range map[string]struct {
		query string
		// statusCodes are the status codes of successive requests, or 0 for a connection error. takes is the duration of each.
		statusCodes []int
		takes       time.Duration
		expired     bool
		tries       int
	}{
		"a resumed watch expires after two failed connections":          {query: resumed, statusCodes: []int{0, 0}, expired: true, tries: 2},
		"a resumed watch expires after one slow failure":                {query: resumed, statusCodes: []int{0, 200}, takes: time.Minute, expired: true, tries: 1},
		"a resumed watch expires if a load balancer has no backends":    {query: resumed, statusCodes: []int{503, 503}, expired: true, tries: 2},
		"a resumed watch continues if the retry reaches another server": {query: resumed, statusCodes: []int{0, 200}, tries: 2},
		"a resumed watch does not expire if the retry is throttled":     {query: resumed, statusCodes: []int{0, 429}, tries: 2},
		"an initial watch is not retried":                               {query: resumed + "&sendInitialEvents=true", statusCodes: []int{0}, tries: 1},
		"a list is not retried":                                         {query: "resourceVersion=7", statusCodes: []int{0}, tries: 1},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				tries, open := 0, 0
				client := relistAfterOutage(roundTripper(func(*http.Request) (*http.Response, error) {
					time.Sleep(c.takes)
					tries++
					if status := c.statusCodes[tries-1]; status != 0 {
						open++
						return &http.Response{StatusCode: status, Body: closeFunc(func() { open-- })}, nil
					}
					return nil, reset
				}))
				response, err := client.RoundTrip(httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/apis/apps/v1/deployments?"+c.query, nil))
				if response != nil {
					_ = response.Body.Close()
				}
				if got := apierrors.IsResourceExpired(err); got != c.expired {
					t.Errorf("IsResourceExpired(%v) = %t, want %t", err, got, c.expired)
				}
				if c.expired && net.IsProbableEOF(&url.Error{Err: err}) {
					t.Errorf("IsProbableEOF(%v) = true, want false for an expired watch", err)
				}
				isPassedOn := err != nil && !c.expired
				if isPassedOn && !errors.Is(err, reset) {
					t.Errorf("got the error %q, want the original error %q", err, reset)
				}
				if tries != c.tries {
					t.Errorf("tried %d times, want %d", tries, c.tries)
				}
				if open != 0 {
					t.Errorf("%d response bodies are left open, want 0", open)
				}
			})
		})
	}
}

// An operator that is shutting down does not wait for the retry.
func TestRelistAfterOutageStopsWhenCancelled(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, end := context.WithCancel(t.Context())
		end()
		start := time.Now()
		client := relistAfterOutage(roundTripper(func(*http.Request) (*http.Response, error) { return nil, ctx.Err() }))
		response, err := client.RoundTrip(httptest.NewRequestWithContext(ctx, http.MethodGet, "/apis/apps/v1/deployments?watch=true&resourceVersion=7", nil))
		if response != nil {
			_ = response.Body.Close()
		}
		if !errors.Is(err, context.Canceled) || time.Since(start) > 0 {
			t.Errorf("got %v after %s", err, time.Since(start))
		}
	})
}

// closeFunc is an empty response body that calls the function when it is closed.
type closeFunc func()

func (c closeFunc) Read([]byte) (int, error) { return 0, io.EOF }

func (c closeFunc) Close() error {
	c()
	return nil
}

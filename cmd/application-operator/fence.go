package main

import (
	"bytes"
	"errors"
	"io"
	"net/http"
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/transport"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// errNotLeading is returned for a write that the fence blocks, because another replica may have become the leader.
var errNotLeading = errors.New("not sent: the Lease was not renewed in time, so another replica may be the leader")

// fence allows writes only while this process is known to hold the Lease. Leader election stops a process that has lost its
// Lease, but only once the process runs again: after a freeze or a suspend of the machine, a reconcile in progress could
// write first. Each write therefore checks the time since the last renewal.
type fence struct {
	// valid is how long the Lease is certainly held after the start of a renewal. It is shorter than the lease duration,
	// which leaves time for a write to reach the API server.
	valid time.Duration
	now   func() instant

	mu      sync.Mutex
	renewed *instant // the start of the last renewal, or nil if the Lease is not held
}

// instant is a point in time on two clocks. Neither is reliable alone: the wall clock can be set back, and the monotonic
// clock may stop while the machine sleeps.
type instant struct {
	wall      time.Time
	monotonic time.Duration
}

// since returns the longer of the times that have passed on the two clocks.
func (i instant) since(earlier instant) time.Duration {
	return max(i.wall.Sub(earlier.wall), i.monotonic-earlier.monotonic)
}

func newFence(valid time.Duration) *fence {
	start := time.Now()
	return &fence{valid: valid, now: func() instant {
		now := time.Now()
		return instant{wall: now.Round(0), monotonic: now.Sub(start)}
	}}
}

// open reports whether a write may be sent now.
func (f *fence) open() bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.renewed != nil && f.now().since(*f.renewed) < f.valid
}

// observeRenewals returns a client configuration that reports each write of a Lease to the fence. Use it only for leader
// election, which writes no Lease but its own. The Events that leader election also sends do not count as renewals.
func (f *fence) observeRenewals(config *rest.Config) *rest.Config {
	config = wrapped(config, func(next http.RoundTripper) http.RoundTripper {
		return roundTripper(func(request *http.Request) (*http.Response, error) {
			if !isWrite(request) || !strings.Contains(request.URL.Path, leasesPath) {
				return next.RoundTrip(request)
			}
			renewed := new(f.now())
			if releasesLease(request) {
				renewed = nil
				f.renew(nil) // close first: another replica may lead once the request arrives, even if it seems to fail
			}
			response, err := next.RoundTrip(request)
			if err == nil && response.StatusCode < http.StatusMultipleChoices {
				f.renew(renewed)
			}
			return response, err
		})
	})
	config.ContentType = runtime.ContentTypeJSON // releasesLease searches the JSON body
	config.RateLimiter = nil                     // a renewal must not queue behind other requests
	return config
}

// leasesPath is part of the path of every request for a Lease.
const leasesPath = "/apis/coordination.k8s.io/"

// releasesLease reports whether a request writes a Lease without a holder, which is how leader election releases it.
func releasesLease(request *http.Request) bool {
	if request.GetBody == nil {
		return false
	}
	body, err := request.GetBody()
	if err != nil {
		return false
	}
	defer body.Close()
	content, err := io.ReadAll(body)
	return err == nil && bytes.Contains(content, []byte(`"holderIdentity":""`))
}

func (f *fence) renew(begin *instant) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.renewed = begin
}

// newClient returns a client whose writes fail while the fence is closed. It implements client.NewClientFunc.
func (f *fence) newClient(config *rest.Config, options client.Options) (client.Client, error) {
	options.HTTPClient = nil // it would take precedence over the wrapped config
	return client.New(wrapped(config, func(next http.RoundTripper) http.RoundTripper {
		return roundTripper(func(request *http.Request) (*http.Response, error) {
			if isWrite(request) && !f.open() {
				return nil, errNotLeading
			}
			return next.RoundTrip(request)
		})
	}), options)
}

// wrapped returns a copy of config whose requests go through wrap.
func wrapped(config *rest.Config, wrap transport.WrapperFunc) *rest.Config {
	config = rest.CopyConfig(config)
	config.Wrap(wrap)
	return config
}

func isWrite(request *http.Request) bool {
	return request.Method != http.MethodGet && request.Method != http.MethodHead
}

type roundTripper func(*http.Request) (*http.Response, error)

// RoundTrip implements http.RoundTripper.
func (f roundTripper) RoundTrip(request *http.Request) (*http.Response, error) { return f(request) }

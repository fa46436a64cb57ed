package faultproxy

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"slices"
	"sync"
	"time"

	"k8s.io/client-go/rest"
)

// Proxy forwards requests to an API server, and injects faults into those that match a rule.
type Proxy struct {
	server    *http.Server
	listener  net.Listener
	target    *url.URL
	transport http.RoundTripper
	reverse   *httputil.ReverseProxy

	mu      sync.Mutex
	rules   []*Rule
	flights map[*flight]struct{}
}

// flight is a request that is still in progress.
type flight struct {
	request Request
	cancel  context.CancelFunc
}

// Start starts a proxy on a free loopback port. It forwards requests to the API server in config, with the credentials
// in config.
func Start(config *rest.Config) (*Proxy, error) {
	config = rest.CopyConfig(config)
	// With HTTP/2, all requests would share one connection, and breaking it would fail them all.
	config.NextProtos = []string{"http/1.1"}
	transport, err := rest.TransportFor(config)
	if err != nil {
		return nil, fmt.Errorf("making a transport to %s: %w", config.Host, err)
	}
	target, err := url.Parse(config.Host)
	if err != nil {
		return nil, fmt.Errorf("reading the address of the API server: %w", err)
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, fmt.Errorf("listening: %w", err)
	}
	p := &Proxy{listener: listener, target: target, transport: transport, flights: map[*flight]struct{}{}}
	silent := log.New(io.Discard, "", 0)
	p.reverse = &httputil.ReverseProxy{
		Rewrite:       func(r *httputil.ProxyRequest) { r.SetURL(target) },
		Transport:     transport,
		FlushInterval: -1, // streams watch events without buffering
		ErrorLog:      silent,
		// If the API server is down, the client must see a broken connection instead of a 502.
		ErrorHandler: func(http.ResponseWriter, *http.Request, error) { cut() },
	}
	p.server = &http.Server{Handler: p, ErrorLog: silent, ReadHeaderTimeout: time.Minute}
	go func() { _ = p.server.Serve(listener) }() // returns when closed
	return p, nil
}

// URL returns the proxy's base URL.
func (p *Proxy) URL() string { return "http://" + p.listener.Addr().String() }

// Close stops the proxy and closes all its connections.
func (p *Proxy) Close() error {
	p.Clear()
	if err := p.server.Close(); err != nil && !errors.Is(err, net.ErrClosed) {
		return fmt.Errorf("closing the proxy: %w", err)
	}
	p.CutOff(Match{})
	return nil
}

// Add adds a rule for future requests. If several rules match a request, the one that was added first applies.
func (p *Proxy) Add(match Match, fault Fault) *Rule {
	rule := &Rule{match: match, fault: fault, lifted: make(chan struct{})}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.rules = append(p.rules, rule)
	return rule
}

// Remove removes rules. Requests that the rules are delaying are cut off or forwarded, depending on the fault.
func (p *Proxy) Remove(rules ...*Rule) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.rules = slices.DeleteFunc(p.rules, func(rule *Rule) bool {
		if !slices.Contains(rules, rule) {
			return false
		}
		close(rule.lifted)
		return true
	})
}

// Clear removes all rules.
func (p *Proxy) Clear() {
	p.mu.Lock()
	rules := slices.Clone(p.rules)
	p.mu.Unlock()
	p.Remove(rules...)
}

// CutOff breaks the connections of the matching in-flight requests, such as watches, and returns their number.
func (p *Proxy) CutOff(match Match) int {
	p.mu.Lock()
	defer p.mu.Unlock()
	count := 0
	for f := range p.flights {
		if match.Selects(f.request) {
			f.cancel()
			count++
		}
	}
	return count
}

// ServeHTTP implements http.Handler.
func (p *Proxy) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	request, err := parse(r)
	if err != nil {
		cut() // the client disconnected
	}
	ctx, cancel := context.WithCancel(r.Context())
	defer cancel()
	r = r.WithContext(ctx)
	rule := p.begin(ctx, &flight{request: request, cancel: cancel})
	if rule == nil {
		p.pass(w, r)
		return
	}
	before := rule.recordHit(request)
	rule.fault.do(&exchange{proxy: p, writer: w, http: r, request: request, before: before, lifted: rule.lifted})
}

// begin tracks a request as in flight until its context ends, and returns the first matching rule, if any.
func (p *Proxy) begin(ctx context.Context, f *flight) *Rule {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.flights[f] = struct{}{}
	context.AfterFunc(ctx, func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		delete(p.flights, f)
	})
	for _, rule := range p.rules {
		if rule.match.Selects(f.request) {
			return rule
		}
	}
	return nil
}

// pass forwards a request and relays the response to the client.
func (p *Proxy) pass(w http.ResponseWriter, r *http.Request) { p.reverse.ServeHTTP(w, r) }

// forward sends a request to the API server and returns the response. A write completes even if the client disconnects.
func (p *Proxy) forward(r *http.Request) (*http.Response, error) {
	ctx := r.Context()
	if r.Method != http.MethodGet {
		ctx = context.WithoutCancel(ctx)
	}
	out := r.Clone(ctx)
	out.RequestURI = ""
	out.Host = ""
	out.URL.Scheme, out.URL.Host = p.target.Scheme, p.target.Host
	out.Header.Del("Connection")
	return p.transport.RoundTrip(out)
}

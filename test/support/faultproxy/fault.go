package faultproxy

import (
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"time"
)

// Fault defines how the proxy handles a request that matches a rule.
type Fault struct {
	name string
	do   func(*exchange)
}

// String returns a short name that is valid in an object name, such as "409" or "cut-after".
func (f Fault) String() string { return f.name }

// exchange holds a request that matched a rule, and the writer for its response.
type exchange struct {
	proxy   *Proxy
	writer  http.ResponseWriter
	http    *http.Request
	request Request
	before  int // the number of earlier requests that matched the rule
	lifted  <-chan struct{}
}

// Pass forwards requests unchanged. Use it to count requests.
func Pass() Fault {
	return Fault{"pass", func(e *exchange) { e.proxy.pass(e.writer, e.http) }}
}

// Status responds with the code and the Status object that kube-apiserver would send. The request is not forwarded.
func Status(code int) Fault {
	return Fault{fmt.Sprint(code), func(e *exchange) { writeStatus(e.writer, code, e.request) }}
}

// Text responds with 200 and a plain text, as a kubelet does for a container's log. The request is not forwarded.
func Text(body func(*http.Request) string) Fault {
	return Fault{"text", func(e *exchange) {
		_, _ = io.WriteString(e.writer, body(e.http)) // the client may have read enough
	}}
}

// NotServed responds with a plain-text 404, like a load balancer for an unknown path, or like kube-apiserver before it
// serves a resource.
func NotServed() Fault {
	return Fault{"not-served", func(e *exchange) { http.Error(e.writer, "404 page not found", http.StatusNotFound) }}
}

// CutBefore breaks the connection without forwarding the request.
func CutBefore() Fault {
	return Fault{"cut-before", func(*exchange) { cut() }}
}

// CutAfter forwards the request, waits for the response, and then breaks the connection, so a write takes effect
// without the client knowing.
func CutAfter() Fault {
	return Fault{"cut-after", func(e *exchange) {
		if response, err := e.proxy.forward(e.http); err == nil {
			if e.request.Verb != "watch" {
				_, _ = io.Copy(io.Discard, response.Body) // the response is discarded
			}
			response.Body.Close()
		}
		cut()
	}}
}

// StatusAfter forwards the request, and then responds with the code instead, so a write takes effect although it seems to fail.
// With retryAfter, the response asks the client to send the request again.
func StatusAfter(code int, retryAfter bool) Fault {
	return Fault{fmt.Sprint(code, "-after"), func(e *exchange) {
		e.proxy.pass(httptest.NewRecorder(), e.http)
		if retryAfter {
			e.writer.Header().Set("Retry-After", "1")
		}
		writeStatus(e.writer, code, e.request)
	}}
}

// Late breaks the connection immediately, but forwards the request when the rule is removed, so that the request can
// arrive after later writes.
func Late() Fault {
	return Fault{"late", func(e *exchange) {
		go func() {
			<-e.lifted
			if response, err := e.proxy.forward(e.http); err == nil {
				response.Body.Close()
			}
		}()
		cut()
	}}
}

// Truncated forwards the request, sends half of the response with the full Content-Length, and breaks the connection.
// For a watch, it sends half of the first chunk.
func Truncated() Fault {
	return Fault{"truncated", func(e *exchange) {
		response, err := e.proxy.forward(e.http)
		if err != nil {
			cut()
		}
		defer response.Body.Close()
		var body []byte
		if e.request.Verb == "watch" {
			defer e.whenLifted(func() { response.Body.Close() })()
			body = make([]byte, 4096)
			n, _ := response.Body.Read(body) // an empty chunk is acceptable
			body = body[:n]
		} else if body, err = io.ReadAll(response.Body); err != nil {
			cut()
		}
		header := e.writer.Header()
		maps.Copy(header, response.Header)
		if e.request.Verb != "watch" {
			header.Set("Content-Length", fmt.Sprint(len(body)))
		}
		e.writer.WriteHeader(response.StatusCode)
		_, _ = e.writer.Write(body[:len(body)/2])        // errors do not matter here,
		_ = http.NewResponseController(e.writer).Flush() // because the connection is cut next
		cut()
	}}
}

// Hang blocks until the client cancels the request, the rule is removed or the limit expires, and then breaks the
// connection. The request is not forwarded.
func Hang(limit time.Duration) Fault {
	return Fault{"time-out", func(e *exchange) {
		e.wait(limit)
		cut()
	}}
}

// Slow forwards each request after the delay, or earlier if the rule is removed.
func Slow(delay time.Duration) Fault {
	return Fault{"slow", func(e *exchange) {
		e.wait(delay)
		Pass().do(e)
	}}
}

// StaleList serves list requests from the given resource version, like an API server that lags behind.
func StaleList(resourceVersion string) Fault {
	return Fault{"old", func(e *exchange) {
		query := e.http.URL.Query()
		query.Set("resourceVersion", resourceVersion)
		query.Set("resourceVersionMatch", "Exact")
		e.http.URL.RawQuery = query.Encode()
		Pass().do(e)
	}}
}

// InTurn applies the faults in order, one per request, and forwards all later requests unchanged.
func InTurn(faults ...Fault) Fault {
	return Fault{"in-turn", func(e *exchange) {
		if e.before < len(faults) {
			faults[e.before].do(e)
			return
		}
		Pass().do(e)
	}}
}

// wait returns when the client cancels the request, the rule is removed or the limit expires.
func (e *exchange) wait(limit time.Duration) {
	timer := time.NewTimer(limit)
	defer timer.Stop()
	select {
	case <-e.http.Context().Done():
	case <-e.lifted:
	case <-timer.C:
	}
}

// whenLifted calls do when the rule is removed or the client disconnects, unless stop is called first.
func (e *exchange) whenLifted(do func()) (stop func()) {
	done := make(chan struct{})
	go func() {
		select {
		case <-e.lifted:
			do()
		case <-e.http.Context().Done():
			do()
		case <-done:
		}
	}()
	return func() { close(done) }
}

// cut aborts the handler and closes its connection. net/http does not log this panic.
func cut() { panic(http.ErrAbortHandler) }

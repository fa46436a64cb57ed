package faultproxy

import (
	"fmt"
	"io"
	"maps"
	"net/http"
	"time"
)

// Fault is what happens to a request.
type Fault struct {
	name string
	do   func(*exchange)
}

// String is short and fit for the name of an object: "409", "cut-after".
func (f Fault) String() string { return f.name }

// exchange is a request that met a rule.
type exchange struct {
	proxy   *Proxy
	writer  http.ResponseWriter
	http    *http.Request
	request Request
	before  int // how many requests the rule had met before
	lifted  <-chan struct{}
}

// Pass lets requests pass. They are only counted.
func Pass() Fault {
	return Fault{"pass", func(e *exchange) { e.proxy.pass(e.writer, e.http) }}
}

// Status answers with a code and the Status that kube-apiserver would send with it. Nothing is forwarded.
func Status(code int) Fault {
	return Fault{fmt.Sprint(code), func(e *exchange) { answerStatus(e.writer, code, e.request) }}
}

// NotServed answers as a load balancer does that knows no such path, or kube-apiserver before it serves a resource.
func NotServed() Fault {
	return Fault{"not-served", func(e *exchange) { http.Error(e.writer, "404 page not found", http.StatusNotFound) }}
}

// CutBefore breaks the connection. Nothing is forwarded.
func CutBefore() Fault {
	return Fault{"cut-before", func(*exchange) { cut() }}
}

// CutAfter forwards the request, waits for the answer, and breaks the connection: a write has taken effect.
func CutAfter() Fault {
	return Fault{"cut-after", func(e *exchange) {
		if response, err := e.proxy.forward(e.http); err == nil {
			if e.request.Verb != "watch" {
				_, _ = io.Copy(io.Discard, response.Body) // nobody will see it
			}
			response.Body.Close()
		}
		cut()
	}}
}

// Late breaks the connection at once, and forwards the request when the rule ends, whoever wrote meanwhile.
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

// Truncated forwards the request and sends half of the answer, with the length of the whole, before it breaks the
// connection. Of a watch it sends half of what comes first.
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
			n, _ := response.Body.Read(body) // nothing to send is fine, too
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
		_, _ = e.writer.Write(body[:len(body)/2])        // the client may have gone, and is cut off
		_ = http.NewResponseController(e.writer).Flush() // anyway
		cut()
	}}
}

// Hang answers nothing until the client gives up, the rule ends or the limit is reached. Then it breaks the connection.
// Nothing is forwarded.
func Hang(limit time.Duration) Fault {
	return Fault{"time-out", func(e *exchange) {
		e.wait(limit)
		cut()
	}}
}

// Slow lets requests pass, but only after a while, or when the rule ends.
func Slow(delay time.Duration) Fault {
	return Fault{"slow", func(e *exchange) {
		e.wait(delay)
		Pass().do(e)
	}}
}

// Old answers lists with what there was at a resource version, as an API server does that is behind.
func Old(resourceVersion string) Fault {
	return Fault{"old", func(e *exchange) {
		query := e.http.URL.Query()
		query.Set("resourceVersion", resourceVersion)
		query.Set("resourceVersionMatch", "Exact")
		e.http.URL.RawQuery = query.Encode()
		Pass().do(e)
	}}
}

// InTurn gives each request the next of the faults, and lets what comes after the last pass.
func InTurn(faults ...Fault) Fault {
	return Fault{"in-turn", func(e *exchange) {
		if e.before < len(faults) {
			faults[e.before].do(e)
			return
		}
		Pass().do(e)
	}}
}

// wait returns when the client gives up, the rule ends or the limit is reached.
func (e *exchange) wait(limit time.Duration) {
	timer := time.NewTimer(limit)
	defer timer.Stop()
	select {
	case <-e.http.Context().Done():
	case <-e.lifted:
	case <-timer.C:
	}
}

// whenLifted does something when the rule ends or the client goes, unless the returned function was called before.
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

// cut ends a handler and its connection, without a word in the log.
func cut() { panic(http.ErrAbortHandler) }

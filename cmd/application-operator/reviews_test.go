package main

import (
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"
	"sigs.k8s.io/controller-runtime/pkg/webhook"
)

// reviewServer serves hook behind the same concurrency limit as the operator's webhook.
func reviewServer(t *testing.T, hook http.HandlerFunc) *httptest.Server {
	t.Helper()
	mux := http.NewServeMux()
	newBoundedReviews(webhook.NewServer(webhook.Options{WebhookMux: mux})).Register("/review", hook)
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	return server
}

func review(t *testing.T, server *httptest.Server, body io.Reader) (code int, text string) {
	t.Helper()
	request, err := http.NewRequestWithContext(t.Context(), http.MethodPost, server.URL+"/review", body)
	if err != nil {
		t.Fatal(err)
	}
	response, err := server.Client().Do(request)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	content, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return response.StatusCode, string(content)
}

func TestConcurrentAdmissionReviewsAreBounded(t *testing.T) {
	var concurrent, peak atomic.Int64
	server := reviewServer(t, func(_ http.ResponseWriter, r *http.Request) {
		now := concurrent.Add(1)
		defer concurrent.Add(-1)
		for before := peak.Load(); now > before && !peak.CompareAndSwap(before, now); before = peak.Load() {
		}
		if _, err := io.Copy(io.Discard, r.Body); err != nil && !errors.Is(err, os.ErrDeadlineExceeded) { // a slow machine may miss the deadline
			t.Error(err)
		}
	})
	var sending errgroup.Group
	var handled atomic.Int64
	for range 32 {
		sending.Go(func() error {
			code, text := review(t, server, strings.NewReader(strings.Repeat("x", 1<<20)))
			switch code {
			case http.StatusOK:
				handled.Add(1)
			case http.StatusServiceUnavailable: // on a slow machine, the wait for a slot may time out
			default:
				t.Errorf("got %d: %s", code, text)
			}
			return nil
		})
	}
	_ = sending.Wait() // the goroutines report failures through t
	if handled.Load() <= maxConcurrentAdmissionReviews {
		t.Error("finished reviews did not free their slots")
	}
	if peak.Load() > maxConcurrentAdmissionReviews {
		t.Errorf("%d reviews were handled concurrently, want at most %d", peak.Load(), maxConcurrentAdmissionReviews)
	}
}

func TestAdmissionReviewIsRejectedWhenAllSlotsAreInUse(t *testing.T) {
	inside, done := make(chan struct{}), make(chan struct{})
	server := reviewServer(t, func(http.ResponseWriter, *http.Request) {
		inside <- struct{}{}
		<-done
	})
	var first errgroup.Group
	for range maxConcurrentAdmissionReviews {
		first.Go(func() error {
			review(t, server, strings.NewReader("a review"))
			return nil
		})
		<-inside
	}
	code, text := review(t, server, strings.NewReader("one more"))
	if code != http.StatusServiceUnavailable || !strings.Contains(text, "too many reviews at once") {
		t.Errorf("got %d: %s", code, text)
	}
	close(done)
	_ = first.Wait() // the goroutines report failures through t
}

func TestAdmissionReviewWithASlowBodyTimesOut(t *testing.T) {
	read := make(chan error)
	server := reviewServer(t, func(_ http.ResponseWriter, r *http.Request) {
		_, err := io.Copy(io.Discard, r.Body)
		read <- err
	})
	body, slow := io.Pipe()
	defer slow.Close()
	request, err := http.NewRequestWithContext(t.Context(), http.MethodPost, server.URL+"/review", body)
	if err != nil {
		t.Fatal(err)
	}
	var sending errgroup.Group
	sending.Go(func() error {
		response, err := server.Client().Do(request)
		if err == nil {
			response.Body.Close()
		}
		return nil // only the server's behaviour matters
	})
	select {
	case err := <-read:
		if err == nil {
			t.Error("reading an unfinished body succeeded")
		}
	case <-time.After(time.Minute):
		t.Error("still waiting for the body")
	}
	slow.Close()
	_ = sending.Wait() // the goroutine returns no error
}

package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strconv"
	"sync"
	"testing"

	"github.com/go-logr/logr"
	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	"k8s.io/client-go/rest"
)

// Only clients that the API server authorizes may read the metrics, and its decisions are cached.
func TestMetricsRequireAuthorization(t *testing.T) {
	requests := 0
	api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		requests++
		var response any
		switch request.URL.Path {
		case "/apis/authentication.k8s.io/v1/tokenreviews":
			review := &authenticationv1.TokenReview{}
			if err := json.NewDecoder(request.Body).Decode(review); err != nil {
				t.Error(err)
			}
			if review.Spec.Token == "broken" {
				w.WriteHeader(http.StatusServiceUnavailable)
				return
			}
			review.Status.Authenticated = review.Spec.Token != "unknown"
			review.Status.User = authenticationv1.UserInfo{Username: review.Spec.Token, Groups: []string{"team"}, Extra: map[string]authenticationv1.ExtraValue{"pod": {"a"}}}
			response = review
		case "/apis/authorization.k8s.io/v1/subjectaccessreviews":
			review := &authorizationv1.SubjectAccessReview{}
			if err := json.NewDecoder(request.Body).Decode(review); err != nil {
				t.Error(err)
			}
			spec := review.Spec
			review.Status.Allowed = spec.User == "prometheus" && spec.Groups[0] == "team" && spec.Extra["pod"][0] == "a" &&
				*spec.NonResourceAttributes == authorizationv1.NonResourceAttributes{Verb: "get", Path: "/metrics"}
			response = review
		}
		w.Header().Set("Content-Type", "application/json")
		if err := json.NewEncoder(w).Encode(response); err != nil {
			t.Error(err)
		}
	}))
	defer api.Close()
	filter, err := newMetricsFilter(&rest.Config{Host: api.URL, ContentType: "application/json"}, api.Client())
	if err != nil {
		t.Fatal(err)
	}
	metrics, err := filter(logr.Discard(), http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		authorization, method, path string
		code, requests              int
	}{
		{"", http.MethodGet, "/metrics", http.StatusUnauthorized, 0},
		{"Basic prometheus", http.MethodGet, "/metrics", http.StatusUnauthorized, 0},
		{"Bearer ", http.MethodGet, "/metrics", http.StatusUnauthorized, 0},
		{"Bearer unknown", http.MethodGet, "/metrics", http.StatusUnauthorized, 1},
		{"Bearer nobody", http.MethodGet, "/metrics", http.StatusForbidden, 2},
		{"Bearer prometheus", http.MethodGet, "/metrics", http.StatusOK, 2},
		{"bearer prometheus", http.MethodGet, "/metrics", http.StatusOK, 0},
		{"Bearer prometheus", http.MethodPost, "/metrics", http.StatusForbidden, 2},
		{"Bearer prometheus", http.MethodGet, "/debug", http.StatusForbidden, 2},
		{"Bearer nobody", http.MethodGet, "/metrics", http.StatusForbidden, 0},
		{"Bearer broken", http.MethodGet, "/metrics", http.StatusInternalServerError, 1},
		{"Bearer broken", http.MethodGet, "/metrics", http.StatusInternalServerError, 1}, // errors are not cached
	} {
		requests = 0
		request, recorder := httptest.NewRequest(c.method, c.path, nil), httptest.NewRecorder()
		request.Header.Set("Authorization", c.authorization)
		metrics.ServeHTTP(recorder, request)
		if recorder.Code != c.code || requests != c.requests {
			t.Errorf("%s %s by %q: %d after %d requests, want %d after %d", c.method, c.path, c.authorization, recorder.Code, requests, c.code, c.requests)
		}
	}
}

// Any client that reaches the port can send any number of invalid tokens.
func TestConcurrentTokenReviewsAreBounded(t *testing.T) {
	received, unblock := make(chan struct{}), make(chan struct{})
	api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		received <- struct{}{}
		<-unblock
		w.Header().Set("Content-Type", "application/json")
		_, _ = io.WriteString(w, "{}")
	}))
	defer api.Close()
	get := newScraper(t, api)
	var scrapes sync.WaitGroup
	for i := range maxConcurrentAuthReviews {
		scrapes.Go(func() {
			if code := get(t.Context(), strconv.Itoa(i)); code != http.StatusUnauthorized {
				t.Errorf("got %d", code)
			}
		})
		<-received
	}
	impatient, cancel := context.WithCancel(t.Context())
	cancel()
	if code := get(impatient, "one more"); code != http.StatusServiceUnavailable {
		t.Errorf("got %d while all review slots are in use, want 503", code)
	}
	close(unblock)
	scrapes.Wait()
}

// Invalid tokens evict the cached result of an authorized client and fill all review slots. The client is still served.
func TestRecentlyAuthorizedClientGetsMetricsWhileAllTokenReviewSlotsAreInUse(t *testing.T) {
	busy, unblock := make(chan struct{}), make(chan struct{})
	api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		body, err := io.ReadAll(request.Body)
		if err != nil {
			t.Error(err)
		}
		if bytes.Contains(body, []byte("slow")) {
			busy <- struct{}{}
			<-unblock
		}
		w.Header().Set("Content-Type", "application/json")
		_, _ = fmt.Fprintf(w, `{"status": {"authenticated": %t, "allowed": true}}`, bytes.Contains(body, []byte("prometheus")))
	}))
	defer api.Close()
	get := newScraper(t, api)
	if code := get(t.Context(), "prometheus"); code != http.StatusOK {
		t.Fatalf("got %d", code)
	}
	for i := range reviewCacheSize {
		get(t.Context(), strconv.Itoa(i))
	}
	var scrapes sync.WaitGroup
	for i := range maxConcurrentAuthReviews {
		scrapes.Go(func() { get(t.Context(), "slow"+strconv.Itoa(i)) })
		<-busy
	}
	ctx, cancel := context.WithTimeout(t.Context(), authReviewTimeout/2)
	defer cancel()
	if code := get(ctx, "prometheus"); code != http.StatusOK {
		t.Errorf("got %d while all review slots are in use, want 200", code)
	}
	close(unblock)
	scrapes.Wait()
}

// newScraper returns a function that requests the metrics with a token, and returns the status code.
func newScraper(t *testing.T, api *httptest.Server) func(ctx context.Context, token string) int {
	t.Helper()
	filter, err := newMetricsFilter(&rest.Config{Host: api.URL, QPS: -1, ContentType: "application/json"}, api.Client())
	if err != nil {
		t.Fatal(err)
	}
	metrics, err := filter(logr.Discard(), http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	if err != nil {
		t.Fatal(err)
	}
	return func(ctx context.Context, token string) int {
		request, recorder := httptest.NewRequestWithContext(ctx, http.MethodGet, "/metrics", nil), httptest.NewRecorder()
		request.Header.Set("Authorization", "Bearer "+token)
		metrics.ServeHTTP(recorder, request)
		return recorder.Code
	}
}

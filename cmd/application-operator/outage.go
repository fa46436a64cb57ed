package main

import (
	"net/http"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
)

// briefOutage is the delay before a failed watch is retried once. If one of several API servers has stopped, the retry
// reaches another. A watch that took longer than this to fail is not retried, and counts as an outage.
const briefOutage = 500 * time.Millisecond

// relistAfterOutage makes the caches list all objects again after no API server was reachable for longer than briefOutage.
// etcd may have been restored from a backup in the meantime. The API server would then accept a watch that resumes from a
// resourceVersion in its future, and send none of the events before that version.
// See https://github.com/kubernetes/kubernetes/issues/107457.
func relistAfterOutage(next http.RoundTripper) http.RoundTripper {
	return roundTripper(func(request *http.Request) (*http.Response, error) {
		start, ctx := time.Now(), request.Context()
		response, err := next.RoundTrip(request)
		if !isResumedWatch(request) || isFromAPIServer(response, err) {
			return response, err
		}
		if time.Since(start) < briefOutage {
			discard(response)
			select {
			case <-ctx.Done():
			case <-time.After(briefOutage):
			}
			response, err = next.RoundTrip(request)
		}
		if ctx.Err() != nil || isFromAPIServer(response, err) {
			return response, err
		}
		discard(response)
		// Omit the text of err: client-go recognizes some errors by their text, and would retry the same watch.
		return nil, apierrors.NewResourceExpired("the API server could not be reached for a while")
	})
}

// isResumedWatch reports whether a request is a watch that resumes from the last resourceVersion of a cache.
func isResumedWatch(request *http.Request) bool {
	query := request.URL.Query()
	return query.Get("watch") == "true" && query.Get("resourceVersion") != "" && !query.Has("sendInitialEvents")
}

// isFromAPIServer reports whether a response comes from an API server, and not from a load balancer without backends.
func isFromAPIServer(response *http.Response, err error) bool {
	return err == nil && response.StatusCode < http.StatusInternalServerError
}

func discard(response *http.Response) {
	if response != nil {
		_ = response.Body.Close()
	}
}

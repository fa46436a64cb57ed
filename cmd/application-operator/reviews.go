package main

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/webhook"
)

const (
	// maxConcurrentAdmissionReviews bounds the concurrent admission reviews. controller-runtime reads up to 7 MiB for each.
	maxConcurrentAdmissionReviews = 2
	// reviewTimeout bounds the wait for a free slot, and the wait for the body. It equals timeoutSeconds in the webhook's
	// manifest, after which the API server continues without warnings.
	reviewTimeout = 2 * time.Second
)

// boundedReviews is a webhook server that bounds its memory by limiting the number of concurrent admission reviews.
type boundedReviews struct {
	webhook.Server

	slots chan struct{}
}

func newBoundedReviews(server webhook.Server) *boundedReviews {
	return &boundedReviews{Server: server, slots: make(chan struct{}, maxConcurrentAdmissionReviews)}
}

// Register implements webhook.Server.
func (b *boundedReviews) Register(path string, hook http.Handler) {
	b.Server.Register(path, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		ctx, cancel := context.WithTimeout(r.Context(), reviewTimeout)
		defer cancel()
		select {
		case b.slots <- struct{}{}:
			defer func() { <-b.slots }()
		case <-ctx.Done():
			w.Header().Set("Retry-After", "1")
			http.Error(w, "too many reviews at once", http.StatusServiceUnavailable)
			return
		}
		// Without a deadline, a client that sends its body slowly would keep the slot.
		if err := http.NewResponseController(w).SetReadDeadline(time.Now().Add(reviewTimeout)); err != nil {
			http.Error(w, fmt.Sprintf("setting a deadline for the body: %v", err), http.StatusInternalServerError)
			return
		}
		hook.ServeHTTP(w, r)
	}))
}

package ui

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/page"
)

const (
	// heartbeat is the longest silence of a stream. page.js waits five times as long for it.
	heartbeat = 2 * time.Second
	// recheck is the least pause before a page is read again without a change. A watch shows neither that the API server
	// hangs, nor that a permission has been withdrawn or restored.
	recheck = 5 * time.Second
	// patience is how long the API server may take for one request.
	patience = 10 * time.Second
)

// stream sends the page as a server-sent event whenever its content changes. The heartbeats in between have the time of the last read.
func (s *server) stream(ctx context.Context, w http.ResponseWriter, from *source) {
	w.Header().Set("Content-Type", "text/event-stream")
	pages := make(chan page.Page)
	go s.follow(ctx, from, pages)
	for sent, readAt := "", ""; ctx.Err() == nil; {
		var content strings.Builder
		select {
		case <-ctx.Done():
		case <-time.After(heartbeat):
		case p := <-pages:
			if page.Write(&content, p) != nil {
				return
			}
			readAt = p.ReadAt()
		}
		if timeless := strings.Replace(content.String(), readAt, "", 1); timeless == "" || timeless == sent {
			fmt.Fprintf(w, "event: heartbeat\ndata:%s\n\n", readAt)
		} else if encoded, err := json.Marshal(content.String()); err == nil {
			fmt.Fprintf(w, "data: %s\n\n", encoded)
			sent = timeless
		}
		_ = http.NewResponseController(w).Flush()
	}
}

// follow reads the page at once, after each change, and after each pause without a change, until the context ends.
func (s *server) follow(ctx context.Context, from *source, pages chan<- page.Page) {
	var reading sync.Mutex
	timer := time.NewTimer(0)
	refresh := func() {
		reading.Lock()
		defer reading.Unlock()
		began := time.Now()
		p, _ := s.read(ctx, from)
		pause := recheck
		if p.Failure == "" { // a large cluster is read less often
			pause = min(max(recheck, 10*time.Since(began)), time.Minute)
		}
		timer.Reset(pause)
		select {
		case pages <- p:
		case <-ctx.Done():
		}
	}
	go from.client.AfterChanges(ctx, func() []schema.GroupVersionKind {
		reading.Lock()
		defer reading.Unlock()
		return from.kinds.List()
	}, refresh)
	for {
		select {
		case <-ctx.Done():
			return
		case <-timer.C:
			refresh()
		}
	}
}

// withPatience returns a copy of the client that cancels the whole read if one request gets no answer.
func withPatience(c *kube.Client, cancel context.CancelCauseFunc) *kube.Client {
	giveUp := func() { cancel(fmt.Errorf("a request got no answer within %s", patience)) }
	limited := *c
	limited.WithWatch = interceptor.NewClient(c.WithWatch, interceptor.Funcs{
		Get: func(ctx context.Context, next client.WithWatch, key client.ObjectKey, object client.Object, options ...client.GetOption) error {
			defer time.AfterFunc(patience, giveUp).Stop()
			return next.Get(ctx, key, object, options...)
		},
		List: func(ctx context.Context, next client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			defer time.AfterFunc(patience, giveUp).Stop()
			return next.List(ctx, list, options...)
		},
	})
	return &limited
}

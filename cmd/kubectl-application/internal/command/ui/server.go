package ui

import (
	"bytes"
	"context"
	"crypto/subtle"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/status"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/page"
)

// server answers the user's browser.
type server struct {
	client  *kube.Client
	target  func(namespace string) shell.Target
	scope   kube.Scope
	redact  bool
	cluster string
	// token is a part of each address: who does not know it gets nothing.
	token string
	now   func() time.Time
}

func (s *server) handler() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /{token}/{$}", func(w http.ResponseWriter, r *http.Request) {
		scoped := s.client
		if s.scope.AllNamespaces {
			scoped = scoped.In("")
		}
		s.respond(w, r, scoped, &state.Kinds{}, s.list)
	})
	mux.HandleFunc("GET /{token}/{namespace}/{name}", func(w http.ResponseWriter, r *http.Request) {
		scoped := s.client.In(r.PathValue("namespace"))
		s.respond(w, r, scoped, &state.Kinds{Details: true}, func(ctx context.Context, kinds *state.Kinds) (page.Page, error) {
			return s.application(ctx, scoped, r.PathValue("name"), kinds)
		})
	})
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Cache-Control", "no-store")
		w.Header().Set("Content-Security-Policy", "frame-ancestors 'none'")
		w.Header().Set("Cross-Origin-Resource-Policy", "same-origin")
		w.Header().Set("Referrer-Policy", "no-referrer")
		w.Header().Set("X-Content-Type-Options", "nosniff")
		// A page of somebody else's can have its own name lead here, and would then read the answers.
		if host := hostOf(r); host != "127.0.0.1" && host != "localhost" {
			http.Error(w, "this is served as 127.0.0.1 only", http.StatusForbidden)
			return
		}
		mux.ServeHTTP(w, r)
	})
}

func hostOf(r *http.Request) string {
	if host, _, err := net.SplitHostPort(r.Host); err == nil {
		return host
	}
	return r.Host
}

// reader reads the content of a page, and adds the kinds that it shows.
type reader func(context.Context, *state.Kinds) (page.Page, error)

// respond sends a page, or keeps sending it anew to who asks for events. The kinds are those that can be seen in it.
func (s *server) respond(w http.ResponseWriter, r *http.Request, c *kube.Client, kinds *state.Kinds, read reader) {
	if subtle.ConstantTimeCompare([]byte(r.PathValue("token")), []byte(s.token)) != 1 {
		http.NotFound(w, r)
		return
	}
	if r.Header.Get("Accept") == "text/event-stream" {
		s.streamUpdates(w, r, c, kinds, read)
		return
	}
	p, err := read(r.Context(), kinds)
	content, renderErr := s.render(p, err)
	if renderErr != nil {
		http.Error(w, renderErr.Error(), http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(codeOf(p, err))
	_, _ = w.Write(content) // to a browser that may have gone
}

// codeOf returns the code for a page of which not all, or nothing, could be read.
func codeOf(p page.Page, err error) int {
	switch {
	case err == nil || p.Title != "":
		return http.StatusOK
	case apierrors.IsNotFound(err):
		return http.StatusNotFound
	case apierrors.IsForbidden(err):
		return http.StatusForbidden
	}
	return http.StatusBadGateway
}

// streamUpdates sends the page after each change that can be seen in it. While it cannot be read, the last one is shown with the reason.
func (s *server) streamUpdates(w http.ResponseWriter, r *http.Request, c *kube.Client, kinds *state.Kinds, read reader) {
	w.Header().Set("Content-Type", "text/event-stream")
	var last page.Page
	var sent []byte
	send := func() {
		p, err := read(r.Context(), kinds)
		if p.Title == "" {
			p = last
		}
		last = p
		content, renderErr := s.render(p, err)
		if renderErr != nil || r.Context().Err() != nil || bytes.Equal(content, sent) {
			return
		}
		encoded, err := json.Marshal(string(content))
		if err != nil {
			return
		}
		fmt.Fprintf(w, "data: %s\n\n", encoded)
		_ = http.NewResponseController(w).Flush()
		sent = content
	}
	send()
	c.AfterChanges(r.Context(), kinds.List, send)
}

// render makes a page that says what could not be found out.
func (s *server) render(p page.Page, err error) ([]byte, error) {
	if p.Title == "" {
		p.Title, p.Now = "Applications", s.now()
	}
	p.Live, p.Cluster = true, s.cluster
	if err != nil {
		p.Trouble = "Not all of this is up to date: " + err.Error()
	}
	var b bytes.Buffer
	err = page.Write(&b, p)
	return b.Bytes(), err
}

func (s *server) list(ctx context.Context, kinds *state.Kinds) (page.Page, error) {
	states, err := state.List(ctx, s.client, s.scope)
	if err != nil {
		return page.Page{}, err
	}
	kinds.Add(states...)
	p := page.Page{Title: "Applications", Redacted: s.redact, Now: s.now()}
	if !s.scope.AllNamespaces {
		p.Title += " in " + s.client.Namespace
	}
	p.List, err = status.List(s.target, states, s.redact)
	return p, err
}

func (s *server) application(ctx context.Context, c *kube.Client, name string, kinds *state.Kinds) (page.Page, error) {
	found, err := state.Read(ctx, c, name)
	if err != nil {
		return page.Page{}, err
	}
	kinds.Add(found)
	err = found.ReadDetails(ctx, c)
	p, pageErr := page.Detail(s.target(c.Namespace), found, s.redact, s.now())
	p.Up = "All Applications"
	return p, errors.Join(err, pageErr)
}

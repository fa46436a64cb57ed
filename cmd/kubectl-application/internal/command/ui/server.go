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
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/overview/status"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/page"
)

// server serves the list of Applications and a page for each Application to the user's browser.
type server struct {
	client  *kube.Client
	target  func(namespace string) shell.Target
	scope   kube.Scope
	redact  bool
	cluster string
	// token is the secret first segment of every URL path. A request without it gets 404.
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
		s.respond(w, r, scoped, &snapshot.Kinds{}, s.list)
	})
	mux.HandleFunc("GET /{token}/{namespace}/{name}", func(w http.ResponseWriter, r *http.Request) {
		scoped := s.client.In(r.PathValue("namespace"))
		s.respond(w, r, scoped, &snapshot.Kinds{Details: true}, func(ctx context.Context, kinds *snapshot.Kinds) (page.Page, error) {
			return s.application(ctx, scoped, r.PathValue("name"), kinds)
		})
	})
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Cache-Control", "no-store")
		w.Header().Set("Content-Security-Policy", "frame-ancestors 'none'")
		w.Header().Set("Cross-Origin-Resource-Policy", "same-origin")
		w.Header().Set("Referrer-Policy", "no-referrer")
		w.Header().Set("X-Content-Type-Options", "nosniff")
		// Guard against DNS rebinding: another site could resolve its own name to 127.0.0.1 and read the responses.
		if host := hostOf(r); host != "127.0.0.1" && host != "localhost" {
			http.Error(w, "this page is served only to the hosts 127.0.0.1 and localhost", http.StatusForbidden)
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

// reader reads the content of a page, and adds the kinds of the shown objects to the set of watched kinds.
type reader func(context.Context, *snapshot.Kinds) (page.Page, error)

// respond checks the token and sends the page, or a stream of updates if the browser asks for server-sent events.
// Changes to objects of the given kinds trigger the updates.
func (s *server) respond(w http.ResponseWriter, r *http.Request, c *kube.Client, kinds *snapshot.Kinds, read reader) {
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
	_, _ = w.Write(content) // fails only if the browser has disconnected
}

// codeOf returns the HTTP status code for a page and its read error. A partly read page, which has a title, gets 200.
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

// streamUpdates sends the page as a server-sent event whenever its content changes. While the cluster cannot be read,
// it sends the last page with the error.
func (s *server) streamUpdates(w http.ResponseWriter, r *http.Request, c *kube.Client, kinds *snapshot.Kinds, read reader) {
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

// render returns the page as HTML, with a notice about err if that is not nil.
func (s *server) render(p page.Page, err error) ([]byte, error) {
	if p.Title == "" {
		p.Title, p.Now = "Applications", s.now()
	}
	p.Live, p.Cluster = true, s.cluster
	if err != nil {
		p.Trouble = "This page may be outdated or incomplete: " + err.Error()
	}
	var b bytes.Buffer
	err = page.Write(&b, p)
	return b.Bytes(), err
}

func (s *server) list(ctx context.Context, kinds *snapshot.Kinds) (page.Page, error) {
	list := &status.List{Target: s.target, Redact: s.redact}
	err := snapshot.EachWithBudgets(ctx, s.client, s.scope, func(found *snapshot.State) {
		kinds.Add(found)
		list.Add(found)
	})
	if err != nil {
		return page.Page{}, err
	}
	p := page.Page{Title: "Applications", Redacted: s.redact, Now: s.now()}
	if !s.scope.AllNamespaces {
		p.Title += " in " + s.client.Namespace
	}
	reports, err := list.Reports()
	p.List = status.OutagesFirst(reports)
	if err == nil && len(p.List) == 0 {
		p.EmptyList = "No Applications were found."
		if !s.scope.AllNamespaces {
			p.EmptyList += " To see other namespaces, run the command again with --namespace or --all-namespaces."
		}
	}
	return p, err
}

func (s *server) application(ctx context.Context, c *kube.Client, name string, kinds *snapshot.Kinds) (page.Page, error) {
	found, err := snapshot.Read(ctx, c, name)
	if err != nil {
		return page.Page{}, err
	}
	kinds.Add(found)
	err = found.ReadDetails(ctx, c)
	p, pageErr := page.Detail(s.target(c.Namespace), found, s.redact, s.now())
	p.Up = "All Applications"
	return p, errors.Join(err, pageErr, found.Incomplete)
}

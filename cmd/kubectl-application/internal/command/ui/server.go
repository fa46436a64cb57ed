package ui

import (
	"cmp"
	"context"
	"crypto/subtle"
	"errors"
	"net/http"
	"net/url"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/owners"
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
	// seen has the title of each page that has been read, to tell a deleted Application from a wrong name.
	seen sync.Map
}

func (s *server) handler() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /{token}/{$}", func(w http.ResponseWriter, r *http.Request) {
		if s.scope.AllNamespaces {
			s.respond(w, r, &source{client: s.client.In(""), title: "Applications" + s.selection()})
			return
		}
		s.respond(w, r, &source{client: s.client, title: "Applications in " + s.client.Namespace + s.selection()})
	})
	mux.HandleFunc("GET /{token}/{namespace}/{name}/{$}", func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, "../"+url.PathEscape(r.PathValue("name")), http.StatusTemporaryRedirect) // the page's links are relative
	})
	mux.HandleFunc("GET /{token}/{namespace}/{name}", func(w http.ResponseWriter, r *http.Request) {
		namespace, name := r.PathValue("namespace"), r.PathValue("name")
		s.respond(w, r, &source{client: s.client.In(namespace), title: name + " in " + namespace, name: name, kinds: snapshot.Kinds{Details: true}})
	})
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Cache-Control", "no-store")
		w.Header().Set("Content-Security-Policy", "frame-ancestors 'none'")
		w.Header().Set("Cross-Origin-Resource-Policy", "same-origin")
		w.Header().Set("Referrer-Policy", "no-referrer")
		w.Header().Set("X-Content-Type-Options", "nosniff")
		// Guard against DNS rebinding: another site could resolve its own name to 127.0.0.1 and read the responses.
		if host := (&url.URL{Host: r.Host}).Hostname(); host != "127.0.0.1" && host != "localhost" {
			http.Error(w, "this page is served only to the hosts 127.0.0.1 and localhost", http.StatusForbidden)
			return
		}
		mux.ServeHTTP(w, r)
	})
}

// selection continues a title with --selector, if it is set.
func (s *server) selection() string {
	if s.scope.Selector == "" {
		return ""
	}
	return " with the labels " + s.scope.Selector
}

// source identifies the content of a page: the Application with the name, or the list if the name is empty.
type source struct {
	client      *kube.Client
	title, name string
	// kinds are those of the shown objects. Each read adds to them.
	kinds snapshot.Kinds
}

// respond checks the token and sends the page, or a stream of updates if the browser asks for server-sent events.
func (s *server) respond(w http.ResponseWriter, r *http.Request, from *source) {
	if subtle.ConstantTimeCompare([]byte(r.PathValue("token")), []byte(s.token)) != 1 {
		http.NotFound(w, r)
		return
	}
	if r.Header.Get("Accept") == "text/event-stream" {
		s.stream(r.Context(), w, from)
		return
	}
	p, code := s.read(r.Context(), from)
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(code)
	_ = page.Write(w, p) // fails only if the browser has disconnected
}

// read returns the page and its HTTP status code. If the Applications cannot be read, the page has nothing but the reason.
func (s *server) read(ctx context.Context, from *source) (page.Page, int) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	began := time.Now()
	read := s.application
	if from.name == "" {
		read = s.list
	}
	p, err := read(ctx, withPatience(from.client, cancel), from)
	code := http.StatusOK
	if err := cmp.Or(context.Cause(ctx), err); err != nil {
		p, code = s.failure(from, err)
	} else {
		s.seen.Store(from.title, true)
	}
	p.Title, p.LinksToList, p.Live, p.Cluster, p.Now = from.title, from.name != "", true, s.cluster, began
	return p, code
}

// failure returns the page that explains a failed read, and its HTTP status code.
func (s *server) failure(from *source, err error) (page.Page, int) {
	_, wasSeen := s.seen.Load(from.title)
	// A 404 in plain text comes from a proxy or a starting API server, and says nothing about the Application.
	isAbsent := apierrors.IsNotFound(err) && !apierrors.HasStatusCause(err, metav1.CauseTypeUnexpectedServerResponse)
	switch {
	case isAbsent && wasSeen:
		return page.Page{Failure: "The Application has been deleted"}, http.StatusNotFound
	case isAbsent:
		return page.Page{Failure: "The Application does not exist", Trouble: err}, http.StatusNotFound
	case apierrors.IsForbidden(err), apierrors.IsUnauthorized(err):
		return page.Page{Failure: "The API server denies access", Trouble: err}, http.StatusForbidden
	case errors.As(err, new(apierrors.APIStatus)), meta.IsNoMatchError(err):
		return page.Page{Failure: "The API server answers with an error", Trouble: err}, http.StatusBadGateway
	}
	return page.Page{Failure: "The API server cannot be reached", Trouble: err}, http.StatusBadGateway
}

func (s *server) list(ctx context.Context, c *kube.Client, from *source) (page.Page, error) {
	list := &status.List{Target: s.target, Redact: s.redact, OmitsCautions: true}
	err := snapshot.EachWithBudgets(ctx, c, s.scope, func(found *snapshot.State) {
		from.kinds.Add(found)
		list.Add(found)
	})
	reports, unread := list.Reports()
	p := page.Page{List: status.OutagesFirst(reports), Redacted: s.redact, Trouble: unread}
	if len(reports) == 0 {
		p.EmptyList = "No Applications" + s.selection() + " were found."
		if !s.scope.AllNamespaces {
			p.EmptyList += " To see other namespaces, run the command again with --namespace or --all-namespaces."
		}
	}
	return p, err
}

func (s *server) application(ctx context.Context, c *kube.Client, from *source) (page.Page, error) {
	found, err := snapshot.Read(ctx, c, from.name)
	if err != nil {
		return page.Page{}, err
	}
	from.kinds.Add(found)

	// The API server has answered, so a slow list of Events costs only those details.
	ctx, cancel := context.WithTimeoutCause(ctx, patience, errors.New("the API server is slow, so some details are missing"))
	defer cancel()
	detailsErr := errors.Join(found.ReadDetails(ctx, from.client), context.Cause(ctx))
	app, err := page.Of(s.target(c.Namespace), found, s.redact)
	p := page.Page{Applications: []page.Application{app}, Redacted: s.redact, Trouble: errors.Join(found.Err(), detailsErr, err, found.Incomplete)}
	for _, child := range owners.Children(found) {
		if s.redact {
			child.Tree.Redact()
		}
		p.Objects = append(p.Objects, page.ObjectOf(child))
	}
	return p, nil
}

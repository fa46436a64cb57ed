package ui

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
)

const token = "SECRET"

// newServer returns a server for a fake cluster that has the Application web. While down is true, all reads fail.
func newServer(t *testing.T, down *atomic.Bool) (*server, client.WithWatch) {
	t.Helper()
	app := &v1alpha1.Application{Name: "web", Namespace: "shop", Spec: v1alpha1.ApplicationSpec{Image: "nginx:1.29"}}
	refused := errors.New("connection refused")
	mapper := meta.NewDefaultRESTMapper(nil)
	for _, object := range appobject.All {
		mapper.Add(object.GroupVersionKind(), meta.RESTScopeNamespace)
	}
	cluster := fake.NewClientBuilder().WithScheme(kube.Scheme()).WithObjects(app).WithInterceptorFuncs(interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, object client.Object, options ...client.GetOption) error {
			if down.Load() {
				return refused
			}
			return c.Get(ctx, key, object, options...)
		},
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			if down.Load() {
				return refused
			}
			return c.List(ctx, list, options...)
		},
	}).WithRESTMapper(mapper).Build()
	return &server{
		client: &kube.Client{WithWatch: cluster, Namespace: "shop"}, token: token,
		target: func(namespace string) shell.Target { return shell.Target{Namespace: namespace} },
	}, cluster
}

func TestServerRejectsWrongTokensHostsAndMethods(t *testing.T) {
	s, _ := newServer(t, &atomic.Bool{})
	for name, test := range map[string]struct {
		method, host, path string
		want               int
	}{
		"the list":                          {path: "/SECRET/", want: http.StatusOK},
		"a forwarded port on localhost":     {host: "localhost:8080", path: "/SECRET/", want: http.StatusOK},
		"no token":                          {path: "/", want: http.StatusNotFound},
		"a wrong token":                     {path: "/SECRES/", want: http.StatusNotFound},
		"a wrong token for an Application":  {path: "/SECRE/shop/web", want: http.StatusNotFound},
		"a foreign host name":               {host: "evil.example:80", path: "/SECRET/", want: http.StatusForbidden},
		"a host that starts like 127.0.0.1": {host: "127.0.0.1.evil.example", path: "/SECRET/", want: http.StatusForbidden},
		"a POST request":                    {method: http.MethodPost, path: "/SECRET/", want: http.StatusMethodNotAllowed},
		"a DELETE request":                  {method: http.MethodDelete, path: "/SECRET/shop/web", want: http.StatusMethodNotAllowed},
		"a missing Application":             {path: "/SECRET/shop/absent", want: http.StatusNotFound},
		"an unknown path":                   {path: "/SECRET/shop/web/else", want: http.StatusNotFound},
		"a namespace with an encoded slash": {path: "/SECRET/..%2fshop/web", want: http.StatusNotFound},
	} {
		r := httptest.NewRequestWithContext(t.Context(), test.method, test.path, nil)
		if r.Host = test.host; r.Host == "" {
			r.Host = "127.0.0.1:1234"
		}
		w := httptest.NewRecorder()
		s.handler().ServeHTTP(w, r)
		if w.Code != test.want {
			t.Errorf("%s: %d, not %d", name, w.Code, test.want)
		}
		if known := strings.Contains(w.Body.String(), "nginx:1.29"); known != (test.want == http.StatusOK) {
			t.Errorf("%s: the response shows the Application: %v", name, known)
		}
		if w.Header().Get("Content-Security-Policy") == "" || w.Header().Get("Cache-Control") != "no-store" {
			t.Errorf("%s: headers are %v", name, w.Header())
		}
	}
}

// TestEventStreamSendsChangesAndReadErrors also checks that the last page goes while the API server is down.
func TestEventStreamSendsChangesAndReadErrors(t *testing.T) {
	down := &atomic.Bool{}
	s, cluster := newServer(t, down)
	httpServer := httptest.NewServer(s.handler())
	defer httpServer.Close()
	request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, httpServer.URL+"/SECRET/", nil)
	if err != nil {
		t.Fatal(err)
	}
	request.Header.Set("Accept", "text/event-stream")
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	events := bufio.NewReader(response.Body)
	expect := func(image string, wantError bool) {
		t.Helper()
		for {
			line, err := events.ReadString('\n')
			if err != nil {
				t.Fatalf("%s: %v", image, err)
			}
			var content string
			if data, is := strings.CutPrefix(line, "data: "); is && json.Unmarshal([]byte(data), &content) == nil &&
				strings.Contains(content, image) != wantError && strings.Contains(content, "connection refused") == wantError {
				return
			}
		}
	}
	change := func(image string) {
		t.Helper()
		app := &v1alpha1.Application{Name: "web", Namespace: "shop"}
		patch := client.RawPatch("application/merge-patch+json", []byte(`{"spec":{"image":"`+image+`"}}`))
		if err := cluster.Patch(t.Context(), app, patch); err != nil {
			t.Fatal(err)
		}
	}
	expect("nginx:1.29", false)
	change("nginx:1.30")
	expect("nginx:1.30", false)
	down.Store(true)
	change("nginx:1.31")
	expect("nginx:1.30", true)
	down.Store(false)
	change("nginx:1.32")
	expect("nginx:1.32", false)
}

func TestFailureNamesItsReason(t *testing.T) {
	absent := apierrors.NewNotFound(kube.ApplicationResource, "web")
	plain404 := apierrors.NewGenericServerResponse(http.StatusNotFound, http.MethodGet, kube.ApplicationResource, "web", "not found", 0, true)
	for name, test := range map[string]struct {
		title string
		err   error
		want  string
	}{
		"a deleted Application": {"seen", absent, "The Application has been deleted"},
		"a wrong name":          {"unseen", absent, "The Application does not exist"},
		"a proxy's 404":         {"seen", plain404, "The API server answers with an error"},
		"a gateway's 503":       {"seen", apierrors.NewServiceUnavailable("down"), "The API server answers with an error"},
		"an expired login":      {"seen", apierrors.NewUnauthorized("expired"), "The API server denies access"},
		"no connection":         {"seen", errors.New("connection refused"), "The API server cannot be reached"},
	} {
		s := &server{}
		s.seen.Store("seen", true)
		if p, _ := s.failure(&source{title: test.title}, test.err); p.Failure != test.want {
			t.Errorf("%s: the page says %q, want %q", name, p.Failure, test.want)
		}
	}
}

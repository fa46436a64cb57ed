package cli

import (
	"context"
	"crypto/x509"
	"errors"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/client-go/tools/clientcmd"

	"mycompany.io/application-operator/test/support/fixture"
)

func TestExplain(t *testing.T) {
	deployments := schema.GroupResource{Group: "apps", Resource: "deployments"}
	noRole := errors.New(`User "jane" cannot get resource "deployments" in API group "apps" in the namespace "shop"`)
	noRoleAnywhere := errors.New(`User "jane" cannot list resource "applications" in API group "application.mycompany.io" at the cluster scope`)
	c := &Client{flags: []string{"--as=jane"}}
	for _, test := range []struct {
		name      string
		err       error
		resource  schema.GroupResource
		namespace string
		want      string
	}{
		{
			name: "missing rights",
			err:  apierrors.NewForbidden(deployments, "web", noRole),
			want: `you may not get deployments.apps in namespace "shop": ask for a role that allows the verb "get" on the resource "deployments" of API group "apps", and check it with "kubectl auth can-i get deployments.apps --namespace=shop --as=jane": deployments.apps "web" is forbidden: ` + noRole.Error(),
		},
		{
			name: "a quota",
			err:  apierrors.NewForbidden(deployments, "web", errors.New("exceeded quota: pods")),
			want: `deployments.apps "web" is forbidden: exceeded quota: pods`,
		},
		{
			name: "a certificate that nobody vouches for",
			err:  &url.Error{Op: "Get", URL: "https://a", Err: x509.UnknownAuthorityError{}},
			want: `Get "https://a": x509: certificate signed by unknown authority`,
		},
		{
			name: "given up by the user",
			err:  &url.Error{Op: "Get", URL: "https://a", Err: context.Canceled},
			want: `Get "https://a": context canceled`,
		},
		{
			name: "no answer in time",
			err:  &url.Error{Op: "Get", URL: "https://a", Err: context.DeadlineExceeded},
			want: `the API server at a does not answer: check that it runs and that --context chooses the right cluster: Get "https://a": context deadline exceeded`,
		},
		{
			name: "missing rights in all namespaces",
			err:  apierrors.NewForbidden(ApplicationResource, "", noRoleAnywhere),
			want: `you may not list applications.application.mycompany.io: ask for a role that allows the verb "list" on the resource "applications" of API group "application.mycompany.io", and check it with "kubectl auth can-i list applications.application.mycompany.io --all-namespaces --as=jane": applications.application.mycompany.io is forbidden: ` + noRoleAnywhere.Error(),
		},
		{
			name:      "absent object",
			err:       apierrors.NewNotFound(deployments, "web"),
			namespace: "shop",
			want:      `deployments.apps "web" not found in namespace "shop": list what there is with "kubectl get deployments.apps --namespace=shop --as=jane", or choose another namespace with --namespace`,
		},
		{
			name: "absent object without a namespace",
			err:  apierrors.NewNotFound(schema.GroupResource{Resource: "nodes"}, "a"),
			want: `nodes "a" not found: list what there is with "kubectl get nodes --as=jane"`,
		},
		{
			name:      "a proxy that does not say what is absent",
			err:       fixture.Answered(http.StatusNotFound, metav1.StatusReasonNotFound, "no such cluster"),
			namespace: "shop",
			want:      "no such cluster",
		},
		{
			name:     "no such kind",
			err:      &meta.NoKindMatchError{GroupKind: schema.GroupKind{Group: "example.com", Kind: "Gadget"}},
			resource: schema.GroupResource{Group: "example.com", Resource: "gadgets"},
			want:     `this cluster does not serve gadgets.example.com: see "kubectl api-resources --as=jane" for what it does serve`,
		},
		{
			name: "not logged in",
			err:  apierrors.NewUnauthorized("Unauthorized"),
			want: "the API server does not know you: log in again, or choose another user with --context or --user: Unauthorized",
		},
		{
			name: "no configuration",
			err:  clientcmd.ErrEmptyConfig,
			want: "no cluster is configured: name a kubeconfig with --kubeconfig or KUBECONFIG: " + clientcmd.ErrEmptyConfig.Error(),
		},
		{name: "anything else", err: errors.New("what"), want: "what"},
	} {
		t.Run(test.name, func(t *testing.T) {
			got := c.explain(test.err, test.resource, test.namespace)
			if got.Error() != test.want {
				t.Errorf("got:  %s\nwant: %s", got, test.want)
			}
			if !errors.Is(got, test.err) {
				t.Error("the error is no longer in the chain")
			}
		})
	}
}

// A cluster without the operator serves no Applications, and says so in two ways: at once, or to a client that has an old
// list of what it serves.
func TestNoCRD(t *testing.T) {
	for name, groups := range map[string]string{
		"known":     `{"kind":"APIGroupList","apiVersion":"v1","groups":[{"name":"apps","versions":[{"groupVersion":"apps/v1","version":"v1"}],"preferredVersion":{"groupVersion":"apps/v1","version":"v1"}}]}`,
		"forgotten": `{"kind":"APIGroupList","apiVersion":"v1","groups":[{"name":"application.mycompany.io","versions":[{"groupVersion":"application.mycompany.io/v1alpha1","version":"v1alpha1"}],"preferredVersion":{"groupVersion":"application.mycompany.io/v1alpha1","version":"v1alpha1"}}]}`,
	} {
		t.Run(name, func(t *testing.T) {
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				w.Header().Set("Content-Type", "application/json")
				var body string
				switch r.URL.Path {
				case "/api":
					body = `{"kind":"APIVersions","versions":["v1"]}`
				case "/apis":
					body = groups
				case "/api/v1", "/apis/apps/v1":
					body = `{"kind":"APIResourceList","apiVersion":"v1","resources":[]}`
				case "/apis/application.mycompany.io/v1alpha1":
					body = `{"kind":"APIResourceList","apiVersion":"v1","groupVersion":"application.mycompany.io/v1alpha1","resources":[{"name":"applications","singularName":"application","namespaced":true,"kind":"Application","verbs":["get"]}]}`
				default:
					http.NotFound(w, r) // as the API server answers where a CustomResourceDefinition was deleted
					return
				}
				_, _ = w.Write([]byte(body)) // a client that went away
			}))
			defer server.Close()

			f := NewFactory(genericiooptions.NewTestIOStreamsDiscard())
			kubeconfig, cache, namespace := "/dev/null", t.TempDir(), "shop"
			f.Config.KubeConfig, f.Config.APIServer, f.Config.CacheDir, f.Config.Namespace = &kubeconfig, &server.URL, &cache, &namespace
			c, err := f.Client()
			if err != nil {
				t.Fatal(err)
			}
			_, _, err = c.Application(t.Context(), "web")
			want := "this cluster does not serve applications.application.mycompany.io, so the operator is not installed in it: " +
				"choose another cluster with --context, or install the operator as deploy/docs/install.md describes"
			if err == nil || err.Error() != want {
				t.Errorf("got:  %v\nwant: %s", err, want)
			}
		})
	}
}

func TestUnreachable(t *testing.T) {
	server := httptest.NewServer(http.NotFoundHandler())
	server.Close()
	address := strings.TrimPrefix(server.URL, "http://")
	for cluster, want := range map[string]string{
		"server: " + server.URL: "the API server at " + address + " does not answer: check that it runs and that --context chooses the right cluster: ",
		"server: https://there.example, proxy-url: " + server.URL: "the proxy for the API server at there.example does not work: " +
			"check HTTPS_PROXY, NO_PROXY, and proxy-url in the kubeconfig: ",
	} {
		f := NewFactory(genericiooptions.NewTestIOStreamsDiscard())
		kubeconfig, cache := filepath.Join(t.TempDir(), "config"), t.TempDir()
		config := "{clusters: [{name: a, cluster: {" + cluster + "}}], contexts: [{name: a, context: {cluster: a}}], current-context: a}"
		if err := os.WriteFile(kubeconfig, []byte(config), 0o600); err != nil {
			t.Fatal(err)
		}
		f.Config.KubeConfig, f.Config.CacheDir = &kubeconfig, &cache
		c, err := f.Client()
		if err != nil {
			t.Fatal(err)
		}
		_, _, err = c.Application(t.Context(), "web")
		if err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("got:  %v\nwant: %s", err, want)
		}
	}
}

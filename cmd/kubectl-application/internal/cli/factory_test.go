package cli

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/cli-runtime/pkg/genericiooptions"
)

// TestClientExplainsMissingCRD covers both ways in which a missing CRD shows: discovery omits the group, or discovery
// is stale and the request for the Application gets a plain 404.
func TestClientExplainsMissingCRD(t *testing.T) {
	for name, groups := range map[string]string{
		"discovery omits the group": `{"kind":"APIGroupList","apiVersion":"v1","groups":[{"name":"apps","versions":[{"groupVersion":"apps/v1","version":"v1"}],"preferredVersion":{"groupVersion":"apps/v1","version":"v1"}}]}`,
		"discovery is stale":        `{"kind":"APIGroupList","apiVersion":"v1","groups":[{"name":"application.mycompany.io","versions":[{"groupVersion":"application.mycompany.io/v1alpha1","version":"v1alpha1"}],"preferredVersion":{"groupVersion":"application.mycompany.io/v1alpha1","version":"v1alpha1"}}]}`,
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
					http.NotFound(w, r) // the API server's response after a CustomResourceDefinition was deleted
					return
				}
				_, _ = w.Write([]byte(body)) // fails only if the client has disconnected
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

func TestClientExplainsUnreachableServer(t *testing.T) {
	server := httptest.NewServer(http.NotFoundHandler())
	server.Close()
	address := strings.TrimPrefix(server.URL, "http://")
	for cluster, want := range map[string]string{
		"server: " + server.URL: "the API server at " + address + " does not respond: check that it is running and that --context selects the right cluster: ",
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

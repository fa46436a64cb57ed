package main

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"sync"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api/v1"
	"sigs.k8s.io/yaml"
)

// apiServer is a stub API server with a fixed response for each path: an object or an *apierrors.StatusError. Other paths
// return 404.
type apiServer struct {
	*httptest.Server
	t *testing.T

	mu        sync.Mutex
	responses map[string]any
	requests  []string // path and query
}

func newAPIServer(t *testing.T, responses map[string]any) *apiServer {
	t.Helper()
	s := &apiServer{t: t, responses: responses}
	s.Server = httptest.NewServer(http.HandlerFunc(s.serve))
	t.Cleanup(func() {
		s.CloseClientConnections() // ends the open watches
		s.Close()
	})
	return s
}

func (s *apiServer) serve(w http.ResponseWriter, req *http.Request) {
	s.mu.Lock()
	s.requests = append(s.requests, req.URL.String())
	response, found := s.responses[req.URL.Path]
	s.mu.Unlock()

	switch {
	case !found:
		response = &apierrors.StatusError{ErrStatus: metav1.Status{
			Code: http.StatusNotFound, Reason: metav1.StatusReasonNotFound, Message: "the server could not find the requested resource",
		}}
	case req.URL.Query().Get("sendInitialEvents") != "":
		response = apierrors.NewInvalid(metav1.SchemeGroupVersion.WithKind("ListOptions").GroupKind(), "", nil) // like a server without streaming lists
	case req.URL.Query().Get("watch") != "":
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(http.StatusOK)
		w.(http.Flusher).Flush()
		<-req.Context().Done()
		return
	}
	code := http.StatusOK
	if err, ok := response.(*apierrors.StatusError); ok {
		status := err.ErrStatus
		status.TypeMeta = metav1.TypeMeta{APIVersion: "v1", Kind: "Status"}
		status.Status = metav1.StatusFailure
		code, response = int(status.Code), status
	}
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(code)
	if err := json.NewEncoder(w).Encode(response); err != nil {
		s.t.Error(err)
	}
}

// setResponse sets the response for a path.
func (s *apiServer) setResponse(path string, response any) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.responses[path] = response
}

// recordedRequests returns the path and query of each request so far.
func (s *apiServer) recordedRequests() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return append([]string(nil), s.requests...)
}

// kubeconfig writes a kubeconfig for the server at url, and returns its path.
func kubeconfig(t *testing.T, url string) string {
	t.Helper()
	content, err := yaml.Marshal(clientcmdapi.Config{
		APIVersion:     "v1",
		Kind:           "Config",
		Clusters:       []clientcmdapi.NamedCluster{{Name: "c", Cluster: clientcmdapi.Cluster{Server: url}}},
		Contexts:       []clientcmdapi.NamedContext{{Name: "c", Context: clientcmdapi.Context{Cluster: "c", AuthInfo: "c"}}},
		AuthInfos:      []clientcmdapi.NamedAuthInfo{{Name: "c"}},
		CurrentContext: "c",
	})
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "kubeconfig")
	if err := os.WriteFile(file, content, 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

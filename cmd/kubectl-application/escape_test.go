package main

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/encode"
)

// TestErrorsAreEscaped checks that control characters from the API server's responses and from the user's arguments are
// escaped before they reach the terminal.
func TestErrorsAreEscaped(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		w.Header().Set("Warning", "299 - \"warned \u202e\u009b2J\"")
		w.WriteHeader(http.StatusForbidden)
		_, _ = w.Write([]byte(`{"kind":"Status","apiVersion":"v1","status":"Failure","reason":"Forbidden","code":403,"message":"no \u001b[2J\u202e\u009bgone"}`))
	}))
	defer server.Close()
	t.Setenv("KUBECONFIG", "/dev/null")
	for _, args := range [][]string{
		{"conflicts", "web"}, {"tree", "web"}, {"owners", "web"}, {"owners", "pods/\x1b[2J"}, {"take", "web", "--field=.a\x1b[2J", "--yes"}, {"diff", "web"},
		{"tree", "web", "--context=\u202e"}, {"render", "-f", "\u202e\x1b[2J"}, {"x\x1b[2J"}, {"owners", "--\u202e"}, {"tree", "web", "--namespace=a\u202e"},
	} {
		out, errOut, code := runPlugin(t, append([]string{"kubectl-application", "--server=" + server.URL, "--color=always"}, args...)...)
		if got, want := out+errOut, encode.EscapeLines(out+errOut); got != want {
			t.Errorf("%q: output = %q, want it escaped as %q", args, got, want)
		}
		if code == 0 {
			t.Errorf("%q: exit code = 0, want a failure", args)
		}
		if want := "error: "; !strings.Contains(errOut, want) {
			t.Errorf("%q: stderr %q lacks %q", args, errOut, want)
		}
	}
}

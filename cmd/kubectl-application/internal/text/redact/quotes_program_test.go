package redact_test

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/redact"
)

func TestOnlyTheProgramOfACommandStaysInAMessage(t *testing.T) {
	for _, c := range []struct{ name, first, want string }{
		{"a misspelt program", "/app/sreve", `exec: "/app/sreve" ***`},
		{"a whole command line", "/app/serve --key=hunter2", `exec: "***" ***`},
	} {
		object := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"command": []any{c.first, "--token=s3cr3t"}}}}
		if got := redact.QuotesOf(object).Hide(`exec: "` + c.first + `" --token=s3cr3t`); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

package cli

import (
	"strings"
	"testing"
)

func TestMessageWrapsOnlyProse(t *testing.T) {
	for name, tc := range map[string]struct{ text, want string }{
		"a line that just fits": {"one two three four 5", "one two three four 5"},
		"a longer line":         {"one two three four five", "one two three four\n  five"},
		"several spaces":        {`it is "a  b"`, `it is "a  b"`},
		"a long word":           {"see .spec.template.spec.containers", "see\n  .spec.template.spec.containers"},
		"an indented command":   {"run:\n  kubectl get pods --all-namespaces", "run:\n  kubectl get pods --all-namespaces"},
		"a quoted command":      {`then run "kubectl get pods".`, "then run\n  \"kubectl get pods\"."},
		"a complete command":    {"run kubectl get pods --namespace=a now", "run\n  kubectl get pods --namespace=a\n  now"},
		"a runner's command":    {"one two three four ::error::x", "one two three\n  four ::error::x"},
	} {
		var out strings.Builder
		Screen{Out: &out, Width: 20}.Messagef("%s", tc.text)
		if got := strings.TrimSuffix(out.String(), "\n"); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

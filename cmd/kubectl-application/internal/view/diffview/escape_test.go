package diffview

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/predict/operatorapply"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/encode"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
	"mycompany.io/application-operator/test/support/fieldserver"
)

// hostile returns the report for a conflicting field, with text in every string that a user can choose.
func hostile(t *testing.T, text string) *report {
	t.Helper()
	spec := func(value string) string {
		encoded, err := json.Marshal(map[string]any{"image": "ours", "deployment": map[string]any{"spec": specWithAttribute(text, value)}})
		if err != nil {
			t.Fatal(err)
		}
		return encode.EscapeYAML(string(encoded))
	}
	theirs, err := json.Marshal(map[string]any{"spec": specWithAttribute(text, "theirs"+text)})
	if err != nil {
		t.Fatal(err)
	}
	server := fieldserver.New(appobject.TypesOf(appobject.Deployment), appobject.Deployment.GroupVersionKind())
	apply(t, server, appobject.Deployment, application(t, spec("ours"+text)))
	if err := server.ForceApply("rival"+text, encode.EscapeYAML(string(theirs))); err != nil {
		t.Fatal(err)
	}
	before := live(t, server)
	child, err := children.New(application(t, spec("ours"+text)), appobject.Deployment, before)
	if err != nil {
		t.Fatal(err)
	}
	plan, err := child.Plan()
	if err != nil || len(plan.Conflicts) == 0 {
		t.Fatalf("%q: %d conflicts, %v", text, len(plan.Conflicts), err)
	}
	after := before.DeepCopy()
	after.SetAnnotations(map[string]string{"note" + text: text})
	return &report{Outcome: &operatorapply.Outcome{
		Child: child, Effect: operatorapply.Changed, Reason: "it says " + text, Before: before, After: after, Conflicts: plan.Conflicts,
		Released: []operatorapply.ReleasedField{{Field: "field" + text, Effect: "goes" + text}},
	}}
}

func specWithAttribute(key, value string) map[string]any {
	return map[string]any{"template": map[string]any{"spec": map[string]any{"volumes": []any{
		map[string]any{"name": "data", "csi": map[string]any{"driver": "d", "volumeAttributes": map[string]any{"key" + key: value}}},
	}}}}
}

func expectEscapedOutput(t *testing.T, text string) {
	t.Helper()
	text = strings.ToValidUTF8(text, "?")
	outcome := hostile(t, text)
	shown := show(t, outcome, false)
	if visible := encode.EscapeLines(shown); visible != shown {
		t.Errorf("%q: the output has unprintable characters:\n%s", text, visible)
	}
	if comments := outcome.comments(shell.Target{}, false); strings.Count(comments, "\n") != 4 || strings.Count(comments, "\n#") != 3 {
		t.Errorf("%q: want four comment lines:\n%s", text, comments)
	}
	_, after, err := outcome.documents(false)
	if err != nil {
		t.Fatal(err)
	}
	object := &unstructured.Unstructured{}
	if err := yaml.Unmarshal(after, &object.Object); err != nil || object.GetAnnotations()["note"+text] != text {
		t.Errorf("%q: %v of\n%s", text, err, after)
	}
}

var hostileTexts = []string{"plain", "\x1b[2J", "\x1b]0;x\a", "a\nb", "\u202e", "\u009b\u0085", "\u2028\ufeff", "\U000e0041", "del\x7f", "\r\t"}

func TestDiffOutputIsEscaped(t *testing.T) {
	for _, text := range hostileTexts {
		expectEscapedOutput(t, text)
	}
}

func FuzzDiff(f *testing.F) {
	for _, text := range hostileTexts {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if len(text) < 80 {
			expectEscapedOutput(t, text)
		}
	})
}

// TestExternalProgramWritesDirectlyToTheTerminal checks that the program's own escape sequences pass, and that the
// documents it receives are already escaped.
func TestExternalProgramWritesDirectlyToTheTerminal(t *testing.T) {
	program := filepath.Join(t.TempDir(), "differ")
	if err := os.WriteFile(program, []byte("#!/bin/sh\nprintf '\\033[2J'\ncat \"$2\"/*\nexit 1\n"), 0o755); err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	f := cli.NewFactory(genericiooptions.IOStreams{Out: &out, ErrOut: &out, In: strings.NewReader("")})
	before, after, err := hostile(t, "\u202e").documents(false)
	if err != nil {
		t.Fatal(err)
	}
	d := &Printer{Streams: f.IOStreams, External: program}
	if err := d.writeDiff(t.Context(), "deployment/web", before, after); err != nil {
		t.Fatal(err)
	}
	const clearScreen = "\x1b[2J"
	document, ok := strings.CutPrefix(out.String(), clearScreen)
	if !ok {
		t.Fatalf("output = %q, want the prefix %q", out.String(), clearScreen)
	}
	if want := `\u202e`; !strings.Contains(document, want) {
		t.Errorf("the document %q lacks %q", document, want)
	}
	if want := encode.EscapeLines(document); document != want {
		t.Errorf("document = %q, want it escaped as %q", document, want)
	}
}

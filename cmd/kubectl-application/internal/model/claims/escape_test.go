package claims

import (
	"bytes"
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/encode"
)

const attributes = ".spec.template.spec.volumes[name=\"data\"].csi.volumeAttributes"

// attributed is the spec of a Deployment with a key and a value that may be anything.
func attributed(t *testing.T, key, value string) string {
	t.Helper()
	encoded, err := json.Marshal(map[string]any{"template": map[string]any{"spec": map[string]any{"volumes": []any{
		map[string]any{"name": "data", "csi": map[string]any{"driver": "d", "volumeAttributes": map[string]any{key: value}}},
	}}}})
	if err != nil {
		t.Fatal(err)
	}
	return encode.EscapeYAML(string(encoded))
}

func chooseContext(t *testing.T, f *cli.Factory, name string) {
	t.Helper()
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	f.AddFlags(flags)
	if err := flags.Set("context", name); err != nil {
		t.Fatal(err)
	}
}

func expectTransfer(t *testing.T, text string) {
	t.Helper()
	text = strings.ToValidUTF8(text, "?")
	key := "key" + text
	spec := "{image: ours, deployment: {spec: " + attributed(t, key, "ours"+text) + "}}"
	w := newWorld(t)
	w.reconcile(spec)
	w.force("rival"+text, "spec: "+attributed(t, key, "theirs"+text))
	child := w.child(spec)
	object, err := runtime.DefaultUnstructuredConverter.ToUnstructured(child.App)
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	streams := genericiooptions.IOStreams{Out: &out, ErrOut: &out}
	show := func(context string, change *Change) {
		out.Reset()
		// The streams themselves: nothing is left to the last door.
		run := &transfer{options: &options{factory: cli.NewFactory(streams)}, application: &unstructured.Unstructured{Object: object}}
		run.factory.IOStreams = streams
		chooseContext(t, run.factory, context)
		run.application.SetGroupVersionKind(v1alpha1.SchemeGroupVersion.WithKind(v1alpha1.Kind))
		run.announce(change)
		run.next(change)
		out.WriteString(note("jane"+text, change) + "\n" + reference(change).FieldPath + "\n")
		if shown := encode.Lines(out.String()); shown != out.String() {
			t.Errorf("%q: not everything can be seen:\n%s", text, shown)
		}
	}
	take, err := Take(child, of([]string{attributes + "." + key}...))
	if err != nil {
		t.Fatal(err)
	}
	show("", take)
	if lines := strings.Count(out.String(), "\n"); lines != 5 {
		t.Errorf("%q: %d lines:\n%s", text, lines, out.String())
	}
	// The operator shares it, and the spec holds it: a command would let go of it.
	w.reconcile(strings.Replace(spec, "ours", "theirs", 2))
	release, err := Release(w.child(spec), []string{".spec.template.spec.containers[name=\"app\"].image"}, &Recipient{Name: "new"})
	if err != nil {
		t.Fatal(err)
	}
	show("context"+text, release)
	for _, field := range []string{attributes + ".no" + text, attributes, "." + text, text, attributes + "." + key} {
		for _, refused := range []func() (*Change, error){
			func() (*Change, error) { return Take(child, of([]string{field}...)) },
			func() (*Change, error) { return Release(child, []string{field}, nil) },
			func() (*Change, error) { return Release(child, []string{field}, &Recipient{Name: text}) },
		} {
			if _, err := refused(); errors.As(err, new(*RefusalError)) && !encode.IsText(err.Error()) {
				t.Errorf("%q is refused by %q", field, err)
			}
		}
	}
}

var hostileTexts = []string{"plain", "\x1b[2J", "\x1b]0;x\a", "a\nb", "\u202e", "\u009b\u0085", "\u2028\ufeff", "\U000e0041", "del\x7f", "\r\t"}

func TestP2NothingRawInTransfers(t *testing.T) {
	for _, text := range hostileTexts {
		expectTransfer(t, text)
	}
}

func FuzzNothingRaw(f *testing.F) {
	for _, text := range hostileTexts {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if len(text) < 30 {
			expectTransfer(t, text)
		}
	})
}

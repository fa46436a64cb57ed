package reassignview

import (
	"bytes"
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"github.com/spf13/pflag"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children/childtest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/reassign"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/encode"
)

const attributes = ".spec.template.spec.volumes[name=\"data\"].csi.volumeAttributes"

// specWithAttribute returns a Deployment spec with one CSI volume attribute, whose key and value accept any text.
func specWithAttribute(t *testing.T, key, value string) string {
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

func expectEscapedOutput(t *testing.T, text string) {
	t.Helper()
	text = strings.ToValidUTF8(text, "?")
	key := "key" + text
	spec := "{image: ours, deployment: {spec: " + specWithAttribute(t, key, "ours"+text) + "}}"
	w := childtest.New(t)
	w.Reconcile(spec)
	w.Overwrite("rival"+text, "spec: "+specWithAttribute(t, key, "theirs"+text))
	child := w.Child(spec)
	var out bytes.Buffer
	streams := genericiooptions.IOStreams{Out: &out, ErrOut: &out}
	show := func(context string, change *reassign.Change) {
		out.Reset()
		printer, plan := printerTo(&out), planOf(t, change)
		printer.Factory.IOStreams = streams // without the factory's own escaping
		chooseContext(t, printer.Factory, context)
		printer.PreviewChange(plan, change)
		printer.next(plan, change)
		out.WriteString(change.Describe() + "\n")
		if shown := encode.EscapeLines(out.String()); shown != out.String() {
			t.Errorf("%q: the output has unprintable characters:\n%s", text, shown)
		}
	}
	take, err := reassign.Take(child, childtest.Select([]string{attributes + "." + key}...))
	if err != nil {
		t.Fatal(err)
	}
	show("", take)
	if lines := strings.Count(out.String(), "\n"); lines != 6 {
		t.Errorf("%q: %d lines:\n%s", text, lines, out.String())
	}
	// Make the operator share the field, and keep it in the spec, so that the give command prints a follow-up command.
	w.Reconcile(strings.Replace(spec, "ours", "theirs", 2))
	give, err := reassign.Give(w.Child(spec), []string{".spec.template.spec.containers[name=\"app\"].image"}, &reassign.Recipient{Name: "new"})
	if err != nil {
		t.Fatal(err)
	}
	show("context"+text, give)
	for _, field := range []string{attributes + ".no" + text, attributes, "." + text, text, attributes + "." + key} {
		for _, invalid := range []func() (*reassign.Change, error){
			func() (*reassign.Change, error) { return reassign.Take(child, childtest.Select([]string{field}...)) },
			func() (*reassign.Change, error) { return reassign.Give(child, []string{field}, nil) },
			func() (*reassign.Change, error) {
				return reassign.Give(child, []string{field}, &reassign.Recipient{Name: text})
			},
		} {
			if _, err := invalid(); errors.As(err, new(*reassign.RefusalError)) && !encode.IsPrintable(err.Error()) {
				t.Errorf("the error for %q has unprintable characters: %q", field, err)
			}
		}
	}
}

var hostileTexts = []string{"plain", "\x1b[2J", "\x1b]0;x\a", "a\nb", "\u202e", "\u009b\u0085", "\u2028\ufeff", "\U000e0041", "del\x7f", "\r\t"}

func TestClaimPreviewsAreEscaped(t *testing.T) {
	for _, text := range hostileTexts {
		expectEscapedOutput(t, text)
	}
}

func FuzzNothingRaw(f *testing.F) {
	for _, text := range hostileTexts {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if len(text) < 30 {
			expectEscapedOutput(t, text)
		}
	})
}

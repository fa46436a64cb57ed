package owners

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/encode"
)

// hostile returns a manifest that contains text in every string that a user can choose.
func hostile(t *testing.T, text string) string {
	t.Helper()
	fields, err := json.Marshal(map[string]any{"f:data": map[string]any{"f:key" + text: map[string]any{}, "f:gone" + text: map[string]any{}}})
	if err != nil {
		t.Fatal(err)
	}
	file, err := json.Marshal(map[string]any{
		"apiVersion": "v1", "kind": "ConfigMap",
		"metadata": map[string]any{
			"name": "name" + text, "namespace": "space" + text, "annotations": map[string]any{"note" + text: text},
			"managedFields": []any{
				map[string]any{
					"manager": "m" + text, "operation": "Apply", "subresource": text, "apiVersion": "v1", "fieldsType": "FieldsV1",
					"fieldsV1": json.RawMessage(fields),
				},
				map[string]any{"manager": "n" + text, "operation": text, "apiVersion": text, "fieldsType": text},
			},
		},
		"data": map[string]any{"key" + text: "value" + text, "free": "a\n" + text},
	})
	if err != nil {
		t.Fatal(err)
	}
	return string(file)
}

func expectEscapedOutput(t *testing.T, text string) {
	t.Helper()
	text = strings.ToValidUTF8(text, "?")
	for _, output := range []string{"", outputYAML, outputJSON, outputHTML} {
		out, errOut, err := run(t, hostile(t, text), "--filename=-", "--output="+output)
		if err != nil {
			t.Fatalf("%q as %s: %v", text, output, err)
		}
		if shown := encode.EscapeLines(out + errOut); shown != out+errOut {
			t.Errorf("%q as %s: the output has unprintable characters:\n%s", text, output, shown)
		}
		var values []any
		switch output {
		case outputHTML:
			continue
		case "":
			var object struct{ Data map[string]any }
			if err := yaml.Unmarshal([]byte(out), &object); err != nil {
				t.Fatalf("%q: %v in %s", text, err, out)
			}
			values = slices.Collect(maps.Values(object.Data))
		default:
			var items struct {
				Items []struct{ Fields []struct{ Value any } }
			}
			decode := json.Unmarshal
			if output == outputYAML {
				decode = func(b []byte, v any) error { return yaml.Unmarshal(b, v) }
			}
			if err := decode([]byte(out), &items); err != nil {
				t.Fatalf("%q as %s: %v in %s", text, output, err, out)
			}
			for _, field := range items.Items[0].Fields {
				values = append(values, field.Value)
			}
		}
		for _, want := range []string{"value" + text, "a\n" + text} {
			if !slices.Contains(values, any(want)) {
				t.Errorf("%q as %q: %q is not among the values %q", text, output, want, values)
			}
		}
	}
}

var hostileTexts = []string{
	"plain", "\x1b[2Jgone", "\x1b]0;title\a", "\u202eevil", "\u009b31m\u0085", "a\nb", "a\r\n\tb", "\u2028\u2029\ufeff\u200b", "\U000e0041😀", "del\x7f", `"'<b>&\`, "nul\x00",
}

func TestOwnersOutputIsEscaped(t *testing.T) {
	for _, text := range hostileTexts {
		expectEscapedOutput(t, text)
	}
	for _, text := range hostileTexts {
		for _, flag := range []string{"--manager=", "--field=."} {
			_, _, err := run(t, hostile(t, "plain"), "--filename=-", flag+text)
			if err == nil || !encode.IsPrintable(err.Error()) {
				t.Errorf("%s%q: got %v, want a printable error", flag, text, err)
			}
		}
	}
}

func FuzzOwners(f *testing.F) {
	for _, text := range hostileTexts {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if len(text) < 80 {
			expectEscapedOutput(t, text)
		}
	})
}

package encode

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/test/support/corpus"
)

// FuzzEncode checks that the JSON and YAML documents are printable, and decode to the original content.
func FuzzEncode(f *testing.F) {
	corpus.Add(f)
	for _, s := range []string{
		"", "plain", "<<", "a\nb\n", "\x1b[2J", "nel\u0085", "csi\u009b", "del\x7f", "\u202eevil", "\u2028\u2029", "\ufeffbom", "\u00a0", "tag\U000e0041 😀",
		"nul\x00", "a\r\nb", "quoted", "quoted-00000000-", "\ufffe", "text\nwith\u202elines", ": #\u202e", "- \u200b", "\t\n \u202e", `"\"` + "\u202e",
	} {
		f.Add(s, s)
		f.Add("key\u202e", s)
		f.Add(strings.Repeat("long ", 60)+s, s)
		f.Add(strings.Repeat("long ", 300)+s, s)
	}
	f.Fuzz(func(t *testing.T, key, value string) {
		key, value = strings.ToValidUTF8(key, "?"), strings.ToValidUTF8(value, "?")
		content := map[string]any{key: value, "list" + key: []any{value, map[string]any{"quoted": value, value: float64(1)}}}
		document, err := JSON(content)
		if err != nil {
			t.Fatal(err)
		}
		check(t, content, document, json.Unmarshal)
		if document, err = YAML(content); err != nil {
			t.Fatal(err)
		}
		check(t, content, document, func(b []byte, v any) error { return yaml.Unmarshal(b, v) })
	})
}

func check(t *testing.T, content any, document []byte, decode func([]byte, any) error) {
	t.Helper()
	if shown := EscapeLines(string(document)); shown != string(document) {
		t.Errorf("the document has unprintable characters: %s", shown)
	}
	var got map[string]any
	if err := decode(document, &got); err != nil || !reflect.DeepEqual(got, content) {
		t.Errorf("encoded %q, decoded %q with error %v; document: %q", content, got, err, document)
	}
}

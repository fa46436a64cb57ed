package encode

import (
	"encoding/json"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/test/support/corpus"
)

func FuzzEscape(f *testing.F) {
	corpus.Add(f)
	for _, text := range []string{"", "plain", "\x1b[0m\u009b", "a\u202eb\n\tc", "\u0085\u2028\ufeff\U000e0041😀", `\u0041"`, "del\x7f nul\x00"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		text = strings.ToValidUTF8(text, "?")
		encoded, err := json.MarshalIndent([]string{text}, "", "\t")
		if err != nil {
			t.Fatal(err)
		}
		for as, document := range map[string]string{"JSON": EscapeJSON(string(encoded)), "YAML": EscapeYAML(string(encoded))} {
			if EscapeLines(document) != document {
				t.Errorf("the %s has unprintable characters: %q", as, document)
			}
			var got []string
			if as == "YAML" {
				// JSON on a single line is also valid YAML.
				document = strings.NewReplacer("\n", "", "\t", "").Replace(document)
				err = yaml.Unmarshal([]byte(document), &got)
			} else {
				err = json.Unmarshal([]byte(document), &got)
			}
			if err != nil || len(got) != 1 || got[0] != text {
				t.Errorf("%s of %q is %s, which decodes to %q, %v", as, text, document, got, err)
			}
		}
	})
}

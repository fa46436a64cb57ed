package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	gotemplate "text/template"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"
)

// helmFunctions are the functions of Helm that the defaults use. The upgrade suite renders the real chart with Helm itself.
var helmFunctions = gotemplate.FuncMap{
	"hasKey":    func(in fields, key string) bool { _, found := in[key]; return found },
	"set":       func(in fields, key string, value any) fields { in[key] = value; return in },
	"kindIs":    func(kind string, value any) bool { return reflect.ValueOf(value).Kind().String() == kind },
	"get":       func(in fields, key string) any { return in[key] },
	"first":     func(list []string) string { return list[0] },
	"last":      func(list []string) string { return list[len(list)-1] },
	"splitList": func(separator, text string) []string { return strings.Split(text, separator) },
	"ternary": func(ifTrue, ifFalse any, condition bool) any {
		return map[bool]any{true: ifTrue, false: ifFalse}[condition]
	},
	"fromYaml": func(text string) (content fields, err error) {
		err = yaml.Unmarshal([]byte(text), &content)
		return content, err
	},
}

func TestDefaultsTemplateFillsInOnlyMissingNewerValues(t *testing.T) {
	const defaults = `{old: {a: 1, added: true}, labels: {a: b, c: d}, new-group: {text: '{{ "a" }}', list: [1]}}`
	folder := t.TempDir()
	for name, content := range map[string]string{
		"first.yaml":         "{old: {a: 1}, labels: {a: b}}",
		"values.yaml":        defaults,
		"values.schema.json": "properties: {old: {properties: {a: {}, added: {}}}, labels: {}, new-group: {properties: {text: {}, list: {}}}}",
	} {
		if err := os.WriteFile(filepath.Join(folder, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	text, err := defaultsTemplate(folder, filepath.Join(folder, "first.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	parsed := gotemplate.New("").Funcs(helmFunctions)
	parsed.Funcs(gotemplate.FuncMap{"include": func(name string, data fields) (string, error) {
		var out strings.Builder
		err := parsed.ExecuteTemplate(&out, name, data)
		return out.String(), err
	}})
	gotemplate.Must(parsed.Parse(text))

	const group = `new-group: {text: '{{ "a" }}', list: [1]}`
	for name, tc := range map[string]struct{ given, want string }{
		"values newer than the first chart are defaulted in a group too": {"{old: {a: 2}}", "{old: {a: 2, added: true}, " + group + "}"},
		"a partly set new group gets its missing defaults":               {"{new-group: {list: [1]}}", "{" + group + "}"},
		"explicitly empty values are not defaulted":                      {"{old: {added: false}, new-group: {text: '', list: []}}", "{old: {added: false}, new-group: {text: '', list: []}}"},
		"absent values of the first chart are not defaulted":             {"{old: {}}", "{old: {added: true}, " + group + "}"},
		"an explicit null is not defaulted":                              {"{old: {added: null}, new-group: null}", "{old: {added: null}, new-group: null}"},
		"a free-form map gets no keys":                                   {"{labels: {}}", "{labels: {}, " + group + "}"},
	} {
		t.Run(name, func(t *testing.T) {
			var got, want fields
			var output strings.Builder
			for _, err := range []error{
				yaml.Unmarshal([]byte(tc.given), &got), yaml.Unmarshal([]byte(tc.want), &want),
			} {
				if err != nil {
					t.Fatal(err)
				}
			}
			if err := parsed.ExecuteTemplate(&output, defaultsName, fields{"Values": got}); err != nil || output.Len() > 0 {
				t.Fatalf("got error %v and output %q", err, output.String())
			}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("values differ (-want +got):\n%s", diff)
			}
		})
	}
}

func TestNewValueOnAThirdLevelIsAnError(t *testing.T) {
	var schema valueSchema
	if err := yaml.Unmarshal([]byte("properties: {a: {properties: {b: {properties: {c: {}}}}}}"), &schema); err != nil {
		t.Fatal(err)
	}
	_, err := newerValues("", schema, values{"a": json.RawMessage(`{"b": {"c": 1}}`)}, nil)
	if err == nil || !strings.Contains(err.Error(), "a.b.c") {
		t.Errorf("got the error %v, want one that names a.b.c", err)
	}
}

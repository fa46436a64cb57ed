package main

import (
	"bytes"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
)

type fields = map[string]any

func TestMergeMakesAdditionsConditionalAndRejectsChanges(t *testing.T) {
	base := fields{"args": []any{"a", "b"}, "list": []any{fields{"name": "x", "port": 1}}, "same": 1}
	with := fields{"args": []any{"new", "a", "b"}, "list": []any{fields{"name": "x", "port": 1, "more": 2}}, "same": 1, "added": fields{"k": "v"}}
	want := fields{
		"args": []any{optional{"on", "new"}, "a", "b"}, "list": []any{fields{"name": "x", "port": 1, "more": optional{"on", 2}}},
		"same": 1, "added": optional{"on", fields{"k": "v"}},
	}
	got, err := merge(base, with, "on")
	if err != nil || !reflect.DeepEqual(got, any(want)) {
		t.Errorf("got %v, %v", got, err)
	}
	for _, changed := range []fields{{"same": 2}, {"args": []any{"a"}}, {"args": []any{"b", "c"}}, {"args": "a"}} {
		if got, err := merge(base, changed, "on"); err == nil {
			t.Errorf("merging %v: got %v, want an error", changed, got)
		}
	}
}

func TestEmitWritesYAMLWithTemplateDirectives(t *testing.T) {
	const want = `alert: '{{ "{{" }} $value }} fields'
args:
- --a
{{- if .on }}
- --b
- --c
{{- end }}
{{- if .other }}
- --d
{{- end }}
{{- with .args }}
{{- toYaml . | nindent 0 }}
{{- end }}
empty: {}
image: {{ .image }}
{{- with .labels }}
labels:
  {{- toYaml . | nindent 2 }}
{{- end }}
list:
- name: x
  text: |
    one
    two
none: []
`
	var out bytes.Buffer
	err := emit(&out, fields{
		"alert": "{{ $value }} fields", "empty": fields{}, "none": []any{},
		"args":  []any{"--a", optional{".on", "--b"}, optional{".on", "--c"}, optional{".other", "--d"}, extraEntries(".args")},
		"image": expression("{{ .image }}"), "labels": block(".labels"), "list": []any{fields{"name": "x", "text": "one\ntwo\n"}},
	}, 0)
	if err != nil || out.String() != want {
		t.Errorf("%v, got\n%s", err, out.String())
	}
	if err := emit(&out, fields{"list": []any{fields{"a": optional{".on", 1}}}}, 0); err == nil {
		t.Error("got no error for a list item that starts with an optional field")
	}
}

func TestSetChangesAFieldByPath(t *testing.T) {
	object := fields{"spec": fields{"args": []any{"a"}, "list": []any{fields{"b": 1}}}}
	for path, value := range map[string]any{"spec.args+": "c", "spec.list.0.b": 2, "metadata.annotations.example~com/x": "y"} {
		if _, err := set(object, strings.Split(path, "."), value); err != nil {
			t.Errorf("%s: %v", path, err)
		}
	}
	want := fields{"spec": fields{"args": []any{"a", "c"}, "list": []any{fields{"b": 2}}}, "metadata": fields{"annotations": fields{"example.com/x": "y"}}}
	if !reflect.DeepEqual(object, want) {
		t.Errorf("got %v", object)
	}
	for _, path := range []string{"spec.list.1", "spec.list.b", "spec.args.0.x"} {
		if _, err := set(object, strings.Split(path, "."), 1); err == nil {
			t.Errorf("%s: no error", path)
		}
	}
}

func TestEachTemplateNamesItsSourcesAndHasShortLines(t *testing.T) {
	const root, maxLength = "../../../../", 160
	files, _ := filepath.Glob(root + "deploy/chart/templates/*")
	if len(files) == 0 {
		t.Fatal("found no templates")
	}
	for _, file := range files {
		content, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		comment, _, _ := strings.Cut(string(content), "*/ -}}")
		_, sources, hasSources := strings.Cut(comment, ":\n")
		if !hasSources {
			t.Errorf("%s names no file to edit", file)
		}
		for source := range strings.FieldsSeq(sources) {
			if found, _ := filepath.Glob(root + source); len(found) == 0 {
				t.Errorf("%s names %s, which does not exist", file, source)
			}
		}
		for line := range strings.SplitSeq(string(content), "\n") {
			if strings.Contains(line, "{{") && len(line) > maxLength {
				t.Errorf("%s has a line of %d characters, want at most %d: %s", file, len(line), maxLength, line)
			}
		}
	}
}

package manifest

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"
)

func configMap(name, rest string) string {
	return "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: " + name + "}\n" + rest
}

// directory writes files, and returns their directory.
func directory(t *testing.T, files map[string]string) string {
	t.Helper()
	root := t.TempDir()
	for name, content := range files {
		path := filepath.Join(root, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return root
}

func TestInputFlagsWorkLikeKubectl(t *testing.T) {
	root := directory(t, map[string]string{
		"plain/a.yaml": configMap("a", ""), "plain/deeper/b.yml": configMap("b", ""),
		"overlay/c.yaml": configMap("c", ""), "overlay/settings.ini": "[not: yaml",
		"overlay/kustomization.yaml": "{namePrefix: my-, resources: [c.yaml], configMapGenerator: [{name: d, files: [settings.ini], options: {disableNameSuffixHash: true}}]}",
	})
	plain, overlay := filepath.Join(root, "plain"), filepath.Join(root, "overlay")
	for name, tc := range map[string]struct {
		input Input
		want  string
	}{
		"-f":                         {Input{files: []string{plain}}, "[a] <nil>"},
		"-f -R":                      {Input{files: []string{plain}, recursive: true}, "[a b] <nil>"},
		"-k":                         {Input{kustomize: overlay}, "[my-c my-d] <nil>"},
		"-k -f":                      {Input{kustomize: overlay, files: []string{plain}}, "[] --kustomize cannot be combined"},
		"-k without a kustomization": {Input{kustomize: plain}, "[] building " + plain + ": unable to find one of"},
	} {
		objects, err := tc.input.All(nil)
		var names []string
		for _, object := range objects {
			names = append(names, object.GetName())
		}
		if got := fmt.Sprint(names, " ", err); !strings.HasPrefix(got, tc.want) {
			t.Errorf("%s: got %s, want %s", name, got, tc.want)
		}
	}
}

// TestOversizedInputIsRejectedEarly counts allocated bytes, which bound both the memory and the work that are spent
// before the input is rejected.
func TestOversizedInputIsRejectedEarly(t *testing.T) {
	aliases := func(n int) string {
		return configMap("a", "x: &a "+strings.Repeat("x", 200_000)+"\ny: ["+strings.Repeat("*a,", n)+"]\n")
	}
	laughs := "x0: &a0 [x]\n"
	for i := range 30 {
		laughs += fmt.Sprintf("x%d: &a%d [*a%d, *a%d, *a%d]\n", i+1, i+1, i, i, i)
	}
	utf16 := func(text string) string {
		encoded, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(text)
		return encoded
	}
	nested := func(n int) string { return strings.Repeat("[", n) + strings.Repeat("]", n) }
	for name, tc := range map[string]struct{ content, limit string }{
		"4,000 aliases of 200 kB":        {aliases(4000), "aliases expand to more than the limit of 32 MiB"},
		"aliases in many documents":      {strings.Repeat(aliases(100)+"---\n", 10), "aliases expand"},
		"aliases of aliases":             {configMap("a", laughs), "aliases expand"},
		"an anchor that contains itself": {configMap("a", "x: &a [*a]\n"), "aliases expand"},
		"a 50 MB document":               {configMap("a", "x: "+strings.Repeat("x", 50<<20)), "limit of 32 MiB for a file"},
		"a 20 MB document":               {configMap("a", "x: "+strings.Repeat("x", 20<<20)), "limit of 16 MiB for a document"},
		"millions of values":             {configMap("a", "x: ["+strings.Repeat("1,", 3_000_000)+"]"), "more than 2000000 lines and values"},
		"millions of nested dashes":      {configMap("a", "x:\n"+strings.Repeat(strings.Repeat("- ", 100)+"1\n", 30_000)), "more than 2000000 lines and values"},
		"millions of nested keys":        {configMap("a", "x:\n"+strings.Repeat("- "+strings.Repeat("? ", 100)+"1\n", 30_000)), "more than 2000000 lines and values"},
		"millions of old Mac lines":      {configMap("a", "x:\n"+strings.Repeat("-\r", 3_000_000)), "more than 2000000 lines and values"},
		"aliases of aliases in UTF-16":   {utf16(configMap("a", laughs)), "aliases expand"},
		"deep YAML":                      {configMap("a", "x: "+nested(600)), "more than 500 levels"},
		"deeper than the parser allows":  {configMap("a", "x: "+nested(100_000)), "more than 500 levels"},
		"deep JSON":                      {`{"kind":"ConfigMap","x":` + nested(600) + "}", "more than 500 levels"},
	} {
		root := directory(t, map[string]string{"a.yaml": tc.content, "kustomization.yaml": "resources: [a.yaml]"})
		inputs := []Input{{files: []string{filepath.Join(root, "a.yaml")}}}
		if !strings.Contains(tc.limit, "levels") { // the depth is checked after the build
			inputs = append(inputs, Input{kustomize: root})
		}
		for _, input := range inputs {
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			_, err := input.All(nil)
			runtime.ReadMemStats(&after)
			if err == nil || !strings.Contains(err.Error(), tc.limit) || !strings.Contains(err.Error(), "a.yaml") {
				t.Errorf("%s, %+v: got %.200v, want the file and %q", name, input, err, tc.limit)
			}
			if allocated := (after.TotalAlloc - before.TotalAlloc) >> 20; allocated > 200 {
				t.Errorf("%s, %+v: allocated %d MiB", name, input, allocated)
			}
		}
	}
}

func TestInputLimitsAdmitTheLargestAPIRequest(t *testing.T) {
	for name, content := range map[string]string{
		"3 MiB of text":              configMap("a", "data: {x: "+strings.Repeat("x", 3<<20)+"}"),
		"a script with & and *":      configMap("a", "data:\n  x: |\n"+strings.Repeat("    a >&2 n*2\n", 250_000)),
		"aliases of a short section": configMap("a", "x: &a {b: c}\ny: ["+strings.Repeat("*a,", 50)+"]\n"),
	} {
		if objects, err := new(Input).Objects(Stdin, strings.NewReader(content)); err != nil || len(objects) != 1 {
			t.Errorf("%s: %d objects, %v", name, len(objects), err)
		}
	}
}

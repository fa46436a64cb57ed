package ownership

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/yaml"
)

func TestIndexedLookupFindsTheSameValuesAsASearch(t *testing.T) {
	var content map[string]any
	const lists = `{a: [{name: x, v: 1}, {name: x, v: 2}, {v: 3}, {name: z, port: 80, v: 4}, text], b: [{name: z, v: 5}], c: []}`
	if err := yaml.Unmarshal([]byte(lists), &content); err != nil {
		t.Fatal(err)
	}
	lookUp := ValuesIn(content)
	for _, list := range []string{"a", "b", "c", "absent"} {
		for _, key := range [][]any{{"name", "x"}, {"name", "z"}, {"name", ""}, {"name", "absent"}, {"port", 80}, {"name", "z", "port", 80}} {
			path := fieldpath.MakePathOrDie(list, fieldpath.KeyByFields(key...), "v")
			if diff := cmp.Diff(ValueAt(content, path), lookUp(path)); diff != "" {
				t.Errorf("%s differs (-search +index):\n%s", path, diff)
			}
		}
	}
}

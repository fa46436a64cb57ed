package spec

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/test/support/fixture"
)

func TestBatchFindsListItemsAfterEarlierChanges(t *testing.T) {
	path := fieldpath.MakePathOrDie
	named := func(name string) fieldpath.PathElement { return fieldpath.KeyElementByFields("name", name) }
	port := func(protocol string) fieldpath.PathElement {
		return fieldpath.KeyElementByFields("port", 80, "protocol", protocol)
	}
	for name, c := range map[string]struct {
		before string
		steps  []Step
		want   string
	}{
		"a removal does not move the other items": {"l: [{name: a}, {name: b}, {name: c}]",
			[]Step{{Path: path("l", named("a"))}, {Path: path("l", named("c"), "v"), After: "x"}}, "l: [{name: b}, {name: c, v: x}]"},
		"a removed item returns at the end": {"l: [{name: a, w: x}, {name: b}]",
			[]Step{{Path: path("l", named("a"))}, {Path: path("l", named("a"), "v"), After: "x"}}, "l: [{name: b}, {name: a, v: x}]"},
		"an item is found by its new key": {"l: [{name: a}]",
			[]Step{{Path: path("l", named("a"), "name"), After: "b"}, {Path: path("l", named("b"), "v"), After: "x"}}, "l: [{name: b, v: x}]"},
		"an index does not count removed items": {"l: [{name: a}, {name: b}]",
			[]Step{{Path: path("l", named("a"))}, {Path: path("l", 0, "v"), After: "x"}}, "l: [{name: b, v: x}]"},
		"an item may omit a key that has a default": {"l: [{port: 80, protocol: UDP}, {port: 80}]",
			[]Step{{Path: path("l", port("TCP"), "v"), After: "x"}}, "l: [{port: 80, protocol: UDP}, {port: 80, v: x}]"},
		"an empty list is removed with its empty parent": {"{k: x, o: {l: [{name: a}, {name: b}]}}",
			[]Step{{Path: path("o", "l", named("a"))}, {Path: path("o", "l", named("b"))}}, "k: x"},
		"lists may be nested": {"l: [{name: a, l: [{name: b}, {name: c}]}]",
			[]Step{{Path: path("l", named("a"), "l", named("b"))}}, "l: [{name: a, l: [{name: c}]}]"},
	} {
		t.Run(name, func(t *testing.T) {
			var got, want unstructured.Unstructured
			for text, into := range map[string]*unstructured.Unstructured{c.before: &got, c.want: &want} {
				if err := yaml.Unmarshal([]byte(text), &into.Object); err != nil {
					t.Fatal(err)
				}
			}
			batch := NewBatch(&got)
			for _, step := range c.steps {
				if step.After == nil && !batch.Has(step.Path) {
					t.Errorf("%s is missing before its removal", step.Path)
				}
				if batch.Put(step.Path, step.After); step.After == nil && batch.Has(step.Path) {
					t.Errorf("%s exists after its removal", step.Path)
				}
			}
			batch.Close()
			if diff := cmp.Diff(want.Object, got.Object); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestPutSetsOrRemovesValueAtPath(t *testing.T) {
	object := func(t *testing.T, text string) *unstructured.Unstructured {
		t.Helper()
		parsed := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(text), &parsed.Object); err != nil {
			t.Fatal(err)
		}
		return parsed
	}
	const port = `.spec.service.spec.ports[port=8080,protocol="TCP"]`
	ports := func(items string) string { return "{image: a, service: {spec: {ports: [" + items + "]}}}" }
	for name, c := range map[string]struct {
		given, path, want string
		value             any
	}{
		"creates parents": {given: "{image: a}", path: port + ".targetPort", value: "web", want: ports("{port: 8080, protocol: TCP, targetPort: web}")},
		"finds an item without its default key": {
			given: ports("{port: 8080, nodePort: 30080}"), path: port + ".targetPort", value: "web", want: ports("{port: 8080, nodePort: 30080, targetPort: web}"),
		},
		"appends an item": {
			given: "{service: {spec: {type: a, ports: [{port: 9, name: other}]}}}", path: port + ".targetPort", value: "web",
			want: "{service: {spec: {type: a, ports: [{port: 9, name: other}, {port: 8080, protocol: TCP, targetPort: web}]}}}",
		},
		"removes empty parents":         {given: ports("{port: 8080}"), path: port, want: "{image: a}"},
		"creates nothing for a removal": {given: "{image: a}", path: port + ".targetPort", want: "{image: a}"},
	} {
		got := object(t, "{kind: a, spec: "+c.given+"}")
		Put(got, fixture.Path(c.path), c.value)
		if diff := cmp.Diff(object(t, "{kind: a, spec: "+c.want+"}"), got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

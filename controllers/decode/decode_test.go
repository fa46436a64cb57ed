package decode_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/controllers/decode"
)

// paths lists the unread fields. A question mark follows an unknown one.
func paths(unread decode.Unread) string {
	var all []string
	for _, field := range unread {
		if field.Unknown {
			field.Path += "?"
		}
		all = append(all, field.Path)
	}
	return strings.Join(all, " ")
}

func encoded[T any](t *testing.T, value T) string {
	t.Helper()
	data, err := json.Marshal(value)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

func TestSpecKeepsReadableFieldsAndNamesTheOthers(t *testing.T) {
	for name, c := range map[string]struct{ fields, kept, unread string }{
		"an ordinary spec":              {`"replicas":2`, `,"replicas":2`, ""},
		"an almost whole number":        {`"minReadySeconds":3.0000000000000004,"replicas":2`, `,"replicas":2`, "spec.minReadySeconds"},
		"a number above int32":          {`"replicas":4294967297`, ``, "spec.replicas"},
		"an unknown field":              {`"future":{"a":[1]},"replicas":2`, `,"replicas":2`, "spec.future?"},
		"an empty unknown field":        {`"future":{},"later":[]`, ``, "spec.future? spec.later?"},
		"a name in another case":        {`"Replicas":2`, ``, "spec.Replicas?"},
		"unknown fields that are null":  {`"future":null,"env":[{"name":"A","future":null}]`, `,"env":[{"name":"A"}]`, ""},
		"a field of a list item":        {`"env":[{"name":"A"},{"name":"B","future":1}]`, `,"env":[{"name":"A"},{"name":"B"}]`, "spec.env[1].future?"},
		"a list item":                   {`"args":["a",1,"b"]`, `,"args":["a","b"]`, "spec.args[1]"},
		"a quantity":                    {`"resources":{"limits":{"cpu":"much","memory":"1Gi"}}`, `,"resources":{"limits":{"memory":"1Gi"}}`, "spec.resources.limits.cpu"},
		"an object as quantity":         {`"resources":{"limits":{"cpu":{"a":1}}}`, `,"resources":{}`, "spec.resources.limits.cpu"},
		"an int-or-string":              {`"livenessProbe":{"tcpSocket":{"port":80.5}}`, `,"livenessProbe":{"tcpSocket":{"port":0}}`, "spec.livenessProbe.tcpSocket.port"},
		"a label":                       {`"podLabels":{"a":1,"b\"":"c"}`, `,"podLabels":{"b\"":"c"}`, "spec.podLabels.a"},
		"a list as object":              {`"resources":[1],"env":{"a":1}`, ``, "spec.env spec.resources"},
		"a partial object":              {`"deployment":{"future":0.5},"future":1`, `,"deployment":{"future":0.5}`, "spec.future?"},
		"a later conflict policy":       {`"conflictPolicy":"Ask"`, `,"conflictPolicy":"Ask"`, "spec.conflictPolicy?"},
		"a later deletion policy":       {`"deletionPolicy":"Retain"`, `,"deletionPolicy":"Orphan"`, "spec.deletionPolicy?"},
		"an unreadable deletion policy": {`"deletionPolicy":[]`, `,"deletionPolicy":"Orphan"`, "spec.deletionPolicy"},
		"a readable deletion policy":    {`"deletionPolicy":"Delete","port":"a"`, `,"deletionPolicy":"Delete"`, "spec.port"},
	} {
		data := `{"image":"a",` + c.fields + `}`
		spec, unread := decode.Spec([]byte(data))
		want := []string{`{"image":"a"` + c.kept + `}`, c.unread}
		if diff := cmp.Diff(want, []string{encoded(t, spec), paths(unread)}); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}

		object := &unstructured.Unstructured{}
		if err := object.UnmarshalJSON([]byte(`{"kind":"Application","metadata":{"name":"web"},"spec":` + data + `}`)); err != nil {
			t.Fatal(err)
		}
		app, unread, err := decode.Unstructured(object)
		if err != nil || app.Name != "web" {
			t.Fatalf("%s: got %v, %v", name, app, err)
		}
		if diff := cmp.Diff(want, []string{encoded(t, app.Spec), paths(unread)}); diff != "" {
			t.Errorf("%s, unstructured (-want +got):\n%s", name, diff)
		}
	}
}

func TestSpecThatIsNotAnObjectDecodesWithDeletionPolicyOrphan(t *testing.T) {
	if spec, unread := decode.Spec([]byte(`"a"`)); spec.DeletionPolicy != "Orphan" || paths(unread) != "spec" {
		t.Errorf("got the policy %q, and the unread fields %q", spec.DeletionPolicy, paths(unread))
	}
}

func TestStatusIgnoresUnknownFieldsAndOmitsUnreadableItems(t *testing.T) {
	for data, want := range map[string][]string{
		`{"phase":"Running","future":1}`:                                            {`{"phase":"Running"}`, ""},
		`{"phase":"Running","future":1,"conflictCount":0.5}`:                        {`{"phase":"Running"}`, "status.conflictCount"},
		`{"conditions":[{"type":"A","lastTransitionTime":"2026-01-02t03:04:05z"}]}`: {`{}`, "status.conditions[0].lastTransitionTime"},
	} {
		status, unread := decode.Status([]byte(data))
		if diff := cmp.Diff(want, []string{encoded(t, status), paths(unread)}); diff != "" {
			t.Errorf("%s (-want +got):\n%s", data, diff)
		}
	}
}

func TestExplanationIsEscapedAndBounded(t *testing.T) {
	_, unread := decode.Spec([]byte(`{"\u001b[2J":1,"deletionPolicy":"Retain","args":[` + strings.Repeat("1,", 9_999) + `1]}`))
	const want = "the plugin cannot read the value of spec.args[0], spec.args[1], spec.args[2], spec.args[3], spec.args[4] and 9995 more: " +
		`correct the spec; the plugin does not know spec.\x1b[2J, spec.deletionPolicy=Retain: upgrade the plugin, or remove that from the spec`
	if got := unread.Explain("plugin"); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

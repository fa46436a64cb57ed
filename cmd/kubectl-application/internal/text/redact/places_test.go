package redact_test

import (
	"encoding/json"
	"maps"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/redact"
)

// The sweep puts a text into each string of the Application and its children, which it finds in their Go types. Its oracle is
// testdata/places.yaml, which has a decision for each field of each type, and a search for the text.

const beforeQuery, query = "/the-path?", "the-query"

// decisions lists the fields of each Go type by the part of their text that redaction leaves.
type decisions map[string]map[string][]string

func (d decisions) of(p place) string {
	for decision, types := range d {
		if slices.Contains(types[p.typeName], p.field) {
			return decision
		}
	}
	return ""
}

// place is a string in an object, with the Go type and the field that declare it.
type place struct {
	path            fieldpath.Path
	typeName, field string
}

// partialObjects has the types behind the untyped fields of an Application.
var partialObjects = map[string]reflect.Type{"deployment": reflect.TypeFor[appsv1.Deployment](), "service": reflect.TypeFor[corev1.Service]()}

// placesIn returns the strings within a type. It omits the status, which holds no text of the user.
func placesIn(t reflect.Type, at place) []place {
	below := func(element fieldpath.PathElement) place {
		return place{path: append(at.path.Copy(), element), typeName: at.typeName, field: at.field}
	}
	switch {
	case t.Kind() == reflect.String, t == reflect.TypeFor[intstr.IntOrString]():
		return []place{at}
	case t.Kind() == reflect.Pointer:
		return placesIn(t.Elem(), at)
	case t.Kind() == reflect.Slice:
		return placesIn(t.Elem(), below(fieldpath.IndexElement(0)))
	case t.Kind() == reflect.Map:
		return placesIn(t.Elem(), below(fieldpath.FieldNameElement("example.com/key")))
	case t == reflect.TypeFor[runtime.RawExtension]():
		return placesIn(partialObjects[at.field], at)
	case t.Kind() != reflect.Struct, reflect.PointerTo(t).Implements(reflect.TypeFor[json.Unmarshaler]()): // such as a time or a quantity
		return nil
	}

	var places []place
	for field := range t.Fields() {
		switch name, _, _ := strings.Cut(field.Tag.Get("json"), ","); name {
		case "status", "managedFields":
			// The cluster writes them.
		case "":
			places = append(places, placesIn(field.Type, at)...)
		default:
			path := below(fieldpath.FieldNameElement(name)).path
			places = append(places, placesIn(field.Type, place{path: path, typeName: t.Name(), field: name})...)
		}
	}
	return places
}

// valueWith returns the smallest value that has a text at a path.
func valueWith(path fieldpath.Path, text string) any {
	switch {
	case len(path) == 0:
		return text
	case path[0].FieldName == nil:
		return []any{valueWith(path[1:], text)}
	default:
		return map[string]any{*path[0].FieldName: valueWith(path[1:], text)}
	}
}

func objectWith(path fieldpath.Path, text string) *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: valueWith(path, text).(map[string]any)}
}

// screensOf returns the text at a path as each function prints it: in the whole object, and in the value of each field around it.
func screensOf(path fieldpath.Path, text string) map[string]string {
	object := objectWith(path, text)
	before, after := redact.Pair(object, &unstructured.Unstructured{})
	_, created := redact.Pair(nil, object)
	screens := map[string]string{
		"Object":               redact.Text(false, nil, redact.Object(object).Object, ""),
		"Pair of two objects":  redact.Text(false, nil, []any{before.Object, after.Object}, ""),
		"Pair of a new object": redact.Text(false, nil, created.Object, ""),
	}
	for n := 1; n <= len(path); n++ {
		at, value := path[:n], valueWith(path[n:], text)
		if name := at.String(); strings.HasSuffix(name, ".env[0]") || strings.HasSuffix(name, ".httpHeaders") {
			continue // such a value is hidden as a whole, with the names in it
		}
		screens["Text at "+at.String()] = redact.Text(true, at, value, "")
		screens["Texts at "+at.String()], _ = redact.Texts(true, at, value, nil, "")
	}
	return screens
}

func whatStays(screen string) string {
	switch {
	case strings.Contains(screen, query):
		return "shown"
	case strings.Contains(screen, beforeQuery):
		return "shownWithoutQuery"
	default:
		return "hidden"
	}
}

func TestEachTextOfAnApplicationAndItsChildrenIsHiddenOrShownAsDecided(t *testing.T) {
	file, err := os.ReadFile("testdata/places.yaml")
	if err != nil {
		t.Fatal(err)
	}
	var decided decisions
	if err := yaml.UnmarshalStrict(file, &decided); err != nil {
		t.Fatal(err)
	}
	types := []reflect.Type{reflect.TypeFor[v1alpha1.Application]()}
	for _, row := range desired.Table {
		types = append(types, reflect.TypeOf(row.Kind.New()).Elem())
	}

	for _, object := range types {
		for _, p := range placesIn(object, place{}) {
			want := decided.of(p)
			if want == "" {
				t.Errorf("%s%s: decide in testdata/places.yaml whether %s.%s can hold a secret", object.Name(), p.path, p.typeName, p.field)
				continue
			}
			screens := screensOf(p.path, beforeQuery+query)
			for _, name := range slices.Sorted(maps.Keys(screens)) {
				if got := whatStays(screens[name]); got != want {
					t.Errorf("%s%s is %s in %s, want %s: %s", object.Name(), p.path, got, name, want, screens[name])
					break
				}
			}
		}
	}
}

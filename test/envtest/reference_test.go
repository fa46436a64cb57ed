package envtest

import (
	"testing"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/managedfields"
	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"mycompany.io/application-operator/applyconfigs/ssa"
)

// routerSchema names a core type in a custom resource, as the schemas from applyconfiguration-gen do.
const routerSchema = `types:
- name: com.example.v1.Router
  map:
    fields:
    - name: spec
      type:
        map:
          fields:
          - {name: source, type: {namedType: io.k8s.api.core.v1.TypedLocalObjectReference}}
    elementType: {namedType: untyped}
- name: io.k8s.api.core.v1.TypedLocalObjectReference
  map: {elementType: {scalar: string}, elementRelationship: atomic}
- name: untyped
  scalar: untyped
  list: {elementType: {namedType: untyped}, elementRelationship: atomic}
  map: {elementType: {namedType: untyped}}
`

type routerTypes struct {
	managedfields.TypeConverter

	router typed.ParseableType
}

func (r routerTypes) ObjectToTyped(object runtime.Object, options ...typed.ValidationOptions) (*typed.TypedValue, error) {
	return r.router.FromUnstructured(object.(runtime.Unstructured).UnstructuredContent(), options...)
}

// A built-in kind stores a missing apiGroup as null. A custom resource does not.
func TestCustomResourceWithAReferenceWithoutGroupIsAppliedOnce(t *testing.T) {
	f := newFixture(t, router)
	parser, err := typed.NewParser(routerSchema)
	f.must(err)
	f.applier.Types = routerTypes{managedfields.NewDeducedTypeConverter(), parser.Type("com.example.v1.Router")}
	for _, want := range []ssa.Action{ssa.Created, ssa.Unchanged} {
		result, err := f.applier.Apply(t.Context(), f.configuration("spec: {source: {kind: Secret, name: a}}"), f.live(), ssa.Options{})
		f.must(err)
		if result.Action != want {
			t.Errorf("got %s, want %s", result.Action, want)
		}
	}
}

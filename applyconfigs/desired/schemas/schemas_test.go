package schemas_test

import (
	"reflect"
	"slices"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	gvk "k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/managedfields"
	"k8s.io/client-go/applyconfigurations"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/structured-merge-diff/v6/schema"
	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/desired/schemas"
)

// TestSchemasMatchClientGo checks that the generated schemas equal those of client-go and of the Application's apply
// configurations.
func TestSchemasMatchClientGo(t *testing.T) {
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{clientgoscheme.AddToScheme, v1alpha1.AddToScheme} {
		if err := add(scheme); err != nil {
			t.Fatal(err)
		}
	}
	types, builtIn := schemas.NewTypeConverter(scheme), applyconfigurations.NewTypeConverter(scheme)
	for kind, full := range map[gvk.GroupVersionKind]managedfields.TypeConverter{
		v1alpha1.SchemeGroupVersion.WithKind(v1alpha1.Kind): applyconfigs.NewTypeConverter(scheme),
		desired.DeploymentKind.GroupVersionKind:             builtIn,
		desired.ServiceKind.GroupVersionKind:                builtIn,
	} {
		got, want := empty(t, types, kind), empty(t, full, kind)
		if *got.TypeRef().NamedType != *want.TypeRef().NamedType {
			t.Errorf("%s is a %s, want %s", kind.Kind, *got.TypeRef().NamedType, *want.TypeRef().NamedType)
		}
		compared := 0
		for _, gotType := range got.Schema().Types {
			if wantType, found := want.Schema().FindNamedType(gotType.Name); found {
				compared++
				if wantType = withoutObjects(wantType); !gotType.Equals(&wantType) {
					t.Errorf("%s: %s is %+v, want %+v", kind.Kind, gotType.Name, gotType, wantType)
				}
			}
		}
		if compared < 5 {
			t.Errorf("%s: %d types in common", kind.Kind, compared)
		}
	}
}

func empty(t *testing.T, types managedfields.TypeConverter, kind gvk.GroupVersionKind) *typed.TypedValue {
	t.Helper()
	object := &unstructured.Unstructured{}
	object.SetGroupVersionKind(kind)
	value, err := types.ObjectToTyped(object)
	if err != nil {
		t.Fatal(err)
	}
	return value
}

// withoutObjects returns a type without its object-valued defaults. Only the defaults of list keys affect a merge.
func withoutObjects(def schema.TypeDef) schema.TypeDef {
	if def.Map == nil {
		return def
	}
	fields := slices.Clone(def.Map.Fields)
	for i := range fields {
		if reflect.ValueOf(fields[i].Default).Kind() == reflect.Map {
			fields[i].Default = nil
		}
	}
	def.Map = &schema.Map{Fields: fields, Unions: def.Map.Unions, ElementType: def.Map.ElementType, ElementRelationship: def.Map.ElementRelationship}
	return def
}

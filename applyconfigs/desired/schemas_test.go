package desired_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	smdschema "sigs.k8s.io/structured-merge-diff/v6/schema"
	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// TestCRDDeclaresSameListKeysAsKubernetes checks that the CRD declares the same keyed lists, with the same keys, in
// spec.deployment and spec.service as Kubernetes does in a Deployment and a Service.
func TestCRDDeclaresSameListKeysAsKubernetes(t *testing.T) {
	scheme := runtime.NewScheme()
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	own := keyedLists(t, applyconfigs.NewTypeConverter(scheme), v1alpha1.SchemeGroupVersion.WithKind(v1alpha1.Kind))
	for kind, field := range map[schema.GroupVersionKind]string{
		{Group: "apps", Version: "v1", Kind: "Deployment"}: ".spec.deployment",
		{Version: "v1", Kind: "Service"}:                   ".spec.service",
	} {
		want, got := map[string]string{}, map[string]string{}
		for path, keys := range keyedLists(t, childTypes, kind) {
			switch {
			case !strings.HasPrefix(path, ".spec."): // metadata and status belong to the operator
			case strings.Contains(path, ".ownerReferences"): // users do not set these in templates
			case strings.Contains(path, ".ephemeralContainers"): // only running pods can have these
			default:
				want[path] = keys
			}
		}
		for path, keys := range own {
			if inside, ok := strings.CutPrefix(path, field); ok {
				got[inside] = keys
			}
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("the keyed lists of %s and %s differ (-want +got):\n%s", kind.Kind, field, diff)
		}
	}
}

// TestShortFieldsHaveTheSchemaOfTheirPath checks that each copied field has the same nested fields, list keys and atomic
// values in the CRD as in a Deployment, so that managers can share an Application as they can share a Deployment.
func TestShortFieldsHaveTheSchemaOfTheirPath(t *testing.T) {
	scheme := runtime.NewScheme()
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	own, ownTypes := v1alpha1.SchemeGroupVersion.WithKind(v1alpha1.Kind), applyconfigs.NewTypeConverter(scheme)
	for _, field := range movableFields() {
		want := shapeAt(t, childTypes, field.Kind.GroupVersionKind, field.Path)
		got := shapeAt(t, ownTypes, own, fieldpath.MakePathOrDie("spec", field.Name))
		// The API server permits only labels and annotations in the metadata of a claim template.
		maps.DeleteFunc(want, func(path, _ string) bool {
			_, inMetadata, found := strings.Cut(path, ".volumeClaimTemplate.metadata.")
			return found && inMetadata != "labels" && inMetadata != "annotations"
		})
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("spec.%s differs from %s (-Deployment +CRD):\n%s", field.Name, field.Path, diff)
		}
	}
}

// shapeAt maps the fields below a path of a kind to their merge strategies.
func shapeAt(t *testing.T, types apimanagedfields.TypeConverter, kind schema.GroupVersionKind, path fieldpath.Path) map[string]string {
	t.Helper()
	root, err := ownership.Empty(types, kind)
	if err != nil {
		t.Fatal(err)
	}
	ref := root.TypeRef()
	for _, element := range path {
		if atom, _ := root.Schema().Resolve(ref); element.FieldName == nil {
			ref = atom.List.ElementType
		} else {
			field, _ := atom.Map.FindField(*element.FieldName)
			ref = field.Type
		}
	}
	shape := map[string]string{}
	var walk func(path string, ref smdschema.TypeRef, inAtomic bool)
	walk = func(path string, ref smdschema.TypeRef, inAtomic bool) {
		switch atom, _ := root.Schema().Resolve(ref); {
		case atom.Scalar != nil && !strings.HasSuffix(path, ".limits") && !strings.HasSuffix(path, ".requests"): // untyped maps in the CRD
			shape[path] = "scalar"
		case atom.Map != nil:
			atomic := inAtomic || atom.Map.ElementRelationship == smdschema.Atomic
			shape[path] = fmt.Sprint("atomic: ", atomic)
			for _, field := range atom.Map.Fields {
				walk(path+"."+field.Name, field.Type, atomic)
			}
		case atom.List != nil:
			atomic := inAtomic || atom.List.ElementRelationship == smdschema.Atomic
			shape[path] = fmt.Sprint("atomic: ", atomic, ", keys: ", atom.List.Keys)
			walk(path+"[]", atom.List.ElementType, atomic)
		}
	}
	walk("", ref, false)
	return shape
}

// keyedLists maps the path of each keyed list of a kind to its keys and their defaults.
func keyedLists(t *testing.T, types apimanagedfields.TypeConverter, kind schema.GroupVersionKind) map[string]string {
	t.Helper()
	object := &unstructured.Unstructured{}
	object.SetGroupVersionKind(kind)
	root, err := types.ObjectToTyped(object)
	if err != nil {
		t.Fatal(err)
	}
	lists := map[string]string{}
	collectKeyedLists(root, root.TypeRef(), "", lists)
	return lists
}

func collectKeyedLists(root *typed.TypedValue, ref smdschema.TypeRef, path string, lists map[string]string) {
	atom, ok := root.Schema().Resolve(ref)
	switch {
	case !ok || ref.NamedType != nil && strings.HasPrefix(*ref.NamedType, "__untyped"):
	case atom.Map != nil && atom.Map.ElementRelationship != smdschema.Atomic:
		for _, field := range atom.Map.Fields {
			collectKeyedLists(root, field.Type, path+"."+field.Name, lists)
		}
	case atom.List != nil && len(atom.List.Keys) > 0:
		element, _ := root.Schema().Resolve(atom.List.ElementType)
		keys := map[string]string{}
		for _, name := range atom.List.Keys {
			key, _ := element.Map.FindField(name)
			if keys[name] = name; key.Default != nil && key.Default != "" && key.Default != 0 {
				keys[name] += fmt.Sprintf("=%v", key.Default)
			}
		}
		lists[path] = strings.Join(slices.Sorted(maps.Values(keys)), ",")
		collectKeyedLists(root, atom.List.ElementType, path+"[]", lists)
	}
}

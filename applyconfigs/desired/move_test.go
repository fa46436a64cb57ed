package desired_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	structuralschema "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting"
	"k8s.io/apimachinery/pkg/runtime"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
)

// TestMovingAShortFieldToThePartialObjectLeavesTheChildUnchanged checks, for random values of each copied short field, that the operator applies
// the same child if the value is in its partial object. Equal intents cause no request.
func TestMovingAShortFieldToThePartialObjectLeavesTheChildUnchanged(t *testing.T) {
	schema, values := specSchema(t), uint64(100)
	if testing.Short() {
		values = 10
	}
	for _, field := range movableFields() {
		t.Run(field.Name, func(t *testing.T) {
			property := schema.Properties[field.Name]
			for n := range values {
				value := valueGenerator{rand.New(rand.NewPCG(*seed, n))}.optional(field.Name, &property)
				if checkMove(t, schema, field, value); t.Failed() {
					t.Fatalf("repeat with -seed=%d", *seed)
				}
			}
		})
	}
}

func TestMovingAnEmptyValueToThePartialObjectLeavesTheChildUnchanged(t *testing.T) {
	schema, fields := specSchema(t), movableFields()
	for _, spec := range []string{
		"automountServiceAccountToken: false", "terminationGracePeriodSeconds: 0", "minReadySeconds: 0", "replicas: 0", "serviceAccountName: ''",
		"revisionHistoryLimit: 0", "strategy: {}", "strategy: {rollingUpdate: {maxSurge: 0}}", "priorityClassName: ''",
		"serviceLabels: {a: '', b: null, app: other}", "serviceAnnotations: {a: null}",
		"securityContext: {}", "podSecurityContext: {runAsUser: 0, fsGroup: null}", "affinity: {nodeAffinity: {}}",
		"tolerations: []", "tolerations: [{}]", "lifecycle: {preStop: {sleep: {seconds: 0}}}",
		"podLabels: {a: ''}", "podLabels: {a: null, b: b}", "podLabels: {app: web, app.kubernetes.io/name: shop}", "podAnnotations: {a: null}",
		"nodeSelector: {}", "nodeSelector: {a: null}", "nodeSelector: {a: null, b: b}",
		"volumes: [{name: a, emptyDir: {}}, {name: b, configMap: {}}, {name: c, iscsi: {targetPortal: a, iqn: a, lun: 0}}]",
		"volumes: [{name: a, ephemeral: {volumeClaimTemplate: {metadata: {labels: {a: b}}, spec: {resources: {limits: {storage: null}}}}}}]",
		"volumeMounts: [{name: a, mountPath: /a, readOnly: false, subPath: ''}]",
		"initContainers: [{name: a, env: [{name: A, value: ''}, {name: B}], resources: {}, startupProbe: {grpc: {port: 1}}, ports: [{containerPort: 1}]}]",
		"livenessProbe: {grpc: {port: 1}}", "livenessProbe: {grpc: {port: 1, service: ''}}",
	} {
		name, manifest, _ := strings.Cut(spec, ": ")
		var value any
		if err := yaml.Unmarshal([]byte(manifest), &value); err != nil {
			t.Fatalf("parsing %q: %v", spec, err)
		}
		checkMove(t, schema, fields[slices.IndexFunc(fields, func(f desired.ShortField) bool { return f.Name == name })], value)
	}
}

func movableFields() []desired.ShortField {
	return slices.DeleteFunc(desired.ShortFields(application(v1alpha1.ApplicationSpec{})), func(field desired.ShortField) bool {
		return !field.Copied || field.Name == "image"
	})
}

func checkMove(t *testing.T, schema *structuralschema.Structural, field desired.ShortField, value any) {
	t.Helper()
	written, _ := json.Marshal(value)
	var applied [2]map[string]any
	child := desired.RowOf(field.Kind.Kind).ID
	for i, spec := range []map[string]any{{field.Name: value}, {string(child): nestAt(field.Path, value)}} {
		if spec["image"] = "a"; child == desired.ServiceID {
			spec["expose"], spec["port"], spec["labels"] = "ClusterIP", int64(80), map[string]any{"a": "common"}
		}
		intents, err := desired.Build(childTypes, stored(t, schema, spec))
		if err != nil {
			t.Errorf("%s: Build rejects the spec %v: %v", field.Name, spec, err)
			return
		}
		applied[i] = intents[child].Object().Object
	}
	if diff := cmp.Diff(applied[0], applied[1]); diff != "" {
		t.Errorf("%s: %s gives different children (-short +long):\n%s", field.Name, written, diff)
	}
}

// nestAt returns an object that has only a value at a path.
func nestAt(path fieldpath.Path, value any) any {
	for _, element := range slices.Backward(path) {
		if element.FieldName != nil {
			value = map[string]any{*element.FieldName: value}
			continue
		}
		item, _ := value.(map[string]any)
		for _, key := range *element.Key {
			item[key.Name] = key.Value.Unstructured()
		}
		value = []any{item}
	}
	return value
}

// stored returns an Application as the operator reads it from the API server, which prunes some nulls and adds the
// defaults of the CRD.
func stored(t *testing.T, schema *structuralschema.Structural, spec map[string]any) *v1alpha1.Application {
	t.Helper()
	spec = runtime.DeepCopyJSON(spec)
	defaulting.PruneNonNullableNullsWithoutDefaults(spec, schema)
	defaulting.Default(spec, schema)
	app := application(v1alpha1.ApplicationSpec{})
	encoded, err := json.Marshal(spec)
	if err == nil {
		err = utiljson.Unmarshal(encoded, &app.Spec)
	}
	if err != nil {
		t.Fatalf("%s: %v", encoded, err)
	}
	return app
}

// specSchema returns the CRD's schema of the spec.
func specSchema(t *testing.T) *structuralschema.Structural {
	t.Helper()
	manifest, err := os.ReadFile("../../deploy/crd/application.mycompany.io_applications.yaml")
	if err != nil {
		t.Fatal(err)
	}
	crd, internal := &apiextensionsv1.CustomResourceDefinition{}, &apiextensions.JSONSchemaProps{}
	if err := yaml.Unmarshal(manifest, crd); err != nil {
		t.Fatal(err)
	}
	spec := crd.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"]
	if err := apiextensionsv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(&spec, internal, nil); err != nil {
		t.Fatal(err)
	}
	schema, err := structuralschema.NewStructural(internal)
	if err != nil {
		t.Fatal(err)
	}
	return schema
}

// valueGenerator generates JSON values from a schema. Many of them are null, zero or empty.
type valueGenerator struct{ *rand.Rand }

func (g valueGenerator) pick(values ...any) any { return values[g.IntN(len(values))] }

func (g valueGenerator) optional(name string, schema *structuralschema.Structural) any {
	if schema.Nullable && g.IntN(6) == 0 {
		return nil
	}
	return g.value(name, schema)
}

func (g valueGenerator) value(name string, schema *structuralschema.Structural) any {
	switch {
	case schema.AdditionalProperties != nil:
		return g.entries(name, schema.AdditionalProperties.Structural)
	case schema.Type == "object":
		return g.object(name, schema)
	case schema.Type == "array":
		return g.list(name, schema)
	case name == "port" || strings.HasSuffix(name, "Probe.terminationGracePeriodSeconds"): // zero is invalid
		return int64(8080)
	case name == "maxSurge" || name == "maxUnavailable":
		return g.pick(int64(0), int64(1), "25%")
	case name == "progressDeadlineSeconds": // zero is invalid
		return int64(60)
	case schema.Type == "string":
		return g.pick("", "a")
	case schema.Type == "boolean":
		return g.pick(false, true)
	case schema.Type == "integer":
		return g.pick(int64(0), int64(7))
	default:
		return g.pick(int64(0), "0", 0.5, "1000m", "1024Mi") // a quantity
	}
}

func (g valueGenerator) entries(name string, values *structuralschema.Structural) map[string]any {
	entries := map[string]any{}
	for _, key := range []string{"a", "b"}[:g.IntN(3)] {
		entries[key] = g.optional("", values)
	}
	if name == "matchLabels" || name == "limits" || name == "requests" {
		return withoutLoneNulls(entries)
	}
	return entries
}

func (g valueGenerator) object(name string, schema *structuralschema.Structural) map[string]any {
	object := map[string]any{}
	for _, field := range slices.Sorted(maps.Keys(schema.Properties)) {
		property := schema.Properties[field]
		switch {
		case slices.Contains(schema.ValueValidation.Required, field):
			object[field] = g.value(field, &property)
		case field == "terminationGracePeriodSeconds":
			object[field] = g.optional(name+"."+field, &property)
		case g.IntN(len(schema.Properties)+3) < 3:
			object[field] = g.optional(field, &property)
		}
	}
	return withoutLoneNulls(object)
}

func (g valueGenerator) list(name string, schema *structuralschema.Structural) []any {
	list := make([]any, g.IntN(3))
	if name == "nodeSelectorTerms" || ptr.Deref(schema.XListType, "") == "set" { // no terms, or duplicates, are invalid
		list = make([]any, 1)
	}
	for i := range list {
		list[i] = g.value(name+"[]", schema.Items)
		for _, key := range schema.XListMapKeys {
			item, _ := list[i].(map[string]any)
			if item[key] = fmt.Sprint("key", i); schema.Items.Properties[key].Type == "integer" {
				item[key] = int64(i + 1)
			}
		}
	}
	return list
}

// withoutLoneNulls returns an empty object instead of one that contains only nulls. The Go types of the short fields
// cannot tell the two apart, whereas a partial object drops only the latter.
func withoutLoneNulls(object map[string]any) map[string]any {
	if isAllNull(object) {
		return map[string]any{}
	}
	return object
}

func isAllNull(value any) bool {
	object, isObject := value.(map[string]any)
	if !isObject || len(object) == 0 {
		return value == nil
	}
	return !slices.ContainsFunc(slices.Collect(maps.Values(object)), func(v any) bool { return !isAllNull(v) })
}

package envtest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/ssa"
)

// emptiable is a field that can be applied as null, as its empty value, or with a value.
type emptiable struct {
	name string
	gvk  schema.GroupVersionKind
	// manifest has %s in place of the field's value.
	manifest      string
	filled, empty string
	// unprovable lists the values for which only a request can prove a no-op, because the server replaces them with a default.
	unprovable []string
}

const null = "null"

var (
	roleBinding = rbacv1.SchemeGroupVersion.WithKind("RoleBinding")
	shape       = schema.GroupVersionKind{Group: "example.com", Version: "v1", Kind: "Shape"}
	portal      = shape.GroupVersion().WithKind("Portal")
)

func inPod(pod, container string) string {
	return `spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {` + pod +
		`containers: [{name: app, image: web, ` + container + `}]}}}`
}

func inShape(field string) string { return "spec: {fixed: a, " + field + "}" }

var emptiables = []emptiable{
	{"atomic list", roleBinding, "{roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: r}, subjects: %s}",
		"[{apiGroup: rbac.authorization.k8s.io, kind: User, name: u}]", "[]", nil},
	{"atomic list in a list item", deployment.gvk, inPod("", "args: %s"), "[a]", "[]", nil},
	{"keyed list", deployment.gvk, inPod("", "env: %s"), "[{name: A}]", "[]", nil},
	{"atomic map", deployment.gvk, inPod("nodeSelector: %s, ", ""), "{a: b}", "{}", nil},
	{"granular map", configMap.gvk, "data: %s", "{a: b}", "{}", nil},
	{"map entry", configMap.gvk, "data: {a: %s}", "b", `""`, nil},
	{"annotation", configMap.gvk, "metadata: {annotations: {a: %s}}", "b", `""`, nil},
	{"struct", deployment.gvk, inPod("", "resources: %s"), "{limits: {cpu: '1'}}", "{}", nil},
	{"optional struct", deployment.gvk, inPod("", "securityContext: %s"), "{runAsUser: 1}", "{}", nil},
	{"string", deployment.gvk, inPod("", "env: [{name: A, value: %s}]"), "a", `""`, nil},
	{"optional string", deployment.gvk, inPod("volumes: [{name: v, ephemeral: {volumeClaimTemplate: {spec: "+
		"{accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: %s}}}}], ", ""), "fast", `""`, nil},
	{"boolean", deployment.gvk, inPod("", "tty: %s"), "true", "false", nil},
	{"optional number with a default", deployment.gvk, inPod("terminationGracePeriodSeconds: %s, ", ""), "5", "0", []string{null}},
	{"custom string", shape, inShape("text: %s"), "a", `""`, nil},
	{"custom number with a default", shape, inShape("count: %s"), "5", "0", []string{null}},
	{"custom atomic list", shape, inShape("list: %s"), "[a]", "[]", nil},
	{"custom set", shape, inShape("set: %s"), "[a]", "[]", nil},
	{"custom map", shape, inShape("map: %s"), "{a: b}", "{}", nil},
	{"custom field without a schema", shape, inShape("free: {a: %s}"), "[b]", "[]", nil},
}

// TestNullAndEmptyValuesGiveSameResultAsPlainApply changes each field from any value to null or its empty value. The
// expected result is that of a plain apply.
func TestNullAndEmptyValuesGiveSameResultAsPlainApply(t *testing.T) {
	for _, field := range emptiables {
		t.Run(field.name, func(t *testing.T) {
			t.Parallel()
			for _, from := range []string{field.filled, field.empty, null} {
				for _, to := range []string{field.empty, null} {
					histories := [][]string{{operator}}
					if from == field.filled {
						histories = append(histories, []string{operator, rival}, []string{rival})
					}
					for _, managers := range histories {
						t.Run(fmt.Sprintf("%s of %s to %s", from, strings.Join(managers, " and "), to), func(t *testing.T) {
							f := newFixture(t, kind{gvk: field.gvk})
							for _, manager := range managers {
								f.must(f.applyPlainly(f.manifest(field, from), client.FieldOwner(manager)))
							}
							f.applyLikeTheServer(field, to)
							f.applyLikeTheServer(field, to)
							f.restart()
							f.applyLikeTheServer(field, to)
						})
					}
				}
			}
		})
	}
}

func (f *fixture) manifest(field emptiable, value string) *unstructured.Unstructured {
	f.t.Helper()
	return f.parse(fmt.Sprintf(field.manifest, value))
}

// parse returns the fixture's object with the fields of a YAML manifest.
func (f *fixture) parse(manifest string) *unstructured.Unstructured {
	f.t.Helper()
	object := &unstructured.Unstructured{}
	f.must(yaml.Unmarshal([]byte(strings.ReplaceAll(manifest, "\t", " ")), &object.Object))
	object.SetGroupVersionKind(f.gvk)
	object.SetNamespace(namespace)
	object.SetName(f.name)
	return object
}

// applyPlainly applies an object without the Applier, and replaces it with the response.
func (f *fixture) applyPlainly(object *unstructured.Unstructured, options ...client.ApplyOption) error {
	return admin.Apply(f.t.Context(), client.ApplyConfigurationFromUnstructured(object), options...)
}

// applyLikeTheServer applies a value, and compares the action, the stored object and the requests with a dry run of a plain apply.
func (f *fixture) applyLikeTheServer(field emptiable, value string) {
	f.t.Helper()
	before, want, action := f.identity(f.name), f.manifest(field, value), ssa.Configured
	f.must(admin.Get(f.t.Context(), client.ObjectKeyFromObject(before), before))
	switch err := f.applyPlainly(want, client.FieldOwner(operator), client.DryRunAll); {
	case apierrors.IsConflict(err):
		want, action = before, ssa.Blocked
	case err != nil:
		f.t.Fatal(err)
	case gocmp.Equal(f.content(before), f.content(want)):
		action = ssa.Unchanged
	}

	// The plan must not depend on whether the live object is typed.
	desired, live := client.ApplyConfigurationFromUnstructured(f.manifest(field, value)), f.live()
	intent, err := f.applier.Intent(desired)
	f.must(err)
	plan, err := f.applier.Plan(intent, before, ssa.Abort)
	f.must(err)
	planned := len(plan.Steps) > 0
	isPrecaution := planned && slices.Contains(field.unprovable, value)
	if planned != (action == ssa.Configured) && !isPrecaution {
		f.t.Errorf("got %d steps for the unstructured object, but a plain apply is %s", len(plan.Steps), action)
	}

	result, err := f.applier.Apply(f.t.Context(), desired, live, ssa.Options{})
	f.must(err)
	if requests := f.requests.Swap(0); result.Action != action || requests > oneIf(planned) {
		f.t.Errorf("got %s after %d requests, want %s after at most %d", result.Action, requests, action, oneIf(planned))
	}
	if diff := gocmp.Diff(f.content(want), f.content(result.Object)); diff != "" {
		f.t.Errorf("the object differs from that of a plain apply (-want +got):\n%s", diff)
	}
}

// content returns the values and the ownership of an object, without the metadata that differs between a write and its dry run.
func (f *fixture) content(object client.Object) *unstructured.Unstructured {
	f.t.Helper()
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(object.DeepCopyObject())
	f.must(err)
	content := &unstructured.Unstructured{Object: fields}
	content.SetGroupVersionKind(f.gvk)
	content.SetResourceVersion("")
	entries := content.GetManagedFields()
	for i := range entries {
		entries[i].Time = nil
	}
	slices.SortFunc(entries, func(a, b metav1.ManagedFieldsEntry) int {
		return strings.Compare(a.Manager+string(a.Operation)+a.APIVersion, b.Manager+string(b.Operation)+b.APIVersion)
	})
	content.SetManagedFields(entries)
	return content
}

package ssa_test

import (
	"encoding/json"
	"math"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/applyconfigs/ssa"
)

//nolint:modernize // Kubernetes types tag structs with omitempty, and FromObject reads that tag
type specimen struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`
	*specimenBase     `json:",inline"`

	Hidden   corev1.ResourceRequirements    `json:"hidden"`
	Required []string                       `json:"required"`
	Size     resource.Quantity              `json:"size,omitempty"`
	Period   metav1.Duration                `json:"period,omitempty"`
	Since    metav1.Time                    `json:"since,omitempty"`
	Raw      runtime.RawExtension           `json:"raw,omitempty"`
	Target   intstr.IntOrString             `json:"target,omitzero"`
	Large    int64                          `json:"large,omitempty"`
	Ratio    float64                        `json:"ratio,omitempty"`
	Ports    map[string]*corev1.ServicePort `json:"ports,omitempty"`
	Ignored  string                         `json:"-"`
}

//nolint:modernize // Kubernetes types tag structs with omitempty, and FromObject reads that tag
type specimenBase struct {
	Hidden    corev1.ResourceRequirements `json:"hidden,omitempty"`
	Resources corev1.ResourceRequirements `json:"resources,omitempty"`
	Count     int                         `json:"count"`
}

func (g *specimen) DeepCopyObject() runtime.Object { return new(*g) }

func specimenScheme(t *testing.T, versions ...string) *runtime.Scheme {
	t.Helper()
	known := runtime.NewScheme()
	if err := scheme.AddToScheme(known); err != nil {
		t.Fatal(err)
	}
	for _, version := range versions {
		known.AddKnownTypeWithName(schema.GroupVersionKind{Group: "example.com", Version: version, Kind: "Specimen"}, &specimen{})
	}
	return known
}

func typedStatefulSet() *appsv1.StatefulSet {
	return &appsv1.StatefulSet{Spec: appsv1.StatefulSetSpec{
		Replicas: new(int32(0)),
		Template: corev1.PodTemplateSpec{Spec: corev1.PodSpec{
			Containers: []corev1.Container{{Name: "app", Resources: corev1.ResourceRequirements{Limits: corev1.ResourceList{}}}},
			Volumes:    []corev1.Volume{{Name: "tmp", EmptyDir: &corev1.EmptyDirVolumeSource{}}},
		}},
		VolumeClaimTemplates: []corev1.PersistentVolumeClaim{{Name: "data"}},
	}}
}

func TestFromObjectKeepsOnlyTheValuesThatAreSet(t *testing.T) {
	const specimenKind = "apiVersion: example.com/v1, kind: Specimen, hidden: {}"
	known, moment := specimenScheme(t, "v1"), metav1.NewTime(time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC))
	for _, test := range []struct {
		name   string
		object client.Object
		want   string
	}{
		{"pointers and required fields stay, and nested zero structs go", typedStatefulSet(),
			`apiVersion: apps/v1, kind: StatefulSet, spec: {replicas: 0, serviceName: "", volumeClaimTemplates: [{metadata: {name: data}}],
			template: {spec: {containers: [{name: app}], volumes: [{name: tmp, emptyDir: {}}]}}}`},
		{"a zero targetPort goes", &corev1.Service{Spec: corev1.ServiceSpec{Ports: []corev1.ServicePort{{Port: 80}, {TargetPort: intstr.FromInt32(1)}}}},
			"apiVersion: v1, kind: Service, spec: {ports: [{port: 80}, {port: 0, targetPort: 1}]}"},
		{"an empty list item stays",
			&networkingv1.NetworkPolicy{Spec: networkingv1.NetworkPolicySpec{Ingress: []networkingv1.NetworkPolicyIngressRule{{}}}},
			"apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, spec: {podSelector: {}, ingress: [{}]}"},
		{"empty and binary values of a Secret stay",
			&corev1.Secret{Data: map[string][]byte{"a": nil, "b": []byte("b")}, StringData: map[string]string{"c": "", "d": "\xff"}},
			`apiVersion: v1, kind: Secret, data: {a: "", b: Yg==, d: /w==}, stringData: {c: ""}`},
		{"the status and the server's metadata go", &corev1.Namespace{
			Name: "a", UID: "1", ResourceVersion: "2", Generation: 3, CreationTimestamp: moment, DeletionTimestamp: &moment,
			DeletionGracePeriodSeconds: new(int64(0)), ManagedFields: []metav1.ManagedFieldsEntry{{Manager: "m"}},
			Labels: map[string]string{"a": ""}, Finalizers: []string{"f"},
			Status: corev1.NamespaceStatus{Phase: corev1.NamespaceActive},
		}, `apiVersion: v1, kind: Namespace, metadata: {name: a, labels: {a: ""}, finalizers: [f]}`},
		{"zero values with their own encoding go", &specimen{Ignored: "x"}, specimenKind},
		{"an embedded struct is inlined, and an empty required list stays", &specimen{specimenBase: &specimenBase{}, Required: []string{}},
			specimenKind + ", count: 0, required: []"},
		{"values with their own encoding stay whole", &specimen{
			Size: resource.MustParse("0"), Period: metav1.Duration{Duration: time.Second}, Since: moment, Target: intstr.FromString("http"),
			Raw: runtime.RawExtension{Raw: []byte(`{"a":null,"status":{}}`)},
		}, specimenKind + `, size: "0", period: 1s, since: "2026-01-02T03:04:05Z", target: http, raw: {a: null, status: {}}`},
		{"an empty raw object stays", &specimen{Raw: runtime.RawExtension{Raw: []byte("{}")}}, specimenKind + ", raw: {}"},
		{"numbers stay exact", &specimen{Large: math.MaxInt64, Ratio: 0.1}, specimenKind + ", large: 9223372036854775807, ratio: 0.1"},
		{"map values stay unless they are nil", &specimen{Ports: map[string]*corev1.ServicePort{"a": {}, "b": nil}}, specimenKind + ", ports: {a: {port: 0}}"},
		{"an unstructured object keeps its zero values", &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": "a/v1", "kind": "A", "metadata": map[string]any{"name": "a", "uid": "1"}, "status": "x",
			"spec": map[string]any{"a": int64(0), "b": map[string]any{}, "c": []any{map[string]any{"d": nil}}},
		}}, "apiVersion: a/v1, kind: A, metadata: {name: a}, spec: {a: 0, b: {}, c: [{}]}"},
	} {
		t.Run(test.name, func(t *testing.T) {
			before := test.object.DeepCopyObject()
			config, err := ssa.FromObject(known, test.object)
			if err != nil {
				t.Fatal(err)
			}
			got, err := json.Marshal(config)
			if err != nil {
				t.Fatal(err)
			}
			want, err := yaml.YAMLToJSON([]byte("{" + strings.ReplaceAll(test.want, "\t", " ") + "}"))
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(string(want), string(got)); diff != "" {
				t.Errorf("the configuration differs (-want +got):\n%s", diff)
			}
			if !reflect.DeepEqual(before, test.object) {
				t.Errorf("the argument was modified: %+v", test.object)
			}
		})
	}
}

func TestFromObjectReturnsNilForNil(t *testing.T) {
	for _, object := range []client.Object{nil, (*corev1.Service)(nil), (*unstructured.Unstructured)(nil)} {
		if config, err := ssa.FromObject(scheme.Scheme, object); config != nil || err != nil {
			t.Errorf("got %v and the error %v for a nil %T", config, err, object)
		}
	}
}

func TestFromObjectUsesTheTypeMetaIfTheSchemeHasSeveralVersions(t *testing.T) {
	config, err := ssa.FromObject(specimenScheme(t, "v1", "v2"), &specimen{APIVersion: "example.com/v2", Kind: "Specimen"})
	if got, _ := json.Marshal(config); err != nil || !strings.Contains(string(got), "example.com/v2") {
		t.Errorf("got %s and the error %v, want version v2", got, err)
	}
}

func TestFromObjectNamesTheCauseOfAFailedConversion(t *testing.T) {
	named := metav1.ObjectMeta{Name: "a"}
	for _, test := range []struct {
		known  *runtime.Scheme
		object client.Object
		want   string
	}{
		{nil, &specimen{}, "the scheme is nil"},
		{specimenScheme(t), &specimen{ObjectMeta: named}, `specimen "a" is unknown: add its type to the scheme`},
		{specimenScheme(t, "v1", "v2"), &specimen{}, "set apiVersion and kind"},
		{specimenScheme(t), &unstructured.Unstructured{}, "set apiVersion and kind"},
		{specimenScheme(t, "v1"), &specimen{ObjectMeta: named, Ratio: math.NaN()}, "encoding Specimen a"},
	} {
		if _, err := ssa.FromObject(test.known, test.object); err == nil || !strings.Contains(err.Error(), test.want) {
			t.Errorf("got the error %v, want one with %q", err, test.want)
		}
	}
}

func BenchmarkFromObject(b *testing.B) {
	object := typedStatefulSet()
	b.ReportAllocs()
	for b.Loop() {
		if _, err := ssa.FromObject(scheme.Scheme, object); err != nil {
			b.Fatal(err)
		}
	}
}

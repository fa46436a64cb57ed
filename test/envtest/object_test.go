package envtest

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clientscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"mycompany.io/application-operator/applyconfigs/ssa"
)

// typedShape is a Go type for the custom resource Shape.
//
//nolint:modernize // Kubernetes types tag structs with omitempty, and FromObject reads that tag
type typedShape struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec struct {
		Fixed string               `json:"fixed"`
		Text  *string              `json:"text,omitempty"`
		Count int64                `json:"count,omitempty"`
		List  []string             `json:"list,omitempty"`
		Set   []string             `json:"set,omitzero"`
		Map   map[string]string    `json:"map,omitempty"`
		Free  runtime.RawExtension `json:"free,omitempty"`
		// The CRD defaults tls to {}, and its field enabled to true.
		Listener *struct {
			TLS struct {
				Enabled bool `json:"enabled"`
			} `json:"tls,omitempty"`
		} `json:"listener,omitempty"`
	} `json:"spec"`
}

func (s *typedShape) DeepCopyObject() runtime.Object {
	copied := &typedShape{}
	encoded, _ := json.Marshal(s)
	_ = json.Unmarshal(encoded, copied)
	return copied
}

const sparePod = `{metadata: {labels: {a: b}}, spec: {restartPolicy: Never, securityContext: {}, automountServiceAccountToken: false,
	volumes: [{name: tmp, emptyDir: {}}, {name: info, downwardAPI: {items: [{path: cpu, resourceFieldRef: {containerName: app, resource: limits.cpu}}]}}],
	containers: [{name: app, image: web, env: [{name: EMPTY}], livenessProbe: {grpc: {port: 1}}, resources: {requests: {cpu: "0", memory: 1.5Gi}}}]}}`

// typedSubjects add kinds and values that a Go type encodes in a special way.
var typedSubjects = []struct{ apiVersion, kind, manifest string }{
	{"v1", "Service", "{spec: {clusterIP: None, ports: [{port: 80}]}}"},
	{"v1", "Secret", `{data: {a: YQ==, empty: ""}, stringData: {a: other, b: ""}}`},
	{"v1", "ConfigMap", `{data: {empty: ""}, binaryData: {a: /w==}, immutable: false}`},
	{"v1", "ServiceAccount", "{automountServiceAccountToken: false}"},
	{"v1", "PersistentVolumeClaim", `{spec: {storageClassName: "", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`},
	{"v1", "PodTemplate", "{template: " + sparePod + "}"},
	{"v1", "LimitRange", "{spec: {limits: [{type: Container, max: {cpu: 500m}}]}}"},
	{"apps/v1", "Deployment", "{spec: {replicas: 0, strategy: {type: Recreate}, " + mutablePod + "}}"},
	{"apps/v1", "DaemonSet", "{spec: {updateStrategy: {rollingUpdate: {maxUnavailable: 0, maxSurge: 10%}}, " + mutablePod + "}}"},
	{"batch/v1", "Job", "{spec: {backoffLimit: 0, manualSelector: true, selector: {matchLabels: {a: b}}, template: " + sparePod + "}}"},
	{"batch/v1", "CronJob", "{spec: {schedule: '@daily', jobTemplate: {spec: {template: " + sparePod + "}}}}"},
	{"autoscaling/v2", "HorizontalPodAutoscaler", "{spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}}}"},
	{"policy/v1", "PodDisruptionBudget", "{spec: {maxUnavailable: 0, selector: {}}}"},
	{"networking.k8s.io/v1", "NetworkPolicy", "{spec: {ingress: [{}], egress: [{to: [{namespaceSelector: {}}]}]}}"},
	{"networking.k8s.io/v1", "NetworkPolicy", "{}"},
	{"networking.k8s.io/v1", "Ingress", "{spec: {rules: [{http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: a, port: {number: 80}}}}]}}]}}"},
	{"rbac.authorization.k8s.io/v1", "Role", "{}"},
	{"rbac.authorization.k8s.io/v1", "RoleBinding", "{roleRef: {kind: Role, name: r}, subjects: [{kind: User, name: u}]}"},
	{"coordination.k8s.io/v1", "Lease", "{spec: {renewTime: '2026-01-02T03:04:05.000006Z'}}"},
	{shape.GroupVersion().String(), shape.Kind, "{}"},
	{shape.GroupVersion().String(), shape.Kind, "{spec: {listener: {tls: {enabled: false}}}}"},
	{shape.GroupVersion().String(), shape.Kind, `{spec: {text: "", count: 9007199254740993, set: [], map: {a: ""}, free: {a: {}, b: [0]}}}`},
}

func TestAnAppliedObjectEqualsTheCreatedOne(t *testing.T) {
	known := runtime.NewScheme()
	if err := clientscheme.AddToScheme(known); err != nil {
		t.Fatal(err)
	}
	known.AddKnownTypeWithName(shape, &typedShape{})
	metav1.AddToGroupVersion(known, shape.GroupVersion())
	run := func(gvk schema.GroupVersionKind, manifest string) {
		t.Run(gvk.Kind, func(t *testing.T) {
			t.Parallel()
			compareWithCreate(newFixture(t, kind{gvk: gvk}), known, manifest)
		})
	}
	for _, subject := range subjects {
		run(subject.kind.gvk, subject.manifest)
	}
	for _, subject := range typedSubjects {
		run(schema.FromAPIVersionAndKind(subject.apiVersion, subject.kind), subject.manifest)
	}
}

func TestAnObjectWithOnlyMetadataAnnotatesTheLiveOne(t *testing.T) {
	for _, subject := range []struct{ apiVersion, kind, manifest string }{
		{"apps/v1", "StatefulSet", "{spec: {serviceName: db, " + mutablePod + "}}"},
		{"batch/v1", "CronJob", "{spec: {schedule: '@daily', jobTemplate: {spec: {template: " + sparePod + "}}}}"},
		{"autoscaling/v2", "HorizontalPodAutoscaler", "{spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}}}"},
	} {
		t.Run(subject.kind, func(t *testing.T) {
			f := newFixture(t, kind{gvk: schema.FromAPIVersionAndKind(subject.apiVersion, subject.kind)})
			f.must(admin.Create(t.Context(), f.parse(subject.manifest), client.FieldOwner("creator")))
			empty, err := clientscheme.Scheme.New(f.gvk)
			f.must(err)
			object := empty.(client.Object)
			object.SetNamespace(namespace)
			object.SetName(f.name)
			object.SetAnnotations(map[string]string{"team": "sales"})

			desired, err := ssa.FromObject(clientscheme.Scheme, object)
			f.must(err)
			result, err := f.applier.Apply(t.Context(), desired, f.live(), ssa.Options{})
			f.must(err)
			if result.Action != ssa.Configured || f.stored().GetAnnotations()["team"] != "sales" {
				t.Errorf("got %s and the conflicts %v", result.Action, result.Conflicts)
			}
		})
	}
}

// compareWithCreate creates an object as its Go type, if it has one, and applies it under a second name. It then takes over the first.
func compareWithCreate(f *fixture, known *runtime.Scheme, manifest string) {
	ctx := f.t.Context()
	creator, err := client.New(config, client.Options{Scheme: known, Mapper: admin.RESTMapper()})
	f.must(err)
	owner := &unstructured.Unstructured{}
	owner.SetGroupVersionKind(configMap.gvk)
	owner.SetName("owner")
	owner.SetNamespace(namespace)
	owner.SetUID("1")
	build := func() client.Object {
		var object client.Object = f.parse(manifest)
		if typed, err := known.New(f.gvk); err == nil {
			encoded, err := json.Marshal(object)
			f.must(err)
			f.must(json.Unmarshal(encoded, typed))
			object = typed.(client.Object)
			object.GetObjectKind().SetGroupVersionKind(schema.GroupVersionKind{})
		}
		f.must(controllerutil.SetControllerReference(owner, object, known))
		return object
	}
	// applyTwice returns the content after the first apply, and checks that the second one sends nothing.
	applyTwice := func(object client.Object, action ssa.Action) *unstructured.Unstructured {
		desired, err := ssa.FromObject(known, object)
		f.must(err)
		options := ssa.Options{Owner: owner, FormerManagers: []string{"former"}}
		result, err := f.applier.Apply(ctx, desired, f.live(), options)
		f.must(err)
		if f.requests.Store(0); result.Action != action {
			f.t.Fatalf("got %s and the conflicts %v, want %s", result.Action, result.Conflicts, action)
		}
		f.applyWith(f.applier, desired, options, unchanged)
		return withoutIdentity(f.stored())
	}

	f.must(creator.Create(ctx, build(), client.FieldOwner("former")))
	want := withoutIdentity(f.stored())
	if diff := cmp.Diff(want, applyTwice(build(), ssa.Configured)); diff != "" {
		f.t.Errorf("the migration changes the object (-created +migrated):\n%s", diff)
	}
	f.must(admin.Delete(ctx, f.stored())) // Services have few addresses

	f.name += "-applied"
	if diff := cmp.Diff(want, applyTwice(build(), ssa.Created)); diff != "" {
		f.t.Errorf("the objects differ (-created +applied):\n%s", diff)
	}
	f.must(admin.Delete(ctx, f.stored()))
}

// withoutIdentity removes the values in which two objects differ although they were created alike.
func withoutIdentity(object *unstructured.Unstructured) *unstructured.Unstructured {
	for _, name := range []string{"name", "uid", "resourceVersion", "creationTimestamp", "managedFields"} {
		unstructured.RemoveNestedField(object.Object, "metadata", name)
	}
	if address, _, _ := unstructured.NestedString(object.Object, "spec", "clusterIP"); address != "None" {
		unstructured.RemoveNestedField(object.Object, "spec", "clusterIP")
		unstructured.RemoveNestedField(object.Object, "spec", "clusterIPs")
	}
	return object
}

func TestADuplicateVariableFailsUntilTheBuilderDropsIt(t *testing.T) {
	t.Parallel()
	f, object := newFixture(t, deployment), &appsv1.Deployment{}
	f.must(runtime.DefaultUnstructuredConverter.FromUnstructured(f.parse("{spec: {"+mutablePod+"}}").Object, object))
	app := &object.Spec.Template.Spec.Containers[0]
	app.Env = []corev1.EnvVar{{Name: "A", Value: "first"}, {Name: "A", Value: "last"}}
	f.must(admin.Create(t.Context(), object.DeepCopy(), client.FieldOwner("former")))
	apply := func() error {
		desired, err := ssa.FromObject(admin.Scheme(), object)
		f.must(err)
		_, err = f.applier.Apply(t.Context(), desired, f.live(), ssa.Options{FormerManagers: []string{"former"}})
		return err
	}

	before := f.live()
	if err := apply(); err == nil || !strings.Contains(err.Error(), "duplicate") {
		t.Errorf("got the error %v, want one that names the duplicate", err)
	}
	f.wantUnchanged(before)

	app.Env = app.Env[1:]
	f.must(apply())
	if diff := cmp.Diff(app.Env, f.live().(*appsv1.Deployment).Spec.Template.Spec.Containers[0].Env); diff != "" {
		t.Errorf("the variables differ (-want +got):\n%s", diff)
	}
}

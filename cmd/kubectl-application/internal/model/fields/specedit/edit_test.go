package specedit

import (
	"encoding/json"
	"reflect"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
)

const fullApplication = `
apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata: {name: web, namespace: shop, uid: u-1}
spec:
  image: nginx:1.29
  imagePullPolicy: Always
  command: [/bin/sh]
  args: [-c, "true"]
  env: [{name: A, value: x}, {name: B, valueFrom: {configMapKeyRef: {name: c, key: k}}}]
  envFrom: [{configMapRef: {name: c}}]
  resources: {limits: {cpu: "1"}, requests: {memory: 64Mi}}
  livenessProbe: {exec: {command: [a]}, periodSeconds: 7}
  readinessProbe: {httpGet: {path: /, port: 8080}, failureThreshold: 2}
  startupProbe: {tcpSocket: {port: app}, timeoutSeconds: 3}
  replicas: 3
  port: 8080
  expose: ClusterIP
  deployment:
    metadata: {annotations: {example.com/a~b: x}}
    spec:
      strategy: {rollingUpdate: {maxSurge: 1}}
      template:
        spec:
          nodeSelector: {disk: ssd, zone: a}
          containers:
          - {name: proxy, image: "envoy:1", ports: [{containerPort: 9, hostPort: 9}, {containerPort: 9, protocol: UDP, hostPort: 8}]}
          - {name: app, stdin: true, env: [{name: C, value: z}]}
  service: {spec: {sessionAffinity: ClientIP}}
`

// source returns the field of the spec that a field of a child comes from.
func source(t *testing.T, object appobject.ID, path string) desired.Source {
	t.Helper()
	parsed, err := appobject.ParsePath(object, path)
	if err != nil {
		t.Fatal(err)
	}
	app, err := kube.AsApplication(application(t))
	if err != nil {
		t.Fatal(err)
	}
	found, exists := desired.SourcesOf(app).Of(object.GroupVersionKind().Kind, parsed)
	if !exists {
		t.Fatalf("%s has no source", path)
	}
	return found
}

func TestSpecEditsSetAndRemoveDesiredFieldsOfChildren(t *testing.T) {
	const (
		container = `.spec.template.spec.containers[name="app"]`
		proxy     = `.spec.template.spec.containers[name="proxy"]`
	)
	for _, c := range []struct {
		object appobject.ID
		path   string
		value  any
		// required is set if the field cannot be removed from the spec, and impossible if it cannot be set.
		required, impossible bool
	}{
		{path: ".spec.replicas", value: int64(5)},
		{path: container + ".image", value: "x", required: true},
		{path: container + ".args", value: []any{"a"}},
		{path: container + ".resources.limits.cpu", value: "2"},
		{path: container + ".readinessProbe.httpGet.port", value: int64(1), required: true},
		{path: container + `.env[name="A"].value`, value: "y"},
		{path: container + `.env[name="Z"].value`, value: "y", impossible: true},
		{path: ".metadata.annotations.example.com/a~b", value: "y"},
		{path: ".spec.strategy.rollingUpdate.maxSurge", value: int64(2)},
		{path: ".spec.template.spec.nodeSelector", value: map[string]any{"disk": "hdd"}},
		{path: proxy + ".image", value: "envoy:2"},
		{path: proxy + `.ports[containerPort=9,protocol="TCP"].hostPort`, value: int64(7)},
		{path: container + `.env[name="C"].value`, value: "d"},
		{object: appobject.Service, path: ".spec.sessionAffinity", value: "None"},
		{object: appobject.Service, path: ".spec.type", value: "NodePort", required: true},
		{object: appobject.Service, path: ".spec.type", value: "ExternalName", impossible: true},
		{object: appobject.Service, path: `.spec.ports[port=8080,protocol="TCP"].name`, value: "web", impossible: true},
		{path: `.spec.template.spec.containers[name="other"].image`, value: "x", impossible: true},
	} {
		t.Run(c.path, func(t *testing.T) {
			if c.object == "" {
				c.object = appobject.Deployment
			}
			before, field := application(t), source(t, c.object, c.path)
			set := set(before, field, c.value)
			if c.impossible {
				if len(set) > 0 && field.Copied {
					t.Errorf("set: %v", set)
				}
				return
			}
			if len(set) == 0 {
				t.Fatal("no edit sets the field")
			}
			if value := desiredValue(t, editOf(before, set).Edited, c.object, c.path); !reflect.DeepEqual(value, c.value) {
				t.Errorf("after setting the field, the desired value is %v", value)
			}
			drop := drop(before, field)
			if (len(drop) == 0) != c.required {
				t.Fatalf("removing the field returned %v", drop)
			}
			if len(drop) > 0 {
				if value := desiredValue(t, editOf(before, drop).Edited, c.object, c.path); value != nil {
					t.Errorf("after removing the field, the desired value is still %v", value)
				}
			}
			if diff := cmp.Diff(application(t), before); diff != "" {
				t.Errorf("the Application itself was changed:\n%s", diff)
			}
		})
	}
}

// An empty map that remained in a partial object would be applied as a value.
func TestDropRemovesEmptyParents(t *testing.T) {
	dropped := drop(application(t), source(t, appobject.Service, ".spec.sessionAffinity"))
	if len(dropped) == 0 {
		t.Fatal("no edit removes the field")
	}
	if left, found, _ := unstructured.NestedFieldNoCopy(editOf(application(t), dropped).Edited.Object, "spec", "service"); found {
		t.Errorf("spec.service still has %v", left)
	}
}

// desiredValue returns the operator's desired value for a field of a child.
func desiredValue(t *testing.T, application *unstructured.Unstructured, object appobject.ID, path string) any {
	t.Helper()
	app, err := kube.AsApplication(application)
	if err != nil {
		t.Fatal(err)
	}
	intent, err := children.DesiredOf(app).Intent(object)
	if err != nil {
		t.Fatal(err)
	}
	parsed, err := appobject.ParsePath(object, path)
	if err != nil {
		t.Fatal(err)
	}
	value, _ := intent.Value(parsed)
	return value
}

func application(t *testing.T) *unstructured.Unstructured {
	t.Helper()
	return object(t, fullApplication)
}

func object(t *testing.T, text string) *unstructured.Unstructured {
	t.Helper()
	encoded, err := yaml.YAMLToJSON([]byte(text))
	object := &unstructured.Unstructured{}
	if err == nil {
		err = json.Unmarshal(encoded, object)
	}
	if err != nil {
		t.Fatal(err)
	}
	return object
}

// Package conflictstest builds children with conflicting fields, for the tests of package conflicts and of its view.
package conflictstest

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
	"mycompany.io/application-operator/test/support/fieldserver"
)

const (
	// Spec is the spec of most scenarios.
	Spec = `
spec:
  image: nginx:1.29
  replicas: 3
  port: 8080
  expose: ClusterIP
  args: [--quiet]
  env: [{name: FIRST, value: x}, {name: GREETING, value: it's ours}]
  resources: {limits: {cpu: "1", memory: 64Mi}}
  livenessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 5}
`
	partialSpec = `
spec:
  image: nginx:1.29
  deployment:
    spec:
      strategy: {type: Recreate}
      template: {spec: {containers: [{name: proxy, image: "envoy:1", env: [{name: TOKEN, value: our-secret}]}]}}
`
	app = "spec: {template: {spec: {containers: [{name: app, "
	end = "}]}}}"
)

// Scenario describes a Deployment or Service that the operator has applied, and that other managers have then changed.
type Scenario struct {
	Object appobject.ID
	Spec   string
	// Others makes the other managers' writes, after the operator's apply.
	Others func(t *testing.T, s *fieldserver.Server)
}

// Scenarios holds the predefined scenarios by name.
var Scenarios = map[string]Scenario{
	"none": {Spec: Spec, Others: func(*testing.T, *fieldserver.Server) {}},
	"scaled": {Spec: Spec, Others: func(t *testing.T, s *fieldserver.Server) {
		update(t, s, "kubectl", func(d map[string]any) { d["spec"].(map[string]any)["replicas"] = int64(5) })
	}},
	"autoscaled": {Spec: Spec, Others: func(t *testing.T, s *fieldserver.Server) {
		update(t, s, "kube-controller-manager", func(d map[string]any) { d["spec"].(map[string]any)["replicas"] = int64(9) })
	}},
	"image": {Spec: Spec, Others: func(t *testing.T, s *fieldserver.Server) {
		update(t, s, "kubectl-set", func(d map[string]any) { container(d)["image"] = "nginx:1.30" })
	}},
	"yield": {Spec: Spec + "  conflictPolicy: Yield\n", Others: func(t *testing.T, s *fieldserver.Server) {
		update(t, s, "kubectl-set", func(d map[string]any) { container(d)["image"] = "nginx:1.30" })
	}},
	"renamed": {Spec: Spec + "  conflictPolicy: Yield\n  containerName: web\n", Others: func(t *testing.T, s *fieldserver.Server) {
		before := Child(t, "none", Scenario{Spec: Spec, Others: func(*testing.T, *fieldserver.Server) {}})
		if err := s.ApplyObject(v1alpha1.FieldManager, before.Intent.Object()); err != nil {
			t.Fatal(err)
		}
		ForceApply(t, s, "tuner", app+"tty: true"+end)
	}},
	"env": {Spec: Spec, Others: func(t *testing.T, s *fieldserver.Server) {
		update(t, s, "kubectl-edit", func(d map[string]any) {
			container(d)["env"].([]any)[1].(map[string]any)["value"] = `their "secret"`
		})
	}},
	"empty-value": {Spec: "spec: {image: nginx:1.29, env: [{name: FLAG, value: ''}]}", Others: func(t *testing.T, s *fieldserver.Server) {
		update(t, s, "kubectl-set", func(d map[string]any) { container(d)["env"].([]any)[0].(map[string]any)["value"] = "x" })
	}},
	"many": {Spec: Spec, Others: func(t *testing.T, s *fieldserver.Server) {
		ForceApply(t, s, "helm", app+`image: "nginx:1.31", args: [--verbose, --trace-everything-that-there-is-to-trace], resources: {limits: {cpu: 2000m}}`+end)
		ForceApply(t, s, "git\nops", app+`image: "nginx:1.31", livenessProbe: {httpGet: {path: /healthz, port: 9090}, periodSeconds: 7}`+end)
	}},
	"identity": {Spec: Spec, Others: func(t *testing.T, s *fieldserver.Server) {
		ForceApply(t, s, "labeller", "spec: {template: {metadata: {labels: {owner: me}}}}")
	}},
	"service-type": {Object: appobject.Service, Spec: Spec, Others: func(t *testing.T, s *fieldserver.Server) {
		update(t, s, "kubectl-patch", func(d map[string]any) { d["spec"].(map[string]any)["type"] = "NodePort" })
	}},
	"service-external": {Object: appobject.Service, Spec: Spec, Others: func(t *testing.T, s *fieldserver.Server) {
		update(t, s, "kubectl-patch", func(d map[string]any) { d["spec"].(map[string]any)["type"] = "ExternalName" })
	}},
	"partial": {Spec: partialSpec, Others: func(t *testing.T, s *fieldserver.Server) {
		ForceApply(t, s, "sidecar-injector", `spec: {template: {spec: {containers: [{name: proxy, image: "envoy:2", env: [{name: TOKEN, value: their-secret}]}]}}}`)
	}},
	"source-for-value": {Spec: Spec, Others: func(t *testing.T, s *fieldserver.Server) {
		update(t, s, "kubectl-edit", func(d map[string]any) {
			variable := container(d)["env"].([]any)[1].(map[string]any)
			delete(variable, "value")
			variable["valueFrom"] = map[string]any{"configMapKeyRef": map[string]any{"name": "c", "key": "k"}}
		})
	}},
	"handler": {Spec: Spec, Others: func(t *testing.T, s *fieldserver.Server) {
		update(t, s, "kubectl-edit", func(d map[string]any) {
			probe := container(d)["livenessProbe"].(map[string]any)
			delete(probe, "httpGet")
			probe["exec"] = map[string]any{"command": []any{"true"}}
		})
	}},
	"container-port": {Spec: Spec, Others: func(t *testing.T, s *fieldserver.Server) {
		update(t, s, "kubectl-edit", func(d map[string]any) {
			container(d)["ports"].([]any)[0].(map[string]any)["containerPort"] = int64(9090)
		})
	}},
	"service-port": {Object: appobject.Service, Spec: Spec, Others: func(t *testing.T, s *fieldserver.Server) {
		update(t, s, "kubectl-edit", func(d map[string]any) {
			d["spec"].(map[string]any)["ports"].([]any)[0].(map[string]any)["port"] = int64(9090)
		})
	}},
	"variable-twice": {Spec: Spec, Others: func(t *testing.T, s *fieldserver.Server) {
		update(t, s, "kubectl-patch", func(d map[string]any) {
			container(d)["env"] = append(container(d)["env"].([]any), map[string]any{"name": "GREETING", "value": "theirs"})
		})
	}},
	"selector": {Object: appobject.Service, Spec: Spec, Others: func(t *testing.T, s *fieldserver.Server) {
		update(t, s, "kubectl-patch", func(d map[string]any) { d["spec"].(map[string]any)["selector"].(map[string]any)["x"] = "y" })
	}},
	"value-for-source": {Spec: "spec: {image: nginx:1.29, env: [{name: A, valueFrom: {configMapKeyRef: {name: c, key: k}}}]}", Others: func(t *testing.T, s *fieldserver.Server) {
		update(t, s, "kubectl-set", func(d map[string]any) {
			container(d)["env"] = []any{map[string]any{"name": "A", "value": "x"}}
		})
	}},
	"long-values": {Spec: "spec: {image: nginx:1.29, args: [--configuration=/etc/program/configuration.yaml, --verbosity=2]}", Others: func(t *testing.T, s *fieldserver.Server) {
		update(t, s, "kubectl-edit", func(d map[string]any) {
			container(d)["args"] = []any{"--configuration=/etc/program/configuration.yaml", "--verbosity=7"}
		})
	}},
	"whole-map": {Spec: Spec, Others: func(t *testing.T, s *fieldserver.Server) {
		ForceApply(t, s, "blank", "spec: {template: {spec: {containers: [{name: app, env: null}]}}}")
	}},
	"wiped": {Spec: Spec, Others: func(t *testing.T, s *fieldserver.Server) {
		update(t, s, "kubectl-set", func(d map[string]any) { container(d)["image"] = "nginx:1.30" })
	}},
}

// Find returns the conflicts of a scenario.
func Find(t *testing.T, name string, s Scenario) conflicts.Report {
	t.Helper()
	return ConflictsOf(t, Application(t, s.Spec), Child(t, name, s))
}

// ConflictsOf returns the conflicts of an Application with these children.
func ConflictsOf(t *testing.T, application *unstructured.Unstructured, all ...*children.Child) conflicts.Report {
	t.Helper()
	app, err := kube.AsApplication(application)
	if err != nil {
		t.Fatal(err)
	}
	s := &snapshot.State{App: app, Application: application, Children: all}
	found, err := conflicts.WithCheckedResolutions(shell.Target{Namespace: app.Namespace}, s, conflicts.Advice{ForAll: true, ForEach: true}, nil)
	if err != nil {
		t.Fatal(err)
	}
	return found
}

// Child replays the writes of a scenario, and returns the resulting child. For some scenario names it also adjusts the
// live object to match a real API server's.
func Child(t *testing.T, name string, s Scenario) *children.Child {
	t.Helper()
	if s.Object == "" {
		s.Object = appobject.Deployment
	}
	app, err := kube.AsApplication(Application(t, s.Spec))
	if err != nil {
		t.Fatal(err)
	}
	intent, err := children.DesiredOf(app).Intent(s.Object)
	if err != nil {
		t.Fatal(err)
	}
	server := fieldserver.New(appobject.TypesOf(s.Object), s.Object.GroupVersionKind())
	if err := server.ApplyObject(v1alpha1.FieldManager, intent.Object()); err != nil {
		t.Fatal(err)
	}
	s.Others(t, server)
	live, err := server.Live()
	if err != nil {
		t.Fatal(err)
	}
	switch name {
	case "wiped":
		live.SetManagedFields(nil)
	case "whole-map":
		delete(container(live.Object), "env") // the API server stores no null
	case "scaled", "autoscaled":
		// The scale subresource records its name in the entry, but no time.
		entries := live.GetManagedFields()
		for i := range entries {
			if entries[i].Manager != v1alpha1.FieldManager {
				entries[i].Subresource, entries[i].Time = "scale", nil
			}
		}
		live.SetManagedFields(entries)
	}
	child, err := children.New(app, s.Object, live)
	if err != nil {
		t.Fatal(err)
	}
	return child
}

// Application returns the Application shop/web with the given spec.
func Application(t *testing.T, spec string) *unstructured.Unstructured {
	t.Helper()
	encoded, err := yaml.YAMLToJSON([]byte("apiVersion: application.mycompany.io/v1alpha1\nkind: Application\nmetadata: {name: web, namespace: shop, uid: u-1}\n" + spec))
	object := &unstructured.Unstructured{}
	if err == nil {
		err = object.UnmarshalJSON(encoded)
	}
	if err != nil {
		t.Fatal(err)
	}
	return object
}

func update(t *testing.T, s *fieldserver.Server, manager string, change func(map[string]any)) {
	t.Helper()
	if err := s.Update(manager, change); err != nil {
		t.Fatal(err)
	}
}

// ForceApply applies a configuration with force.
func ForceApply(t *testing.T, s *fieldserver.Server, manager, config string) {
	t.Helper()
	if err := s.ForceApply(manager, config); err != nil {
		t.Fatal(err)
	}
}

func container(deployment map[string]any) map[string]any {
	containers, _, _ := unstructured.NestedFieldNoCopy(deployment, "spec", "template", "spec", "containers")
	return containers.([]any)[0].(map[string]any)
}

// Package childtest provides unit tests with an Application's Deployment. The API server's field manager code tracks
// the ownership of its fields.
package childtest

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/test/support/fieldserver"
)

// Specs and paths for tests.
const (
	// Spec is the spec that the operator has applied in a new World.
	Spec = "{image: ours, replicas: 3, env: [{name: A, value: ours}], args: [ours]}"
	// Theirs is a partial Deployment that conflicts with Spec in the image and the replicas.
	Theirs = "spec: {replicas: 7, template: {spec: {containers: [{name: app, image: theirs, imagePullPolicy: Always}]}}}"

	Container = `.spec.template.spec.containers[name="app"]`
	Image     = Container + ".image"
	Variable  = Container + `.env[name="A"].value`
	Replicas  = ".spec.replicas"
)

// Select returns a selection of the given field paths of the Deployment.
func Select(fields ...string) *children.Selection {
	return &children.Selection{Fields: map[appobject.ID][]string{appobject.Deployment: fields}}
}

// StateOf returns the state of an Application with one child.
func StateOf(t *testing.T, child *children.Child) *snapshot.State {
	t.Helper()
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(child.App)
	if err != nil {
		t.Fatal(err)
	}
	return &snapshot.State{App: child.App, Application: &unstructured.Unstructured{Object: content}, Children: []*children.Child{child}}
}

// World holds an Application's Deployment on an in-memory server.
type World struct {
	t      *testing.T
	Server *fieldserver.Server
}

// New returns a World in which the operator has applied Spec.
func New(t *testing.T) *World {
	t.Helper()
	w := &World{t: t, Server: fieldserver.New(appobject.TypesOf(appobject.Deployment), appobject.Deployment.GroupVersionKind())}
	w.Reconcile(Spec)
	return w
}

// Reconcile sends the operator's apply for a spec, and returns the conflicts. It fails the test if the server's
// response disagrees with the predicted conflicts.
func (w *World) Reconcile(spec string) []ownership.Conflict {
	w.t.Helper()
	intent, err := children.DesiredOf(w.Application(spec)).Intent(appobject.Deployment)
	if err != nil {
		w.t.Fatal(err)
	}
	live, err := w.Server.Live()
	if err != nil {
		w.t.Fatal(err)
	}
	conflicts, err := intent.Conflicts(live)
	if err != nil {
		w.t.Fatal(err)
	}
	if err := w.Server.ApplyObject(v1alpha1.FieldManager, intent.Object()); (err != nil) != (len(conflicts) > 0) {
		w.t.Fatalf("predicted the conflicts %v, but the server returned %v", conflicts, err)
	}
	return conflicts
}

// Settle sends the operator's planned applies until the Deployment matches the spec. It fails the test on a conflict.
func (w *World) Settle(spec string) {
	w.t.Helper()
	for range 5 {
		plan, err := w.Child(spec).Plan()
		if err != nil {
			w.t.Fatal(err)
		}
		if len(plan.Conflicts) > 0 {
			w.t.Fatalf("conflicts remain: %v", plan.Conflicts)
		}
		if len(plan.Steps) == 0 {
			return
		}
		for _, step := range plan.Steps {
			if err := w.Server.ApplyObject(step.Manager().Name, step.Object()); err != nil {
				w.t.Fatal(err)
			}
		}
	}
	w.t.Fatal("the plan still has steps after five rounds")
}

// Overwrite applies a partial Deployment as another manager, with force.
func (w *World) Overwrite(manager, config string) *World {
	w.t.Helper()
	if err := w.Server.ForceApply(manager, config); err != nil {
		w.t.Fatal(err)
	}
	return w
}

// Update changes the Deployment by an Update request of another manager.
func (w *World) Update(manager string, change func(map[string]any)) *World {
	w.t.Helper()
	if err := w.Server.Update(manager, change); err != nil {
		w.t.Fatal(err)
	}
	return w
}

// Child returns the live Deployment as the child of an Application with this spec.
func (w *World) Child(spec string) *children.Child {
	w.t.Helper()
	live, err := w.Server.Live()
	if err != nil {
		w.t.Fatal(err)
	}
	child, err := children.New(w.Application(spec), appobject.Deployment, live)
	if err != nil {
		w.t.Fatal(err)
	}
	return child
}

// Application returns an Application with this spec.
func (w *World) Application(spec string) *v1alpha1.Application {
	w.t.Helper()
	encoded, err := yaml.YAMLToJSON([]byte("{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: web, namespace: shop, uid: u-1, resourceVersion: \"1\"}, spec: " + spec + "}"))
	object := &unstructured.Unstructured{}
	if err == nil {
		err = object.UnmarshalJSON(encoded)
	}
	if err != nil {
		w.t.Fatal(err)
	}
	app, err := kube.AsApplication(object)
	if err != nil {
		w.t.Fatal(err)
	}
	return app
}

// Scaled returns the Deployment of a new World after a manager has set 20 replicas through the scale subresource.
func Scaled(t *testing.T, manager string) *children.Child {
	t.Helper()
	child := New(t).Overwrite(manager, "spec: {replicas: 20}").Child(Spec)
	entries := child.Live.GetManagedFields()
	for i := range entries {
		if entries[i].Manager == manager {
			entries[i].Operation, entries[i].Subresource = managedfields.Autoscaler.Operation, managedfields.Autoscaler.Subresource
		}
	}
	return child.WithManagedFields(entries)
}

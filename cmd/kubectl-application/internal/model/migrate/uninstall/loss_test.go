package uninstall

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
)

const uid = types.UID("u-1")

// application returns the state of an Application whose Deployment belongs to this owner.
func application(t *testing.T, name string, owner types.UID, change func(*v1alpha1.Application)) *snapshot.State {
	t.Helper()
	app := &v1alpha1.Application{Namespace: "shop", Name: name, UID: uid}
	app.Spec.Image = "nginx"
	change(app)
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(app)
	if err != nil {
		t.Fatal(err)
	}
	s, err := snapshot.Of(&unstructured.Unstructured{Object: content}, func(object appobject.ID) (*unstructured.Unstructured, error) {
		if object != appobject.Deployment {
			return nil, nil
		}
		deployment := &unstructured.Unstructured{}
		deployment.SetGroupVersionKind(object.GroupVersionKind())
		deployment.SetName(name)
		deployment.SetOwnerReferences([]metav1.OwnerReference{{UID: owner, Name: name, Controller: new(true)}})
		return deployment, nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestChildrenAreKeptOnlyWithOrphanPolicyAndFinalizer(t *testing.T) {
	orphan := func(finalizers ...string) func(*v1alpha1.Application) {
		return func(app *v1alpha1.Application) {
			app.Spec.DeletionPolicy, app.Finalizers = v1alpha1.DeletionOrphan, finalizers
		}
	}
	for _, c := range []struct {
		name   string
		owner  types.UID
		change func(*v1alpha1.Application)
		want   string
	}{
		{"plain", uid, func(*v1alpha1.Application) {}, "deployment/plain deleted"},
		{"kept", uid, orphan(v1alpha1.Finalizer), "deployment/kept kept"},
		{"early", uid, orphan(), "deployment/early deleted"},
		{"foreign", "u-2", func(*v1alpha1.Application) {}, ""},
		{"changed", uid, func(app *v1alpha1.Application) { app.Finalizers = []string{v1alpha1.Finalizer} }, "deployment/changed deleted"},
	} {
		l := lossOf(application(t, c.name, c.owner, c.change))
		if got := strings.TrimSpace(strings.Join(l.Children, ", ") + " " + l.Fate()); got != c.want {
			t.Errorf("%s: %q", c.name, got)
		}
	}
}

func TestTerminatingApplicationWaitsForItsFinalizers(t *testing.T) {
	now := metav1.Now()
	l := lossOf(application(t, "web", uid, func(app *v1alpha1.Application) {
		app.DeletionTimestamp, app.Finalizers = &now, []string{metav1.FinalizerOrphanDependents, "example.com/backup"}
	}))
	if !l.Kept || strings.Join(l.WaitsFor, ", ") != "orphan, example.com/backup" {
		t.Errorf("%+v", l)
	}
}

package controller

import (
	"os"
	"testing"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/client-go/kubernetes/scheme"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	storev1 "example.com/store-operator/api/v1"
)

func TestMain(m *testing.M) {
	ctrl.SetLogger(logr.Discard())
	utilruntime.Must(storev1.AddToScheme(scheme.Scheme))
	os.Exit(m.Run())
}

func newStore(name string) *storev1.Store {
	return &storev1.Store{
		Name: name, Namespace: "default",
		Spec: storev1.StoreSpec{
			Image:    "valkey/valkey:8",
			Replicas: 3,
			Storage:  resource.MustParse("1Gi"),
			Config:   map[string]string{"TZ": "UTC", "LANG": "C"},
		},
	}
}

// fixture reads and edits one Store and its children, which have the same name, apart from the ConfigMaps.
type fixture struct {
	*WithT
	t      *testing.T
	client client.Client
	key    client.ObjectKey
}

func newFixture(t *testing.T, c client.Client, object client.Object) *fixture {
	return &fixture{WithT: NewWithT(t), t: t, client: c, key: client.ObjectKeyFromObject(object)}
}

// reconcile calls r as the controller does, with the Store that r's client returns.
func (f *fixture) reconcile(r *Reconciler) error {
	_, err := reconcile.AsReconciler(r.children.Client, r).Reconcile(f.t.Context(), ctrl.Request{NamespacedName: f.key})
	return err
}

// release edits the Store, and reconciles it.
func (f *fixture) release(r *Reconciler, change func(*storev1.StoreSpec)) {
	f.t.Helper()
	edit(f, &storev1.Store{}, func(store *storev1.Store) { change(&store.Spec) })
	f.Expect(f.reconcile(r)).To(Succeed())
}

func (f *fixture) container() corev1.Container {
	f.t.Helper()
	return get(f, &appsv1.StatefulSet{}).Spec.Template.Spec.Containers[0]
}

func (f *fixture) synced() *metav1.Condition {
	f.t.Helper()
	return meta.FindStatusCondition(get(f, &storev1.Store{}).Status.Conditions, storev1.SyncedCondition)
}

// configs returns the data of each ConfigMap of the Store.
func (f *fixture) configs() (data []map[string]string) {
	f.t.Helper()
	list := &corev1.ConfigMapList{}
	f.Expect(f.client.List(f.t.Context(), list, client.MatchingLabels{"app.kubernetes.io/instance": f.key.Name})).To(Succeed())
	for _, cm := range list.Items {
		data = append(data, cm.Data)
	}
	return data
}

func (f *fixture) password() string {
	f.t.Helper()
	return string(get(f, &corev1.Secret{}).Data["password"])
}

// get reads the Store or a child into object.
func get[T client.Object](f *fixture, object T) T {
	f.t.Helper()
	f.Expect(f.client.Get(f.t.Context(), f.key, object)).To(Succeed())
	return object
}

// edit changes the Store or a child as kubectl edit does.
func edit[T client.Object](f *fixture, object T, change func(T)) {
	f.t.Helper()
	patch := client.MergeFrom(get(f, object).DeepCopyObject().(client.Object))
	change(object)
	f.Expect(f.client.Patch(f.t.Context(), object, patch, client.FieldOwner("kubectl-edit"))).To(Succeed())
}

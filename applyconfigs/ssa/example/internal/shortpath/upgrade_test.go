package shortpath

import (
	"context"
	"errors"
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/runtime"
	clientscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	storev1 "example.com/store-operator/api/v1"
)

const timeout = time.Minute

// children are the objects of one Store.
type children struct {
	secret     corev1.Secret
	configMap  corev1.ConfigMap
	deployment appsv1.Deployment
	service    corev1.Service
}

// createOrUpdate is the previous release, which has the same builders. It returns the stored objects.
func createOrUpdate(ctx context.Context, c client.Client, store *storev1.Store) (*children, error) {
	write := func(child client.Object, mutate func()) error {
		child.SetNamespace(store.Namespace)
		child.SetName(store.Name)
		_, err := controllerutil.CreateOrUpdate(ctx, c, child, func() error {
			mutate()
			child.SetLabels(labelsFor(store))
			return controllerutil.SetControllerReference(store, child, c.Scheme())
		})
		return err
	}
	live := &children{}
	return live, errors.Join(
		write(&live.secret, func() {
			if live.secret.Data == nil {
				live.secret.Data = secretFor(store).Data
			}
		}),
		write(&live.configMap, func() { live.configMap.Data = configMapFor(store).Data }),
		write(&live.deployment, func() { live.deployment.Spec = deploymentFor(store).Spec }),
		write(&live.service, func() { live.service.Spec = serviceFor(store).Spec }),
	)
}

func TestAnOperatorWithTypedBuildersUpgradesWithoutAPodRestart(t *testing.T) {
	if testing.Short() {
		t.Skip("needs the binaries in KUBEBUILDER_ASSETS")
	}
	g, ctx := NewWithT(t), t.Context()
	admin, mgr, requests := start(t)
	store := &storev1.Store{
		Namespace: "default", Name: "sessions",
		Spec: storev1.StoreSpec{
			Image: "valkey/valkey:8", Replicas: 2, Storage: resource.MustParse("1Gi"), Config: map[string]string{"TZ": "UTC", "LANG": "C"},
		},
	}
	g.Expect(admin.Create(ctx, store)).To(Succeed())
	before, err := createOrUpdate(ctx, client.WithFieldOwner(admin, "manager"), store)
	g.Expect(err).NotTo(HaveOccurred())
	controllerutil.AddFinalizer(&before.service, "example.com/dns") // a second controller of the same binary
	g.Expect(admin.Update(ctx, &before.service, client.FieldOwner("manager"))).To(Succeed())

	r, key := NewReconciler(mgr), client.ObjectKeyFromObject(store)
	// settle reconciles until a call sends no request. No call may fail, even if the cache is behind.
	settle := func() *children {
		t.Helper()
		g.Eventually(func() int64 {
			requests.Store(0)
			_, err := r.Reconcile(ctx, store)
			g.Expect(err).NotTo(HaveOccurred())
			return requests.Load()
		}, timeout).Should(BeZero())
		live := &children{}
		g.Expect(admin.Get(ctx, key, &live.secret)).To(Succeed())
		g.Expect(client.IgnoreNotFound(admin.Get(ctx, key, &live.configMap))).To(Succeed())
		g.Expect(admin.Get(ctx, key, &live.deployment)).To(Succeed())
		g.Expect(admin.Get(ctx, key, &live.service)).To(Succeed())
		g.Expect(live.secret.Data).To(Equal(before.secret.Data))
		g.Expect(live.service.Spec).To(Equal(before.service.Spec))
		g.Expect(live.service.Finalizers).To(ConsistOf("example.com/dns"))
		return live
	}

	after := settle()
	g.Expect(after.deployment.ManagedFields).To(ConsistOf(HaveField("Manager", "store-operator")))
	g.Expect(after.deployment.Spec).To(Equal(before.deployment.Spec))
	g.Expect(after.deployment.Generation).To(Equal(before.deployment.Generation)) // it would also show a reverted change
	g.Expect(after.configMap.Data).To(Equal(before.configMap.Data))

	// The previous release wrote the image and the key, so its claims would block both changes.
	store.Spec.Image = "valkey/valkey:9"
	delete(store.Spec.Config, "LANG")
	after = settle()
	g.Expect(after.deployment.Spec.Template.Spec.Containers).To(ConsistOf(HaveField("Image", "valkey/valkey:9")))
	g.Expect(after.configMap.Data).To(Equal(map[string]string{"TZ": "UTC"}))

	store.Spec.Config = nil
	settle()
	g.Expect(admin.Get(ctx, key, &corev1.ConfigMap{})).To(MatchError(apierrors.IsNotFound, "IsNotFound"))

	requests.Store(0)
	g.Expect(r.Reconcile(ctx, store)).To(BeZero())
	g.Expect(requests.Load()).To(BeZero())
}

// start runs an API server and a manager. It counts the manager's requests, except for watches.
func start(t *testing.T) (admin client.Client, mgr ctrl.Manager, requests *atomic.Int64) {
	g, scheme := NewWithT(t), runtime.NewScheme()
	ctrl.SetLogger(logr.Discard())
	g.Expect(errors.Join(clientscheme.AddToScheme(scheme), storev1.AddToScheme(scheme))).To(Succeed())
	env := &envtest.Environment{
		CRDInstallOptions:        envtest.CRDInstallOptions{Paths: []string{"../../config/crd"}, MaxTime: timeout},
		ErrorIfCRDPathMissing:    true,
		UseExistingCluster:       new(false),
		ControlPlaneStartTimeout: timeout,
		ControlPlaneStopTimeout:  timeout,
	}
	config, err := env.Start()
	if config != nil {
		t.Cleanup(func() { g.Expect(env.Stop()).To(Succeed()) })
	}
	g.Expect(err).NotTo(HaveOccurred(), "KUBEBUILDER_ASSETS must name a directory with etcd and kube-apiserver")
	admin, err = client.New(config, client.Options{Scheme: scheme})
	g.Expect(err).NotTo(HaveOccurred())

	requests, config = &atomic.Int64{}, rest.CopyConfig(config)
	config.Wrap(func(next http.RoundTripper) http.RoundTripper { return countingTransport{next, requests} })
	mgr, err = ctrl.NewManager(config, ctrl.Options{Scheme: scheme, Metrics: metricsserver.Options{BindAddress: "0"}})
	g.Expect(err).NotTo(HaveOccurred())
	done := make(chan error, 1)
	go func() { done <- mgr.Start(t.Context()) }()
	t.Cleanup(func() { g.Expect(<-done).NotTo(HaveOccurred()) })
	g.Eventually(mgr.Elected(), timeout).Should(BeClosed())
	return admin, mgr, requests
}

type countingTransport struct {
	next     http.RoundTripper
	requests *atomic.Int64
}

func (c countingTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	if !request.URL.Query().Has("watch") {
		c.requests.Add(1)
	}
	return c.next.RoundTrip(request)
}

package controller

import (
	"context"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/yaml"

	storev1 "example.com/store-operator/api/v1"
)

const timeout = time.Minute

func TestWithAPIServer(t *testing.T) {
	if testing.Short() {
		t.Skip("needs the binaries in KUBEBUILDER_ASSETS")
	}
	admin, operator, shell := startAPIServer(t)
	setUp := func(t *testing.T, name string) *fixture {
		store := newStore(name)
		f := newFixture(t, admin, store)
		f.SetDefaultEventuallyTimeout(timeout)
		f.Expect(admin.Create(t.Context(), store)).To(Succeed())
		return f
	}

	t.Run("sends no request for a Store at rest", func(t *testing.T) {
		f := setUp(t, "resting")
		f.Expect(f.reconcile(NewReconciler(admin, admin))).To(Succeed())
		expectNoOps(f, operator)
	})

	t.Run("reports a change of an immutable field and does not retry it", func(t *testing.T) {
		f, r := setUp(t, "resized"), NewReconciler(admin, admin)
		f.Expect(f.reconcile(r)).To(Succeed())

		edit(f, &storev1.Store{}, func(store *storev1.Store) { store.Spec.Storage = resource.MustParse("2Gi") })
		f.Expect(f.reconcile(r)).To(MatchError(reconcile.TerminalError(nil)))
		f.Expect(f.synced()).To(HaveField("Status", metav1.ConditionFalse))
		f.Expect(get(f, &storev1.Store{}).Status.ObservedGeneration).To(BeEquivalentTo(1))
	})

	t.Run("keeps the old ConfigMap until the rollout ends", func(t *testing.T) {
		f, r := setUp(t, "rolling"), NewReconciler(admin, admin)
		f.Expect(f.reconcile(r)).To(Succeed())
		finishRollout(f)
		old, next := get(f, &storev1.Store{}).Spec.Config, map[string]string{"TZ": "CET"}
		edit(f, &storev1.Store{}, func(store *storev1.Store) { store.Spec.Config = next })

		for _, unfinished := range []appsv1.StatefulSetStatus{
			{ObservedGeneration: 1, Replicas: 3, UpdatedReplicas: 3, CurrentRevision: "a", UpdateRevision: "a"}, // not yet observed
			{ObservedGeneration: 2, Replicas: 3, UpdatedReplicas: 3, CurrentRevision: "a", UpdateRevision: "b"}, // a pod is not ready
			{ObservedGeneration: 2, Replicas: 3, UpdatedReplicas: 2, CurrentRevision: "b", UpdateRevision: "b"}, // as in a rollback
		} {
			editStatus(f, func(sts *appsv1.StatefulSet) { sts.Status = unfinished })
			f.Expect(f.reconcile(r)).To(Succeed())
			f.Expect(f.configs()).To(ConsistOf(old, next), "with the status %+v", unfinished)
		}
		finishRollout(f)
		f.Expect(f.reconcile(r)).To(Succeed())
		f.Expect(f.configs()).To(ConsistOf(next))
	})

	t.Run("with a hotfix", func(t *testing.T) { testHotfixes(t, setUp, operator) })
	t.Run("with a new configuration", func(t *testing.T) { testConfigurations(t, setUp) })
	t.Run("with a replaced child", func(t *testing.T) { testReplacedChildren(t, setUp, operator, shell) })
	t.Run("with a conflict that stays", func(t *testing.T) { testLastingConflicts(t, setUp, shell) })

	t.Run("keeps the passwords and reports no failure while the cache lags", func(t *testing.T) {
		testLaggingCache(t, admin, operator)
	})

	t.Run("returns an error if another manager blocks the status", func(t *testing.T) {
		f := setUp(t, "blocked")
		store := get(f, &storev1.Store{})
		store.Status.ReadyReplicas = 7
		f.Expect(admin.Status().Update(t.Context(), store, client.FieldOwner("dashboard"))).To(Succeed())

		f.Expect(f.reconcile(NewReconciler(admin, admin))).To(MatchError(And(ContainSubstring("readyReplicas"), ContainSubstring("dashboard"))))
	})

	t.Run("takes over from the CreateOrUpdate release", func(t *testing.T) {
		f := setUp(t, "upgraded")
		legacy := client.WithFieldOwner(admin, "store-operator")
		f.Expect(legacyReconcile(t.Context(), legacy, get(f, &storev1.Store{}))).To(Succeed())
		setReadyReplicas(f, 1)
		edit(f, &appsv1.StatefulSet{}, func(sts *appsv1.StatefulSet) {
			sts.Spec.Template.Annotations = map[string]string{"kubectl.kubernetes.io/restartedAt": "2026-01-01T00:00:00Z"}
		})
		f.Expect(legacyReconcile(t.Context(), legacy, get(f, &storev1.Store{}))).To(Succeed())
		before, password := get(f, &appsv1.StatefulSet{}), f.password()
		status := func() storev1.StoreStatus { return get(f, &storev1.Store{}).Status }
		f.Expect(status()).To(Equal(storev1.StoreStatus{ObservedGeneration: 1, ReadyReplicas: 1}))

		// The upgrade changes no pod template, so it restarts no pod. The generation would also show a reverted change.
		mgr, stop := startManager(f, operator, logr.Discard())
		f.Expect(NewReconciler(mgr.GetClient(), mgr.GetAPIReader()).SetupWithManager(mgr)).To(Succeed())
		f.Eventually(status).Should(HaveField("Conditions", ConsistOf(HaveField("Status", metav1.ConditionTrue))))
		after := get(f, &appsv1.StatefulSet{})
		f.Expect(after.Spec.Template).To(Equal(before.Spec.Template))
		f.Expect(after.Generation).To(Equal(before.Generation))

		// The previous release wrote the image, the ConfigMap's name and the status fields. Its claims would block each change.
		edit(f, &storev1.Store{}, func(store *storev1.Store) {
			store.Spec.Image = "valkey/valkey:9"
			delete(store.Spec.Config, "LANG")
		})
		f.Eventually(func() string { return get(f, &appsv1.StatefulSet{}).Spec.Template.Spec.Containers[0].Image }).
			Should(Equal("valkey/valkey:9"))
		f.Eventually(f.configs).Should(ContainElement(map[string]string{"TZ": "UTC"}))
		f.Eventually(status).Should(HaveField("ObservedGeneration", int64(2)))
		for _, ready := range []int32{3, 0, 2} {
			setReadyReplicas(f, ready)
			f.Eventually(status).Should(HaveField("ReadyReplicas", ready))
		}

		// The ConfigMap that the previous release created is pruned like any other.
		edit(f, &storev1.Store{}, func(store *storev1.Store) { store.Spec.Config = nil })
		f.Eventually(status).Should(And(
			HaveField("ObservedGeneration", int64(3)),
			HaveField("Conditions", ConsistOf(HaveField("Status", metav1.ConditionTrue)))))
		finishRollout(f)
		f.Eventually(f.configs).Should(BeEmpty())
		f.Eventually(status).Should(HaveField("ReadyReplicas", int32(3)))
		f.Expect(f.password()).To(Equal(password))

		stop()
		expectNoOps(f, operator)
	})
}

// expectNoOps reconciles a Store at rest as a restarted operator does, and checks the requests.
func expectNoOps(f *fixture, operator *rest.Config) {
	f.t.Helper()
	requests, recorded := &requestLog{}, rest.CopyConfig(operator)
	recorded.Wrap(requests.wrap)
	mgr, _ := startManager(f, recorded, logr.Discard())
	r := NewReconciler(mgr.GetClient(), mgr.GetAPIReader())

	// The first reconcile fills the cache. It also applies the StatefulSet once, because only the API server knows the
	// defaults that it adds to volumeClaimTemplates.
	f.Expect(f.reconcile(r)).To(Succeed())
	writes := slices.DeleteFunc(requests.take(), func(request string) bool { return strings.HasPrefix(request, "GET ") })
	f.Expect(writes).To(ConsistOf("PATCH /apis/apps/v1/namespaces/default/statefulsets/" + f.key.Name))

	for range 3 {
		f.Expect(f.reconcile(r)).To(Succeed())
	}
	f.Expect(requests.take()).To(BeEmpty())
}

func setReadyReplicas(f *fixture, ready int32) {
	f.t.Helper()
	editStatus(f, func(sts *appsv1.StatefulSet) {
		sts.Status.Replicas, sts.Status.ReadyReplicas = *sts.Spec.Replicas, ready
	})
}

func finishRollout(f *fixture) {
	f.t.Helper()
	editStatus(f, func(sts *appsv1.StatefulSet) {
		n := *sts.Spec.Replicas
		sts.Status = appsv1.StatefulSetStatus{ObservedGeneration: sts.Generation, Replicas: n, UpdatedReplicas: n, ReadyReplicas: n}
	})
}

// editStatus stands in for the StatefulSet controller, which envtest does not run.
func editStatus(f *fixture, change func(*appsv1.StatefulSet)) {
	f.t.Helper()
	sts := get(f, &appsv1.StatefulSet{})
	patch := client.MergeFrom(sts.DeepCopy())
	change(sts)
	f.Expect(f.client.Status().Patch(f.t.Context(), sts, patch, client.FieldOwner("kube-controller-manager"))).To(Succeed())
}

// startAPIServer returns an administrator's client, the configuration of a user who has only the generated role, and
// the administrator's terminal.
func startAPIServer(t *testing.T) (admin client.WithWatch, operator *rest.Config, shell terminal) {
	g := NewWithT(t)
	env := &envtest.Environment{
		CRDInstallOptions:        envtest.CRDInstallOptions{Paths: []string{"../../config/crd"}, MaxTime: timeout},
		ErrorIfCRDPathMissing:    true,
		UseExistingCluster:       new(false),
		ControlPlaneStartTimeout: timeout,
		ControlPlaneStopTimeout:  timeout,
	}
	adminConfig, err := env.Start()
	if adminConfig != nil {
		t.Cleanup(func() { g.Expect(env.Stop()).To(Succeed()) })
	}
	g.Expect(err).NotTo(HaveOccurred(), "KUBEBUILDER_ASSETS must name a directory with etcd and kube-apiserver")
	admin, err = client.NewWithWatch(adminConfig, client.Options{})
	g.Expect(err).NotTo(HaveOccurred())

	manifest, err := os.ReadFile("../../config/rbac/role.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	role := &rbacv1.ClusterRole{}
	g.Expect(yaml.Unmarshal(manifest, role)).To(Succeed())
	g.Expect(admin.Create(t.Context(), role)).To(Succeed())
	g.Expect(admin.Create(t.Context(), &rbacv1.ClusterRoleBinding{
		Name:     role.Name,
		RoleRef:  rbacv1.RoleRef{Kind: "ClusterRole", Name: role.Name},
		Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: "operator"}},
	})).To(Succeed())
	user, err := env.AddUser(envtest.User{Name: "operator"}, adminConfig)
	g.Expect(err).NotTo(HaveOccurred())
	return admin, user.Config(), newTerminal(t, env)
}

func newManager(f *fixture, restConfig *rest.Config, logger logr.Logger) ctrl.Manager {
	f.t.Helper()
	mgr, err := ctrl.NewManager(restConfig, ctrl.Options{
		Logger:     logger,
		Metrics:    metricsserver.Options{BindAddress: "0"},
		Controller: config.Controller{SkipNameValidation: new(true)}, // for go test -count
	})
	f.Expect(err).NotTo(HaveOccurred())
	return mgr
}

// startManager runs a manager without controllers until stop is called or the test ends.
func startManager(f *fixture, restConfig *rest.Config, logger logr.Logger) (mgr ctrl.Manager, stop func()) {
	f.t.Helper()
	mgr = newManager(f, restConfig, logger)
	ctx, cancel := context.WithCancel(f.t.Context())
	done := make(chan error, 1)
	go func() { done <- mgr.Start(ctx) }()
	stop = sync.OnceFunc(func() {
		cancel()
		f.Expect(<-done).NotTo(HaveOccurred())
	})
	f.t.Cleanup(stop)
	f.Eventually(mgr.Elected()).Should(BeClosed())
	return mgr, stop
}

// requestLog records the requests of a client, except for watches.
type requestLog struct {
	mu       sync.Mutex
	requests []string
}

func (l *requestLog) wrap(next http.RoundTripper) http.RoundTripper {
	return roundTripperFunc(func(request *http.Request) (*http.Response, error) {
		if !request.URL.Query().Has("watch") {
			l.mu.Lock()
			l.requests = append(l.requests, request.Method+" "+request.URL.Path)
			l.mu.Unlock()
		}
		return next.RoundTrip(request)
	})
}

// take returns the requests since the previous call.
func (l *requestLog) take() (requests []string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	requests, l.requests = l.requests, nil
	return requests
}

type roundTripperFunc func(*http.Request) (*http.Response, error)

func (f roundTripperFunc) RoundTrip(request *http.Request) (*http.Response, error) { return f(request) }

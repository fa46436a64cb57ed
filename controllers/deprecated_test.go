package controllers

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/go-logr/logr/funcr"
	"github.com/onsi/gomega"
	"github.com/prometheus/client_golang/prometheus"
	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	clocktesting "k8s.io/utils/clock/testing"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	ctrlmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
)

func TestDeprecatedOptionsAreConvertedOrCauseAWarning(t *testing.T) {
	scope := Scope{Namespaces: []string{"old"}}
	for _, test := range []struct {
		name       string
		options    Options
		namespaces []string
		warns      bool
	}{
		{"none", Options{}, nil, false},
		{"Scope", Options{Scope: scope}, []string{"old"}, false},
		{"Scope and Namespaces", Options{Scope: scope, Namespaces: []string{"new"}}, []string{"new"}, false},
		{"SeesNeighbours", Options{SeesNeighbours: true}, nil, true},
		{"TrustedNamespaces", Options{TrustedNamespaces: []string{"ops"}}, nil, true},
	} {
		warned := false
		logger := funcr.New(func(_, line string) { warned = strings.Contains(line, "deprecated") }, funcr.Options{})
		if got := test.options.withDeprecated(logger).Namespaces; !slices.Equal(got, test.namespaces) || warned != test.warns {
			t.Errorf("%s: namespaces %v and warning %t, want %v and %t", test.name, got, warned, test.namespaces, test.warns)
		}
	}
}

func TestDeprecatedSetupWorksOnRealAPIServer(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a real API server")
	}
	ctrl.SetLogger(logr.Discard())
	must := gomega.NewWithT(t)
	server, err := cluster.Start(t.Context(), cluster.Options{CRDs: []string{"../deploy/crd"}})
	must.Expect(err).NotTo(gomega.HaveOccurred())
	t.Cleanup(func() { must.Expect(server.Stop()).To(gomega.Succeed()) })
	scheme := runtime.NewScheme()
	must.Expect(errors.Join(clientgoscheme.AddToScheme(scheme), v1alpha1.AddToScheme(scheme))).To(gomega.Succeed())
	admin, err := client.New(server.Config(), client.Options{Scheme: scheme})
	must.Expect(err).NotTo(gomega.HaveOccurred())

	newApplication := func(t *testing.T, namespace string) *v1alpha1.Application {
		app := &v1alpha1.Application{
			ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "web"},
			Spec:       v1alpha1.ApplicationSpec{Image: "web:1", Port: new(int32(80)), Expose: v1alpha1.ExposeClusterIP},
		}
		g := gomega.NewWithT(t)
		g.Expect(admin.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: namespace}})).To(gomega.Succeed())
		g.Expect(admin.Create(t.Context(), app)).To(gomega.Succeed())
		return app
	}
	expectSynced := func(ctx context.Context, g gomega.Gomega, app *v1alpha1.Application, image string) {
		key, deployment := client.ObjectKeyFromObject(app), &appsv1.Deployment{}
		g.Expect(errors.Join(admin.Get(ctx, key, app), admin.Get(ctx, key, deployment), admin.Get(ctx, key, &corev1.Service{}))).To(gomega.Succeed())
		g.Expect(deployment.Spec.Template.Spec.Containers[0].Image).To(gomega.Equal(image))
		g.Expect(app.Status.ObservedGeneration).To(gomega.Equal(app.Generation))
		g.Expect(meta.IsStatusConditionTrue(app.Status.Conditions, v1alpha1.ConditionSynced)).To(gomega.BeTrue())
	}

	t.Run("manager with a Scope and no other tuning", func(t *testing.T) {
		g, app := gomega.NewWithT(t), newApplication(t, "shop")
		registry := ctrlmetrics.Registry
		ctrlmetrics.Registry = prometheus.NewRegistry() // the metrics can be registered only once
		t.Cleanup(func() { ctrlmetrics.Registry = registry })

		// The caches can sync only if they are limited to the namespace in which this user has rights.
		g.Expect(admin.Create(t.Context(), &rbacv1.RoleBinding{
			ObjectMeta: metav1.ObjectMeta{Namespace: app.Namespace, Name: "operator"},
			RoleRef:    rbacv1.RoleRef{Kind: "ClusterRole", Name: "cluster-admin"},
			Subjects:   []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: "operator"}},
		})).To(gomega.Succeed())
		restConfig := server.Config()
		restConfig.Impersonate.UserName = "operator"
		byObject := CacheByObject()
		byObject[&coordinationv1.Lease{}] = LeaseCache()
		mgr, err := ctrl.NewManager(restConfig, ctrl.Options{
			Scheme: scheme, Metrics: metricsserver.Options{BindAddress: "0"}, Controller: config.Controller{SkipNameValidation: new(true)},
			Cache: cache.Options{ByObject: byObject, DefaultNamespaces: map[string]cache.Config{app.Namespace: {}}},
		})
		g.Expect(err).NotTo(gomega.HaveOccurred())
		g.Expect(SetupWithManager(mgr, Options{
			Scope: Scope{Namespaces: []string{app.Namespace}}, Lease: client.ObjectKey{Namespace: app.Namespace, Name: v1alpha1.LeaseName},
			SeesNeighbours: true,
		})).To(gomega.Succeed())
		stopped := make(chan error, 1)
		go func() { stopped <- mgr.Start(t.Context()) }()
		t.Cleanup(func() { g.Eventually(stopped, time.Minute).Should(gomega.Receive(gomega.Succeed())) })

		g.Eventually(func(g gomega.Gomega) { expectSynced(t.Context(), g, app, "web:1") }, time.Minute, 100*time.Millisecond).Should(gomega.Succeed())
		g.Expect(admin.Patch(t.Context(), app, client.RawPatch(client.Merge.Type(), []byte(`{"spec":{"image":"web:2"}}`)))).To(gomega.Succeed())
		g.Eventually(func(g gomega.Gomega) { expectSynced(t.Context(), g, app, "web:2") }, time.Minute, 100*time.Millisecond).Should(gomega.Succeed())
	})

	t.Run("Reconciler without a manager", func(t *testing.T) {
		g, app := gomega.NewWithT(t), newApplication(t, "direct")
		now := time.Date(2030, 1, 2, 3, 4, 5, 0, time.UTC)
		reconciler := &Reconciler{Client: admin, Clock: clocktesting.NewFakePassiveClock(now)}
		g.Expect(reconciler.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(app)})).Error().NotTo(gomega.HaveOccurred())
		expectSynced(t.Context(), g, app, "web:1")
		g.Expect(app.Status.Conditions[0].LastTransitionTime.Time).To(gomega.BeTemporally("==", now))
	})
}

func TestDeprecatedLeaseCacheSelectsTheOperatorLease(t *testing.T) {
	if got, want := LeaseCache().Namespaces[cache.AllNamespaces].FieldSelector.String(), "metadata.name="+v1alpha1.LeaseName; got != want {
		t.Errorf("the cache selects %q, want %q", got, want)
	}
}

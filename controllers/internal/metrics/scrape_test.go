package metrics

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	goruntime "runtime"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/meta/testrestmapper"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// BenchmarkScrape measures a whole scrape of 3,000 Applications with three problems each, from the cache to the response.
func BenchmarkScrape(b *testing.B) {
	b.Run("in conflict", func(b *testing.B) { benchmarkScrape(b, func(*v1alpha1.Application) {}) })
	b.Run("rolling out with a partial Deployment", func(b *testing.B) {
		benchmarkScrape(b, func(app *v1alpha1.Application) {
			meta.FindStatusCondition(app.Status.Conditions, "Ready").Reason = "Progressing"
			app.Status.DeploymentStatus = &appsv1.DeploymentStatus{Replicas: 5, UpdatedReplicas: 2, AvailableReplicas: 3, UnavailableReplicas: 2}
			app.Spec.Deployment = &runtime.RawExtension{Raw: []byte(`{"spec":{"progressDeadlineSeconds":900,"template":{"spec":{"containers":[` +
				`{"name":"proxy","image":"proxy:1","env":[{"name":"TOKEN","valueFrom":{"secretKeyRef":{"name":"proxy","key":"token"}}}]}]}}}}`)}
		})
	})
}

func benchmarkScrape(b *testing.B, change func(*v1alpha1.Application)) {
	const maxAllocated = 6 << 20
	list := &v1alpha1.ApplicationList{}
	for i := range 3000 {
		app := withFalseCondition(fmt.Sprint("team-", i%300), fmt.Sprint("web-", i), "Available", "MinimumReplicasUnavailable")
		app.Status.Conditions = append(app.Status.Conditions,
			metav1.Condition{Type: "Reachable", Status: "False", Reason: "PortWithoutTarget"},
			metav1.Condition{Type: "Ready", Status: "False", Reason: "FieldConflict"},
			metav1.Condition{Type: "Synced", Status: "False", Reason: "FieldConflict"})
		app.Status.Conflicts = []v1alpha1.FieldConflict{{Kind: "Deployment", Field: ".spec.replicas", Manager: "kubectl"}}
		change(&app)
		list.Items = append(list.Items, app)
	}
	registry := prometheus.NewRegistry()
	registry.MustRegister(append(New().Collectors(), NewApplications(cacheOf(b, list), elected()))...)
	handler := promhttp.HandlerFor(registry, promhttp.HandlerOpts{})
	request := httptest.NewRequestWithContext(b.Context(), http.MethodGet, "/metrics", http.NoBody)
	response := httptest.NewRecorder()

	var before, after goruntime.MemStats
	goruntime.ReadMemStats(&before)
	b.ReportAllocs()
	for b.Loop() {
		response.Body.Reset()
		handler.ServeHTTP(response, request)
	}
	goruntime.ReadMemStats(&after)

	g := NewWithT(b)
	g.Expect(response.Body.String()).To(ContainSubstring(`name="web-0"`))
	g.Expect(float64(after.TotalAlloc-before.TotalAlloc)/float64(b.N)).To(BeNumerically("<=", maxAllocated), "bytes per scrape")
}

// unstreamed makes an informer read its objects from a list, and not from a watch.
type unstreamed struct{ *toolscache.ListWatch }

func (unstreamed) IsWatchListSemanticsUnSupported() bool { return true }

// cacheOf returns controller-runtime's own cache, whose copies count too. It connects to no server.
func cacheOf(b *testing.B, list *v1alpha1.ApplicationList) cache.Cache {
	b.Helper()
	g := NewWithT(b)
	scheme := runtime.NewScheme()
	g.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	source := unstreamed{&toolscache.ListWatch{
		ListWithContextFunc:  func(context.Context, metav1.ListOptions) (runtime.Object, error) { return list, nil },
		WatchFuncWithContext: func(context.Context, metav1.ListOptions) (watch.Interface, error) { return watch.NewFake(), nil },
	}}
	filled, err := cache.New(&rest.Config{}, cache.Options{
		Scheme: scheme,
		Mapper: testrestmapper.TestOnlyStaticRESTMapper(scheme),
		NewInformer: func(_ toolscache.ListerWatcher, kind runtime.Object, _ time.Duration, indexers toolscache.Indexers) toolscache.SharedIndexInformer {
			return toolscache.NewSharedIndexInformer(source, kind, 0, indexers)
		},
	})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(filled.GetInformer(b.Context(), &v1alpha1.Application{})).Error().NotTo(HaveOccurred())
	go func() { _ = filled.Start(b.Context()) }() // it fails only if it is started twice
	g.Expect(filled.WaitForCacheSync(b.Context())).To(BeTrue())
	return filled
}

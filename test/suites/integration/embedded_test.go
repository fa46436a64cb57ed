package integration

import (
	"context"
	"io"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/go-logr/logr"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/config"
	ctrlmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/controllers"
)

var _ = It("A program that embeds the controller keeps a scale to 0 and then to 5 while its watch of Applications lags", func(ctx SpecContext) {
	whileOperatorIsDown(ctx, func() {
		watches := &laggingWatches{}
		server := env.Config()
		server.Wrap(watches.wrap)
		defer embedControllerThrough(ctx, server)()
		write(ctx, "{image: registry.example/web:1, replicas: 2}")
		kubectl(ctx, "label", "appl/"+web, "served=yes")
		eventuallySynced(ctx)
		count := func() int32 { return *mustGet(ctx, deployment).Spec.Replicas }

		By("waiting for a later Application, so that the watch has delivered the first one's status")
		const later = `{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: later, labels: {served: "yes"}}, spec: {image: a}}`
		Expect(env.ApplyYAML(ctx, "author", namespace, later)).To(Succeed())
		kubectl(ctx, "wait", "appl/later", "--for=condition=Synced", "--timeout=3m")

		By("hiding the report of the zero from the controller's cache")
		endLag := watches.beginLag()
		defer endLag()
		scale(ctx, "kubectl", 0)
		Eventually(ctx, application).Should(HaveField("Status.Conflicts", HaveLen(1)))
		scale(ctx, "kubectl", 5)
		Consistently(count).WithTimeout(time.Second).Should(BeEquivalentTo(5))

		endLag()
		Eventually(ctx, application).Should(HaveField("Status.Message", ContainSubstring("replicas, which is 5")))
		Expect(count()).To(BeEquivalentTo(5))
	})
})

// embedController runs the controller in a manager whose scheme has the API's type, as other programs do, until stop is called.
// It serves the Applications with the label served: "yes".
func embedController(ctx context.Context) (stop func()) {
	return embedControllerThrough(ctx, env.Config())
}

func embedControllerThrough(ctx context.Context, server *rest.Config) (stop func()) {
	GinkgoHelper()
	scheme, byObject := runtime.NewScheme(), controllers.CacheByObject()
	Expect(clientgoscheme.AddToScheme(scheme)).To(Succeed())
	Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())
	byObject[&v1alpha1.Application{}] = cache.ByObject{Label: labels.SelectorFromSet(labels.Set{"served": "yes"})}
	namespaces := []string{namespace, "default"}
	mgr, err := ctrl.NewManager(server, ctrl.Options{
		Scheme: scheme, Logger: logr.Discard(), Client: controllers.ClientOptions(), Metrics: metricsserver.Options{BindAddress: "0"},
		Cache:      cache.Options{ByObject: byObject, DefaultTransform: controllers.StubOversized, DefaultNamespaces: controllers.NamespaceCaches(namespaces)},
		Controller: config.Controller{SkipNameValidation: new(true)},
	})
	Expect(err).NotTo(HaveOccurred())
	ctrlmetrics.Registry = prometheus.NewRegistry() // a registry takes the controller's metrics only once
	Expect(controllers.SetupWithManager(mgr, controllers.Options{Namespaces: namespaces})).To(Succeed())
	running, cancel := context.WithCancel(ctx)
	stopped := make(chan error, 1)
	go func() { stopped <- mgr.Start(running) }()
	return func() {
		cancel()
		Expect(<-stopped).NotTo(HaveOccurred())
	}
}

// laggingWatches can hold back the events of Applications without ending their watches.
type laggingWatches struct {
	next http.RoundTripper
	lag  sync.Mutex
}

func (w *laggingWatches) wrap(next http.RoundTripper) http.RoundTripper {
	w.next = next
	return w
}

// beginLag holds the events back until the first call of end.
func (w *laggingWatches) beginLag() (end func()) {
	w.lag.Lock()
	return sync.OnceFunc(w.lag.Unlock)
}

func (w *laggingWatches) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := w.next.RoundTrip(request)
	if err == nil && request.URL.Query().Has("watch") && strings.HasSuffix(request.URL.Path, "/"+v1alpha1.Resource) {
		response.Body = laggingBody{ReadCloser: response.Body, lag: &w.lag}
	}
	return response, err
}

type laggingBody struct {
	io.ReadCloser
	lag *sync.Mutex
}

func (b laggingBody) Read(buffer []byte) (int, error) {
	n, err := b.ReadCloser.Read(buffer)
	b.lag.Lock()
	defer b.lag.Unlock()
	return n, err
}
